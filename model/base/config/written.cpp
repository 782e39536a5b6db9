// Normalizes configuration values as Kafka does, and interprets common invalid notations.
// Source: org.apache.kafka.common.config.ConfigDef (parseType), kafka.server.DynamicBrokerConfig
// (brokerConfigSynonyms).

#include <algorithm>
#include <array>
#include <cctype>
#include <limits>

#include "model/base/config/values.h"

namespace odradek::kafka {

namespace {

std::string_view trimmed_config_text(std::string_view text)
{
    constexpr std::string_view blank = " \t\r\n\f\v";
    std::size_t const begin = std::min(text.find_first_not_of(blank), text.size());
    return text.substr(begin, text.find_last_not_of(blank) + 1 - begin);
}

std::string in_table_spelling(ConfigKey const& key, std::string_view value)
{
    if (key.any_case)
        for (WordSince const& known : key.values)
            if (lower(known.text) == lower(value))
                return std::string{known.text};
    return std::string{value};
}

struct NumberUnit {
    std::string_view name;
    std::int64_t size;
};

constexpr std::array<NumberUnit, 14> time_units{{{"ms", 1},
                                                 {"s", 1'000},
                                                 {"sec", 1'000},
                                                 {"second", 1'000},
                                                 {"m", 60'000},
                                                 {"min", 60'000},
                                                 {"minute", 60'000},
                                                 {"h", 3'600'000},
                                                 {"hour", 3'600'000},
                                                 {"d", 86'400'000},
                                                 {"day", 86'400'000},
                                                 {"w", 604'800'000},
                                                 {"week", 604'800'000},
                                                 {"millisecond", 1}}};
constexpr std::array<NumberUnit, 10> byte_units{{{"b", 1},
                                                 {"byte", 1},
                                                 {"kb", 1'000},
                                                 {"mb", 1'000'000},
                                                 {"gb", 1'000'000'000},
                                                 {"tb", 1'000'000'000'000},
                                                 {"kib", 1LL << 10},
                                                 {"mib", 1LL << 20},
                                                 {"gib", 1LL << 30},
                                                 {"tib", 1LL << 40}}};

template <std::size_t count>
std::int64_t unit_size(std::array<NumberUnit, count> const& units, std::string_view name)
{
    if (name.size() > 2 && name.ends_with('s'))
        name.remove_suffix(1);
    for (NumberUnit const& unit : units)
        if (unit.name == name)
            return unit.size;
    return 0;
}

}  // namespace

std::int64_t time_unit_of(std::string_view key)
{
    constexpr std::array<NumberUnit, 4> ends{
        {{".ms", 1}, {".seconds", 1'000}, {".minutes", 60'000}, {".hours", 3'600'000}}};
    for (NumberUnit const& end : ends)
        if (key.ends_with(end.name))
            return end.size;
    return 0;
}

std::string as_kafka_reads(ConfigKey const& key, std::string_view value)
{
    value = trimmed_config_text(value);
    if (key.type == ConfigType::boolean)
        return lower(value);
    if (key.type != ConfigType::list)
        return in_table_spelling(key, value);
    std::string list;
    for (std::string_view const item : split(value, ','))
        list += in_table_spelling(key, trimmed_config_text(item)) + ',';
    list.pop_back();
    return list;
}

std::string server_assignor(std::string_view name)
{
    constexpr std::string_view end = "Assignor";
    if (!name.ends_with(end))
        return std::string{name};
    name.remove_suffix(end.size());
    return lower(name.substr(name.rfind('.') + 1));
}

std::vector<std::string_view> server_synonyms(std::string_view name)
{
    static std::vector<std::vector<std::string_view>> const groups{
        {"log.roll.ms", "log.roll.hours"},
        {"log.roll.jitter.ms", "log.roll.jitter.hours"},
        {"log.retention.ms", "log.retention.minutes", "log.retention.hours"},
    };
    if (name == "log.flush.interval.ms")
        return {"log.flush.interval.ms", "log.flush.scheduler.interval.ms"};
    for (std::vector<std::string_view> const& group : groups)
        if (std::find(group.begin(), group.end(), name) != group.end())
            return group;
    return {name};
}

std::string number_meant(ConfigKey const& key, std::string_view value)
{
    bool const is_long = key.type == ConfigType::long_integer;
    std::string text;
    for (char const c : lower(value))
        if (c != '_' && c != ' ' && c != ',' && c != '\'')
            text += c;
    if (text.find("max") != std::string::npos) {  // Integer.MAX_VALUE, LONG_MAX, Int.MaxValue
        bool const as_long = is_long && text.find("int") == std::string::npos;
        return std::to_string(as_long ? std::numeric_limits<std::int64_t>::max()
                                      : std::numeric_limits<std::int32_t>::max());
    }
    std::size_t const end = std::min(text.find_first_not_of("0123456789"), text.size());
    auto const number = to_number(std::string_view(text).substr(0, end));
    std::string_view const unit = std::string_view(text).substr(end);
    if (!number)
        return {};
    if (unit.empty() || unit == "l")
        return std::to_string(*number);
    std::int64_t const key_unit = time_unit_of(key.name);
    std::int64_t const size =
        key_unit != 0 ? unit_size(time_units, unit) : unit_size(byte_units, unit);
    std::int64_t total = 0;
    if (size == 0 || __builtin_mul_overflow(*number, size, &total) ||
        total % std::max<std::int64_t>(key_unit, 1) != 0)
        return {};
    return std::to_string(total / std::max<std::int64_t>(key_unit, 1));
}

}  // namespace odradek::kafka
