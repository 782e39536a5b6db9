// Fits sections of text on one screen by omitting entries, and reports the omissions.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace odradek::cli {

struct ScreenEntry {
    std::string text;  // Complete lines.
    bool essential{false};
    std::string label{};  // Printed in its place if the entry is omitted; may be empty.
    bool omitted{false};
};

struct ScreenSection {
    std::string noun;  // For "3 more workloads".
    std::vector<ScreenEntry> entries{};
};

// Omits entries from the end of the longest sections. Essential entries are always printed, even if
// they exceed `height`. A blank line follows each section.
std::string fit_on_screen(std::vector<ScreenSection> sections, std::size_t height);

// Wraps at the page width with a hanging indent. Text beyond `max_lines` is replaced by "...".
std::string screen_lines(std::size_t indent, std::string const& text, std::size_t max_lines = 3);

}  // namespace odradek::cli
