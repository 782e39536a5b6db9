// Fits sections of text on one screen by omitting entries, and reports the omissions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace odradek::cli {

// From the entries that are omitted first to those that are never omitted. The omission of a remark
// without a label is not reported.
enum class Relevance : std::uint8_t { remark, detail, important, harm, essential };

constexpr Relevance important_if(bool condition)
{
    return condition ? Relevance::important : Relevance::detail;
}

struct ScreenEntry {
    std::string text;  // Complete lines.
    Relevance relevance{Relevance::detail};
    std::string label{};  // Printed in its place if the entry is omitted; may be empty.
    bool omitted{false};
    std::size_t rows{0};  // A table's header is shown only with one of these next entries.
};

struct ScreenSection {
    std::string noun;  // For "3 more workloads".
    std::vector<ScreenEntry> entries{};
};

// Omits the least relevant entries, from the end of the longest sections. Entries that are at least
// as relevant as `kept` are printed even if they exceed `height`. A blank line follows each
// section.
std::string fit_on_screen(std::vector<ScreenSection> sections, std::size_t height,
                          Relevance kept = Relevance::important);

// Wraps at the page width with a hanging indent. Text beyond `max_lines` is replaced by "...".
std::string screen_lines(std::size_t indent, std::string const& text, std::size_t max_lines = 3);

}  // namespace odradek::cli
