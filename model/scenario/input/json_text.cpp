// Builds JSON trees and serializes them.
#include <fmt/format.h>

#include "model/base/text/utf8.h"
#include "model/scenario/json.h"

namespace odradek::kafka {

Node text_node(std::string text)
{
    Node node;
    node.kind = Node::Kind::string;
    node.text = std::move(text);
    return node;
}

Node number_node(std::int64_t value)
{
    Node node;
    node.kind = Node::Kind::number;
    node.text = std::to_string(value);
    return node;
}

Node truth_node(bool value)
{
    Node node;
    node.kind = Node::Kind::boolean;
    node.truth = value;
    return node;
}

Node array_node(std::vector<Node> items)
{
    Node node;
    node.kind = Node::Kind::array;
    node.items = std::move(items);
    return node;
}

Node object_node(std::vector<std::pair<std::string, Node>> members)
{
    Node node;
    node.kind = Node::Kind::object;
    for (auto& [name, value] : members)
        node.members.push_back({std::move(name), {}, std::move(value)});
    return node;
}

Node& member_named(Node& object, std::string_view name)
{
    object.kind = Node::Kind::object;
    if (Member* const known = object.member(name))
        return known->value;
    return object.members.emplace_back(Member{std::string{name}, {}, {}}).value;
}

void leave_out(Node& object, std::string_view name)
{
    std::erase_if(object.members, [name](Member const& member) { return member.name == name; });
}

Node node_of(std::string_view json)
{
    Diagnostics none;
    return parse_json(json, none.add_text("", json), none).value();
}

std::string json_quoted(std::string_view text)
{
    constexpr std::string_view escaped = "\"\\\b\f\n\r\t";
    constexpr std::string_view escapes = "\"\\bfnrt";
    std::string quoted = "\"";
    for (char const c : valid_utf8(text)) {
        if (std::size_t const at = escaped.find(c); at != std::string_view::npos)
            quoted += {'\\', escapes[at]};
        else if (static_cast<unsigned char>(c) < 0x20)
            quoted += fmt::format("\\u{:04x}", static_cast<int>(c));
        else
            quoted += c;
    }
    return quoted + '"';
}

namespace {

// `indent` is the indentation of the value's first line. Without it, the output is a single line.
void append_json(std::string& text, Node const& node, std::optional<std::size_t> indent)
{
    switch (node.kind) {
    case Node::Kind::null:
        text += "null";
        return;
    case Node::Kind::boolean:
        text += node.truth ? "true" : "false";
        return;
    case Node::Kind::number:
        text += node.text;
        return;
    case Node::Kind::string:
        text += json_quoted(node.text);
        return;
    default:
        break;
    }
    bool const is_object = node.kind == Node::Kind::object;
    std::size_t const parts = is_object ? node.members.size() : node.items.size();
    auto const line = [&](std::size_t extra_indent) {
        if (indent && parts != 0)
            text += '\n' + std::string(*indent + extra_indent, ' ');
    };
    text += is_object ? '{' : '[';
    for (std::size_t i = 0; i < parts; ++i) {
        if (i != 0)
            text += ',';
        line(2);
        if (is_object)
            text += json_quoted(node.members[i].name) + (indent ? ": " : ":");
        append_json(text, is_object ? node.members[i].value : node.items[i],
                    indent ? std::optional{*indent + 2} : std::nullopt);
    }
    line(0);
    text += is_object ? '}' : ']';
}

}  // namespace

std::string laid_out(Node const& node)
{
    std::string text;
    append_json(text, node, 0);
    return text + "\n";
}

std::string to_json_text(Node const& node)
{
    std::string text;
    append_json(text, node, std::nullopt);
    return text;
}

}  // namespace odradek::kafka
