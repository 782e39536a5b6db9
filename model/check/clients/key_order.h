// Checks that consumers receive one producer's records with the same key in send order. Kafka
// preserves that order within a partition. It breaks when a later batch overtakes a retried one, or
// when added partitions move a key to another partition. This is a violation only if the scenario
// enables the invariant; otherwise it is a notice.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "model/base/observations/clients.h"
#include "model/check/by_partition.h"
#include "model/check/clients/readers.h"
#include "model/check/offset_ranges.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class KeyOrderLaws {
public:
    // By default, a sample of the keys decides whether a topic needs the full check.
    void check_every_key() { checks_every_key_ = true; }
    void see(Fact const& fact);
    void finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts);

private:
    struct Poll {
        std::int64_t from{0};
        std::int64_t to{0};
        Moment at;
    };
    // The first delivery of each offset of a partition.
    struct FirstDeliveries {
        OffsetRanges all;
        std::vector<Poll> polls;
    };
    using Polls = ByPartition<FirstDeliveries>;
    struct Record {
        std::uint64_t number{0};
        TopicPartition partition;
        Offset offset;
    };
    // Records by producer and key, in send order.
    using ByKey = std::map<std::pair<std::uint32_t, std::uint64_t>, std::vector<Record>>;

    static std::optional<Moment> first_delivery_time(Polls const& polls, Record const& record);
    ByKey keys_of(TopicId topic, ClusterEnd const& end) const;
    void check_reader_order(ReaderName const& reader, Polls const& polls, ByKey const& keys,
                            Names const& names, Verdicts& verdicts) const;

    // The partitions of the first keys that were sent to a topic.
    class KeySample {
    public:
        // Returns false if the producer has sent the key to another partition before.
        bool keeps_partition(std::uint32_t client, std::uint64_t key, std::int32_t partition);

    private:
        struct SampledKey {
            std::uint64_t key{0};
            std::uint32_t client{0};
            std::int32_t partition{0};
            std::uint16_t previous{0};  // One-based index of the previous entry with this hash.
        };
        std::vector<SampledKey> sent_;
        std::array<std::uint16_t, 512> last_{};  // One-based index of the last entry, by hash.
    };

    Readers<Polls> polls_;
    std::map<TopicId, KeySample> sampled_keys_;
    std::set<TopicId>
        topics_with_moved_keys_;  // Topics in which a key has changed partitions, or may.
    std::map<TopicId, std::int32_t> partitions_;
    bool checks_every_key_{false};
};

}  // namespace odradek::kafka::check
