// Detects the known ways in which a share group skips records, stalls or drops dead letters. Adds
// each case to the Evidence (model/causes/incidents.h).
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/share.h"
#include "model/base/observations/share_consumer.h"
#include "model/base/observations/share_coordinator.h"
#include "model/causes/incidents.h"

namespace odradek::kafka::explain {

class ShareDetector {
public:
    ShareDetector(Names const& names, Scenario const& scenario, Evidence& evidence)
        : names_(names), scenario_(scenario), evidence_(evidence)
    {
    }
    void see(check::Fact const& fact);
    void finish();

private:
    struct Partition {
        Epoch leader_epoch{no_epoch};
        BrokerId last_source{no_broker};  // The last broker that acquired records.
        Offset start{no_offset};
        Offset end{no_offset};      // The end of the offsets that any leader has tracked.
        bool filter_failed{false};  // A read_committed read failed with UNKNOWN_SERVER_ERROR.
        // The first offsets of unfinished ranges that compaction removed.
        std::set<Offset> compacted;
        Offset log_start{no_offset};
        std::optional<ShareStateStored> stored;
        bool deleted_since_load{false};
        bool deletion_requested{false};
        bool deletion_overtaken{false};  // An initialization was stored after the deletion request.
    };

    struct Consumer {
        std::string group;
        sim::Instant metadata_at;
        // The broker of each acknowledgement without an outcome, by its first offset.
        std::map<std::pair<TopicPartition, Offset>, BrokerId> pending;
        std::map<TopicPartition, BrokerId> sources;
        std::optional<sim::Instant> lost_group;  // When it failed with GROUP_ID_NOT_FOUND.
    };

    void on_consumer(ShareConsumerEvent const& event);
    void on_fatal_error(ClientError const& error);
    void explain_lost_group(std::uint32_t client, Consumer const& consumer);
    void explain_pending(std::uint32_t client, Consumer const& consumer);
    void on_change(SharePartitionChanged const& change);
    void on_load(SharePartitionChanged const& load, Partition& partition);
    void on_last_attempt(SharePartitionChanged const& change, Partition const& partition);
    void on_archived(SharePartitionChanged const& change);
    void on_stored(ShareStateStored const& stored);
    void explain_retried_initialization(ShareStateStored const& last,
                                        ShareStateStored const& stored);
    void on_election(BecameLeader const& leader);
    // Adds an incident that explains only a violation in the same instant.
    Incident& add(SharePartitionKey const& key, std::string_view cause, char const* invariants,
                  std::string const& evidence);
    void add_lasting(SharePartitionKey const& key, std::string_view cause, char const* invariants,
                     std::string const& evidence);

    Names const& names_;
    Scenario const& scenario_;
    Evidence& evidence_;
    sim::Instant now_;
    std::map<SharePartitionKey, Partition> partitions_;
    std::map<std::uint32_t, Consumer> consumers_;
    std::map<BrokerId, sim::Instant> unfenced_at_;
};

}  // namespace odradek::kafka::explain
