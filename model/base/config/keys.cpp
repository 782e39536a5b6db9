#include "model/base/config/keys.h"

#include <algorithm>
#include <span>
#include <utility>

#include "model/base/config/table.h"
#include "model/base/config/values.h"
#include "model/base/text/spelling.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

// ---- Reading the table's text (its grammar is in table.h).

// "a,4.0:b" into {always: a, 4.0: b}; "4.0:b" says nothing of what was before.
std::vector<std::pair<KafkaVersion, std::string_view>> by_version(std::string_view text)
{
    std::vector<std::pair<KafkaVersion, std::string_view>> parts;
    for (std::string_view part : split(text, ',')) {
        std::size_t const colon = part.find(':');
        auto const version = colon == std::string_view::npos
                                 ? std::nullopt
                                 : parse_kafka_version(part.substr(0, colon));
        if (version)
            parts.emplace_back(*version, part.substr(colon + 1));
        else
            parts.emplace_back(KafkaVersion{0, 0}, part);
    }
    return parts;
}

std::vector<DefaultSince> parse_defaults(std::string_view text)
{
    std::vector<DefaultSince> defaults;
    for (auto const& [version, value] : by_version(text)) {
        DefaultSince entry{version, std::nullopt};
        if (value == "\"\"")
            entry.value = "";
        else if (value != "-")
            entry.value = std::string{value};
        if (entry.value)
            std::replace(entry.value->begin(), entry.value->end(), '|', ',');
        defaults.push_back(std::move(entry));
    }
    return defaults;
}

Scope scope_of(char letter)
{
    switch (letter) {
    case 'B':
        return Scope::broker;
    case 'C':
        return Scope::controller;
    case 'T':
        return Scope::topic;
    case 'G':
        return Scope::group;
    case 'Q':
        return Scope::quota;
    case 'P':
        return Scope::producer;
    default:
        return Scope::consumer;
    }
}

ConfigType type_of(std::string_view word)
{
    if (word == "boolean")
        return ConfigType::boolean;
    if (word == "int" || word == "short")
        return ConfigType::integer;
    if (word == "long")
        return ConfigType::long_integer;
    if (word == "double")
        return ConfigType::decimal;
    if (word == "list")
        return ConfigType::list;
    return word == "enum" ? ConfigType::enumeration : ConfigType::string;
}

// ">=1" or "1..10".
RangeSince parse_range(KafkaVersion since, std::string_view text)
{
    if (text.starts_with(">="))
        return {since, text.substr(2), {}};
    std::size_t const dots = text.find("..");
    ENSURE(dots != std::string_view::npos, "every token in the configuration table must be valid");
    return {since, text.substr(0, dots), text.substr(dots + 2)};
}

// "a,b+4.1".
std::vector<WordSince> parse_values(std::string_view text)
{
    std::vector<WordSince> values;
    for (std::string_view const value : split(text, ',')) {
        std::size_t const plus = value.find('+');
        KafkaVersion since{0, 0};
        if (plus != std::string_view::npos)
            since = parse_kafka_version(value.substr(plus + 1)).value_or(since);
        values.push_back({value.substr(0, plus), since});
    }
    return values;
}

// "": always; "+4.0": since 4.0; "<4.0": before.
VersionSpan parse_span(std::string_view text)
{
    VersionSpan span{KafkaVersion{0, 0}, KafkaVersion{999, 0}};
    if (!text.empty())
        (text.front() == '<' ? span.before : span.since) =
            parse_kafka_version(text.substr(1)).value_or(KafkaVersion{});
    return span;
}

void parse_attribute(std::string_view word, ConfigKey& key)
{
    if (word == "sim") {
        key.fidelity = Fidelity::simulated;
    } else if (word == "machine") {
        key.fidelity = Fidelity::with_machine;
    } else if (word == "none") {
        key.fidelity = Fidelity::no_effect;
    } else if (word == "refuse") {
        key.fidelity = Fidelity::not_simulated;
    } else if (word.starts_with("internal")) {
        key.internal = parse_span(word.substr(8));
    } else if (word.starts_with("dynamic")) {
        key.dynamic = parse_span(word.substr(7));
    } else if (word.starts_with("only{")) {
        key.simulated_values = split(word.substr(5, word.size() - 6), ',');
    } else if (word.starts_with('{')) {
        key.values = parse_values(word.substr(1, word.size() - 2));
    } else if (word.starts_with("~{")) {
        key.values = parse_values(word.substr(2, word.size() - 3));
        key.any_case = true;
    } else if (word.starts_with('+')) {
        key.since = parse_kafka_version(word.substr(1));
    } else if (word.starts_with('x')) {
        key.removed_in = parse_kafka_version(word.substr(1));
    } else if (word.starts_with('=')) {
        key.broker_synonym = word.substr(1);
    } else {
        for (auto const& [version, range] : by_version(word))
            key.ranges.push_back(parse_range(version, range));
    }
}

// What is said of a broker's key holds for that of topics or groups that stands in for it.
ConfigKey like_broker_key(std::string_view name, std::vector<ConfigKey> const& known)
{
    auto const broker = std::find_if(known.begin(), known.end(), [&](ConfigKey const& key) {
        return key.name == name && key.has_scope(Scope::broker);
    });
    ENSURE(broker != known.end(),
           "a key must follow its broker synonym in the configuration table");
    ConfigKey key = *broker;
    key.scopes.clear();
    key.broker_synonym = name;
    key.internal = key.dynamic = {};
    key.remark = {};
    key.said_elsewhere = false;
    return key;
}

