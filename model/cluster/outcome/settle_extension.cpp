#include "model/cluster/outcome/settle_extension.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/cluster/outcome/consumer_status.h"

namespace odradek::kafka {

using namespace sim::literals;

// Whether a liveness invariant has already reported this place, and so decides the verdict.
static bool is_reported_as_stuck(Shortfall const& place, RunResult const& result)
{
    return std::ranges::any_of(result.findings, [&](Finding const& violation) {
        auto const invariant =
            std::ranges::find(result.properties, violation.name, &sim::Property::name);
        if (!violation.is_violation() || invariant == result.properties.end() ||
            invariant->kind != sim::PropertyKind::eventually)
            return false;
        if (!violation.subject.group.empty())
            return violation.subject.group == place.group;
        return violation.partition.empty() ? place.partition.empty() && place.group.empty()
                                           : place.partition == violation.partition;
    });
}

// Nothing restarts a consumer after a fatal error, so the run does not wait for it.
static std::vector<PendingWork> dead_consumers(Situation const& cluster, RunResult const& result)
{
    std::vector<PendingWork> dead;
    std::map<std::string, ConsumerStatus> statuses;
    for (check::Account const& account : result.consumers()) {
        auto const unread = account.consumption.missed.find(check::MissReason::not_yet);
        if (unread == account.consumption.missed.end())
            continue;
        if (statuses.empty())
            statuses = consumer_statuses(cluster);
        if (statuses[account.name].has_died)
            dead.push_back(
                {PendingWork::Kind::outage,
                 account.name,
                 fmt::format("{}{} stopped after a fatal error, with {} records unread",
                             account.is_group() ? "group " : "", account.name, unread->second),
                 {},
                 0,
                 {{}, account.name}});
    }
    return dead;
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
    constexpr sim::Duration longest_stall = 10_min;  // For timeouts that outlast the extension.
    std::vector<PendingWork> problems = dead_consumers(cluster, result);
    bool reached_limit = false;
    for (PendingWork const& entry : work_) {
        sim::Duration const left = deadlines_.at(entry.subject).expires - cluster.now();
        reached_limit = reached_limit || left > 0_s;
        if (entry.kind == PendingWork::Kind::outage ||
            (entry.kind == PendingWork::Kind::backlog &&
             (left <= 0_s || entry.timeout - left >= longest_stall)))
            problems.push_back(entry);
    }
    Finding failure = Finding::doubt("not-recovered", "", "");
    for (PendingWork const& entry : problems) {
        if (is_reported_as_stuck(entry.place, result))
            continue;
        if (failure.shortfalls.empty())
            failure.what = (result.faults == 0
                                ? "the work did not finish: "
                                : "the cluster did not recover after the faults were healed: ") +
                           entry.description;
        failure.shortfalls.push_back(entry.place);
    }
    if (failure.shortfalls.size() > 1)
        failure.what += fmt::format(" (one of {} problems)", failure.shortfalls.size());
    if (reached_limit && length_ < longest_stall)
        failure.what += "; a longer run.settle may let it recover";
    if (!failure.shortfalls.empty())
        result.findings.push_back(std::move(failure));
    if (length_ != 0_s)
        result.findings.push_back(Finding::note(
            "settle-extended", "",
            fmt::format(
                "the settle phase was extended by {}{}; last reason: {}", to_string(length_),
                reached_limit ? ", the limit in run.maxSettleExtension" : "", last_reason_)));
}

}  // namespace odradek::kafka
