#include "tools/cli/runner/trials/grid.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>
#include <variant>

#include <fmt/format.h>

#include "model/base/config/keys.h"
#include "model/base/config/librdkafka.h"
#include "tools/cli/host/user_error.h"

namespace odradek::cli {

namespace {

using kafka::Scope;

// A shorthand for a setting that is not a Kafka key, with its JSON pointer.
struct SettingShorthand {
    std::string_view name;
    std::string_view pointer;  // "*" is each topic that is written to, or each producer.
};
constexpr std::array setting_shorthands{
    SettingShorthand{"partitions", "/topics/*/partitions"},
    SettingShorthand{"replicationFactor", "/topics/*/replicationFactor"},
    SettingShorthand{"rate", "/workloads/*/rate"},
    SettingShorthand{"producers", "/workloads/*/count"},
    SettingShorthand{"brokers", "/cluster/brokers/count"},
    SettingShorthand{"racks", "/cluster/brokers/racks"},
    SettingShorthand{"cores", "/cluster/brokers/machine/cores"},
    SettingShorthand{"memory", "/cluster/brokers/machine/memory"},
    SettingShorthand{"heap", "/cluster/brokers/machine/heap"},
    SettingShorthand{"gc", "/cluster/brokers/machine/gc"},
};

// Escapes a name for use in a JSON pointer.
std::string pointer_step(std::string_view name)
{
    std::string step;
    for (char const c : name)
        step += c == '~' ? std::string{"~0"} : c == '/' ? std::string{"~1"} : std::string{c};
    return step;
}

std::vector<std::string> producers_of(kafka::Scenario const& scenario)
{
    std::vector<std::string> names;
    for (kafka::Workload const& workload : scenario.workloads)
        if (std::holds_alternative<kafka::ProducerWorkload>(workload.is))
            names.push_back(workload.name);
    return names;
}

bool writes_to(kafka::Workload const& workload, std::string const& topic)
{
    auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
    auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is);
    if (producer == nullptr && transform == nullptr)
        return false;
    std::vector<std::string> const& topics = producer != nullptr ? producer->topics : transform->to;
    return std::find(topics.begin(), topics.end(), topic) != topics.end();
}

bool is_written(kafka::Topic const& topic, kafka::Scenario const& scenario)
{
    return std::any_of(
        scenario.workloads.begin(), scenario.workloads.end(),
        [&](kafka::Workload const& workload) { return writes_to(workload, topic.name); });
}

// The JSON pointers to `field` in each topic that is written to. The topics of a range such as
// "t-[0-3]" share one pointer.
template <class TopicPredicate>
std::vector<std::string> topic_field_pointers(kafka::Scenario const& scenario,
                                              std::string_view field,
                                              TopicPredicate const& is_selected)
{
    std::vector<std::string> pointers;
    for (kafka::Topic const& topic : scenario.topics) {
        if (!is_written(topic, scenario) || !is_selected(topic))
            continue;
        std::string const topic_pointer = topic.source.pointer.empty()
                                              ? "/topics/" + pointer_step(topic.name)
                                              : topic.source.pointer;
        std::string pointer = fmt::format("{}{}", topic_pointer, field);
        if (std::find(pointers.begin(), pointers.end(), pointer) == pointers.end())
            pointers.push_back(std::move(pointer));
    }
    return pointers;
}

std::vector<std::string> setting_pointers(SettingShorthand const& shorthand,
                                          kafka::Scenario const& scenario)
{
    std::size_t const star = shorthand.pointer.find('*');
    if (star == std::string_view::npos)
        return {std::string{shorthand.pointer}};
    std::vector<std::string> pointers;
    // An explicit assignment already fixes the numbers of partitions and replicas.
    if (shorthand.pointer.starts_with("/topics"))
        return topic_field_pointers(scenario, shorthand.pointer.substr(star + 1),
                                    [](auto const& topic) { return topic.assignment.empty(); });
    for (std::string const& name : producers_of(scenario))
        pointers.push_back(fmt::format("{}{}{}", shorthand.pointer.substr(0, star),
                                       pointer_step(name), shorthand.pointer.substr(star + 1)));
    return pointers;
}

// Clients take precedence, because most keys that brokers also have are tuned on the client.
std::vector<std::string> config_key_pointers(std::string const& key,
                                             kafka::Scenario const& scenario)
{
    std::vector<std::string> pointers;
    auto const add = [&](kafka::Workload const& workload, char const* config) {
        pointers.push_back(fmt::format("/workloads/{}/{}/{}", pointer_step(workload.name), config,
                                       pointer_step(key)));
    };
    kafka::ConfigKey const* const producer_key = kafka::find_key(key, Scope::producer);
    bool const is_consumer_key = kafka::find_key(key, Scope::consumer) != nullptr;
    // A key of both clients is not set on producers if only consumers simulate it, as for
    // client.rack.
    bool const is_producer_key =
        producer_key != nullptr &&
        (!is_consumer_key || producer_key->fidelity != kafka::Fidelity::not_simulated);
    for (kafka::Workload const& workload : scenario.workloads) {
        auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
        auto const* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is);
        if ((producer != nullptr && kafka::uses_librdkafka(producer->config)) ||
            (reader != nullptr && kafka::uses_librdkafka(reader->config))) {
            if (kafka::find_librdkafka_config_key(key, producer != nullptr ? Scope::producer
                                                                           : Scope::consumer))
                add(workload, "librdkafkaConfig");
            continue;
        }
        bool const transforms = std::holds_alternative<kafka::TransformWorkload>(workload.is);
        if (is_producer_key &&
            (transforms || std::holds_alternative<kafka::ProducerWorkload>(workload.is)))
            add(workload, transforms ? "producerConfig" : "config");
        if (is_consumer_key &&
            (transforms || std::holds_alternative<kafka::ReaderWorkload>(workload.is)))
            add(workload, transforms ? "consumerConfig" : "config");
    }
    if (!pointers.empty())
        return pointers;
    bool const is_broker_key = kafka::find_key(key, Scope::broker) != nullptr;
    // A topic's own value overrides the broker default, so it must change too.
    if (kafka::find_key(key, Scope::topic) != nullptr)
        pointers =
            topic_field_pointers(scenario, "/config/" + pointer_step(key), [&](auto const& topic) {
                return !is_broker_key || topic.config.contains(key);
            });
    if (is_broker_key)
        pointers.push_back("/cluster/config/" + pointer_step(key));
    return pointers;
}

