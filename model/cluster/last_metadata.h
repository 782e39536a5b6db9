// The last metadata that a controller has committed, or has loaded from ZooKeeper. No process has
// it at all times: a controller forgets it when it restarts, a new one in ZooKeeper mode starts
// without it, and a deposed one still has an older state.
#pragma once

#include "model/cluster/engine.h"
#include "model/kafka/metadata/image.h"

namespace odradek::kafka {

struct Situation;

class LastMetadata {
public:
    // Call it after each event on a controller. Returns whether the metadata in ZooKeeper has
    // changed. Changes in KRaft mode take effect with their observations.
    bool update(NodeId node, Situation const& cluster);
    MetadataImage const& image() const { return image_; }

private:
    MetadataImage image_;
    Epoch controller_epoch_{0};  // In ZooKeeper mode.
};

}  // namespace odradek::kafka
