#include "tools/cli/output/screen.h"

#include <algorithm>
#include <span>

#include "sim/trace/one_line.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/paragraph.h"

namespace odradek::cli {

namespace {

std::size_t screen_height(std::string const& text)
{
    return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
}

// `omission_lines` limits the list of the omitted entries.
std::string section_text(ScreenSection const& section, std::size_t omission_lines = 3)
{
    std::string text;
    std::string labels;
    std::size_t omitted = 0;
    for (std::size_t i = 0; i < section.entries.size(); ++i) {
        ScreenEntry const& entry = section.entries[i];
        if (entry.rows != 0) {
            auto const rows = std::span{section.entries}.subspan(i + 1, entry.rows);
            text += std::ranges::all_of(rows, &ScreenEntry::omitted) ? "" : entry.text;
            continue;
        }
        if (!entry.omitted) {
            text += entry.text;
            continue;
        }
        if (entry.relevance == Relevance::remark && entry.label.empty())
            continue;
        ++omitted;
        if (!entry.label.empty() &&
            (labels + ",").find(" " + entry.label + ",") == std::string::npos)
            labels += (labels.empty() ? ": " : ", ") + entry.label;
    }
    if (omitted != 0)
        text += screen_lines(2, counted(omitted, "more " + section.noun) + " not shown" + labels,
                             omission_lines);
    return text.empty() ? text : text + "\n";
}

std::string all_text(std::vector<ScreenSection> const& sections, std::size_t omission_lines = 3)
{
    std::string text;
    for (ScreenSection const& section : sections)
        text += section_text(section, omission_lines);
    return text;
}

}  // namespace

std::string fit_on_screen(std::vector<ScreenSection> sections, std::size_t height, Relevance kept)
{
    // These can never fit. Omitting them first bounds the number of passes below.
    for (ScreenSection& section : sections)
        for (std::size_t i = height; i < section.entries.size(); ++i)
            section.entries[i].omitted = section.entries[i].relevance < kept;
    std::vector<ScreenEntry*> omitted;
    while (true) {
        std::string text;
        ScreenEntry* next = nullptr;
        std::size_t longest = 0;
        for (ScreenSection& section : sections) {
            std::string const lines = section_text(section);
            text += lines;
            std::size_t const length = screen_height(lines);
            for (ScreenEntry& entry : section.entries)
                if (entry.relevance < kept && !entry.omitted &&
                    (next == nullptr || entry.relevance < next->relevance ||
                     (entry.relevance == next->relevance && length >= longest))) {
                    next = &entry;
                    longest = length;
                }
        }
        if (next == nullptr || screen_height(text) <= height)
            break;
        next->omitted = true;
        omitted.push_back(next);
    }
    // A long entry may have made room for the shorter ones that were omitted before it.
    for (; !omitted.empty(); omitted.pop_back()) {
        omitted.back()->omitted = false;
        omitted.back()->omitted = screen_height(all_text(sections)) > height;
    }
    // The caller can still remove the blank line after each section.
    auto const blank_lines = static_cast<std::size_t>(std::ranges::count_if(
        sections, [](ScreenSection const& section) { return !section_text(section).empty(); }));
    std::string const text = all_text(sections);
    bool const overflows =
        kept == Relevance::essential && screen_height(text) > height + blank_lines;
    return overflows ? all_text(sections, 1) : text;
}

std::string screen_lines(std::size_t indent, std::string const& text, std::size_t max_lines)
{
    std::string lines(indent, ' ');
    flow(lines, indent + 2, indent + 2, sim::one_line(text));
    if (screen_height(lines) <= max_lines)
        return lines;
    std::size_t end = 0;
    for (std::size_t i = 0; i < max_lines; ++i)
        end = lines.find('\n', end) + 1;
    return lines.substr(0, lines.rfind(' ', end - 4)) + " ...\n";
}

}  // namespace odradek::cli
