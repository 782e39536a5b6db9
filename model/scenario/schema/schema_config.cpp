// The JSON schema of Kafka's configuration keys, for validation and tooltips in editors.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/values.h"
#include "model/scenario/schema.h"

namespace odradek::kafka {

namespace {

bool is_number(std::string_view text)
{
    std::size_t const sign = !text.empty() && text.front() == '-' ? 1 : 0;
    return text.size() > sign && text.size() < 19 &&
           std::all_of(
               text.begin() + static_cast<std::ptrdiff_t>(sign), text.end(),
               [](char c) { return c >= '0' && c <= '9'; });
}

Node number_type(ConfigKey const& key)
{
    Node number = node_of(R"({"type": "integer"})");
    if (key.type == ConfigType::integer)
        member_named(number, "maximum") = number_node(2147483647);
    // Accept a value that is valid in any Kafka version.
    auto const widest = [&](char const* name, std::string_view RangeSince::* end, bool is_minimum) {
        std::optional<std::int64_t> limit;
        for (RangeSince const& range : key.ranges) {
            auto const own = to_number(range.*end);
            if (!own)
                return;
            limit = !limit ? *own : is_minimum ? std::min(*limit, *own) : std::max(*limit, *own);
        }
        if (limit && key.ranges.front().since == KafkaVersion{0, 0})
            member_named(number, name) = number_node(*limit);
    };
    widest("minimum", &RangeSince::min, true);
    widest("maximum", &RangeSince::max, false);
    return object_node({{"anyOf", array_node({std::move(number), node_of(R"({"type": "string",
        "pattern": "^-?[0-9]+$"})")})}});
}

Node enumeration_type(ConfigKey const& key)
{
    Node values = array_node();
    Node types = array_node({Node{}});
    for (WordSince const& word : key.values) {
        std::string const value{word.text};
        if (value.back() == '*') {
            Node pattern = node_of(R"({"type": "string"})");
            member_named(pattern, "pattern") = text_node("^" + value.substr(0, value.size() - 1));
            types.items.push_back(std::move(pattern));
            continue;
        }
        values.items.push_back(text_node(value));
        if (is_number(value))
            values.items.push_back(number_node(std::stoll(value)));
    }
    types.items.front() = object_node({{"enum", std::move(values)}});
    if (types.items.size() == 1)
        return std::move(types.items.front());
    return object_node({{"anyOf", std::move(types)}});
}

Node key_type(ConfigKey const& key)
{
    switch (key.type) {
    case ConfigType::boolean:
        return node_of(R"({"anyOf": [ {"type": "boolean"}, {"type": "string",
            "pattern": "^([tT][rR][uU][eE]|[fF][aA][lL][sS][eE])$"} ]})");
    case ConfigType::integer:
    case ConfigType::long_integer:
        return number_type(key);
    case ConfigType::decimal:
        return node_of(R"({"type": ["number", "string"]})");
    case ConfigType::enumeration:
        return enumeration_type(key);
    case ConfigType::string:
    case ConfigType::list:
        break;
    }
    return node_of(R"({"type": ["string", "number", "boolean"]})");
}

// The key's tooltip in an editor.
std::string key_description(ConfigKey const& key)
{
    std::string text{key.doc};
    std::string defaults;
    for (DefaultSince const& entry : key.defaults) {
        std::string const value = !entry.value           ? "unset"
                                  : entry.value->empty() ? "empty"
                                                         : *entry.value;
        defaults += defaults.empty()
                        ? value
                        : fmt::format("; since Kafka {}: {}", to_string(entry.since), value);
    }
    text += fmt::format(" Default: {}.", defaults);
    if (!key.broker_synonym.empty())
        text += fmt::format(" Server default property: {}.", key.broker_synonym);
    if (key.since)
        text += fmt::format(" Since Kafka {}.", to_string(*key.since));
    if (key.removed_in)
        text += fmt::format(" Removed in Kafka {}.", to_string(*key.removed_in));
    text += fmt::format(" Fidelity: {}.", to_string(key.fidelity));
    if (!key.remark.empty())
        text += fmt::format(" {}.", key.remark);
    return text;
}

}  // namespace

Node schema_of_config(std::vector<Scope> const& scopes)
{
    Node properties = object_node();
    for (ConfigKey const& key : all_keys()) {
        if (std::none_of(scopes.begin(), scopes.end(), [&](Scope s) { return key.has_scope(s); }))
            continue;
        Node entry = key_type(key);
        member_named(entry, "description") = text_node(key_description(key));
        if (auto const by_default = key.default_in(default_version)) {
            Node value = text_node(*by_default);
            if (is_number(*by_default) && key.type != ConfigType::string)
                value.kind = Node::Kind::number;
            else if (key.type == ConfigType::boolean)
                value = truth_node(*by_default == "true");
            member_named(entry, "default") = std::move(value);
        }
        member_named(properties, key.name) = std::move(entry);
    }
    Node schema = object_node({{"type", text_node("object")},
                               {"additionalProperties", truth_node(false)},
                               {"properties", std::move(properties)}});
    if (scopes.front() == Scope::broker)
        member_named(schema, "patternProperties") = node_of(R"({"^(rsm|rlmm)[.]config[.]": true})");
    return schema;
}

}  // namespace odradek::kafka
