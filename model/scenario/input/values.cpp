// Decodes the scalars, names and configuration maps of a scenario file.
#include <algorithm>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/values.h"
#include "model/base/text/spelling.h"
#include "model/scenario/decoder.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka {

// ---- Scalars

std::optional<std::string> Decoder::string(Node const& node)
{
    // On the command line, a number is accepted as a string: --set /run/kafka=3.9.
    bool const is_from_command_line = node.kind == Node::Kind::number && node.place.text >= 0 &&
                                      diagnostics_.name_of(node.place.text) == "--set";
    if (node.kind == Node::Kind::string || is_from_command_line)
        return node.text;
    error(node, fmt::format("expected a string, not {}", kind_name(node.kind)),
          node.kind == Node::Kind::number ? fmt::format("write it as \"{}\"", node.text) : "");
    return std::nullopt;
}

std::optional<bool> Decoder::boolean(Node const& node)
{
    if (node.kind == Node::Kind::boolean)
        return node.truth;
    error(node, fmt::format("expected true or false, not {}", kind_name(node.kind)),
          node.kind == Node::Kind::string && (node.text == "true" || node.text == "false")
              ? "remove the quotes"
              : "");
    return std::nullopt;
}

std::optional<std::int64_t> Decoder::integer(Node const& node, std::int64_t min, std::int64_t max)
{
    if (node.kind != Node::Kind::number) {
        error(node, fmt::format("expected an integer, not {}", kind_name(node.kind)));
        return std::nullopt;
    }
    auto const value = taken(node, parse_scaled(node.text, 1));
    if (!value)
        return std::nullopt;
    bool const bounded = max < std::numeric_limits<std::int32_t>::max() || *value > max;
    if (*value < min || *value > max) {
        error(node, fmt::format("{} is too {}", node.text, *value < min ? "small" : "large"),
              bounded ? fmt::format("it must be between {} and {}", min, max)
                      : fmt::format("it must be at least {}", min));
        return std::nullopt;
    }
    return value;
}

std::optional<std::int32_t> Decoder::small(Node const& node, std::int32_t min, std::int32_t max)
{
    auto const value = integer(node, min, max);
    return value ? std::optional{static_cast<std::int32_t>(*value)} : std::nullopt;
}

std::optional<std::int64_t> Decoder::decimal(Node const& node, std::int64_t scale)
{
    if (node.kind != Node::Kind::number) {
        error(node, fmt::format("expected a number, not {}", kind_name(node.kind)));
        return std::nullopt;
    }
    return taken(node, parse_scaled(node.text, scale));
}

std::optional<std::uint64_t> Decoder::weight(Node const& node)
{
    auto const value = decimal(node, 1'000'000);
    if (!value)
        return std::nullopt;
    if (*value < 0 || *value > 1'000'000'000'000) {
        error(node, fmt::format("the weight {} is not between 0 and 1000000", node.text));
        return std::nullopt;
    }
    return static_cast<std::uint64_t>(*value);
}

