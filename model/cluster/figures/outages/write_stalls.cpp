#include "model/cluster/figures/outages/write_stalls.h"

#include <algorithm>

#include "model/base/protocol/list_of_brokers.h"

namespace odradek::kafka {

namespace {

// The producer generates these errors itself when no response arrives.
bool means_no_response(Error error)
{
    return error == Error::request_timed_out || error == Error::network_exception;
}

template <class Waits>
auto place_of_client(Waits& waits, std::uint32_t client)
{
    return std::partition_point(waits.begin(), waits.end(),
                                [client](auto const& one) { return one.client < client; });
}

}  // namespace

WriteStalls::ProducerWait* WriteStalls::find(std::uint32_t client)
{
    auto const wait = place_of_client(producers_, client);
    return wait != producers_.end() && wait->client == client ? &*wait : nullptr;
}

void WriteStalls::end(std::optional<sim::Instant>& since, sim::Instant now, bool of_producer)
{
    if (since && now - *since >= shortest_stall)
        ended_.push_back({*since, now, {leader_, replicas_, of_producer}});
    since.reset();
}

void WriteStalls::end_all(sim::Instant now)
{
    end(uncommitted_since_, now, false);
    drop_producers(now, [](std::uint32_t) { return true; });
    leader_ = no_broker;
}

void WriteStalls::excuse(std::uint32_t client)
{
    std::erase_if(producers_, [client](ProducerWait const& one) { return one.client == client; });
}

void WriteStalls::see(sim::Instant now, BecameLeader const& fact)
{
    if (fact.leader_epoch < epoch_)
        return;
    epoch_ = fact.leader_epoch;
    log_end_ = fact.log_end;
    if (fact.broker == leader_)
        return;
    end_all(now);
    leader_ = fact.broker;
    replicas_ = {leader_};
}

void WriteStalls::see(sim::Instant now, LogRecovered const& fact)
{
    if (fact.broker == leader_)
        end_all(now);
}

void WriteStalls::see(sim::Instant, MaximalIsr const& fact)
{
    if (fact.broker == leader_)
        for (BrokerId const broker : fact.isr)
            if (!contains(replicas_, broker))
                replicas_.push_back(broker);
}

void WriteStalls::see(sim::Instant now, RecordsAppended const& fact)
{
    if (fact.broker != leader_)
        return;
    log_end_ = fact.batch->end_offset();
    if (!uncommitted_since_)
        uncommitted_since_ = now;
}

void WriteStalls::see(sim::Instant now, HighWatermarkAdvanced const& fact)
{
    if (fact.broker != leader_)
        return;
    end(uncommitted_since_, now, false);
    if (fact.to < log_end_)
        uncommitted_since_ = now;
}

void WriteStalls::see(sim::Instant now, RecordsSent const& fact)
{
    if (ProducerWait* const wait = find(fact.client)) {
        wait->last_sent = fact.batch->first_number;
        if (!wait->since)
            wait->since = now;
    }
}

void WriteStalls::see(sim::Instant now, RecordsAcknowledged const& fact)
{
    ProducerWait* const wait = find(fact.client);
    if (wait == nullptr) {
        if (leader_ != no_broker)
            producers_.insert(place_of_client(producers_, fact.client), ProducerWait{fact.client});
        return;
    }
    bool const more_in_flight = wait->since && fact.batch->first_number < wait->last_sent;
    end(wait->since, now, true);
    if (more_in_flight)
        wait->since = now;
}

void WriteStalls::see(sim::Instant now, RecordsFailed const& fact)
{
    ProducerWait* const wait = find(fact.client);
    if (wait != nullptr &&
        (!means_no_response(fact.error) || fact.batch->first_number >= wait->last_sent))
        end(wait->since, now, true);
}

void WriteStalls::see(sim::Instant now, ProduceError const& fact)
{
    // The backoff before a retry is the producer's choice.
    if (!means_no_response(fact.error))
        drop_producers(now, [&](std::uint32_t client) { return client == fact.client; });
}

std::vector<Outage> WriteStalls::until(sim::Instant now) const
{
    std::vector<Outage> stalls = ended_;
    auto const add = [&](std::optional<sim::Instant> since, bool of_producer) {
        if (since && now - *since >= shortest_stall)
            stalls.push_back({*since, now, {leader_, replicas_, of_producer}});
    };
    add(uncommitted_since_, false);
    for (ProducerWait const& wait : producers_)
        add(wait.since, true);
    return stalls;
}

}  // namespace odradek::kafka
