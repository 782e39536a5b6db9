// The result tables, accounts and notices of share groups.
#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/cluster/outcome/notices.h"
#include "model/cluster/share/group_monitor.h"

namespace odradek::kafka::share {

class GroupMonitor::Report {
public:
    Report(GroupMonitor const& monitor, Names const& names, RunResult& result)
        : monitor_(monitor), names_(names), result_(result)
    {
    }

    void write()
    {
        std::map<std::string, Totals> groups;
        for (auto const& [key, checks] : monitor_.checker_.partitions()) {
            add_partition(key, checks, groups[key.group]);
            add_records(key, checks.account, groups[key.group]);
        }
        for (auto const& [client, member] : monitor_.checker_.members())
            add_member(client, member);
        for (auto& [group, totals] : groups) {
            add_group(group, totals);
            add_notices(group, totals);
        }
        section_.tables = {groups_, partitions_, redeliveries_, members_, records_};
        result_.sections.push_back(std::move(section_));
    }

private:
    using Fate = share_check::Fate;
    using Backlog = share_check::Backlog;

    struct Totals {
        std::map<Fate, std::int64_t> fates;
        std::map<std::string_view, std::int64_t> redeliveries;
        check::Account account{check::Account::Kind::share_group, {}};
        std::int64_t repeated{0};
        std::int64_t exhausted_without_fault{0};
        sim::Duration window_full;
        Backlog backlog{Backlog::none};  // The worst.
        std::string backlog_reason;
    };

    static ResultCell cell(std::optional<std::int64_t> value)
    {
        return value ? ResultCell{*value} : ResultCell{};
    }
    void add_partition(SharePartitionKey const& key, share_check::PartitionChecks const& checks,
                       Totals& totals);
    void add_records(SharePartitionKey const& key, share_check::Account const& account,
                     Totals& totals);
    void add_member(std::uint32_t client, share_check::Member const& member);
    void add_group(std::string const& group, Totals& totals);
    void add_notices(std::string const& group, Totals& totals);

