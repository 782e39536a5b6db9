// Derives the schema of files with "extends" from the schema of complete scenarios.
#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "model/scenario/schema.h"

namespace odradek::kafka {

namespace {

constexpr std::string_view definitions_prefix = "#/definitions/";

class Changes {
public:
    explicit Changes(Node& definitions) : definitions_(definitions) {}

    // Returns the name of the definition for overrides of `name`. That is `name` itself if its
    // values are replaced instead of merged.
    std::string definition(std::string const& name)
    {
        std::string const changed = name + "-change";
        if (definitions_.member(changed) != nullptr)
            return changed;
        Node const whole = definitions_.member(name)->value;
        if (!has_fields(whole))
            return name;
        member_named(definitions_, changed) = object_node();  // A placeholder that ends recursion.
        Node derived = relaxed(whole, std::string{definitions_prefix} + name);
        member_named(definitions_, changed) = std::move(derived);
        return changed;
    }

private:
    // Whether the schema describes objects outside of arrays.
    static bool has_fields(Node const& schema)
    {
        if (schema.kind == Node::Kind::array)
            return std::any_of(schema.items.begin(), schema.items.end(), has_fields);
        Member const* const values = schema.member("additionalProperties");
        if (schema.member("properties") != nullptr ||
            (values != nullptr && values->value.kind == Node::Kind::object))
            return true;
        constexpr std::array<std::string_view, 4> parts{"anyOf", "oneOf", "allOf", "then"};
        return std::any_of(parts.begin(), parts.end(), [&](std::string_view part) {
            Member const* const inner = schema.member(part);
            return inner != nullptr && has_fields(inner->value);
        });
    }

    // `pointer` is the schema's location, or empty if it cannot be referenced.
    Node relaxed(Node const& schema, std::string const& pointer)
    {
        if (schema.kind != Node::Kind::object)
            return schema;
        Node changed = object_node();
        for (auto const& [keyword, place, value] : schema.members) {
            if (keyword == "$ref")
                member_named(changed, keyword) =
                    text_node(std::string{definitions_prefix} +
                              definition(value.text.substr(definitions_prefix.size())));
            else if (keyword == "properties" || keyword == "patternProperties")
                for (Member const& field : value.members)
                    member_named(member_named(changed, keyword), field.name) =
                        relaxed_field(field.value, keyword == "properties" && !pointer.empty()
                                                       ? pointer + "/properties/" + field.name
                                                       : "");
            else if (keyword == "additionalProperties")
                member_named(changed, keyword) = relaxed_field(value, "");
            else if (keyword == "anyOf" || keyword == "oneOf" || keyword == "allOf")
                add_choice(changed, value);
            else if (std::find(whole_object_keywords.begin(), whole_object_keywords.end(),
                               keyword) == whole_object_keywords.end())
                member_named(changed, keyword) = value;
        }
        return changed;
    }

    // An override may match any alternative, because it can omit the distinguishing fields.
    void add_choice(Node& changed, Node const& choices)
    {
        Node any = array_node();
        for (Node const& choice : choices.items) {
            Member const* const then = choice.member("then");
            any.items.push_back(relaxed(then == nullptr ? choice : then->value, ""));
        }
        Node& all = member_named(changed, "allOf");
        all.kind = Node::Kind::array;
        all.items.push_back(object_node({{"anyOf", std::move(any)}}));
    }

    Node relaxed_field(Node const& field, std::string const& pointer)
    {
        if (field.kind != Node::Kind::object)
            return field;
        constexpr std::size_t min_referenced_size = 100;
        bool const is_plain = !has_fields(field) && field.member("$ref") == nullptr;
        bool const is_referred = is_plain && !pointer.empty() &&
                                 pointer.find_first_of("~%^ ") == std::string::npos &&
                                 to_json_text(field).size() > min_referenced_size;
        Node changed =
            is_referred ? object_node({{"$ref", text_node(pointer)}}) : relaxed(field, pointer);
        return object_node(
            {{"anyOf", array_node({node_of(R"({"type": "null"})"), std::move(changed)})}});
    }

    static constexpr std::array<std::string_view, 5> whole_object_keywords{
        "required", "minProperties", "not", "dependencies", "if"};

    Node& definitions_;
};

}  // namespace

void allow_changes(Node& schema)
{
    Node whole = schema;
    for (char const* const keyword : {"$schema", "title", "definitions"})
        leave_out(whole, keyword);
    Node definitions = std::move(member_named(schema, "definitions"));
    member_named(definitions, "scenario") = std::move(whole);
    std::string const changed = Changes{definitions}.definition("scenario");
    auto const reference = [](std::string const& name) {
        return object_node({{"$ref", text_node(std::string{definitions_prefix} + name)}});
    };
    schema = object_node({{"$schema", member_named(schema, "$schema")},
                          {"title", member_named(schema, "title")},
                          {"type", text_node("object")},
                          {"if", node_of(R"({"required": ["extends"]})")},
                          {"then", reference(changed)},
                          {"else", reference("scenario")},
                          {"definitions", std::move(definitions)}});
}

}  // namespace odradek::kafka
