#include "model/scenario/concise.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>

#include "model/scenario/json.h"
#include "model/scenario/reader.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

constexpr std::size_t columns = 100;

// What a person says also where it is the default: of which Kafka it is, with which seed, how many
// partitions and replicas.
bool is_always_said(Node const& value)
{
    std::string_view const pointer = value.pointer;
    return pointer == "/run/kafka" || pointer == "/run/seed" ||
           (pointer.starts_with("/topics/") &&
            (pointer.ends_with("/partitions") || pointer.ends_with("/replicationFactor")));
}

bool means(Node const& root, Scenario const& scenario)
{
    ReadOptions options;
    options.lenient_config = true;
    options.real_clients = true;
    ReadResult const read = read_scenario(to_json_text(root), "", options);
    return read.variants.size() == 1 && read.variants.front() == scenario;
}

void leave_out(Node const& root, Node& part, Scenario const& scenario);

// The same for some of its members: all at once, or else in two halves. Most are left out.
void leave_out(Node const& root, Node& part, std::size_t from, std::size_t to,
               Scenario const& scenario)
{
    auto const at = [&](std::size_t i) {
        return part.members.begin() + static_cast<std::ptrdiff_t>(i);
    };
    if (from == to)
        return;
    if (std::none_of(at(from), at(to),
                     [](Member const& one) { return is_always_said(one.value); })) {
        std::vector<Member> const taken(at(from), at(to));
        part.members.erase(at(from), at(to));
        if (means(root, scenario))
            return;
        part.members.insert(at(from), taken.begin(), taken.end());
    }
    if (to - from == 1) {
        leave_out(root, part.members[from].value, scenario);
        return;
    }
    std::size_t const middle = from + (to - from) / 2;
    leave_out(root, part, middle, to, scenario);  // What is before it stays where it is.
    leave_out(root, part, from, middle, scenario);
}

// Takes out of `part`, which is in `root`, what can be left out without a change of meaning.
void leave_out(Node const& root, Node& part, Scenario const& scenario)
{
    for (Node& item : part.items)
        leave_out(root, item, scenario);
    leave_out(root, part, 0, part.members.size(), scenario);
}

// Kafka's settings are texts to us, and numbers and booleans to who writes them.
void unquote(Node const& root, Node& part, Scenario const& scenario)
{
    for (Node& item : part.items)
        unquote(root, item, scenario);
    for (Member& member : part.members)
        unquote(root, member.value, scenario);
    bool const truth = part.text == "true" || part.text == "false";
    bool const number = !part.text.empty() && part.text.size() < 19 &&
                        part.text.find_first_not_of("0123456789") == std::string::npos;
    if (part.kind != Node::Kind::string || (!truth && !number))
        return;
    Node const quoted = part;
    part.kind = truth ? Node::Kind::boolean : Node::Kind::number;
    part.truth = part.text == "true";
    if (!means(root, scenario))
        part = quoted;
}

// -- Layout

std::string one_line(Node const& node)
{
    std::string text;
    if (node.kind == Node::Kind::array) {
        for (Node const& item : node.items)
            text += (text.empty() ? "" : ", ") + one_line(item);
        return "[" + text + "]";
    }
    if (node.kind != Node::Kind::object)
        return to_json_text(node);
    for (Member const& member : node.members)
        text +=
            (text.empty() ? "" : ", ") + json_quoted(member.name) + ": " + one_line(member.value);
    return text.empty() ? "{}" : "{ " + text + " }";
}

// Steps, topics, workloads: each is a subject of its own.
bool is_list_of_subjects(Node const& node)
{
    auto const is_object = [](Node const& value) { return value.kind == Node::Kind::object; };
    if (node.kind == Node::Kind::array)
        return !node.items.empty() && std::all_of(node.items.begin(), node.items.end(), is_object);
    return !node.members.empty() &&
           std::all_of(node.members.begin(), node.members.end(),
                       [&](Member const& member) { return is_object(member.value); });
}

// `depth`: how many levels the value is below the whole; `used`: columns before it in its line.
std::string lay_out(Node const& node, std::size_t depth, std::size_t used)
{
    bool const has_parts = !node.members.empty() || !node.items.empty();
    bool const breaks = depth == 0 || (depth == 1 && is_list_of_subjects(node));
    std::string line = one_line(node);
    if (!has_parts || (!breaks && used + line.size() < columns))
        return line;
    bool const is_object = node.kind == Node::Kind::object;
    std::string const indent((depth + 1) * 2, ' ');
    std::string text = is_object ? "{" : "[";
    std::size_t column = columns;  // Of the line being filled; the first part begins a new one.
    std::size_t const parts = is_object ? node.members.size() : node.items.size();
    for (std::size_t i = 0; i < parts; ++i) {
        Node const& value = is_object ? node.members[i].value : node.items[i];
        std::string const name = is_object ? json_quoted(node.members[i].name) + ": " : "";
        std::string part = name + one_line(value);
        bool const joins = !breaks && column + 1 + part.size() < columns;
        if (!joins) {
            part = name + lay_out(value, depth + 1, indent.size() + name.size());
            column = indent.size();
        }
        text += joins ? " " + part : "\n" + indent + part;
        std::size_t const last_line = part.rfind('\n');
        column = last_line != std::string::npos ? columns : column + part.size() + 2;
        if (i + 1 < parts)
            text += ",";
    }
    return text + "\n" + std::string(depth * 2, ' ') + (is_object ? "}" : "]");
}

// Calls are written without defaults anyway, and a saved test can have thousands.
bool is_timed_call(Step const& step)
{
    return step.action.verb == Verb::call && step.id.empty() &&
           std::holds_alternative<At>(step.trigger);
}

Node concise_tree(Scenario const& scenario)
{
    Scenario others = scenario;
    std::erase_if(others.timeline, is_timed_call);
    std::string const resolved = resolved_json(others);
    Diagnostics quiet;
    Node root = *parse_json(resolved, quiet.add_text("", resolved), quiet);
    assign_pointers(root, "");
    leave_out(root, root, others);
    unquote(root, root, others);
    if (others.timeline.size() == scenario.timeline.size())
        return root;
    Node& timeline = member_named(root, "timeline");
    std::vector<Node> steps;
    auto other = timeline.items.begin();
    for (Step const& step : scenario.timeline)
        steps.push_back(is_timed_call(step) ? write(step_shape, &step) : std::move(*other++));
    timeline = array_node(std::move(steps));
    return root;
}

}  // namespace

std::string concise_json(Scenario const& scenario, std::vector<std::string> const& whys)
{
    Node root = concise_tree(scenario);
    if (Member* const timeline = root.member("timeline"))
        for (std::size_t i = 0; i < std::min(whys.size(), timeline->value.items.size()); ++i) {
            if (whys[i].empty())
                continue;
            Member why;
            why.name = "_why";
            why.value.kind = Node::Kind::string;
            why.value.text = whys[i];
            timeline->value.items[i].members.push_back(std::move(why));
        }
    return lay_out(root, 0, 0) + "\n";
}

}  // namespace odradek::kafka
