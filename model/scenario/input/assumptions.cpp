#include "model/scenario/input/assumptions.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "model/scenario/json.h"

namespace odradek::kafka {

namespace {

constexpr std::string_view assumption_mark = "// assumed: ";

// The marked comment that ends directly above a line. Lines count from 1.
std::string assumption_above(std::vector<std::string_view> const& lines, int line)
{
    std::string reason;
    for (auto above = static_cast<std::size_t>(line); above > 1 && above <= lines.size(); --above) {
        std::string_view text = lines[above - 2];
        text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
        text = text.substr(0, text.find('\r'));
        if (text.starts_with(assumption_mark))
            return std::string{text.substr(assumption_mark.size())} + reason;
        if (!text.starts_with("// "))
            break;
        reason.insert(0, text.substr(2));
    }
    return {};
}

void collect_marked_values(Node const& node, std::vector<std::string_view> const& lines,
                           std::map<std::string, std::string>& reasons)
{
    int previous = node.place.line;  // A comment belongs to the first value of its line.
    for (Member const& member : node.members) {
        if (member.place.line != previous)
            if (std::string reason = assumption_above(lines, member.place.line); !reason.empty())
                reasons[member.value.pointer] = std::move(reason);
        previous = member.place.line;
        collect_marked_values(member.value, lines, reasons);
    }
}

}  // namespace

void Assumptions::read(Node root, std::string_view text)
{
    if (text.find(assumption_mark) == std::string_view::npos)
        return;
    std::vector<std::string_view> lines;
    for (std::size_t end = 0; end != std::string_view::npos; text.remove_prefix(end + 1)) {
        end = text.find('\n');
        lines.push_back(text.substr(0, end));
    }
    assign_pointers(root, "");
    collect_marked_values(root, lines, reasons);
}

std::string Assumptions::text_for(std::string pointer) const
{
    std::string const place = pointer;
    // The mark on all workloads describes only their records.
    for (; !pointer.empty() && pointer != "/workloads" && pointer != "/cluster";
         pointer.resize(pointer.rfind('/')))
        if (auto const found = reasons.find(pointer); found != reasons.end())
            return "an assumed value (" + found->second + "); put the real one at " + place;
    return {};
}

}  // namespace odradek::kafka
