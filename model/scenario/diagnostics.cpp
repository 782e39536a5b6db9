#include "model/scenario/diagnostics.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "model/base/text/utf8.h"
#include "model/scenario/input/passwords.h"
#include "model/scenario/terms.h"
#include "sim/trace/one_line.h"

namespace odradek::kafka {

namespace {

// Characters, counted as bytes that do not continue a UTF-8 sequence.
std::size_t characters(std::string_view bytes)
{
    return static_cast<std::size_t>(std::count_if(bytes.begin(), bytes.end(), [](char c) {
        return (static_cast<unsigned char>(c) & 0xc0U) != 0x80U;
    }));
}

constexpr std::size_t widest = 110;

// Cuts a line to what surrounds the mark, and makes control characters and broken bytes harmless.
struct Excerpt {
    std::string text;
    int column;
};

Excerpt excerpt(std::string const& line, int column)
{
    std::vector<std::string> cells;
    for (char const byte : valid_utf8(line)) {
        if (characters({&byte, 1}) == 1)
            cells.emplace_back();
        cells.back() += byte;
    }
    for (std::string& cell : cells)
        if (sim::one_line(cell) != cell)
            cell = " ";
    auto const at = static_cast<std::size_t>(std::max(column - 1, 0));
    std::size_t first = 0;
    if (cells.size() > widest && at > widest * 3 / 4)
        first = std::min(at - widest / 2, cells.size() - widest);
    std::size_t const last = std::min(cells.size(), first + widest);
    std::string text = first > 0 ? "..." : "";
    for (std::size_t i = first; i < last; ++i)
        text += cells[i];
    if (last < cells.size())
        text += "...";
    return {text, column - static_cast<int>(first) + (first > 0 ? 3 : 0)};
}

}  // namespace

std::string render(Diagnostic const& diagnostic)
{
    std::string text = sim::one_line(diagnostic.file);
    if (diagnostic.line > 0)
        text += fmt::format(":{}:{}", diagnostic.line, diagnostic.column);
    text += diagnostic.severity == Severity::error ? ": error: " : ": warning: ";
    if (!diagnostic.pointer.empty())
        text += sim::one_line(diagnostic.pointer) + ": ";
    text += sim::one_line(diagnostic.message);
    if (!diagnostic.suggestion.empty())
        text += "; " + sim::one_line(diagnostic.suggestion);
    text += '\n';
    if (diagnostic.line == 0)
        return text;
    Excerpt const cut = excerpt(diagnostic.source_line, diagnostic.column - diagnostic.cut);
    int const room = static_cast<int>(characters(cut.text)) - cut.column + 1;
    int const tail = std::max(0, std::min(diagnostic.length, room) - 1);
    text += fmt::format("{:>5} | {}\n", diagnostic.line, cut.text);
    text += fmt::format("      | {:>{}}{:~<{}}\n", "^", cut.column, "", tail);
    return text;
}

std::string render(std::vector<Diagnostic> const& diagnostics)
{
    std::string text;
    for (Diagnostic const& diagnostic : diagnostics)
        text += render(diagnostic);
    return text;
}

namespace {

// Of a long line only what may surround the mark: there may be thousands of mistakes in one.
void show_source(Diagnostic& diagnostic, std::string_view line, std::size_t byte)
{
    constexpr std::size_t around = 8 * widest;  // Characters have up to four bytes.
    std::size_t begin = byte > around ? byte - around : 0;
    while (begin > 0 && begin < byte && (static_cast<unsigned char>(line[begin]) & 0xc0U) == 0x80U)
        ++begin;
    diagnostic.source_line = line.substr(begin, byte - begin + around);
    diagnostic.cut =
        diagnostic.column - 1 - static_cast<int>(characters(line.substr(begin, byte - begin)));
}

}  // namespace

int Diagnostics::add_text(std::string name, std::string_view content)
{
    std::string const masked = mask_passwords(content);
    content = masked;
    Text text{.name = std::move(name), .lines = {}, .line_starts = {}};
    std::size_t start = 0;
    while (true) {
        std::size_t const end = content.find('\n', start);
        std::string_view line =
            content.substr(start, end == std::string_view::npos ? end : end - start);
        text.line_starts.push_back(start);
        if (!line.empty() && line.back() == '\r')
            line.remove_suffix(1);
        text.lines.emplace_back(line);
        if (end == std::string_view::npos)
            break;
        start = end + 1;
    }
    texts_.push_back(std::move(text));
    return static_cast<int>(texts_.size()) - 1;
}

Place Diagnostics::place_at(int text, std::size_t offset, std::size_t length_bytes) const
{
    Text const& source = texts_[static_cast<std::size_t>(text)];
    auto const after =
        std::upper_bound(source.line_starts.begin(), source.line_starts.end(), offset);
    auto const index = static_cast<std::size_t>(after - source.line_starts.begin()) - 1;
    std::string_view const line = source.lines[index];
    std::size_t const in_line = std::min(offset - source.line_starts[index], line.size());
    std::size_t const length = characters(line.substr(in_line, length_bytes));
    if (mark_.text != text || mark_.line != index || mark_.in_line > in_line)
        mark_ = {.text = text, .line = index, .in_line = 0, .column = 0};
    mark_.column += characters(line.substr(mark_.in_line, in_line - mark_.in_line));
    mark_.in_line = in_line;
    return {.text = text,
            .line = static_cast<int>(index) + 1,
            .column = static_cast<int>(mark_.column) + 1,
            .length = std::max(1, static_cast<int>(length)),
            .byte = static_cast<int>(in_line)};
}

void Diagnostics::add(Severity severity, Place const& place, std::string pointer,
                      std::string message, std::string suggestion, bool not_simulated)
{
    Diagnostic diagnostic{.severity = severity,
                          .file = {},
                          .line = place.line,
                          .column = place.column,
                          .length = place.length,
                          .pointer = std::move(pointer),
                          .message = std::move(message),
                          .suggestion = std::move(suggestion),
                          .source_line = {},
                          .not_simulated = not_simulated};
    if (place.text >= 0) {
        Text const& text = texts_[static_cast<std::size_t>(place.text)];
        diagnostic.file = text.name;
        if (place.line > 0)
            show_source(diagnostic, text.lines[static_cast<std::size_t>(place.line) - 1],
                        static_cast<std::size_t>(place.byte));
    }
    entries_.push_back({place, std::move(diagnostic)});
}

void Diagnostics::error(Place const& place, std::string pointer, std::string message,
                        std::string suggestion)
{
    add(Severity::error, place, std::move(pointer), std::move(message), std::move(suggestion));
}

void Diagnostics::doubt(Place const& place, std::string pointer, std::string problem,
                        std::string remedy)
{
    add(Severity::warning, place, std::move(pointer), std::move(problem), std::move(remedy));
    entries_.back().diagnostic.is_doubt = true;
}

void Diagnostics::append_doubts(std::size_t from, std::vector<std::string>& texts) const
{
    for (Entry const& entry : entries_ | std::views::drop(from)) {
        Diagnostic const& one = entry.diagnostic;
        if (!one.is_doubt)
            continue;
        std::string text = sim::one_line(
            fmt::format("{}{}{}{}{}",
                        one.line > 0 ? place_text({one.file, one.line, one.column, {}}) + ": " : "",
                        one.pointer.empty() ? "" : one.pointer + ": ", one.message,
                        one.suggestion.empty() ? "" : "; ", one.suggestion));
        if (!std::ranges::contains(texts, text))
            texts.push_back(std::move(text));
    }
}

std::string place_text(Source const& source)
{
    return source.line > 0
               ? fmt::format("{}:{}:{}", sim::one_line(source.file), source.line, source.column)
               : source.pointer;
}

void Diagnostics::add_left_out(Place const& place, Diagnostic const& error)
{
    doubt(place, error.pointer, "ignored: " + error.message,
          error.suggestion.empty() ? "use the release that saved the run" : error.suggestion);
    entries_.back().diagnostic.left_out = true;
}

bool Diagnostics::has_errors() const
{
    return std::any_of(entries_.begin(), entries_.end(),
                       [](Entry const& e) { return e.diagnostic.severity == Severity::error; });
}

std::vector<Diagnostic> Diagnostics::sorted() const
{
    std::vector<Entry> entries = entries_;
    std::stable_sort(entries.begin(), entries.end(), [](Entry const& a, Entry const& b) {
        return std::tie(a.place.text, a.place.line, a.place.column) <
               std::tie(b.place.text, b.place.line, b.place.column);
    });
    std::vector<Diagnostic> all;
    std::set<std::tuple<std::string, int, int, std::string, std::string, std::string, std::string>>
        said;
    for (Entry& entry : entries) {
        Diagnostic const& one = entry.diagnostic;
        if (said.emplace(one.file, one.line, one.column, one.pointer, one.message, one.suggestion,
                         one.source_line)
                .second)
            all.push_back(std::move(entry.diagnostic));
    }
    return all;
}

}  // namespace odradek::kafka
