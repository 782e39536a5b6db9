// The records that one group or reader has processed, by identity. A member reports its work by
// offsets, which a truncated log reuses, so the poll that returned them identifies the records.
// The accounts and the metrics both count with this class.
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <utility>
#include <vector>

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/base/observations/observation.h"
#include "model/check/groups/record_set.h"
#include "model/check/partition_map.h"

namespace odradek::kafka::check {

class ProcessedRecords {
public:
    void on_poll(RecordsConsumed const& poll);
    // Both return the number of records.
    std::uint64_t on_processed(RecordsProcessed const& work);
    std::uint64_t add(std::vector<BatchRef> const& batches, Offset from, Offset to);
    // The member gives up its unfinished polls. A worker thread may still finish the current one.
    void abandon(std::uint32_t client, TopicPartition partition);
    void abandon(std::uint32_t client);
    // Calls abandon() if the observation implies it. `readers` is a Readers<State>, and each State
    // has these records as its member `work`.
    template <class Readers>
    static void observe_abandonment(Observation const& observation, Readers& readers);

    RecordSet const& processed() const { return processed_; }
    RecordSet const& repeated() const { return repeated_; }  // Processed more than once.
    // The range of offsets that members have polled, and neither processed nor abandoned.
    std::pair<Offset, Offset> unfinished(TopicPartition partition) const;
    RecordSet unfinished_records(TopicPartition partition) const;  // The records of those polls.

private:
    struct Poll {
        Offset from;
        Offset to;
        Offset next;  // The first unfinished offset.
        bool is_abandoned{false};
        std::vector<BatchRef> batches;
    };

    // By client, oldest first.
    PartitionMap<std::map<std::uint32_t, std::list<Poll>>> polls_;
    std::map<std::uint32_t, bool> commits_first_;  // By client.
    RecordSet processed_;
    RecordSet repeated_;
};

template <class Readers>
void ProcessedRecords::observe_abandonment(Observation const& observation, Readers& readers)
{
    auto const abandon_all = [&](auto const& event, std::vector<TopicPartition> const& partitions) {
        for (TopicPartition const partition : partitions)
            readers.of_group(event.group).work.abandon(event.client, partition);
    };
    if (auto const* assigned = get_if<PartitionsAssigned>(&observation)) {
        abandon_all(*assigned, assigned->added);
        readers.of_group(assigned->group).work.commits_first_[assigned->client] =
            assigned->at_most_once;
    } else if (auto const* revoked = get_if<PartitionsRevoked>(&observation)) {
        abandon_all(*revoked, revoked->partitions);
    } else if (auto const* lost = get_if<PartitionsLost>(&observation)) {
        abandon_all(*lost, lost->partitions);
    } else if (auto const* resumed = get_if<PositionFromCommitted>(&observation)) {
        abandon_all(*resumed, {resumed->partition});
    } else if (auto const* reset = get_if<OffsetReset>(&observation)) {
        if (reset->reason == words::ResetReason::nothing_committed &&
            readers.is_member(reset->client))
            readers.of_client(reset->client).work.abandon(reset->client, reset->partition);
    } else if (auto const* finished = get_if<ClientFinished>(&observation)) {
        if (readers.is_member(finished->client))
            readers.of_client(finished->client).work.abandon(finished->client);
    } else if (auto const* error = get_if<ClientError>(&observation)) {
        // An at-most-once member drops the poll that it could not commit.
        if (error->call == "commit" && readers.is_member(error->client))
            if (ProcessedRecords& work = readers.of_client(error->client).work;
                work.commits_first_[error->client])
                work.abandon(error->client);
    }
}

}  // namespace odradek::kafka::check
