// Which partitions are fetched from which leader. A fetcher is what AbstractFetcherThread is in
// Kafka, of which there is one here for each leader.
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
    enum class Turn : std::uint8_t {
        idle,
        fetching,
        asking_end,
        asking_start,
        asking_epochs,
        rebuilding,  // The tiered storage service works on the first of `to_rebuild`.
    };
    // A partition that we follow.
    struct Part {
        TopicPartition id;
        std::uint32_t slot{PartitionTable::none};  // none: the place is free.
        std::uint64_t turn{0};                     // Its place in a request that names all.
        bool news{false};                          // Listed in `news`.
        bool delayed{false};                       // Listed in `delayed`.

        bool in_use() const { return slot != PartitionTable::none; }
    };

    BrokerId leader{no_broker};  // none: the place is free.
    NodeId node;
    Turn turn{Turn::idle};
    FetchSessionHandler session;
    std::vector<Part> parts;
    std::vector<std::uint32_t> free;
    std::size_t size{0};
    std::uint64_t turns{0};
    std::vector<std::uint32_t> news;     // Parts of which the next request may say something new.
    std::vector<std::uint32_t> delayed;  // Parts that back off.
    std::vector<TopicPartition> gone;    // To be forgotten by the session.
    std::vector<FetchPartition> out_of_range;  // Their turn comes before the next fetch.
    std::vector<FetchPartition> to_rebuild;
    std::vector<OffsetForLeaderPartition> asked_epochs;
    Instant armed{Instant::never()};

    void has_news(std::uint32_t part);
    // Until a backoff is over, or a quota has room again.
    void hold_back(std::uint32_t part);
};

class FetcherTable {
public:
    // Null: nobody fetches from there.
    Fetcher* find(BrokerId leader);
    Fetcher* find(NodeId node);
    // The fetcher and the part that the partition of a slot is; null: it is in none.
    struct Place {
        Fetcher* fetcher{nullptr};
        std::uint32_t part{0};
    };
    Place find_slot(std::uint32_t slot);

    // Puts the partition of a slot where it belongs now.
    void place(ReplicaContext const& at, PartitionTable& partitions, std::uint32_t slot);
    // A leader that nobody knew where to find may be known now.
    void place_unplaced(ReplicaContext const& at, PartitionTable& partitions);
    // Calls `see` with each fetcher in which a partition was placed since, in the order of leaders.
    template <class See>
    void for_each_touched(See&& see)
    {
        sort_touched();
        for (std::uint32_t const i : touched_)
            if (fetchers_[i].leader != no_broker)
                see(fetchers_[i]);
    }
    void forget_touched() { touched_.clear(); }
    // Nothing is fetched from it any more.
    void remove(Fetcher& fetcher);

private:
    static constexpr std::uint32_t none = 0xffffffff;
    struct Index {
        std::uint32_t fetcher{none};
        std::uint32_t part{0};
    };
    std::uint32_t fetcher_for(BrokerId leader, NodeId node);
    void add(std::uint32_t slot, TopicPartition id, std::uint32_t fetcher);
    void drop(std::uint32_t slot);
    void sort_touched();

    std::vector<Fetcher> fetchers_;
    std::vector<std::uint32_t> free_;
    std::vector<std::uint32_t> by_leader_;  // Places, in the order of the leaders' ids.
    std::vector<std::uint32_t> by_node_;    // By node: the place.
    std::vector<Index> by_slot_;
    std::vector<std::uint32_t> unplaced_;  // Slots whose leader nobody knows where to find.
    std::vector<std::uint32_t> touched_;
};

}  // namespace odradek::kafka