ConfigKey parse_row(std::string_view line, std::vector<ConfigKey> const& known)
{
    std::vector<std::string_view> const words = split(line, ' ');
    bool const is_like = words.size() > 2 && words[2].starts_with('=');
    ENSURE(
        is_like || words.size() >= 5,
        "a row of the configuration table must have at least five tokens or name a broker synonym");
    ConfigKey key;
    std::size_t next = 3;
    if (is_like) {
        key = like_broker_key(words[2].substr(1), known);
    } else {
        for (auto const& [version, type] : by_version(words[2]))
            key.types.push_back({type == "bool" ? "boolean" : type, version});
        key.type = type_of(key.types.back().text);
        key.defaults = parse_defaults(words[next++]);
    }
    key.name = words[0];
    for (char letter : words[1])
        key.scopes.push_back(scope_of(letter));
    for (; next < words.size(); ++next)
        parse_attribute(words[next], key);
    return key;
}

std::vector<ConfigKey> parse_table()
{
    std::vector<ConfigKey> keys;
    for (std::string_view text : {server_key_table(), coordinator_key_table(), security_key_table(),
                                  topic_key_table(), group_key_table(), client_key_table()}) {
        for (std::string_view line : split(text, '\n')) {
            if (line.empty())
                continue;
            if (line.substr(0, 6) == "    ! " || line.substr(0, 6) == "    @ ") {
                keys.back().remark = line.substr(6);
                keys.back().said_elsewhere = line[4] == '@';
            } else if (line.substr(0, 4) == "    ") {
                keys.back().doc = line.substr(4);
            } else {
                keys.push_back(parse_row(line, keys));
            }
        }
    }
    std::stable_sort(keys.begin(), keys.end(),
                     [](ConfigKey const& a, ConfigKey const& b) { return a.name < b.name; });
    return keys;
}

}  // namespace

std::string_view to_string(Scope scope)
{
    switch (scope) {
    case Scope::broker:
        return "broker";
    case Scope::controller:
        return "controller";
    case Scope::topic:
        return "topic";
    case Scope::producer:
        return "producer";
    case Scope::consumer:
        return "consumer";
    case Scope::group:
        return "group";
    case Scope::quota:
        return "quota";
    }
    return "";
}

std::string_view to_string(Fidelity fidelity)
{
    switch (fidelity) {
    case Fidelity::simulated:
        return "simulated";
    case Fidelity::with_machine:
        return "simulated with a machine";
    case Fidelity::no_effect:
        return "no effect";
    case Fidelity::not_simulated:
        return "not simulated";
    }
    return "";
}

bool ConfigKey::has_scope(Scope scope) const
{
    return std::find(scopes.begin(), scopes.end(), scope) != scopes.end();
}

bool ConfigKey::exists_in(KafkaVersion version) const
{
    return (!since || *since <= version) && (!removed_in || version < *removed_in);
}

std::optional<std::string> ConfigKey::default_in(KafkaVersion version) const
{
    std::optional<std::string> value;
    for (DefaultSince const& entry : defaults) {
        if (entry.since <= version)
            value = entry.value;
    }
    return value;
}

std::string_view ConfigKey::type_in(KafkaVersion version) const
{
    std::string_view type = types.front().text;
    for (WordSince const& entry : types)
        if (entry.since <= version)
            type = entry.text;
    return type;
}

RangeSince ConfigKey::range_in(KafkaVersion version) const
{
    RangeSince range{};
    for (RangeSince const& entry : ranges)
        if (entry.since <= version)
            range = entry;
    return range;
}

std::vector<std::string_view> ConfigKey::values_in(KafkaVersion version) const
{
    std::vector<std::string_view> known;
    for (WordSince const& value : values)
        if (value.since <= version)
            known.push_back(value.text);
    return known;
}

std::vector<ConfigKey> const& all_keys()
{
    static std::vector<ConfigKey> const keys = parse_table();
    return keys;
}

static std::span<ConfigKey const> rows_named(std::string_view name)
{
    auto const& keys = all_keys();
    auto const first =
        std::lower_bound(keys.begin(), keys.end(), name,
                         [](ConfigKey const& key, std::string_view n) { return key.name < n; });
    auto const last =
        std::find_if(first, keys.end(), [&](ConfigKey const& key) { return key.name != name; });
    return {first, last};
}

std::vector<ConfigKey const*> find_key(std::string_view name)
{
    std::vector<ConfigKey const*> found;
    for (ConfigKey const& key : rows_named(name))
        found.push_back(&key);
    return found;
}

ConfigKey const* find_key(std::string_view name, Scope scope)
{
    for (ConfigKey const& key : rows_named(name))
        if (key.has_scope(scope))
            return &key;
    return nullptr;
}

std::vector<std::string_view> suggest_keys(std::string_view name, std::vector<Scope> const& scopes,
                                           std::size_t limit)
{
    std::vector<std::string_view> known;
    std::vector<std::string_view> reordered;  // The same words in another order.
    std::vector<std::string_view> words = split(name, '.');
    std::sort(words.begin(), words.end());
    for (ConfigKey const& key : all_keys()) {
        bool const asked = scopes.empty() || std::any_of(scopes.begin(), scopes.end(),
                                                         [&](Scope s) { return key.has_scope(s); });
        if (!asked)
            continue;
        known.push_back(key.name);
        std::vector<std::string_view> others = split(key.name, '.');
        std::sort(others.begin(), others.end());
        bool const again = !reordered.empty() && reordered.back() == key.name;
        if (words == others && key.name != name && !again)
            reordered.push_back(key.name);
    }
    return reordered.empty() ? nearest_names(name, known, limit) : reordered;
}

}  // namespace odradek::kafka
