// The order of each key: what one producer sends with a key is given to readers in the order in
// which it was sent. Kafka keeps it within a partition; it breaks where a retry overtakes what was
// behind it, and where a key has moved to another partition because there are more of them now.
// Judged when a scenario asks for it; else it is only told.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "model/check/by_partition.h"
#include "model/check/offset_ranges.h"
#include "model/check/readers.h"
#include "model/check/verdicts.h"
#include "model/observations/clients.h"

namespace odradek::kafka::check {

class KeyOrderLaws {
public:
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

    struct SentTo {
        std::pair<std::uint32_t, std::uint64_t> who;  // Producer and key.
        std::int32_t partition{0};
    };

    Readers<Polls> polls_;
    // Of topics: where the first keys that were sent there went; by who.
    std::map<TopicId, std::vector<SentTo>> sent_to_;
    std::set<TopicId> spread_;  // A key went to several partitions there, or will.
    std::map<TopicId, std::int32_t> partitions_;
};

}  // namespace odradek::kafka::check
