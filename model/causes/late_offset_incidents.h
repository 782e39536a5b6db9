// Detects a delayed TxnOffsetCommit request whose offset a later transaction commits. Adds each
// case to the Evidence (incidents.h).
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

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
        Offset position;  // Of the pipeline, or no_offset.
    };
    // The group's commits are out of order until one reaches `end`.
    struct Disorder {
        Offset end;
        std::size_t incident{0};
    };
    struct Progress {
        Offset committed{0};
        std::optional<LateOffset> late;  // Until the next transactional offset is appended.
        std::vector<Disorder> disorders;
    };

    void on_append(std::uint32_t client, RecordsAppended const& append);
    void on_commit(sim::Instant time, OffsetCommitted const& commit);

    Names const& names_;
    Evidence& evidence_;
    std::map<ProducerId, std::uint32_t> client_of_producer_;
    std::map<std::uint32_t, Pipeline> pipelines_;  // By client.
    std::map<std::pair<std::string, TopicPartition>, Progress> groups_;
};

}  // namespace odradek::kafka::explain
