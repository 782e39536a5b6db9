#include "model/kafka/group/group_metadata.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include "model/base/versions/metadata_version.h"

namespace odradek::kafka {

namespace {

// org.apache.kafka.coordinator.group.Utils.computeTopicHash (KIP-1101), TopicMetadata.
std::uint64_t hash_of_racks(MetadataImage const& image, TopicView const& topic)
{
    std::uint64_t hash = 0;
    auto const add = [&hash](std::uint64_t value) { hash = (hash ^ value) * 1'099'511'628'211; };
    for (std::int32_t i = 0; i < topic.partition_count(); ++i) {
        std::vector<std::string_view> racks;
        for (BrokerId const replica : topic.partition(i).replicas)
            if (BrokerRegistration const* const broker = image.broker(replica);
                broker != nullptr && !broker->rack.empty())
                racks.emplace_back(broker->rack);
        if (racks.empty())
            continue;
        std::sort(racks.begin(), racks.end());
        add(static_cast<std::uint64_t>(i) + 1);
        for (std::string_view const rack : racks) {
            add(rack.size() + 256);
            for (char const letter : rack)
                add(static_cast<unsigned char>(letter));
        }
    }
    return hash;
}

}  // namespace

// Before 4.0 the protocol was a preview, enabled by the configuration alone.
bool has_consumer_protocol(KafkaVersion version, BrokerConfig const& config,
                           MetadataImage const& image)
{
    return config.group_consumer_protocol &&
           (version < KafkaVersion{4, 0} || image.feature(group_version_feature) > 0);
}

bool has_share_groups(KafkaVersion version, BrokerConfig const& config, MetadataImage const& image)
{
    return version >= KafkaVersion{4, 1} &&
           (image.feature(share_version_feature) > 0 ||
            (version < KafkaVersion{4, 3} && config.group_share_enable));
}

GroupConfig group_config(CoordinatorContext const& at, std::string const& group)
{
    return resolve_group_config(at.image.configs("group " + group), at.config);
}

std::optional<SubscribedTopic> subscribed_topic(CoordinatorContext const& at,
                                                std::string const& name)
{
    auto const topic = at.image.topic(name);
    if (!topic)
        return std::nullopt;
    return SubscribedTopic{topic->id(), topic->partition_count(),
                           at.config.group_consumer_tracks_racks ? hash_of_racks(at.image, *topic)
                                                                 : 0};
}

}  // namespace odradek::kafka
