// A share group with one running member, on a partition with ten committed records.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/any.h"
#include "model/check/share/checker.h"
#include "tests/model/check/facts.h"

namespace odradek::kafka::share_fixture {

using sim::literals::operator""_s;
using kafka::test::orders_0;
using View = share_check::Checker::View;
using Client = ShareConsumerEvent::Kind;
using Ack = ShareConsumerEvent::Type;
using Stored = ShareStateStored::Kind;
using Ranges = std::vector<ShareStateBatch>;
using Counts = std::map<std::string, std::int64_t>;

inline constexpr BrokerId broker{1};

inline Ranges first_four(RecordState state, std::int16_t delivery_count = 1)
{
    return {{Offset{0}, Offset{3}, state, delivery_count}};
}

inline Scenario group_with(ConfigMap const& config)
{
    ReaderWorkload reader;
    reader.topics = {"orders"};
    reader.share.emplace().group = "g";
    Scenario scenario;
    scenario.run.kafka = {4, 4};
    scenario.workloads.emplace_back().is = reader;
    scenario.groups["g"] = config;
    return scenario;
}

struct ObservedGroup {
    explicit ObservedGroup(View view = View::complete, ConfigMap const& config = {})
        : checker(group_with(config), view)
    {
        see(BecameLeader{broker, orders_0, Epoch{0}});
        append_ten();
        client(Client::started);
        if (view == View::complete)
            leader(ShareChange::loaded);
    }

    void see(Observation const& observation)
    {
        checker.observe({now, 1, nullptr, observation}, names, verdicts);
    }
    void append_ten()
    {
        Offset const base = log.log_end;
        log.batches.push_back(kafka::test::batch(0, 10, base));
        log.log_end = log.high_watermark = log.last_stable_offset = base + 10;
        see(RecordsAppended{broker, orders_0, true, log.batches.back()});
        see(HighWatermarkAdvanced{broker, orders_0, true, Epoch{0}, base, log.log_end});
    }
    void delete_before(int offset, LogStartReason reason = LogStartReason::client_record_deletion)
    {
        log.log_start = Offset{offset};
        see(LogStartRaised{broker, orders_0, Epoch{0}, reason, Offset{0}, log.log_start});
    }
    // The event concerns the first four records.
    void client(Client kind, Ack type = Ack::accept, Error error = Error::none)
    {
        see(ShareConsumerEvent{kind, 0, "g", orders_0, Offset{0}, Offset{3}, delivery_count, type,
                               error, batch_epoch});
    }
    void consume(Ack type)
    {
        for (Client const kind : {Client::delivered, Client::acknowledged, Client::completed})
            client(kind, type);
    }
    void leader(ShareChange kind, Ranges ranges = {})
    {
        change.change = kind;
        change.ranges = std::move(ranges);
        see(change);
    }
    void acquire() { leader(ShareChange::acquired, first_four(RecordState::acquired)); }
    void move_start(int offset)
    {
        change.start_offset = Offset{offset};
        leader(ShareChange::start_moved);
    }
    void store(Stored kind, int start, Ranges ranges = {})
    {
        stored.kind = kind;
        stored.record_offset = stored.record_offset + 1;
        stored.state = {.start = Offset{start}, .batches = std::move(ranges)};
        see(stored);
    }
    void finish(sim::Duration settle = 3_s, BrokerId final_leader = broker)
    {
        check::ClusterEnd end;
        end.time = now + settle;
        end.settled_for = settle;
        end.partitions.push_back({orders_0, final_leader});
        log.partition = orders_0;
        log.broker = broker;
        end.replicas.push_back(log);
        checker.finish(end, names, verdicts);
    }

    share_check::PartitionChecks const& checks() const
    {
        return checker.partitions().at({"g", orders_0});
    }
    Counts fates() const
    {
        Counts counts;
        for (share_check::FinalRange const& range : checks().account.final_ranges())
            counts[std::string{share_check::fate_names[static_cast<std::size_t>(range.fate)]}] +=
                range.records;
        return counts;
    }
    Counts violations() const
    {
        Counts counts;
        for (check::Violation const& violation : verdicts.violations())
            counts[violation.name] = static_cast<std::int64_t>(violation.count);
        return counts;
    }

    share_check::Checker checker;
    Names names = kafka::test::shop_names();
    check::Verdicts verdicts;
    check::ReplicaEnd log;
    sim::Instant now = sim::Instant{} + 1_s;
    // The fields of the next observations.
    SharePartitionChanged change{
        .group = "g", .partition = orders_0, .leader_epoch = Epoch{0}, .delivery_limit = 5};
    ShareStateStored stored{.group = "g", .partition = orders_0, .coordinator_epoch = Epoch{1}};
    std::int32_t delivery_count{1};
    Epoch batch_epoch{0};
};

}  // namespace odradek::kafka::share_fixture
