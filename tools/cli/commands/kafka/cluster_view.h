// What Kafka's tools read of a cluster at one moment: of one that is simulated, or of what a real
// one has left on its disks. Made of references, for the length of a call.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "model/cluster/cluster.h"
#include "model/cluster/group_view.h"
#include "model/kafka/metadata/image.h"
#include "model/scenario/scenario.h"

namespace odradek::cli {

class SavedReal;
using kafka::view::DescribedGroup;
using kafka::view::DescribedMember;

class ClusterView {
public:
    // Implicit: whoever has a cluster can be asked.
    ClusterView(kafka::Cluster const& cluster);
    ClusterView(SavedReal const& real) : real_(&real) {}

    kafka::Scenario const& scenario() const;
    kafka::MetadataImage const& image() const;
    std::string topic_id(kafka::TopicId topic) const;  // As Kafka prints it.
    std::int16_t kraft_version() const;
    // The high watermark of its leader; nothing: nobody leads it.
    std::optional<std::int64_t> end_of(kafka::TopicPartition partition) const;
    std::map<std::string, DescribedGroup> groups() const;

    SavedReal const* real() const { return real_; }

private:
    kafka::Cluster const* cluster_{nullptr};  // One of the two.
    SavedReal const* real_{nullptr};
    // With ZooKeeper: the controller does not know of configurations.
    std::optional<kafka::MetadataImage> image_;
};

}  // namespace odradek::cli
