#include "model/serving/formats/json_schema_assertions.h"

#include <algorithm>
#include <array>
#include <set>
#include <span>

#include <fmt/format.h>

#include "model/serving/formats/exact_number.h"
#include "model/serving/formats/format.h"
#include "model/serving/formats/json_values.h"
#include "model/serving/formats/program_text.h"

namespace odradek::kafka::serving {

namespace {

ExactNumber exact_json_number(Node const& number)
{
    return ExactNumber::parse(number.text).value_or(ExactNumber{});
}

void normalize_json_numbers(Node& value)
{
    if (value.kind == Node::Kind::number) {
        auto const [is_negative, digits, exponent] = exact_json_number(value);
        value.text = fmt::format("{}{}e{}", is_negative ? "-" : "", digits, exponent);
    }
    for (Node& item : value.items)
        normalize_json_numbers(item);
    for (Member& member : value.members)
        normalize_json_numbers(member.value);
}

// Returns the same text for equal values.
std::string comparable_json(Node value)
{
    normalize_json_numbers(value);
    sort_json_members(value);
    return to_json_text(value);
}

bool is_equal_json(Node const& a, Node const& b)
{
    return a.kind == b.kind &&
           (a.kind == Node::Kind::string ? a.text == b.text
                                         : comparable_json(a) == comparable_json(b));
}

bool has_json_type(Node const& value, Node const& type)
{
    // In the order of Node::Kind.
    constexpr std::array<std::string_view, 6> names{"null",   "boolean", "number",
                                                    "string", "array",   "object"};
    if (type.text == "integer")
        return value.kind == Node::Kind::number && exact_json_number(value).is_integer();
    if (std::ranges::count(names, type.text) == 0)
        throw FormatError("the schema is invalid: unknown type " + json_excerpt(type));
    return names.at(static_cast<std::size_t>(value.kind)) == type.text;
}

// For "type", "const" and "enum".
std::string json_choice_problem(Member const& keyword, Node const& value)
{
    bool const is_type = keyword.name == "type";
    std::span<Node const> choices{&keyword.value, 1};
    if (keyword.name == "enum" || (is_type && keyword.value.kind == Node::Kind::array))
        choices = json_schema_argument(keyword, Node::Kind::array).items;
    for (Node const& choice : choices)
        if (is_type ? has_json_type(value, choice) : is_equal_json(value, choice))
            return {};
    return fmt::format("expected {}{}, not {}",
                       is_type                  ? "the type "
                       : keyword.name == "enum" ? "one of "
                                                : "",
                       printable_line(to_json_text(keyword.value), 200), json_excerpt(value));
}

bool satisfies_number_keyword(Node const& schema, Member const& keyword, ExactNumber const& number)
{
    // Draft 4 has these as flags, beside "minimum" and "maximum".
    bool const is_exclusive = keyword.name.starts_with("exclusive");
    if (is_exclusive && keyword.value.kind == Node::Kind::boolean)
        return true;
    ExactNumber const bound = exact_json_number(json_schema_argument(keyword, Node::Kind::number));
    if (keyword.name == "multipleOf") {
        if (std::optional<bool> const is_multiple = number.is_multiple_of(bound))
            return *is_multiple;
        throw FormatLimitError(R"("multipleOf" must have 1 to 18 significant digits)");
    }
    bool const is_lower = keyword.name == "minimum" || keyword.name == "exclusiveMinimum";
    if (number != bound)
        return (number > bound) == is_lower;
    Member const* const flag = schema.member(is_lower ? "exclusiveMinimum" : "exclusiveMaximum");
    return !is_exclusive && (flag == nullptr || !flag->value.truth);
}

std::string json_size_problem(Member const& keyword, Node const& value)
{
    std::string_view const unit = std::string_view{keyword.name}.substr(3);
    std::int64_t size = 0;
    if (unit == "Length" && value.kind == Node::Kind::string)
        size = std::ranges::count_if(value.text, [](char c) { return (c & 0xc0) != 0x80; });
    else if (unit == "Items" && value.kind == Node::Kind::array)
        size = std::ssize(value.items);
    else if (unit == "Properties" && value.kind == Node::Kind::object)
        size = std::ssize(value.members);
    else
        return {};
    Node const& argument = json_schema_argument(keyword, Node::Kind::number);
    std::int64_t const bound = exact_json_number(argument).to_integer().value_or(INT64_MAX);
    if (keyword.name.starts_with("min") ? size >= bound : size <= bound)
        return {};
    return fmt::format("its size is {}, but \"{}\" is {}", size, keyword.name, bound);
}

std::string repeated_item_problem(Node const& value)
{
    std::set<std::string> seen;
    for (Node const& item : value.items)
        if (!seen.insert(comparable_json(item)).second)
            return fmt::format("its items must be unique, but it has {} twice", json_excerpt(item));
    return {};
}

}  // namespace

std::string json_assertion_problem(Node const& schema, Member const& keyword, Node const& value)
{
    std::string const& name = keyword.name;
    if (is_one_of_words(" type const enum ", name))
        return json_choice_problem(keyword, value);
    if (value.kind == Node::Kind::number &&
        is_one_of_words(" minimum maximum exclusiveMinimum exclusiveMaximum multipleOf ", name) &&
        !satisfies_number_keyword(schema, keyword, exact_json_number(value)))
        return fmt::format("{} violates \"{}\": {}", json_excerpt(value), name,
                           json_excerpt(keyword.value));
    if (name.starts_with("min") || name.starts_with("max"))
        return json_size_problem(keyword, value);
    return name == "uniqueItems" && keyword.value.truth ? repeated_item_problem(value) : "";
}

Node const& json_schema_argument(Member const& keyword, Node::Kind kind)
{
    if (keyword.value.kind != kind)
        throw FormatError(fmt::format("the schema is invalid: \"{}\" must be {}, not {}",
                                      printable_line(keyword.name, 60), kind_name(kind),
                                      json_excerpt(keyword.value)));
    return keyword.value;
}

}  // namespace odradek::kafka::serving
