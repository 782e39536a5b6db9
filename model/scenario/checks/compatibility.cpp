// Checks that were added after version 1 of the format was released. A file that was valid then
// must still run, so for the clusters that it could describe they only warn. If a part of the file
// is then dropped or replaced, its runs are inconclusive.
#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/values.h"
#include "model/scenario/decoder.h"

namespace odradek::kafka {

namespace {

// Prefixes of keys whose range was narrowed.
constexpr std::array narrowed_keys{
    "compression.gzip.level",
    "controller.quorum.",
    "delegation.token.",
    "remote.log.manager.",
    "replica.alter.log.dirs.io.max.bytes.per.second",
    "sasl.login.refresh.",
};

// Prefixes of server keys that Odradek once accepted for Kafka versions or roles that lack them.
constexpr std::array withdrawn_keys{
    "group.coordinator.new.enable",
    "group.share.persister.class.name",
    "remote.list.offsets.request.timeout.ms",
    "remote.log.manager.follower.thread.pool.size",
    "sasl.oauthbearer.header.urlencode",
    "share.coordinator.",
    "share.fetch.purgatory.",
};

// The value to simulate instead of a rejected one. An empty string means that the key is ignored,
// and nullopt that no earlier Odradek release accepted the value either.
std::optional<std::string> substitute_for(ConfigProblem const& problem, std::string const& value)
{
    std::string const& key = problem.key;
    auto const is_among = [&](auto const& prefixes) {
        return std::any_of(prefixes.begin(), prefixes.end(),
                           [&](char const* prefix) { return key.starts_with(prefix); });
    };
    if (problem.about_key) {
        bool const was_default = key == "group.coordinator.new.enable" && lower(value) == "true";
        if (is_among(withdrawn_keys) && !find_key(key).empty() &&
            (!problem.not_simulated || was_default))
            return "";
        return {};
    }
    if (key == "compression.type" && value == "none")
        return "uncompressed";
    if (key == "group.coordinator.rebalance.protocols")
        return value;
    if (value.empty() || value.find_first_not_of("-.0123456789") != std::string::npos)
        return {};
    if (key == "metadata.log.segment.bytes") {
        bool const valid_in_4_0 =
            check_config({Scope::broker}, KafkaVersion{4, 0}, key, value).empty();
        return valid_in_4_0 ? std::optional{value} : std::nullopt;
    }
    if (key == "min.cleanable.dirty.ratio" || key == "log.cleaner.min.cleanable.ratio")
        return value.starts_with('-') ? "0" : "1";
    if (is_among(narrowed_keys) || (key == "node.id" && value == "-1"))
        return "";
    return {};
}

}  // namespace

Severity Decoder::severity_of_later_checks() const
{
    bool const was_in_first_release = kafka() <= KafkaVersion{4, 1} &&
                                      scenario_.cluster.controllers.mode == ControllerMode::kraft;
    return was_in_first_release ? Severity::warning : Severity::error;
}

void Decoder::later_error(Node const& at, std::string message, std::string suggestion)
{
    if (severity_of_later_checks() == Severity::error)
        error(at, std::move(message), std::move(suggestion));
    else
        doubt(at, std::move(message), std::move(suggestion));
}

void Decoder::later_setup_error(Node const& at, std::string message, std::string suggestion)
{
    diagnostics_.add(severity_of_later_checks(), at.place, at.pointer, std::move(message),
                     std::move(suggestion));
}

bool Decoder::tolerate(ConfigProblem& problem, std::string& value) const
{
    if (problem.severity != Severity::error || severity_of_later_checks() == Severity::error)
        return false;
    std::optional<std::string> substitute = substitute_for(problem, value);
    if (!substitute)
        return false;
    problem.severity = Severity::warning;
    problem.suggestion =
        substitute->empty()
            ? "the key is ignored, so remove it"
            : fmt::format("Kafka rejects this value, but the simulation continues with {}{}",
                          *substitute, *substitute == value ? "" : ", so write that instead");
    value = std::move(*substitute);
    return true;
}

}  // namespace odradek::kafka
