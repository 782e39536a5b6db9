// What a replica must not forget about elections: the file quorum-state (KIP-595). Source:
// ElectionState, FileQuorumStateStore, QuorumStateData.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/protocol/types.h"
#include "sim/disk/extent.h"

namespace odradek::kafka {

class ElectionFile final : public sim::Blob {
public:
    BrokerId leader{no_broker};
    Epoch epoch{0};
    std::optional<ReplicaKey> voted;
    std::int16_t version{0};       // 1 with kraft.version 1: the vote names a directory.
    std::vector<BrokerId> voters;  // Of version 0; ascending.

    std::string text() const;  // As Kafka writes it.
    std::uint64_t size() const override { return text().size(); }
    void write_to(std::string& bytes) const override { bytes += text(); }
};

}  // namespace odradek::kafka
