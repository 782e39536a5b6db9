// Detects a delayed TxnOffsetCommit request whose offset a later transaction commits. Adds each
// case to the Evidence (incidents.h).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "model/base/observations/groups.h"
#include "model/causes/incidents.h"

namespace odradek::kafka::explain {

class LateOffsetIncidents {
public:
    LateOffsetIncidents(Names const& names, Evidence& evidence) : names_(names), evidence_(evidence)
    {
    }
    void see(check::Fact const& fact);

private:
    using Commit = std::tuple<ProducerId, std::int16_t, TopicPartition, Offset>;  // With the epoch.
    struct Pipeline {
        // The end of the processed input. An abort discards it.
        std::map<TopicPartition, Offset> positions;
        TopicPartition offsets_log;
        std::set<Commit> pending;
        std::set<Commit> decided;  // Followed by a marker.
    };
    struct LateOffset {
        std::uint32_t client{0};
        Offset offset;
        bool is_behind{false};  // The pipeline had processed further, so no input is skipped.
    };

    void on_append(std::uint32_t client, RecordsAppended const& append);
    void on_commit(sim::Instant time, OffsetCommitted const& commit);

    Names const& names_;
    Evidence& evidence_;
    std::map<ProducerId, std::uint32_t> client_of_producer_;
    std::map<std::uint32_t, Pipeline> pipelines_;  // By client.
    // By group and partition, until the next transactional offset is appended.
    std::map<std::pair<std::string, TopicPartition>, LateOffset> late_;
};

}  // namespace odradek::kafka::explain
