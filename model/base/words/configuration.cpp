#include "model/base/words/configuration.h"

#include <charconv>

#include <fmt/format.h>

#include "model/base/versions/metadata_version.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

std::string resource_name(std::string_view resource, sim::Who const& node_names)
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
    return name(id, node_names);
}

}  // namespace

sim::Note words_of(ConfigDecided const& event, sim::Who const& node_names)
{
    std::string const resource = resource_name(event.resource, node_names);
    sim::Note note = fmt::format("configuration of {}: {} {}", resource, event.key,
                                 event.value ? "is " + *event.value : "is removed");
    note.plain = event.value
                     ? fmt::format("{} of {} is set to {}", event.key, resource, *event.value)
                     : fmt::format("{} of {} reverts to its default", event.key, resource);
    return with_variant(event.value.has_value(), note);
}

sim::Note words_of(ConfigRefused const& event, sim::Who const& node_names)
{
    return fmt::format("rejects a configuration change for {}: {} ({})",
                       resource_name(event.resource, node_names), to_string(event.error),
                       event.message);
}

sim::Note words_of(EligibleForgotten const& event, sim::Who const& /*node_names*/)
{
    std::string_view const topics = event.topic.empty() ? "every topic" : event.topic;
    sim::Note note = fmt::format(
        "min.insync.replicas changed: clears the eligible leader replicas of {}", topics);
    note.plain = fmt::format("clears the eligible leader replicas of {}, because they were based "
                             "on the old min.insync.replicas",
                             topics);
    return note;
}

sim::Note words_of(MinimumForAll const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("sets the cluster-wide min.insync.replicas to {}: eligible leader replicas "
                       "require a cluster-wide value",
                       event.value);
}

sim::Note words_of(OwnMinimumEnds const& event, sim::Who const& node_names)
{
    return fmt::format(
        "removes the broker-level min.insync.replicas of {}, which is no longer allowed",
        name(event.broker, node_names));
}

sim::Note words_of(FeatureDecided const& event, sim::Who const& /*node_names*/)
{
    std::string const level = event.feature == metadata_version_feature
                                  ? to_string(MetadataVersion{event.level})
                                  : std::to_string(event.level);
    sim::Note note = event.is_new_cluster
                         ? fmt::format("new cluster: sets {} to {}", event.feature, level)
                         : fmt::format("finalizes {} at {}", event.feature, level);
    if (!event.is_new_cluster)
        note.plain = fmt::format("{} is set to {} for the whole cluster", event.feature, level);
    return with_variant(event.is_new_cluster, note);
}

sim::Note words_of(FeaturesRefused const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("rejects the feature update: {}", event.message);
}

}  // namespace odradek::kafka::words
