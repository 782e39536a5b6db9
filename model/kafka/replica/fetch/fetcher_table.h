// Assigns followed partitions to fetchers. A fetcher corresponds to Kafka's AbstractFetcherThread,
// and the model has one per leader. A slot is a replica's index in the PartitionTable.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "model/base/messages/fetch.h"
#include "model/base/messages/offsets_for_leader_epoch.h"
#include "model/base/network/fetch_session_handler.h"
#include "model/kafka/replica/partition_table.h"

namespace odradek::kafka {

struct Fetcher {
    // The operation in flight.
    enum class Turn : std::uint8_t {
        idle,
        fetching,
        asking_end,     // ListOffsets for the leader's log end offset.
        asking_start,   // ListOffsets for the leader's log start offset.
        asking_epochs,  // OffsetsForLeaderEpoch.
        rebuilding,     // The tiered storage service works on the first of `to_rebuild`.
    };
    // A followed partition.
    struct Part {
        TopicPartition id;
        std::uint32_t slot{PartitionTable::none};  // `none` marks a free entry.
        std::uint64_t turn{0};                     // Its position in a full fetch request.
        bool news{false};                          // Listed in `news`.
        bool delayed{false};                       // Listed in `delayed`.

        bool in_use() const { return slot != PartitionTable::none; }
    };

    BrokerId leader{no_broker};  // no_broker marks a free entry.
    NodeId node;
    Turn turn{Turn::idle};
    FetchSessionHandler session;
    std::vector<Part> parts;
    std::vector<std::uint32_t> free;
    std::size_t size{0};
    std::uint64_t turns{0};              // The highest Part::turn assigned so far.
    std::vector<std::uint32_t> news;     // Parts that may have changed since the last request.
    std::vector<std::uint32_t> delayed;  // Parts that back off.
    std::vector<TopicPartition> gone;    // Removed partitions, which the session must forget.
    std::vector<FetchPartition> out_of_range;  // Handled before the next fetch.
    std::vector<FetchPartition> to_rebuild;
    std::vector<OffsetForLeaderPartition> asked_epochs;  // In the request in flight.
    Instant armed{Instant::never()};

    // Marks the part as changed, so that the next request includes it.
    void has_news(std::uint32_t part);
    // Delays the part until its backoff ends or the quota allows it again.
    void hold_back(std::uint32_t part);
};

class FetcherTable {
public:
    // Returns null if the leader has no fetcher.
    Fetcher* find(BrokerId leader);
    Fetcher* find(NodeId node);
    // A partition's fetcher, or null, and its index in that fetcher's `parts`.
    struct Place {
        Fetcher* fetcher{nullptr};
        std::uint32_t part{0};
    };
    Place find_slot(std::uint32_t slot);

    // Adds, moves or removes the slot's partition according to its current leader.
    void place(ReplicaContext const& at, PartitionTable& partitions, std::uint32_t slot);
    // Retries the partitions whose leader had no known address.
    void place_unplaced(ReplicaContext const& at, PartitionTable& partitions);
    // Visits the fetchers that place() has touched since forget_touched(), ordered by leader.
    template <class Visit>
    void for_each_touched(Visit&& visit)
    {
        sort_touched();
        for (std::uint32_t const i : touched_)
            if (fetchers_[i].leader != no_broker)
                visit(fetchers_[i]);
    }
    void forget_touched() { touched_.clear(); }
    void remove(Fetcher& fetcher);

private:
    static constexpr std::uint32_t none = 0xffffffff;
    struct Index {
        std::uint32_t fetcher{none};
        std::uint32_t part{0};
    };
    std::uint32_t fetcher_for(BrokerId leader, NodeId node);
    void add(std::uint32_t slot, TopicPartition id, std::uint32_t fetcher_index);
    void drop(std::uint32_t slot);
    void sort_touched();

    std::vector<Fetcher> fetchers_;
    std::vector<std::uint32_t> free_;
    std::vector<std::uint32_t> by_leader_;  // Indexes into `fetchers_`, sorted by leader ID.
    std::vector<std::uint32_t> by_node_;    // Maps a node to its index in `fetchers_`.
    std::vector<Index> by_slot_;
    std::vector<std::uint32_t> unplaced_;  // Slots whose leader has no known address.
    std::vector<std::uint32_t> touched_;
};

}  // namespace odradek::kafka
