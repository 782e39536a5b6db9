#include "model/base/config/librdkafka.h"
#include "model/causes/incidents.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/observations/groups.h"
#include "model/scenario/conditions/needs.h"

namespace odradek::kafka::explain {

namespace {

std::set<std::string> auto_committing_groups(Scenario const& scenario)
{
    std::set<std::string> groups;
    for (Workload const& workload : scenario.workloads) {
        auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
        if (reader != nullptr && meets(workload, Need::classic_protocol) &&
            !uses_librdkafka(reader->config) &&
            reader->group->commit == GroupSpec::Commit::automatic)
            groups.insert(group_id_of(workload));
    }
    return groups;
}

}  // namespace

void ClientIncidents::see(check::Fact const& fact)
{
    auto const member = [&](std::uint32_t client) -> Member& {
        return members_[names_.client(client)];
    };
    if (auto const* assigned = get_if<PartitionsAssigned>(&fact.is)) {
        member(assigned->client).group = assigned->group;
    } else if (auto const* ended = get_if<TransactionEnded>(&fact.is)) {
        member(ended->client).busy_since.reset();
    } else if (auto const* done = get_if<OffsetsAcknowledged>(&fact.is)) {
        member(done->client).busy_since.reset();
    } else if (auto const* transformed = get_if<RecordsTransformed>(&fact.is)) {
        member(transformed->client).busy_since = fact.time;
    } else if (auto const* topic = get_if<TopicDeleted>(&fact.is)) {
        deleted_.insert(topic->topic);
    }
}

void ClientIncidents::see(LocatedHit const& hit)
{
    if (hit.bug == "auto-commit-retries-deleted-topic")
        members_[hit.process].commit_rejected = hit.time;
}

bool ClientIncidents::uses_deleted_topic(Scenario const& scenario,
                                         std::string const& pipeline) const
{
    std::set<std::string> used;
    for (Workload const& workload : scenario.workloads)
        if (auto const* const transform = std::get_if<TransformWorkload>(&workload.is);
            transform != nullptr && transform->group == pipeline) {
            used.insert(transform->topics.begin(), transform->topics.end());
            used.insert(transform->to.begin(), transform->to.end());
        }
    return std::any_of(deleted_.begin(), deleted_.end(),
                       [&](TopicId topic) { return used.contains(names_.topic(topic)); });
}

void ClientIncidents::finish(check::ClusterEnd const& end, Scenario const& scenario)
{
    constexpr sim::Duration still_retrying{5'000'000'000};
    Cause const blocked = named_cause("member-blocked-on-deleted-topic");
    Cause const retried = named_cause("auto-commit-retries-deleted-topic");
    for (auto const& [process, member] : members_) {
        Incident incident{.cause = blocked,
                          .evidence = {},
                          .time = {},
                          .invariants = "group-rebalance-ends group-owns-all",
                          .group = member.group};
        if (member.commit_rejected && !deleted_.empty() &&
            end.time - *member.commit_rejected < still_retrying) {
            if (auto_committing_groups(scenario).contains(member.group))
                incident.cause = retried;
            incident.evidence = fmt::format(
                "the offset commit of {} still failed with UNKNOWN_TOPIC_OR_PARTITION at {}",
                process, to_string(*member.commit_rejected));
        } else if (member.busy_since && uses_deleted_topic(scenario, member.group)) {
            incident.evidence = fmt::format(
                "{} uses a deleted topic, and has not finished the records that it polled at {}",
                process, to_string(*member.busy_since));
        }
        if (!member.group.empty() && !incident.evidence.empty())
            evidence_.incidents.push_back(std::move(incident));
    }
}

}  // namespace odradek::kafka::explain
