#include "model/cluster/outcome/settle_extension.h"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

namespace odradek::kafka {

using namespace sim::literals;

// The partitions with a violation of a liveness invariant. The empty name stands for the cluster.
static std::set<std::string> places_reported_as_stuck(RunResult const& result, Names const& names)
{
    std::set<std::string> places;
    for (check::Violation const& violation : result.violations) {
        auto const invariant =
            std::ranges::find(result.properties, violation.name, &sim::Property::name);
        if (invariant != result.properties.end() &&
            invariant->kind == sim::PropertyKind::eventually)
            places.insert(violation.partition.topic == metadata_topic
                              ? std::string{}
                              : names.partition(violation.partition));
    }
    return places;
}

sim::Duration SettleExtension::extend(std::vector<PendingWork> work, Situation const& cluster)
{
    work_ = std::move(work);
    auto const before = std::exchange(deadlines_, {});
    PendingWork const* reason = nullptr;
    for (PendingWork const& entry : work_) {
        Deadline deadline{cluster.now() + entry.timeout, entry.progress};
        if (auto const known = before.find(entry.subject);
            known != before.end() && entry.progress <= known->second.progress)
            deadline = known->second;
        deadlines_[entry.subject] = deadline;
        if (reason == nullptr && deadline.expires > cluster.now())
            reason = &entry;
    }
    Run const& run = cluster.scenario.run;
    if (reason == nullptr || run.settle == 0_s)
        return {};
    // An inspection can read every log, so the intervals grow.
    sim::Duration const interval =
        std::min(std::clamp(1_s * (length_ / 4_s), 1_s, 30_s), run.max_settle_extension - length_);
    length_ += interval;
    last_reason_ = reason->description;
    return interval;
}

void SettleExtension::report(Situation const& cluster, RunResult& result) const
{
    result.settle_extension = length_;
    if (!result.inconclusive_because.empty())
        return;
    std::set<std::string> const reported = places_reported_as_stuck(result, cluster.names);
    Notice failure{"not-recovered", "", "", true};
    bool reached_limit = false;
    for (PendingWork const& entry : work_) {
        bool const expired = deadlines_.at(entry.subject).expires <= cluster.now();
        reached_limit = reached_limit || !expired;
        if (entry.kind == PendingWork::Kind::background ||
            (entry.kind == PendingWork::Kind::backlog && !expired) ||
            reported.contains(entry.place.partition))
            continue;
        if (failure.shortfalls.empty())
            failure.what =
                "the cluster did not recover after the faults were healed: " + entry.description;
        failure.shortfalls.push_back(entry.place);
    }
    if (failure.shortfalls.size() > 1)
        failure.what += fmt::format(" (one of {} problems)", failure.shortfalls.size());
    if (reached_limit)
        failure.what += "; a longer run.settle may let it recover";
    if (!failure.shortfalls.empty())
        result.notices.push_back(std::move(failure));
    if (length_ != 0_s)
        result.notices.push_back(
            {"settle-extended", "",
             fmt::format(
                 "the settle phase was extended by {}{}; last reason: {}", to_string(length_),
                 reached_limit ? ", the limit in run.maxSettleExtension" : "", last_reason_)});
}

}  // namespace odradek::kafka
