#include "model/analysis/history/reader.h"

#include <algorithm>
#include <utility>

#include "model/analysis/history/edn.h"
#include "model/base/text/utf8.h"

namespace odradek::kafka::history {

namespace {

// Without a byte-order mark, which each of several files that are put together may have, and the
// end of a line of Windows.
std::string_view bare(std::string_view line)
{
    if (line.starts_with(utf8_mark))
        line.remove_prefix(utf8_mark.size());
    if (line.ends_with('\r'))
        line.remove_suffix(1);
    return line;
}

bool is_empty_line(std::string_view line) { return line.find_first_not_of(" \t") == line.npos; }

// When an operation happened; moves `at` behind it. What cannot be read has no moment: it is told
// about when its turn comes.
Moment moment_of(std::string_view line, std::size_t& at)
{
    try {
        if (!is_edn(line))
            return read_moment(line, at);
        at = line.size();
        std::size_t begin = 0;
        return read_moment(json_of_edn(line), begin);
    } catch (Malformed const&) {
        at = line.size();
        return {};
    }
}

}  // namespace

bool Reader::read(std::string_view bytes)
{
    while (!bytes.empty() && errors_ < most_errors && !out_of_order_) {
        std::size_t const end = bytes.find('\n');
        if (end == bytes.npos) {
            begun_ += bytes;
            break;
        }
        if (begun_.empty()) {
            take(bytes.substr(0, end), false);
        } else {
            begun_ += bytes.substr(0, end);
            take(begun_, false);
            begun_.clear();
        }
        bytes.remove_prefix(end + 1);
    }
    return errors_ < most_errors && !out_of_order_;
}

void Reader::end()
{
    if (!begun_.empty() && errors_ < most_errors && !out_of_order_)
        take(begun_, true);
    begun_.clear();
    history_.end();
}

void Reader::read_in_any_order(std::string_view text)
{
    bool const breaks_off = !text.ends_with('\n');
    std::vector<HistoryLine> lines;
    int line = 0;
    while (!text.empty()) {
        std::size_t const end = std::min(text.find('\n'), text.size());
        std::string_view const written = bare(text.substr(0, end));
        text.remove_prefix(std::min(end + 1, text.size()));
        ++line;
        for (std::size_t at = 0; !is_empty_line(written) && at < written.size();) {
            HistoryLine one{written, at, line, operations_++, {}};
            one.moment = moment_of(written, at);
            lines.push_back(one);
        }
    }
    for (OrderFault const& fault : put_in_order(lines)) {
        line_ = fault.at.line;
        complain(Severity::error, fault.at.text, {fault.at.at, fault.message, fault.suggestion});
        if (++errors_ == most_errors)
            break;
    }
    if (errors_ > 0)
        lines.clear();
    lines_.trust_order();
    for (std::size_t at = 0; at < lines.size() && errors_ < most_errors; ++at) {
        line_ = lines[at].line;
        operations_ = lines[at].number;
        read_operation(lines[at].text, lines[at].at, breaks_off && line_ == line);
    }
    std::stable_sort(complaints_.begin(), complaints_.end(),
                     [](Diagnostic const& a, Diagnostic const& b) { return a.line < b.line; });
    history_.end();
}

void Reader::take(std::string_view line, bool is_last)
{
    ++line_;
    line = bare(line);
    for (std::size_t at = 0; !is_empty_line(line) && at < line.size() && !out_of_order_;)
        at = read_operation(line, at, is_last);
}

std::size_t Reader::read_operation(std::string_view line, std::size_t at, bool is_last)
{
    std::string
        translated;  // Of a line of EDN; then what is said of it has its places in this one.
    try {
        if (line_ == 1 && line.substr(0, 4).contains('\0')) {
            errors_ = most_errors;
            throw Malformed{0, "the file has zero bytes, as binary data and UTF-16 do",
                            "save it as UTF-8"};
        }
        if (std::size_t const good = utf8_until(line); good < line.size())
            throw Malformed{good, "this byte is not valid UTF-8", "save the file as UTF-8",
                            good + 4 > line.size()};
        std::size_t const whole = line.size();
        bool const is_translated = is_edn(line);
        if (is_translated) {
            translated = json_of_edn(line);
            line = translated;
        }
        std::size_t const end = lines_.read(line, at, operations_++);
        if (lines_.is_disputed() && !disputed_) {
            disputed_ = true;
            complain(
                Severity::warning, line,
                {at, "this operation has a higher index than the previous one, but an earlier time",
                 "operations are ordered by index; remove \"index\" to order them by time"});
        }
        return is_translated ? whole : end;
    } catch (OutOfOrder const&) {
        out_of_order_ = true;
    } catch (Malformed const& malformed) {
        if (is_last && malformed.at_end) {
            complain(Severity::warning, line,
                     {malformed.at, "the file is truncated here",
                      "the incomplete operation is ignored"});
        } else {
            ++errors_;
            complain(Severity::error, line, malformed);
        }
    }
    return line.npos;
}

void Reader::complain(Severity severity, std::string_view line, Malformed const& malformed)
{
    Diagnostic diagnostic;
    diagnostic.severity = severity;
    diagnostic.file = name_;
    diagnostic.line = line_;
    // In characters: bytes that go on with one do not count.
    diagnostic.column =
        1 + static_cast<int>(std::count_if(
                line.begin(), line.begin() + static_cast<std::ptrdiff_t>(malformed.at),
                [](char c) { return (static_cast<unsigned char>(c) & 0xc0U) != 0x80U; }));
    diagnostic.message = malformed.message;
    diagnostic.suggestion = malformed.suggestion;
    diagnostic.source_line = line;
    complaints_.push_back(std::move(diagnostic));
}

}  // namespace odradek::kafka::history
