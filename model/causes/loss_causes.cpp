#include "model/causes/loss_causes.h"

#include <array>
#include <string_view>

#include <fmt/format.h>

namespace odradek::kafka::explain {

namespace {

struct DurabilityKeys {
    std::string_view topic;
    std::string_view prefix;  // Of the cause's name.
    std::string_view replicas;
    std::string_view min_isr;
};

DurabilityKeys durability_keys(std::string const& topic)
{
    constexpr std::array<DurabilityKeys, 4> internal{{
        {"__consumer_offsets", "offsets-", "offsets.topic.replication.factor",
         "the brokers' min.insync.replicas"},
        {"__transaction_state", "transaction-state-", "transaction.state.log.replication.factor",
         "transaction.state.log.min.isr"},
        {"__share_group_state", "share-state-", "share.coordinator.state.topic.replication.factor",
         "share.coordinator.state.topic.min.isr"},
        {"__remote_log_metadata", "remote-metadata-",
         "remote.log.metadata.topic.replication.factor", "its min.insync.replicas"},
    }};
    for (DurabilityKeys const& keys : internal)
        if (keys.topic == topic)
            return keys;
    return {"The topic", "", "its replication factor", "min.insync.replicas"};
}

}  // namespace

Cause unclean_election_cause()
{
    return {Cause::Kind::setting, "unclean-election",
            "An unclean election chooses a leader from outside the ISR and discards the committed "
            "records that it lacks. It needs unclean.leader.election.enable=true or an operator's "
            "request."};
}

Cause disk_loss_cause()
{
    return {
        Cause::Kind::design, "data-lost-on-disk",
        "Kafka trusts the log of an in-sync replica or last leader even after a power loss or disk "
        "failure has shortened it. By default, records are acknowledged before they are flushed."};
}

Cause last_known_leader_cause()
{
    return {Cause::Kind::design, "last-known-leader-lacks-records",
            "When unclean restarts have emptied the ISR and the ELR, Kafka elects the last known "
            "leader, even if unclean elections are disabled and another replica has the records "
            "that it lost.",
            "KIP-966"};
}

Cause replaced_disk_cause()
{
    return {Cause::Kind::design, "last-leader-disk-replaced",
            "Only the last leader can be elected, and it returned with a new, empty log directory. "
            "If it is unfenced before it reports that directory, the partition stays offline until "
            "a later election chooses the empty replica."};
}

Cause weak_acks_cause(std::int16_t acks)
{
    return {Cause::Kind::setting, fmt::format("acks-{}", acks),
            acks == 0
                ? "With acks=0, a record counts as written as soon as it is sent."
                : "With acks=1, the leader acknowledges a record before any follower has it."};
}

Cause single_replica_cause(std::string const& topic)
{
    DurabilityKeys const keys = durability_keys(topic);
    return {Cause::Kind::setting, fmt::format("{}replication-factor-1", keys.prefix),
            fmt::format("{} has one replica, so one power loss or disk failure loses acknowledged "
                        "writes. Set {} to 3, with at least three brokers.",
                        keys.topic, keys.replicas)};
}

Cause min_isr_cause(std::string const& topic)
{
    DurabilityKeys const keys = durability_keys(topic);
    return {Cause::Kind::setting, fmt::format("{}min-insync-replicas-1", keys.prefix),
            fmt::format("{} needs only one in-sync replica, so acknowledged writes can depend on "
                        "one broker's disk. Set {} to 2.",
                        keys.topic, keys.min_isr)};
}

}  // namespace odradek::kafka::explain
