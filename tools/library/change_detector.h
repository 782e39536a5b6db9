// Tells which parts of the state the last event can have changed. It may report too many, but never
// too few.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "model/kafka/metadata/image.h"
#include "tools/library/view_source.h"

namespace odradek {

class ChangeDetector {
public:
    explicit ChangeDetector(kafka::Cluster const& cluster);
    void add_client();  // The cluster has one more process.

    // Must be called before the next event whenever the watched parts may have changed.
    void watch(unsigned parts, ViewSource const& source);
    unsigned watched() const { return watched_; }
    // Must be called after every event. Returns only watched parts.
    unsigned after_event(ViewSource const& source);
    // The latest committed metadata. It outlasts the restart of all controllers.
    kafka::MetadataImage const& metadata() const { return image_; }

private:
    bool update_metadata(kafka::Cluster const& cluster);
    bool update_process(kafka::Cluster const& cluster, sim::NodeId node);
    bool update_processes(kafka::Cluster const& cluster);

    enum Role : std::uint8_t { server = 1, broker = 2, metadata_owner = 4 };

    unsigned watched_{0};
    std::vector<std::uint8_t> roles_;  // By node.
    bool has_machines_;
    kafka::MetadataImage image_;
    std::optional<sim::NodeId> controller_;
    std::vector<std::string_view> states_;  // By node.
    std::size_t present_brokers_{0};
    std::size_t history_size_{0};
};

}  // namespace odradek
