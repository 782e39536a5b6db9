#include "tools/cli/commands/test/starter/printed_lines.h"

#include <algorithm>

#include "model/serving/application/flows/line_pattern.h"
#include "tools/cli/importer/input/pattern.h"

namespace odradek::cli {

namespace {

// The end of the text before an ID, after any time, offset, partition or thread: these may be
// constant in a probe, but not under faults. Numbers in a payload stay; they come from the example.
std::string stable_line_prefix(std::string_view text)
{
    static importer::Pattern const metadata(
        R"((?i)^.*(?:\*{8}|\d\d:\d\d|\d{4}[-/]\d\d|\d{9})"
        R"(|(?:partition|offset|epoch|pid|attempt|retr|size|thread|worker)\w*\W{0,4}\d+))");
    static importer::Pattern const number(R"(^(?:[^{(]*\d\w*)?[\s\]):,|"'-]*)");
    metadata.consume(text);
    number.consume(text);
    return std::string{text};
}

std::string stable_line_suffix(std::string_view text)
{
    static importer::Pattern const words(R"(^["']?(?:\s[A-Za-z]+\b){1,4})");
    auto const found = words.find(text);
    return found ? std::string{(*found)[0]} : "";
}

// The text before and after each occurrence of an ID.
using LineParts = std::pair<std::string_view, std::string_view>;

std::vector<LineParts> lines_around(std::string const& id, std::vector<std::string> const& lines)
{
    std::vector<LineParts> parts;
    for (std::string_view const line : lines)
        for (std::size_t at = line.rfind(id); at != line.npos;
             at = at == 0 ? line.npos : line.rfind(id, at - 1))
            parts.emplace_back(line.substr(0, at), line.substr(at + id.size()));
    return parts;
}

// Shortens the text to the end that it shares with the most similar line of another item.
std::string_view shared_line_prefix(std::string_view text, std::vector<LineParts> const& others)
{
    std::ptrdiff_t longest = 0;
    for (auto const& [before, after] : others)
        longest = std::max(
            longest,
            std::mismatch(text.rbegin(), text.rend(), before.rbegin(), before.rend()).first -
                text.rbegin());
    std::size_t const start = text.size() - static_cast<std::size_t>(longest);
    return text.substr(start == 0 ? 0 : std::min(text.find_first_of(" ,\"'", start), text.size()));
}

// True if the pattern finds all `ids`, no ID outside `sent`, and only this program's lines. A
// pattern that also matched the sender's line would hide every loss, so a program that produces
// must not repeat an ID.
bool matches_each_item_once(std::string const& text, FieldValues const& ids,
                            FieldValues const& sent, std::string const& program, Probe const& probe)
{
    kafka::serving::LinePattern const pattern(text);
    FieldValues found;
    for (auto const& [name, printer] : probe.programs)
        for (std::string const& line : printer.lines)
            for (auto const& match : pattern.find_all(line))
                if (name != program || (!found.insert(match.id).second && printer.produces))
                    return false;
    return std::ranges::includes(found, ids) && std::ranges::includes(sent, found);
}

}  // namespace

std::string find_line_pattern(FieldValues const& ids, FieldValues const& sent,
                              std::string const& program, Probe const& probe)
{
    static importer::Pattern const word("[A-Za-z]{2}");
    static importer::Pattern const receiving("(?i)receiv|consum|process|handl|listen");
    static importer::Pattern const sending(R"((?i)\bsen[dt]|produce|producing|publish|request)");
    // Lines about errors and commits are not outputs: a kill can fall between a commit and its
    // line.
    static importer::Pattern const no_result(R"((?i)commit|\back|error|fail|invalid|skip)");
    ProbedProgram const& printer = probe.programs.at(program);
    std::vector<std::vector<LineParts>> items;
    items.reserve(ids.size());
    for (std::string const& id : ids)
        items.push_back(lines_around(id, printer.lines));
    for (auto line = items.back().rbegin(); line != items.back().rend(); ++line) {
        std::string_view shared = line->first;
        for (std::vector<LineParts> const& other : items)
            shared = shared_line_prefix(shared, other);
        std::string const prefix = stable_line_prefix(shared);
        std::string const suffix = stable_line_suffix(line->second);
        std::string const whole = std::string{line->first} + suffix;
        if (no_result.occurs_in(whole) ||
            (printer.produces && (!receiving.occurs_in(whole) || sending.occurs_in(whole))))
            continue;
        for (std::string const& end : {suffix, std::string{}})
            if (std::string pattern = std::string{prefix}.append("{id}").append(end);
                word.occurs_in(prefix + end) &&
                matches_each_item_once(pattern, ids, sent, program, probe))
                return pattern;
    }
    return {};
}

}  // namespace odradek::cli
