#include "model/base/words/configuration.h"

#include <charconv>

#include <fmt/format.h>

#include "model/base/versions/metadata_version.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

std::string resource_name(std::string_view resource, sim::Who const& who)
{
    constexpr std::string_view of_broker = "broker ";
    if (resource == of_broker)
        return "all brokers";
    BrokerId id;
    if (!resource.starts_with(of_broker) ||
        std::from_chars(resource.data() + of_broker.size(), resource.data() + resource.size(),
                        id.value)
                .ec != std::errc{})
        return std::string(resource);
    return name(id, who);
}

}  // namespace

sim::Note words_of(ConfigDecided const& is, sim::Who const& who)
{
    std::string const resource = resource_name(is.resource, who);
    sim::Note note = fmt::format("configuration of {}: {} {}", resource, is.key,
                                 is.value ? "is " + *is.value : "is removed");
    note.plain = is.value ? fmt::format("{} of {} is set to {}", is.key, resource, *is.value)
                          : fmt::format("{} of {} reverts to its default", is.key, resource);
    return in_sense(is.value.has_value(), note);
}

sim::Note words_of(ConfigRefused const& is, sim::Who const& who)
{
    return fmt::format("rejects a configuration change for {}: {} ({})",
                       resource_name(is.resource, who), to_string(is.error), is.message);
}

sim::Note words_of(EligibleForgotten const& is, sim::Who const& /*who*/)
{
    std::string_view const topics = is.topic.empty() ? "every topic" : is.topic;
    sim::Note note = fmt::format(
        "min.insync.replicas changed: clears the eligible leader replicas of {}", topics);
    note.plain = fmt::format("clears the eligible leader replicas of {}, because they were based "
                             "on the old min.insync.replicas",
                             topics);
    return note;
}

sim::Note words_of(MinimumForAll const& is, sim::Who const& /*who*/)
{
    return fmt::format("sets the cluster-wide min.insync.replicas to {}: eligible leader replicas "
                       "require a cluster-wide value",
                       is.value);
}

sim::Note words_of(OwnMinimumEnds const& is, sim::Who const& who)
{
    return fmt::format(
        "removes the broker-level min.insync.replicas of {}, which is no longer allowed",
        name(is.broker, who));
}

sim::Note words_of(FeatureDecided const& is, sim::Who const& /*who*/)
{
    std::string const level = is.feature == metadata_version_feature
                                  ? to_string(MetadataVersion{is.level})
                                  : std::to_string(is.level);
    sim::Note note = is.is_new_cluster
                         ? fmt::format("new cluster: sets {} to {}", is.feature, level)
                         : fmt::format("finalizes {} at {}", is.feature, level);
    if (!is.is_new_cluster)
        note.plain = fmt::format("{} is set to {} for the whole cluster", is.feature, level);
    return in_sense(is.is_new_cluster, note);
}

sim::Note words_of(FeaturesRefused const& is, sim::Who const& /*who*/)
{
    return fmt::format("rejects the feature update: {}", is.message);
}

}  // namespace odradek::kafka::words
