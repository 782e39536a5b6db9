// Who leads what, from the broker's own metadata.
#pragma once

#include <optional>

#include "model/base/messages/produce.h"
#include "model/kafka/metadata/image.h"
#include "model/kafka/replica/replica_manager.h"

namespace odradek::kafka {

class ImageLeaders final : public Leaders {
public:
    explicit ImageLeaders(MetadataImage const& image) : image_(image) {}
    std::optional<LeaderHint> leader_of(TopicPartition partition) const override
    {
        PartitionRegistration const* registration = image_.partition(partition);
        if (registration == nullptr)
            return std::nullopt;
        LeaderHint hint{registration->leader, registration->leader_epoch};
        if (BrokerRegistration const* const leader = image_.broker(hint.leader);
            leader != nullptr && !leader->fenced)
            hint.address.value = leader->node;
        return hint;
    }

private:
    MetadataImage const& image_;
};

}  // namespace odradek::kafka
