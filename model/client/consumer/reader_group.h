// A consumer as its part in the group sees it, while a handler runs.
#pragma once

#include "model/base/messages/groups/offset_fetch.h"
#include "model/base/observations/groups.h"
#include "model/client/consumer/reader.h"

namespace odradek::kafka {

class Reader::Group final : public ConsumerInGroup {
public:
    Group(Reader& reader, Env const& env, Out& out) : reader_(reader), at_(reader.turn(env, out)) {}

    ConsumerCoordinator::Call call() { return {at_.env, at_.metadata, *this, at_.out}; }

    std::vector<OffsetCommitPartition> consumed() const override { return reader_.consumed(); }
    void assign(std::vector<TopicPartition> const& partitions) override
    {
        at_.positions.assign(at_.env.now, partitions);
        reader_.fetcher_.drop_lost(at_.positions);
        reader_.work_.keep_only(at_.positions);
        if (reader_.script_)
            reader_.script_->announced.reset();
    }
    void stop_fetching(std::vector<TopicPartition> const& partitions) override
    {
        for (TopicPartition const id : partitions)
            if (AssignedPartition* const mine = at_.positions.change(id))
                mine->pending_revocation = true;
    }
    bool find_coordinator() override
    {
        std::optional<NodeId> node = at_.metadata.least_loaded(at_.env, at_.network);
        // librdkafka prefers its most recently used connection (rd_kafka_broker_weight_usable), so
        // it avoids a frozen broker.
        if (node && at_.config.is_librdkafka)
            for (NodeId const other : at_.metadata.view().nodes())
                if (at_.network.ready(other) && recency_of(other) > recency_of(*node))
                    node = other;
        if (!node || !at_.network.make_ready(at_.env, *node, at_.out))
            return false;
        at_.requests.send(at_.network, at_.env, *node,
                          FindCoordinatorRequest{CoordinatorType::group, reader_.group_->group()},
                          asked::FindCoordinator{}, at_.out);
        return true;
    }
    void on_committed(FetchedOffset const& committed) override
    {
        AssignedPartition* const mine = at_.positions.change(committed.partition);
        if (mine == nullptr || mine->state != AssignedPartition::State::initializing)
            return;
        if (committed.offset == no_offset) {
            if (!at_.positions.await_reset(at_, *mine, words::ResetReason::nothing_committed))
                reader_.throw_from_poll(at_.env, at_.out);
            return;
        }
        at_.positions.go_on_at(at_, *mine, committed.offset, committed.leader_epoch);
        std::string const& group = reader_.group_->group();
        at_.out.note(
            words::PositionCommitted{at_.named(committed.partition), committed.offset, group});
        at_.out.observe(
            PositionFromCommitted{at_.client, group, committed.partition, committed.offset});
    }
    bool notify(RebalanceCallback callback, std::vector<TopicPartition> const& partitions) override
    {
        return reader_.notify(callback, partitions);
    }
    bool has_listener() const override { return !reader_.script_ || reader_.script_->has_listener; }
    bool is_in_listener() const override { return reader_.is_in_listener(); }
    bool has_announced_revocation() const override
    {
        return reader_.script_ && reader_.script_->announced;
    }

private:
    enum class Recency : std::uint8_t { stalled, idle, active };

    Recency recency_of(NodeId node) const
    {
        constexpr Duration resolution{1'000'000'000};
        at_.unpark(node);
        std::optional<Instant> const sent = at_.network.oldest_request(node);
        if (!sent)
            return Recency::idle;
        return at_.env.now - *sent > at_.config.fetch_max_wait + resolution ? Recency::stalled
                                                                            : Recency::active;
    }

    Reader& reader_;
    ReaderTurn at_;
};

}  // namespace odradek::kafka
