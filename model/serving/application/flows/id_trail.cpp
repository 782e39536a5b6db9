#include "model/serving/application/flows/id_trail.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/config/values.h"
#include "model/base/text/encodings.h"
#include "model/serving/application/flows/id_location.h"
#include "model/serving/formats/program_text.h"

namespace odradek::kafka::serving {

namespace {

constexpr std::size_t distinct_id_length = 5;  // A shorter ID must be a whole word.

// Empty unless the text has only pairs of hexadecimal digits and hyphens.
std::string bytes_of_hexadecimal_id(std::string text)
{
    std::erase(text, '-');
    std::string bytes;
    for (std::size_t i = 0; i < text.size(); i += 2) {
        unsigned byte = 0;
        if (i + 2 > text.size() ||
            std::from_chars(&text[i], &text[i + 2], byte, 16).ptr != &text[i + 2])
            return {};
        bytes += static_cast<char>(byte);
    }
    return bytes;
}

// "psycopg.OperationalError: closed", "Caused by: java.io.IOException: closed"
bool is_exception_line(std::string_view line)
{
    constexpr std::string_view cause = "Caused by: ";
    line.remove_prefix(line.starts_with(cause) ? cause.size() : 0);
    std::string_view const type = line.substr(0, line.find_first_of(": "));
    return type.size() < line.size() && line[type.size()] == ':' &&
           (type.ends_with("Error") || type.ends_with("Exception") ||
            type.find(".errors.") != std::string_view::npos);
}

// Frames are indented, except for Go's functions: "main.(*Relay).Panic(0x17, {0x2a})".
bool is_stack_frame(std::string_view line)
{
    std::string_view const function = line.substr(0, line.find('('));
    return line.find_first_of(" \t") == 0 ||
           (line.ends_with(')') && function.find_first_of(" :") == std::string_view::npos &&
            line.find("0x") != std::string_view::npos);
}

// The first level in the line decides, because its message may mention another. A name such as
// `mark_failed` in such a line is no error.
bool is_routine_log_line(std::string const& line)
{
    for (char const* const field : {"level", "levelname", "severity", "lvl", "log.level"})
        if (std::string const level =
                lower(IdLocation(fmt::format("json:/{}", field)).read({.value = line}));
            !level.empty())
            return lists_name("trace debug info information 10 20 30", level);
    std::string words = line;
    std::ranges::replace_if(
        words, [](char c) { return (c < 'a' || c > 'z') && (c < 'A' || c > 'Z') && c != '='; },
        ' ');
    for (std::string_view const word : split(words, ' '))
        if (lists_name("TRACE TRC DEBUG DBG INFO INF level=trace level=debug level=info "
                       "level=DEBUG level=INFO",
                       word))
            return true;
        else if (word.starts_with("level=") ||
                 lists_name("warn warning wrn error err severe critical fatal", lower(word)))
            return false;
    return false;
}

// A structured log line has its message among long fields such as a time and a caller.
std::string message_of_log_line(std::string const& line)
{
    std::string text;
    for (char const* const field :
         {"message", "msg", "event", "error", "err", "error/message", "err/message"})
        if (std::string const value =
                IdLocation(fmt::format("json:/{}", field)).read({.value = line});
            text.find(value) == std::string::npos)
            text += (text.empty() ? "" : ": ") + value;
    return text.empty() ? line : text;
}

}  // namespace

IdSearch::IdSearch(std::string id) : id_(std::move(id))
{
    constexpr std::size_t unique_length = 20;  // Such an ID is no part of another one.
    std::uint32_t number = 0;
    char const* const end = id_.data() + id_.size();
    if (auto const read = std::from_chars(id_.data(), end, number);
        read.ptr == end && number > UINT16_MAX)
        encodings_.push_back(bytes_of_hexadecimal_id(fmt::format("{:08x}", number)));
    if (id_.size() < unique_length)
        return;
    encodings_ = {id_, bytes_of_hexadecimal_id(id_)};
    std::erase(encodings_, "");
}

bool IdSearch::is_possible() const
{
    return id_.size() >=
           (id_.find_first_not_of("0123456789") == std::string::npos ? distinct_id_length : 3);
}

bool IdSearch::occurs_in(std::string_view bytes) const
{
    auto const is_letter = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '-';
    };
    // Past either end of `bytes`, the index is at least its size. A letter beside a long ID's digit
    // can be a tag or length of a binary format.
    auto const continues_id = [&](std::size_t i, char edge) {
        char const c = i < bytes.size() ? bytes[i] : ' ';
        return (c >= '0' && c <= '9') ||
               (is_letter(c) && (is_letter(edge) || id_.size() < distinct_id_length));
    };
    if (!is_possible())
        return false;
    for (std::size_t at = 0; (at = bytes.find(id_, at)) != std::string_view::npos; ++at)
        if (!continues_id(at - 1, id_.front()) && !continues_id(at + id_.size(), id_.back()))
            return true;
    return std::ranges::any_of(encodings_, [&](std::string const& form) {
        return bytes.find(form) != std::string_view::npos;
    });
}

std::string searchable_text(RecordBatch const& batch)
{
    std::string text = "\n";
    for (RecordInFile const& record : producer_records(*batch.stamped(Offset{0}, Epoch{0}))) {
        text += fmt::format("{}\n{}\n", record.key.value_or(""), record.value.value_or(""));
        for (HeaderInFile const& header : record.headers)
            text += header.value.value_or("") + "\n";
    }
    // A dead letter can have the original record in base64.
    return text + embedded_base64_decoded(text);
}

void IdTrail::add(Entry entry)
{
    constexpr std::size_t max_entries = 100'000;
    constexpr std::size_t max_text_bytes = 4096;
    if (entry.text.size() > max_text_bytes)
        entry.text = entry.text.substr(0, max_text_bytes);
    entries_.push_back(std::move(entry));
    if (entries_.size() > max_entries)
        entries_.pop_front();
}

IdTrail::Entry const* IdTrail::last_with(IdSearch const& id, sim::Instant since,
                                         Filter const& filter) const
{
    for (auto entry = entries_.rbegin();
         id.is_possible() && entry != entries_.rend() && entry->time >= since; ++entry) {
        if (!filter(*entry))
            continue;
        if (entry->batch && entry->text.empty())
            entry->text = searchable_text(*entry->batch);
        if (id.occurs_in(entry->text))
            return &*entry;
    }
    return nullptr;
}

std::string IdTrail::last_error(std::uint32_t client, sim::Instant from, sim::Instant to) const
{
    constexpr std::size_t shown_bytes = 240;
    constexpr sim::Duration report_time{100'000'000};
    constexpr std::array signs{"error", "exception", "fail",      "fatal",
                               "panic", "cannot",    "could not", "timed out"};
    Entry const* last = nullptr;
    for (auto entry = entries_.rbegin(); entry != entries_.rend() && entry->time >= from; ++entry) {
        if (entry->client != client || entry->time > to || !entry->operation.empty())
            continue;
        // An exception is often followed by remarks, which are printed together with it.
        if (last != nullptr && last->time - entry->time > report_time)
            break;
        if (is_stack_frame(entry->text))
            continue;
        if (is_exception_line(entry->text))
            return printable_line(entry->text, shown_bytes);
        if (std::string const line = lower(entry->text);
            last == nullptr &&
            std::ranges::any_of(
                signs, [&](char const* sign) { return line.find(sign) != std::string::npos; }) &&
            !is_routine_log_line(entry->text))
            last = &*entry;
    }
    return last != nullptr ? printable_line(message_of_log_line(last->text), shown_bytes) : "";
}

}  // namespace odradek::kafka::serving
