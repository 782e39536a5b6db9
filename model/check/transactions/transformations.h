// Applications that consume, transform and produce (`transform` workloads): each record of the
// input is matched with what was made of it, wherever that is visible to read_committed consumers
// in the end. What a group promises is its pattern: one output each, one at least, or one at most.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/check/groups/committed_offsets.h"
#include "model/check/groups/seeks.h"
#include "model/check/offset_ranges.h"
#include "model/check/partition_map.h"
#include "model/check/storage/removals.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

// The input records of a transform in one partition, by the outputs that they have in the end.
struct TransformedInputs {
    std::set<RecordId> with_output;
    std::set<RecordId> repeated;
    OffsetRanges unavailable;  // Removed or skipped before a failed attempt could be repeated.
    std::int64_t committed{0};
};

class TransformationLaws {
public:
    void see(Fact const& fact, Removals const& removals);
    void finish(ClusterEnd const& end, Removals const& removals, Names const& names,
                Verdicts& verdicts);
    // After finish(). Null if the group is no transform, or its outputs cannot be counted.
    std::map<TopicPartition, TransformedInputs> const* inputs_of(std::string const& group) const
    {
        return counted_.contains(group) ? &counted_.at(group) : nullptr;
    }

private:
    struct Progress {
        Offset committed{0};
        // Input that the group could not read again after a failed attempt: it was removed before
        // the group's commit passed it, or an offset reset or a seek skipped it.
        OffsetRanges unavailable;
        Seeks seeks;
    };
    // A batch of output that a leader may have appended.
    struct Written {
        TopicPartition partition;
        Offset base;  // no_offset: the producer was not told.
        BatchRef batch;
    };
    struct Writer {
        std::vector<Written> batches;  // Without those of aborted transactions.
        std::size_t before_transaction{0};
    };
    struct Group {
        std::string name;
        bool exactly_once{false};
        bool at_most_once{false};
        PartitionMap<OffsetRanges> inputs{};  // Which records it was given.
        std::map<TopicPartition, Progress> progress{};
        std::set<TopicPartition> outputs{};
    };
    // Consecutive records of a producer, made into records with consecutive numbers.
    struct Made {
        std::size_t group{0};
        TopicPartition from;
        Offset first;
        std::uint64_t count{0};
        Moment at;
        RecordId source;  // The first of them.

        RecordId source_at(Offset offset) const
        {
            return {source.client, source.number + static_cast<std::uint64_t>(offset - first)};
        }
    };
    using Outputs = std::map<std::uint64_t, Made>;  // By the number of the first record.
    // After a truncation, an offset can have had several records, and a record several offsets.
    struct Input {
        std::size_t group{0};
        TopicPartition partition;
        Offset offset;
        RecordId record;

        auto operator<=>(Input const&) const = default;
    };
    struct Output {
        RecordId record;
        TopicPartition partition;
        Offset offset;
        Moment made;
    };

    std::size_t group(std::string const& name);
    // Where each input has its outputs.
    std::map<Input, std::vector<Output>> match(ClusterEnd const& end) const;
    template <class Event>
    void see_position(Event const& event);
    void see_progress(Fact const& fact, Removals const& removals);
    void see_output(Fact const& fact);
    // The input of an output record, and its processing.
    std::optional<std::pair<Input, Made const*>> origin_of(RecordId record) const;
    // Inputs whose output was written and then removed by compaction, retention or an operator.
    std::set<Input> with_removed_output(Removals const& removals) const;
    static bool outputs_have_leaders(Group const& group, ClusterEnd const& end);
    void count(std::size_t of, CommittedOffsets const& committed, std::set<Input> const& removed,
               std::map<Input, std::vector<Output>> const& matched);
    void report_repeats(std::map<Input, std::vector<Output>> const& matched, sim::Instant end,
                        Names const& names, Verdicts& verdicts);
    void report_missing_outputs(std::size_t of, std::set<Input> const& with_output,
                                ClusterEnd const& end, Removals const& removals, Names const& names,
                                Verdicts& verdicts) const;

    std::vector<Group> groups_;
    std::map<std::uint32_t, Outputs> made_;         // By client.
    std::set<TopicPartition> outputs_;              // Where they were sent to.
    std::map<std::uint32_t, std::size_t> members_;  // Clients: of which group.
    std::map<std::uint32_t, Writer> writers_;       // By client.
    std::map<std::string, std::map<TopicPartition, TransformedInputs>> counted_;
};

}  // namespace odradek::kafka::check
