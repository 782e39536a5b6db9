// The order of each key: what one producer sends with a key is given to readers in the order in
// which it was sent. Kafka keeps it within a partition; it breaks where a retry overtakes what was
// behind it, and where a key has moved to another partition because there are more of them now.
// Judged when a scenario asks for it; else it is only told.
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
    // What was given out of a partition for the first time.
    struct Given {
        OffsetRanges all;
        std::vector<Poll> polls;
    };
    using Polls = ByPartition<Given>;
    struct Record {
        std::uint64_t number{0};
        TopicPartition partition;
        Offset offset;
    };
    // Of a producer and a key, in the order sent.
    using ByKey = std::map<std::pair<std::uint32_t, std::uint64_t>, std::vector<Record>>;

    static std::optional<Moment> first_given(Polls const& polls, Record const& record);
    ByKey keys_of(TopicId topic, ClusterEnd const& end) const;
    void judge(ReaderName const& reader, Polls const& polls, ByKey const& keys, Names const& names,
               Verdicts& verdicts) const;

    // Where the first keys went that were sent to a topic.
    class FirstKeys {
    public:
        // False: that producer has sent it to another partition before.
        bool stays(std::uint32_t client, std::uint64_t key, std::int32_t partition);

    private:
        struct SentTo {
            std::uint64_t key{0};
            std::uint32_t client{0};
            std::int32_t partition{0};
            std::uint16_t before{0};  // The one before it with the same hash, counted from 1.
        };
        std::vector<SentTo> sent_;
        std::array<std::uint16_t, 512> last_{};  // By hash, counted from 1.
    };

    Readers<Polls> polls_;
    std::map<TopicId, FirstKeys> sent_to_;
    std::set<TopicId> spread_;  // A key went to several partitions there, or will.
    std::map<TopicId, std::int32_t> partitions_;
    bool checks_every_key_{false};
};

}  // namespace odradek::kafka::check