    GroupMonitor const& monitor_;
    Names const& names_;
    RunResult& result_;
    std::set<std::string> simulated_groups_;
    ResultSection section_{"shareGroups", "Share groups"};
    ResultTable groups_{"groups",
                        "Records by final state",
                        {{"group", "group"},
                         {"accepted", "accepted"},
                         {"rejected", "rejected"},
                         {"exhausted", "exhausted"},
                         {"unfinished", "unfinished"},
                         {"beforeStart", "before start"},
                         {"deleted", "deleted"},
                         {"skipped", "skipped"},
                         {"redelivered", ""},
                         {"exhaustedWithoutFailure", ""},
                         {"deadLetters", ""}}};
    ResultTable partitions_{"partitions",
                            "Share partitions",
                            {{"group", "group"},
                             {"partition", "partition"},
                             {"startOffset", "stored start"},
                             {"lag", "lag"},
                             {"maxLag", "max lag"},
                             {"windowFullNs", "window full"},
                             {"longestPauseNs", "longest pause"},
                             {"unfinished", ""}}};
    ResultTable redeliveries_{
        "redeliveries",
        "Redeliveries",
        {{"group", "group"}, {"reason", "reason"}, {"deliveries", "deliveries"}}};
    ResultTable members_{"members",
                         "Members",
                         {{"group", "group"},
                          {"client", "member"},
                          {"deliveries", "deliveries"},
                          {"failedAcknowledgements", "failed acks"},
                          {"renewals", "renewals"},
                          {"crashes", "crashes"},
                          {"longestCommitNs", "longest commit"}}};
    ResultTable records_{"records",
                         "Final state of each record",
                         {{"group", "group"},
                          {"partition", "partition"},
                          {"firstOffset", "first"},
                          {"lastOffset", "last"},
                          {"records", "records"},
                          {"state", "state"},
                          {"deliveries", "deliveries"}}};
};

void GroupMonitor::Report::add_partition(SharePartitionKey const& key,
                                         share_check::PartitionChecks const& checks, Totals& totals)
{
    PartitionStatistics const& statistics = monitor_.statistics(key);
    std::optional<std::int64_t> const lag = monitor_.lag(key);
    sim::Duration const full = monitor_.window_full_time(key);
    partitions_.rows.push_back({key.group, names_.partition(key.partition),
                                cell(monitor_.partition_metric("share.start-offset", key)),
                                cell(lag),
                                lag ? cell(std::max(*lag, statistics.highest_lag)) : ResultCell{},
                                checks.account.observes_leader() ? ResultCell{full} : ResultCell{},
                                statistics.longest_pause, checks.account.count(Fate::unfinished)});
    totals.window_full = std::max(totals.window_full, full);
    if (checks.backlog > totals.backlog) {
        totals.backlog = checks.backlog;
        totals.backlog_reason = checks.backlog_reason;
    }
}

static check::InputOutcome outcome_of(share_check::FinalRange const& range)
{
    using enum check::InputOutcome;
    using share_check::Fate;
    if (range.is_lost)
        return lost;
    if (range.fate == Fate::accepted)
        return range.deliveries > 1 ? repeated : done;
    if (range.fate == Fate::rejected || range.fate == Fate::exhausted)
        return rejected;
    return range.fate == Fate::unfinished ? unknown : skipped;
}

void GroupMonitor::Report::add_records(SharePartitionKey const& key,
                                       share_check::Account const& account, Totals& totals)
{
    using Why = check::MissReason;
    totals.account.add_attempts(account.totals());
    totals.account.aborted_processed += account.totals().aborted_processed;
    totals.exhausted_without_fault += account.exhausted_without_fault();
    for (std::size_t i = 0; i < share_check::redelivery_names.size(); ++i)
        if (account.redeliveries()[i] != 0)
            totals.redeliveries[share_check::redelivery_names[i]] += account.redeliveries()[i];
    for (share_check::FinalRange const& range : account.final_ranges()) {
        records_.rows.push_back(
            {key.group, names_.partition(key.partition), range.begin.value, range.end.value - 1,
             range.records,
             std::string{share_check::fate_names[static_cast<std::size_t>(range.fate)]},
             std::int64_t{range.deliveries}});
        totals.fates[range.fate] += range.records;
        totals.repeated += range.deliveries > 1 ? range.records : 0;
        Why const missed_reason = range.fate == Fate::before_start ? Why::reset
                                  : range.fate == Fate::deleted    ? Why::deleted
                                  : range.fate == Fate::unfinished ? Why::not_yet
                                                                   : Why::skipped;
        auto const size = static_cast<std::uint64_t>(range.records);
        totals.account.inputs[outcome_of(range)] += size;
        totals.account.exhausted += range.fate == Fate::exhausted && !range.is_lost ? size : 0;
        (range.deliveries > 0 ? totals.account.consumption.received
                              : totals.account.consumption.missed[missed_reason]) += size;
    }
}

void GroupMonitor::Report::add_member(std::uint32_t client, share_check::Member const& member)
{
    if (member.started == sim::Instant::never())
        return;
    simulated_groups_.insert(member.group);
    ClientStatistics sum;
    for (auto const& [key, partition] : monitor_.statistics_)
        if (auto const found = partition.clients.find(client); found != partition.clients.end()) {
            sum.deliveries += found->second.deliveries;
            sum.failed += found->second.failed;
            sum.renewals += found->second.renewals;
            sum.crashes += found->second.crashes;
            sum.longest_commit = std::max(sum.longest_commit, found->second.longest_commit);
        }
    members_.rows.push_back({member.group, names_.client(client), sum.deliveries, sum.failed,
                             sum.renewals, sum.crashes, sum.longest_commit});
}

void GroupMonitor::Report::add_group(std::string const& group, Totals& totals)
{
    auto& fates = totals.fates;
    std::int64_t const dead_letters = monitor_.checker_.dead_letters(group, names_);
    groups_.rows.push_back({group, fates[Fate::accepted], fates[Fate::rejected],
                            fates[Fate::exhausted], fates[Fate::unfinished],
                            fates[Fate::before_start], fates[Fate::deleted], fates[Fate::skipped],
                            totals.repeated, totals.exhausted_without_fault, dead_letters});
    for (auto const& [reason, count] : totals.redeliveries)
        redeliveries_.rows.push_back({group, std::string{reason}, count});
    section_.summary.push_back(
        fmt::format("Group {} accepted {} of {} records, and received {} more than once.", group,
                    fates[Fate::accepted], totals.account.inputs.total(), totals.repeated));
    std::string reasons;
    for (auto const& [reason, count] : totals.redeliveries)
        reasons += fmt::format("{}{} {}", reasons.empty() ? "" : ", ", count, reason);
    if (!reasons.empty())
        section_.summary.push_back("Redeliveries by reason: " + reasons + ".");
    if (dead_letters != 0)
        section_.summary.push_back(
            fmt::format("Records in its dead-letter topic: {}.", dead_letters));
    if (totals.window_full >= sim::Duration{1'000'000'000})
        section_.summary.push_back(
            fmt::format("Its members waited {} for a full window "
                        "(group.share.partition.max.record.locks). More members do not help then.",
                        check::to_ms(totals.window_full)));
    using enum check::InputOutcome;
    check::Account account = totals.account;
    account.name = group;
    // A retry can write a dead letter twice.
    account.inputs[dead_lettered] =
        std::min(account.inputs[rejected], static_cast<std::uint64_t>(dead_letters));
    account.inputs[rejected] -= account.inputs[dead_lettered];
    account.exhausted_without_fault = static_cast<std::uint64_t>(totals.exhausted_without_fault);
    result_.accounts.push_back(std::move(account));
}

void GroupMonitor::Report::add_notices(std::string const& group, Totals& totals)
{
    auto const notice = [&](char const* name, bool inconclusive, std::string const& text) {
        result_.findings.push_back(Finding::notice(
            name, group, fmt::format("share group {} {}", group, text), inconclusive));
    };
    auto& fates = totals.fates;
    std::uint64_t const all = totals.account.inputs.total();
    std::string reasons;
    auto const add_reason = [&](Fate fate, std::string const& text) {
        if (fates[fate] != 0)
            reasons += fmt::format("{}{} {}", reasons.empty() ? ": " : "; ", fates[fate], text);
    };
    add_reason(Fate::before_start, "before its start offset (share.auto.offset.reset, or a reset)");
    add_reason(Fate::deleted, "deleted or compacted first");
    add_reason(Fate::unfinished, "unfinished, because " + totals.backlog_reason);
    bool const has_violation = totals.backlog == Backlog::stalled || fates[Fate::skipped] != 0;
    if (all != 0 && totals.account.consumption.received == 0 && !has_violation &&
        simulated_groups_.contains(group))
        notice("nothing-received", true,
               fmt::format("received none of {} records{}", all, reasons));
    else if (totals.backlog == Backlog::undecided)
        notice(
            "share-group-idle", true,
            fmt::format("is idle with records left{}; raise run.settle to see whether it recovers",
                        reasons));
}

void GroupMonitor::report(Names const& names, RunResult& result) const
{
    if (!finished_ || checker_.partitions().empty())
        return;
    Report(*this, names, result).write();
}

}  // namespace odradek::kafka::share
