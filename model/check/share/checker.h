// Routes observations to the checkers of each share partition, and checks at the end of the run
// that the groups have drained their partitions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/base/config/server_config.h"
#include "model/base/observations/controller.h"
#include "model/check/share/account.h"
#include "model/check/share/leader_checker.h"
#include "model/check/share/members.h"
#include "model/check/share/state_checker.h"
#include "model/check/storage/removals.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::share_check {

// The explanation for the unfinished records at the end of a run.
enum class Backlog : std::uint8_t { none, no_member, in_progress, undecided, stalled };

// How long a leader must stay blocked, with no lock that could free it, before its partition counts
// as stalled. Our choice: a failed read can be transient, so the members get time to fetch again.
// This is 20 times the default of fetch.max.wait.ms.
inline constexpr sim::Duration deadlock_timeout{10'000'000'000};

struct PartitionChecks {
    struct Leader {
        LeaderChecker checker;
        bool predates_reset{false};
    };

    Account account;
    StateChecker stored;
    std::map<std::pair<BrokerId, std::uint32_t>, Leader> leaders;  // By broker and instance.
    Stamp last_delivery;
    std::optional<check::Proof> deadlock_at_exit;  // It lasted until the last member left.
    std::int32_t reset_epoch{0};
    Backlog backlog{Backlog::none};
    std::string backlog_reason;
};

class Checker {
public:
    // `from_outside` is for real Kafka, whose share partition leaders emit no observations.
    enum class View : std::uint8_t { complete, from_outside };

    Checker(Scenario const& scenario, View view);

    void observe(check::Fact const& fact, Names const& names, check::Verdicts& verdicts);
    void on_client_stopped(std::uint32_t client);
    void on_broker_stopped(BrokerId broker);
    void finish(check::ClusterEnd const& end, Names const& names, check::Verdicts& verdicts);

    std::map<SharePartitionKey, PartitionChecks> const& partitions() const { return partitions_; }
    std::map<std::uint32_t, Member> const& members() const { return members_; }
    // The latency of the acknowledgement whose completion has just been observed.
    sim::Duration last_commit_time() const { return last_commit_time_; }
    Offset high_watermark(TopicPartition id) const;
    // The records in the group's dead-letter topic.
    std::int64_t dead_letters(std::string const& group, Names const& names) const;

private:
    struct Group {
        ConfigMap overrides;
        ShareGroupConfig config;
        bool has_fixed_dead_letter_topic{true};
    };

    Group& group(std::string const& name);
    Scope scope_of(Reporter const& reporter);
    void observe_log(Observation const& observation, Stamp now);
    void on_election(BecameLeader const& leader, Stamp now);
    void on_partition(TopicPartition id, Stamp now);
    void on_config(ConfigChanged const& change);
    void on_client(Reporter const& reporter, ShareConsumerEvent const& event);
    void on_leader(Reporter const& reporter, SharePartitionChanged const& event);
    void on_stored(Reporter const& reporter, ShareStateStored const& event);
    // checker_end.cpp
    void finish_partition(Reporter const& reporter, check::ClusterEnd const& end);
    void check_drained(Scope const& scope, std::vector<Member const*> const& subscribers,
                       sim::Instant healed);
    void check_dead_letters(Reporter const& reporter);

    View view_;
    LeaderChecker::Window window_;
    bool has_external_clients_;
    BrokerConfig broker_config_;
    std::map<std::string, Group> groups_;
    std::map<std::uint32_t, Member> members_;  // By client.
    std::map<SharePartitionKey, PartitionChecks> partitions_;
    std::map<TopicPartition, LogHistory> logs_;
    std::map<TopicId, std::int32_t> partition_counts_;
    std::set<TopicId> deleted_topics_;
    check::Removals removals_;
    sim::Duration last_commit_time_;
};

}  // namespace odradek::kafka::share_check