std::optional<Probability> Decoder::probability(Node const& node)
{
    auto const value = decimal(node, 1'000'000'000);
    if (!value)
        return std::nullopt;
    if (*value < 0 || *value > 1'000'000'000) {
        error(node, fmt::format("the probability {} is not between 0 and 1", node.text),
              *value > 0 && *value <= 100'000'000'000
                  ? "write a percentage as a fraction, such as 0.02 for 2%"
                  : "");
        return std::nullopt;
    }
    return Probability{*value};
}

std::string without_unit(Node const& node, std::string_view kind)
{
    if (node.kind == Node::Kind::number)
        return fmt::format("{} has no unit", node.text);
    return fmt::format("expected a {}, not {}", kind, kind_name(node.kind));
}

std::optional<sim::Duration> Decoder::duration(Node const& node)
{
    if (node.kind == Node::Kind::string)
        return taken(node, parse_duration(node.text));
    error(node, without_unit(node, "duration"),
          "durations are strings such as \"30s\" or \"250ms\"");
    return std::nullopt;
}

std::optional<sim::Duration> Decoder::signed_duration(Node const& node)
{
    if (node.kind == Node::Kind::string)
        return taken(node, parse_signed_duration(node.text));
    error(node, without_unit(node, "duration"),
          "durations are strings such as \"5s\" or \"-250ms\"");
    return std::nullopt;
}

std::optional<std::int64_t> Decoder::size(Node const& node)
{
    if (node.kind == Node::Kind::string)
        return taken(node, parse_size(node.text));
    error(node, without_unit(node, "size"), "sizes are strings such as \"64KiB\" or \"1GB\"");
    return std::nullopt;
}

std::optional<Bandwidth> Decoder::bandwidth(Node const& node)
{
    if (node.kind == Node::Kind::string)
        return taken(node, parse_bandwidth(node.text));
    error(node, without_unit(node, "bandwidth"),
          "bandwidths are strings such as \"10Gbit/s\" or \"400MB/s\"");
    return std::nullopt;
}

// ---- Words and maps

std::optional<std::size_t> Decoder::choice(Node const& node,
                                           std::vector<std::string_view> const& names)
{
    auto const text = string(node);
    if (!text)
        return std::nullopt;
    auto const at = std::find(names.begin(), names.end(), *text);
    if (at != names.end())
        return static_cast<std::size_t>(at - names.begin());
    error(node, fmt::format("invalid value \"{}\"", *text), choices_text(names, *text));
    return std::nullopt;
}

std::optional<std::string> Decoder::word(Node const& node, std::vector<Word> const& words,
                                         std::string_view kind)
{
    auto const text = string(node);
    if (!text)
        return std::nullopt;
    Word const* const found = find_word(words, *text);
    if (found == nullptr) {
        std::string hint = did_you_mean(nearest_names(*text, names_of(words, true)));
        auto const names = names_of(words, true);
        if (hint.empty() && names.size() <= 20)
            hint = listed("valid values", names);
        error(node, fmt::format("\"{}\" is not a known {}", *text, kind), hint);
        return std::nullopt;
    }
    if (!found->simulated) {
        not_simulated(node, fmt::format("the {} \"{}\" is not simulated yet", kind, *text));
        return std::nullopt;
    }
    return text;
}

std::optional<std::string> Decoder::scalar_text(Node const& node)
{
    switch (node.kind) {
    case Node::Kind::string:
    case Node::Kind::number:
        return node.text;
    case Node::Kind::boolean:
        return node.truth ? "true" : "false";
    default:
        break;
    }
    error(node, fmt::format("expected a string, number or boolean, not {}", kind_name(node.kind)));
    return std::nullopt;
}

Labels Decoder::labels(Node const& node, std::vector<Word> const& known, std::string_view kind)
{
    Labels result;
    if (!is_object(node, "this"))
        return result;
    for (Member const& member : node.members) {
        Word const* const found = find_word(known, member.name);
        if (found == nullptr) {
            std::string hint = did_you_mean(nearest_names(member.name, names_of(known, true)));
            key_error(member, fmt::format("\"{}\" is not a known {}", member.name, kind),
                      hint.empty() ? listed("valid values", names_of(known, true)) : hint);
            continue;
        }
        if (!found->simulated) {
            diagnostics_.add(Severity::error, member.place, member.value.pointer,
                             fmt::format("the {} \"{}\" is not simulated yet", kind, member.name),
                             {}, true);
            continue;
        }
        auto text = member.name == "api" ? word(member.value, known_apis(), "API")
                                         : scalar_text(member.value);
        if (text && member.name == "topic")
            used_topics_.emplace_back(*text, &member.value);
        if (text && member.name == "service" && !is_declared("services", *text))
            used_workloads_.emplace_back(*text, &member.value);
        if (text)
            result[member.name] = std::move(*text);
    }
    return result;
}

// The settings that check_extensions() rejects as not simulated.
static bool is_unsimulated_extension(Decoder& decoder, std::string_view key,
                                     std::string const& value)
{
    if (key == "remote.log.metadata.manager.class.name" ||
        key == "remote.log.metadata.manager.impl.prefix")
        return find_key(key, Scope::broker)->default_in(decoder.kafka()) != value;
    if (lower(value) != "true")
        return false;
    if (key == "group.share.enable")
        return decoder.kafka() < KafkaVersion{4, 1};
    if (key == "remote.storage.enable")
        return !uses_tiered_storage(decoder.scenario());
    Node const* const mode = value_at(decoder.root(), "/cluster/controllers/mode");
    return mode != nullptr && mode->text == "zookeeper" &&
           key == "remote.log.storage.system.enable";
}

ConfigMap Decoder::config(Node const& node, std::vector<Scope> const& scopes)
{
    ConfigMap result;
    if (!is_object(node, "a Kafka configuration"))
        return result;
    for (Member const& member : node.members) {
        auto value = scalar_text(member.value);
        if (!value)
            continue;
        if (options_.lenient_config && is_unsimulated_extension(*this, member.name, *value)) {
            warning(member.value,
                    fmt::format("{} = {} is not simulated in this cluster", member.name, *value),
                    "ignored, because --lenient-config was given");
            continue;
        }
        bool is_accepted = true;
        for (ConfigProblem& problem :
             check_config(scopes, scenario_.run.kafka, member.name, *value)) {
            if (problem.needs_machine && has_machine_)
                continue;
            if (problem.not_simulated && options_.lenient_config) {
                problem.severity = Severity::warning;
                problem.suggestion = "ignored, because --lenient-config was given";
                is_accepted = false;
            }
            std::string const written = *value;
            bool const is_replaced = tolerate(problem, *value) && *value != written;
            if (is_replaced && value->empty())
                is_accepted = false;
            if (problem.suggestion.starts_with("run.kafka is") &&
                value_at(root_, "/run/kafka") == nullptr)
                problem.suggestion += " by default, so select another version or remove the key";
            is_accepted = is_accepted && (problem.severity == Severity::warning);
            Place const& place = problem.about_key ? member.place : member.value.place;
            if (is_replaced)
                diagnostics_.doubt(place, member.value.pointer, problem.message,
                                   problem.suggestion);
            else
                diagnostics_.add(problem.severity, place, member.value.pointer, problem.message,
                                 problem.suggestion, problem.not_simulated);
        }
        if (!is_accepted)
            continue;
        ConfigKey const* key = nullptr;
        for (Scope const scope : scopes)
            key = key != nullptr ? key : find_key(member.name, scope);
        result[member.name] = key != nullptr ? as_kafka_reads(*key, *value) : std::move(*value);
    }
    return result;
}

}  // namespace odradek::kafka
