// A broker as coordinator of what falls on the partitions of one internal topic. Whoever leads such
// a partition coordinates it, and what it knows is the fold of the partition's records. What all
// coordinators have in common is here; each says what its records mean and what it is asked.
//
// state    | from     | requests are answered        | until
// none     | resigned | NOT_COORDINATOR              | elected
// loading  | elected  | COORDINATOR_LOAD_IN_PROGRESS | the log was read, from its timer
// active   | loaded   | by the coordinator           | resigned, or elected anew
//
// Source: org.apache.kafka.coordinator.common.runtime.{CoordinatorRuntime, CoordinatorLoaderImpl},
// kafka.coordinator.transaction.TransactionStateManager; KAFKA-5600: a log is read to its end, in
// all its segments.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/process/out.h"
#include "model/base/process/owners.h"
#include "model/base/protocol/errors.h"
#include "model/kafka/coordinator/coordinator_context.h"
#include "model/kafka/coordinator/coordinator_record.h"

namespace odradek::kafka {

// A partition that is coordinated here.
struct CoordinatedPartition {
    std::int32_t partition{0};
    TopicId topic;
    Epoch epoch;  // The coordinator epoch: the leader epoch of the partition.
    bool loading{true};

    TopicPartition log() const { return {topic, partition}; }
};

// What a coordinator goes on with when something that it wrote is replicated, or is not.
class DeferredEvent : public sim::Shared {};
using DeferredEvents = std::vector<sim::Ref<DeferredEvent>>;

// It is a plain value, which is all that it needs to go on.
template <class What>
struct DeferredValue final : DeferredEvent {
    explicit DeferredValue(What what) : is(std::move(what)) {}
    What is;
};
template <class What>
sim::Ref<DeferredEvent> deferred(What what)
{
    return sim::share<DeferredValue<What>>(std::move(what));
}
// Null: it is something else.
template <class What>
What const* deferred_as(DeferredEvent const& event)
{
    auto const* const value = dynamic_cast<DeferredValue<What> const*>(&event);
    return value == nullptr ? nullptr : &value->is;
}

class Coordinator {
public:
    struct Kind {
        CoordinatorType type;
        std::string_view topic;    // Where it keeps its state.
        std::string_view entries;  // What it reads there: "transactional ids".
        Owner timers;
        TimerKind load;         // Its index is the partition.
        std::int16_t acks{-1};  // Of its appends; -1: nothing below min.insync.replicas.
    };
    using Partition = CoordinatedPartition;
    virtual ~Coordinator() = default;

    Kind const& kind() const { return kind_; }
    virtual void on_request(CoordinatorContext const& at, RequestId request,
                            Message const& message) = 0;

    // -- Partitions of its topic ----------------------------------------------------------------
    // The broker has new metadata: in these partitions something has changed.
    virtual void on_metadata(CoordinatorContext const& at,
                             std::vector<TopicPartition> const& changed);
    // `topic`: the id of its topic, if the metadata may not know it yet.
    void on_election(CoordinatorContext const& at, std::int32_t partition, Epoch epoch,
                     std::optional<TopicId> topic = {});
    void on_resignation(CoordinatorContext const& at, std::int32_t partition);
    // Any topic, which somebody may have something to remember of.
    virtual void on_topic_deleted(CoordinatorContext const& /*at*/, std::string const& /*name*/) {}

    // -- What it waits for ----------------------------------------------------------------------
    // How an append has ended. False: it was another's.
    bool on_appended(CoordinatorContext const& at, std::uint64_t ticket, Error error);
    virtual void on_timer(CoordinatorContext const& at, Timer timer);

protected:
    explicit Coordinator(Kind kind);
    Coordinator(Coordinator const&) = default;
    Coordinator& operator=(Coordinator const&) = default;

    struct Append {
        std::int32_t partition{0};
        Epoch epoch;
        DeferredEvents then;
    };

    // Who may act for that key; null: nobody here, and why.
    std::pair<CoordinatedPartition*, Error> active(CoordinatorContext const& at,
                                                   std::string_view key);
    // How it ends comes to on_written, also if nothing was appended, which is told at once.
    Error write(CoordinatorContext const& at, CoordinatedPartition const& to, BatchRef batch,
                Duration timeout, DeferredEvents then);

    // -- What each kind adds; the first three are CoordinatorOf's
    virtual CoordinatedPartition* find(std::int32_t partition) = 0;
    virtual CoordinatedPartition& add(std::int32_t partition) = 0;
    virtual void drop(std::int32_t partition) = 0;
    virtual void on_elected(CoordinatorContext const& /*at*/, CoordinatedPartition& /*to*/) {}
    virtual void on_resigning(CoordinatorContext const& at, CoordinatedPartition& from) = 0;
    // Its log, in order.
    virtual void replay(CoordinatorContext const& at, CoordinatedPartition& to,
                        std::vector<BatchRef> log) = 0;
    virtual std::size_t entries(CoordinatedPartition const& of) const = 0;
    virtual void on_loaded(CoordinatorContext const& /*at*/, CoordinatedPartition& /*now*/) {}
    // `in`: null if this broker coordinates it no more, or anew.
    virtual void on_written(CoordinatorContext const& at, Append const& append,
                            CoordinatedPartition* in, Error error) = 0;

    std::map<std::uint64_t, Append> appends_;  // Under way, by ticket.

private:
    Kind kind_;
    std::uint64_t last_ticket_;
};

// The partitions that a coordinator has, with what it knows of each. `Known` is a
// CoordinatedPartition, or more.
template <class Shard, class Known = CoordinatedPartition>
class CoordinatedPartitions {
public:
    struct Entry : Known {
        Shard shard;
    };

    bool empty() const { return entries_.empty(); }
    std::vector<Entry> const& entries() const { return entries_; }
    std::vector<Entry>& entries() { return entries_; }  // By partition.
    Entry* find(std::int32_t partition)
    {
        auto const at = place_of(partition);
        return at != entries_.end() && at->partition == partition ? &*at : nullptr;
    }
    Entry& add(std::int32_t partition) { return *entries_.emplace(place_of(partition)); }
    void drop(std::int32_t partition) { entries_.erase(place_of(partition)); }

private:
    auto place_of(std::int32_t partition)
    {
        return std::lower_bound(
            entries_.begin(), entries_.end(), partition,
            [](Entry const& entry, std::int32_t wanted) { return entry.partition < wanted; });
    }

    std::vector<Entry> entries_;
};

// A coordinator and its partitions, with a shard for each: what it knows. `Host` is Coordinator, or
// CoordinatorRuntime.
template <class Host, class Shard>
class CoordinatorOf : public Host {
public:
    using Shards = CoordinatedPartitions<Shard, typename Host::Partition>;
    using Entry = typename Shards::Entry;
    Shards const& shards() const { return shards_; }

protected:
    using Host::Host;
    static Entry& entry_of(CoordinatedPartition& known) { return static_cast<Entry&>(known); }
    static Shard& shard_of(CoordinatedPartition& known) { return entry_of(known).shard; }
    static Shard const& shard_of(CoordinatedPartition const& known)
    {
        return static_cast<Entry const&>(known).shard;
    }

    Shards shards_;

private:
    CoordinatedPartition* find(std::int32_t partition) final { return shards_.find(partition); }
    CoordinatedPartition& add(std::int32_t partition) final { return shards_.add(partition); }
    void drop(std::int32_t partition) final { shards_.drop(partition); }
};

}  // namespace odradek::kafka