std::vector<std::string> setting_pointers(std::string const& key, kafka::Scenario const& scenario)
{
    if (key.starts_with('/'))
        return {key};
    auto const* const shorthand =
        std::find_if(setting_shorthands.begin(), setting_shorthands.end(),
                     [&](SettingShorthand const& entry) { return entry.name == key; });
    return shorthand != setting_shorthands.end() ? setting_pointers(*shorthand, scenario)
                                                 : config_key_pointers(key, scenario);
}

[[noreturn]] void refuse_knob(std::string const& key, kafka::Scenario const& scenario)
{
    bool const is_known =
        !kafka::find_key(key).empty() ||
        std::any_of(setting_shorthands.begin(), setting_shorthands.end(),
                    [&](SettingShorthand const& entry) { return entry.name == key; });
    if (is_known)
        throw usage_error(fmt::format("--try {}: this setting does not apply to anything in {}",
                                      key, scenario.name));
    std::vector<std::string_view> const similar = kafka::suggest_keys(key);
    throw usage_error(fmt::format("--try: unknown setting \"{}\"", key),
                      similar.empty()
                          ? "use a Kafka configuration key, as in linger.ms=0,5; one of "
                            "partitions, replicationFactor, rate, producers, brokers, racks, "
                            "cores, memory, heap or gc; or a JSON pointer, as in /run/duration=10s"
                          : fmt::format("did you mean {}?", similar.front()));
}

// A comma inside of braces, brackets or quotes is part of a value.
std::vector<std::string> values_in(std::string const& list)
{
    std::vector<std::string> values(1);
    int depth = 0;
    bool quoted = false;
    for (char const c : list) {
        quoted = quoted != (c == '"');
        if (!quoted)
            depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
        if (c == ',' && depth == 0 && !quoted)
            values.emplace_back();
        else
            values.back() += c;
    }
    return values;
}

void set_knob(Trial& trial, std::size_t knob, std::string const& value,
              std::vector<std::string> const& pointers)
{
    trial.values[knob] = value;
    for (std::string const& pointer : pointers)
        trial.sets.push_back(pointer + "=" + value);
}

