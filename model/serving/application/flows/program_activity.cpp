#include "model/serving/application/flows/program_activity.h"

#include "model/base/messages/groups/offset_commit.h"
#include "model/base/observations/groups.h"

namespace odradek::kafka::serving {

void GroupCommits::on_dispatched(ObserverContext const& context, Message const& request)
{
    auto const note = [&](auto const& commit) {
        for (OffsetCommitPartition const& part : commit.partitions)
            positions_[part.partition.topic][commit.group][part.partition.partition]
                .requesters[part.offset] = context.origin.client;
    };
    if (auto const* const plain = get_if<kafka::OffsetCommitRequest>(&request))
        note(*plain);
    else if (auto const* const transactional = get_if<kafka::TxnOffsetCommitRequest>(&request))
        note(*transactional);
}

void GroupCommits::observe(ObserverContext const& context, Observation const& observation)
{
    auto const* const committed = get_if<OffsetCommitted>(&observation);
    if (committed == nullptr)
        return;
    auto& groups = positions_[committed->partition.topic];
    auto const group = groups.find(committed->group);
    if (group == groups.end())
        return;
    auto& [requesters, commits] = group->second[committed->partition.partition];
    Commit commit{committed->group, committed->offset, {context.now, context.event}, {}};
    if (auto const requester = requesters.find(commit.offset); requester != requesters.end())
        commit.client = requester->second;
    // After a rewind, the earlier commit remains the one that passed the lower offsets.
    if (auto const earlier = commits.lower_bound(commit.offset); earlier != commits.end()) {
        commit = earlier->second;
        commits.erase(earlier, commits.end());
    }
    commits.emplace(committed->offset, std::move(commit));
}

GroupCommits::CommitPastRecord GroupCommits::commit_past(FlowItem const& record) const
{
    auto const groups = positions_.find(record.partition.topic);
    if (!record.is_record() || groups == positions_.end())
        return {};
    Commit const* last = nullptr;
    std::size_t passed = 0;
    for (auto const& [name, partitions] : groups->second) {
        auto const position = partitions.find(record.partition.partition);
        if (position == partitions.end())
            continue;
        auto const commit = position->second.commits.upper_bound(record.offset);
        if (commit == position->second.commits.end())
            continue;
        ++passed;
        if (last == nullptr || last->at.time < commit->second.at.time)
            last = &commit->second;
    }
    return {last, passed != 0 && passed == groups->second.size()};
}

std::string ProgramActivity::topic_outside_flow(Flow const& flow,
                                                std::optional<std::uint32_t> writer) const
{
    for (auto const& [topic, instances] : writers)
        if (topic != flow.input.topic && topic != flow.output.topic &&
            (!flow.dead_letter || topic != flow.dead_letter->topic) &&
            (!writer || instances.contains(*writer)))
            return topic;
    return {};
}

}  // namespace odradek::kafka::serving
