// Feeds observations to the detectors, and finds the causes that they give to a violation.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/observations/any.h"
#include "model/causes/deletion_incidents.h"
#include "model/causes/detection.h"
#include "model/causes/divergence_incidents.h"
#include "model/causes/group_incidents.h"
#include "model/causes/late_batch_incidents.h"
#include "model/causes/late_offset_incidents.h"
#include "model/causes/marker_incidents.h"
#include "model/causes/server_state_incidents.h"
#include "model/causes/stale_coordinator.h"

namespace odradek::kafka::explain::replay {

inline constexpr TopicPartition orders{TopicId{1}, 0};
inline constexpr TopicPartition refunds{TopicId{2}, 0};
inline constexpr TopicPartition offsets_log{TopicId{3}, 0};
inline constexpr TopicPartition transaction_log{TopicId{4}, 0};
inline constexpr BrokerId b1{1};
inline constexpr BrokerId b2{2};
inline constexpr BrokerId b3{3};
inline constexpr ProducerId producer{7};
inline check::Subject const billing{.group = "billing"};

inline check::Subject billing_at(int offset)
{
    return {.group = "billing", .offset = Offset{offset}};
}

// A batch of client 0 with the offsets from `from` to `to` - 1.
inline RecordBatch records(int from, int to, int epoch = 0)
{
    RecordBatch batch;
    batch.base_offset = Offset{from};
    batch.first_number = static_cast<std::uint64_t>(from);
    batch.record_count = to - from;
    batch.leader_epoch = Epoch{epoch};
    batch.producer_id = producer;
    batch.producer_epoch = 0;
    return batch;
}

struct Replay {
    Replay()
    {
        names.add_topic(orders.topic, "orders");
        names.add_topic(refunds.topic, "refunds");
        names.add_topic(offsets_log.topic, "__consumer_offsets");
        names.add_topic(transaction_log.topic, "__transaction_state");
        names.add_client("app[0]");
        names.add_client("app[1]");
    }

    void wait(std::int64_t ms = 1) { now = now + sim::Duration{ms * 1'000'000}; }
    void see(Observation const& observation, std::int64_t after_ms = 1)
    {
        wait(after_ms);
        [&](auto&... detector) {
            (detector.see(check::Fact{now, 0, &process, observation}), ...);
        }(evidence.hits, evidence.scope, coordinators, logs, divergence, clients, transactions,
          markers, late_batches, deletions, groups, late_offsets, servers);
    }
    void hit(std::string_view bug, HitSubject const& subject = {})
    {
        LocatedHit const located{{bug, subject}, now, process, {}};
        logs.see(located);
        clients.see(located);
        markers.see(located);
        coordinators.see(located);
    }
    void finish(std::vector<check::Violation> const& violations = {})
    {
        end.time = now;
        logs.finish(end);
        servers.finish(end, violations);
        groups.finish();
        clients.finish(end, scenario);
    }

    // The names of the causes, sorted and separated by spaces.
    std::string causes_of(check::Violation const& violation) const;
    // The causes of a violation that occurs now.
    std::string causes(std::string const& invariant, check::Subject const& subject = {},
                       TopicPartition where = orders) const
    {
        return causes_of({.name = invariant, .partition = where, .time = now, .subject = subject});
    }

    // The controller's decision. The other fields come from `state`.
    void elect(BrokerId leader, int epoch, std::vector<BrokerId> const& isr)
    {
        state.leader = leader;
        state.leader_epoch = Epoch{epoch};
        state.isr = isr;
        see(state);
    }
    void elect_uncleanly(BrokerId leader, int epoch)
    {
        state.unclean = true;
        elect(leader, epoch, {leader});
        state.unclean = false;
    }
    void lead(BrokerId broker, int epoch, int log_end, int log_start = 0)
    {
        see(BecameLeader{
            broker, state.partition, Epoch{epoch}, {}, Offset{log_end}, {}, Offset{log_start}});
    }
    void append(std::vector<BrokerId> const& brokers, RecordBatch const& batch)
    {
        for (BrokerId const broker : brokers)
            see(RecordsAppended{broker, state.partition, broker == state.leader,
                                sim::share<RecordBatch>(batch)});
    }
    void commit(BrokerId leader, int epoch, int to)
    {
        see(HighWatermarkAdvanced{leader, state.partition, true, Epoch{epoch}, {}, Offset{to}});
    }
    void truncate(BrokerId broker, int from, int to)
    {
        see(LogTruncated{broker, state.partition, Offset{from}, Offset{to}});
    }
    void raise_log_start(BrokerId broker, int to)
    {
        see(LogStartRaised{.broker = broker, .partition = state.partition, .to = Offset{to}});
    }
    void restart(BrokerId broker, int log_end, int log_start = 0)
    {
        see(BrokerRegistered{broker});
        see(LogRecovered{.broker = broker,
                         .partition = state.partition,
                         .log_end = Offset{log_end},
                         .recovery_point = Offset{log_end},
                         .log_start = Offset{log_start}});
    }
    // Broker 1 leads in epoch 0, and commits the offsets 0 to 9.
    void commit_ten(std::vector<BrokerId> const& isr = {b1, b2})
    {
        elect(b1, 0, isr);
        lead(b1, 0, 0);
        append(isr, records(0, 10));
        commit(b1, 0, 10);
    }
    void join_billing() { see(PartitionsAssigned{0, "billing", 1, "member"}); }
    // Makes client 0 a transactional member of "billing", and returns it as a subject.
    check::Subject pipeline()
    {
        join_billing();
        see(TransactionalProducerReady{0, "tx", producer});
        return {.group = "billing", .client = 0};
    }

    sim::Instant now;
    std::string process{"app[0]"};
    PartitionChanged state{.partition = orders, .replicas = {b1, b2, b3}, .min_isr = 2};
    Names names;
    Scenario scenario;
    check::ClusterEnd end;
    Detection detection;
    Evidence& evidence{detection.evidence};
    LogIncidents logs{names, scenario, evidence};
    DivergenceIncidents divergence{names, evidence};
    ClientIncidents clients{names, evidence};
    TransactionTracker transactions{names};
    MarkerIncidents markers{names, transactions, evidence};
    LateBatchIncidents late_batches{names, transactions, evidence};
    GroupIncidents groups{names, evidence};
    LateOffsetIncidents late_offsets{names, evidence};
    ServerStateIncidents servers{names, evidence};
    DeletionIncidents deletions{names, evidence};
    StaleCoordinatorIncidents coordinators{evidence};
};

// Calls `play(run, change)` without a change, and expects it to return `cause`. Then calls it with
// each of the `near_misses`, which must have no cause.
void check_pattern(std::string const& cause, std::initializer_list<std::string> near_misses,
                   std::function<std::string(Replay&, std::string const&)> const& play);

}  // namespace odradek::kafka::explain::replay