// The effective value in the first client, topic or broker with this setting; nullopt if unknown.
std::optional<std::string> present_value(std::string const& key, kafka::Scenario const& scenario)
{
    auto const written =
        std::find_if(scenario.topics.begin(), scenario.topics.end(),
                     [&](kafka::Topic const& topic) { return is_written(topic, scenario); });
    bool const has_topic = written != scenario.topics.end();
    if (key == "partitions" || key == "replicationFactor") {
        if (!has_topic)
            return {};
        return std::to_string(key == "partitions" ? written->partitions
                                                  : written->replication_factor);
    }
    bool const is_producer_key = kafka::find_key(key, Scope::producer) != nullptr;
    if (has_topic && !is_producer_key && kafka::find_key(key, Scope::topic) != nullptr)
        if (auto const configured = written->config.find(key); configured != written->config.end())
            return configured->second;
    kafka::ConfigKey const* const known =
        kafka::find_key(key, is_producer_key ? Scope::producer : Scope::broker);
    kafka::ConfigMap const* config = is_producer_key ? nullptr : &scenario.cluster.config;
    for (kafka::Workload const& workload : scenario.workloads)
        if (auto const* producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
            is_producer_key && config == nullptr && producer != nullptr)
            config = &producer->config;
    if (config != nullptr && kafka::uses_librdkafka(*config))
        return kafka::find_librdkafka_config_key(key, Scope::producer) == nullptr
                   ? std::nullopt
                   : std::optional{kafka::librdkafka_value(*config, Scope::producer, key)};
    if (config == nullptr || known == nullptr)
        return {};
    auto const configured = config->find(key);
    std::optional<std::string> value =
        configured != config->end() ? configured->second : known->default_in(scenario.run.kafka);
    return key == "acks" && value == "-1" ? "all" : value;
}

}  // namespace

Knob read_knob(std::string const& text, kafka::Scenario const& scenario)
{
    std::size_t const equals = text.find('=');
    if (equals == std::string::npos || equals == 0 || equals + 1 == text.size())
        throw usage_error(fmt::format("--try {}: no values given", text),
                          "list the values, as in --try linger.ms=0,5,50");
    Knob knob{text.substr(0, equals), values_in(text.substr(equals + 1))};
    knob.pointers = setting_pointers(knob.key, scenario);
    if (knob.pointers.empty() ||
        (!knob.key.starts_with('/') && kafka::find_key(knob.key).empty() &&
         std::none_of(setting_shorthands.begin(), setting_shorthands.end(),
                      [&](SettingShorthand const& entry) { return entry.name == knob.key; })))
        refuse_knob(knob.key, scenario);
    return knob;
}

std::string Grid::name(Trial const& trial, std::string_view separator) const
{
    std::string text;
    for (std::size_t i = 0; i < keys.size(); ++i)
        if (!one_at_a_time || !trial.values[i].empty())
            text += fmt::format("{}{}={}", text.empty() ? "" : separator, keys[i], trial.values[i]);
    return text;
}

Grid every_combination(std::vector<Knob> const& knobs, std::string_view option, std::size_t limit)
{
    Grid grid;
    grid.trials.push_back({std::vector<std::string>(knobs.size()), {}});
    for (Knob const& knob : knobs) {
        if (grid.trials.size() * knob.values.size() > limit)
            throw usage_error(fmt::format("{}: the limit is {} combinations", option, limit),
                              "try fewer values");
        std::vector<Trial> longer;
        for (Trial const& head : grid.trials)
            for (std::string const& value : knob.values)
                set_knob(longer.emplace_back(head), grid.keys.size(), value, knob.pointers);
        grid.trials = std::move(longer);
        grid.keys.push_back(knob.key);
    }
    return grid;
}

Grid default_tuning_grid(kafka::Scenario const& scenario)
{
    static std::vector<Knob> const usual{
        {"acks", {"1", "all"}},
        {"linger.ms", {"0", "5", "50"}},
        {"batch.size", {"16384", "262144"}},
        {"compression.type", {"none", "lz4"}},
        {"partitions", {"1", "12"}},
        {"num.io.threads", {"2", "8"}},
    };
    return one_by_one(usual, scenario);
}

Grid one_by_one(std::vector<Knob> const& knobs, kafka::Scenario const& scenario)
{
    Grid grid;
    grid.one_at_a_time = true;
    for (Knob const& knob : knobs)
        grid.keys.push_back(knob.key);
    Trial const unchanged{std::vector<std::string>(knobs.size()), {}};
    grid.trials.push_back(unchanged);
    for (std::size_t i = 0; i < knobs.size(); ++i) {
        std::vector<std::string> const pointers = setting_pointers(knobs[i].key, scenario);
        std::optional<std::string> const present = present_value(knobs[i].key, scenario);
        for (std::string const& value : knobs[i].values)
            if (value != present && !pointers.empty())
                set_knob(grid.trials.emplace_back(unchanged), i, value, pointers);
    }
    return grid;
}

std::vector<std::string> machines_for_all(kafka::Scenario const& scenario)
{
    std::vector<std::string> sets;
    if (!scenario.cluster.has_machines())
        sets.emplace_back("/cluster/brokers/machine={}");
    for (kafka::Workload const& workload : scenario.workloads)
        if (!workload.machine)
            sets.push_back(fmt::format("/workloads/{}/machine={{}}", pointer_step(workload.name)));
    return sets;
}

}  // namespace odradek::cli
