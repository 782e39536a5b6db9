#include "model/check/records/account.h"

#include <numeric>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/catalog/law_table.h"
#include "model/check/verdicts.h"
#include "sim/ensure.h"

namespace odradek::kafka::check {

namespace {

// Even a healthy workload can have a few failures while it starts. The number is our choice.
constexpr std::uint64_t min_failures_without_faults = 5;

constexpr std::array<std::pair<InputOutcome, char const*>, 4> failure_outcomes{{
    {InputOutcome::rejected, "rejected"},
    {InputOutcome::aborted, "aborted"},
    {InputOutcome::dead_lettered, "dead-lettered"},
    {InputOutcome::unknown, "without a result"},
}};

Violation failure_of(Account const& account, OutcomeCounts const& counts, char const* period,
                     sim::Instant end)
{
    constexpr std::array nouns{"producer", "group",  "share group", "group",
                               "flow",     "caller", "reader"};
    std::vector<std::string> parts;
    for (auto const& [outcome, text] : failure_outcomes)
        if (counts[outcome] != 0)
            parts.push_back(fmt::format("{} {}", counts[outcome], text));
    if (!account.main_failure.empty())
        parts.push_back("most often with " + account.main_failure);
    char const* const noun = nouns.at(static_cast<std::size_t>(account.kind));
    Violation violation = violation_of(
        {}, {end, 0}, counts.failed(),
        fmt::format("{} {}: {} of {} {} failed {} ({})", account.name == noun ? "the" : noun,
                    account.name, counts.failed(), counts.failed() + counts.succeeded(),
                    account.kind == Account::Kind::transform ? "attempts" : "inputs", period,
                    fmt::join(parts, ", ")));
    violation.subject.workload = account.name;
    return violation;
}

// A program may reject invalid inputs, which can be the majority of a sample by chance. The limit
// is about 2.5 standard deviations for a program that rejects half of them.
bool is_statistically_insignificant(Account const& account)
{
    constexpr std::uint64_t squared_deviations = 6;
    OutcomeCounts const& counts = account.without_faults;
    std::uint64_t const excess = counts.failed() - counts.succeeded();
    return (account.kind == Account::Kind::flow || account.kind == Account::Kind::caller) &&
           excess * excess < squared_deviations * counts.total();
}

bool are_mostly_failures(OutcomeCounts const& counts)
{
    return counts.failed() > counts.succeeded() && counts.failed() >= min_failures_without_faults;
}

OutcomeCounts all_attempts_of(Account const& account)
{
    OutcomeCounts all = account.without_faults;
    all += account.unexcused;
    all += account.excused;
    return all;
}

}  // namespace

OutcomeCounts& OutcomeCounts::operator+=(OutcomeCounts const& other)
{
    for (std::size_t i = 0; i < counts_.size(); ++i)
        counts_.at(i) += other.counts_.at(i);
    return *this;
}

std::uint64_t OutcomeCounts::total() const
{
    return std::accumulate(counts_.begin(), counts_.end(), std::uint64_t{0});
}

std::uint64_t OutcomeCounts::succeeded() const
{
    return (*this)[InputOutcome::done] + (*this)[InputOutcome::repeated];
}

std::uint64_t OutcomeCounts::failed() const
{
    std::uint64_t sum = 0;
    for (auto const& failure : failure_outcomes)
        sum += (*this)[failure.first];
    return sum;
}

void Account::add_attempts(InputOutcome outcome, std::uint64_t count, Excuse excuse)
{
    if (excuse == Excuse::none)
        without_faults[outcome] += count;
    else if (excuse == Excuse::wrong_error)
        unexcused[outcome] += count;
    else if (excuse == Excuse::fault)
        excused[outcome] += count;
}

void Account::add_attempts(Account const& other)
{
    without_faults += other.without_faults;
    unexcused += other.unexcused;
    excused += other.excused;
}

bool Account::mostly_fails() const { return are_mostly_failures(all_attempts_of(*this)); }

void check_account(Account const& account, sim::Instant end, Verdicts& verdicts,
                   Account const* control)
{
    std::uint64_t reached = account.consumption.received;
    for (auto const& [reason, count] : account.consumption.missed)
        reached += count;
    ENSURE(!account.is_consumer() || reached == account.inputs.total(),
           "each record that a consumer received or missed has one outcome");
    OutcomeCounts const& healthy = account.without_faults;
    OutcomeCounts whole_run = healthy;
    whole_run += account.unexcused;
    whole_run[InputOutcome::done] += account.excused.total();
    // Without any success, the setup may be wrong, so notices make the run inconclusive.
    if (!account.is_consumer() && account.inputs.failed() == account.inputs.total() &&
        whole_run[InputOutcome::aborted] == 0 &&
        (control == nullptr || control->without_faults[InputOutcome::aborted] == 0))
        return;
    verdicts.exercised(law("work-mostly-fails"), healthy.total() + account.unexcused.total());
    if (account.unexcused.failed() != 0 && are_mostly_failures(whole_run))
        verdicts.violated(law("work-mostly-fails"),
                          failure_of(account, whole_run, "for a reason other than a fault", end));
    else if (are_mostly_failures(healthy) && !is_statistically_insignificant(account))
        verdicts.violated(law("work-mostly-fails"),
                          failure_of(account, healthy, "while no fault affected it", end));
    else if (control != nullptr && control->mostly_fails() && account.mostly_fails())
        verdicts.violated(law("work-mostly-fails"),
                          failure_of(account, all_attempts_of(account),
                                     "as they do in a run without the faults", end));
    OutcomeCounts const& healed = account.after_healing;
    verdicts.exercised(law("work-not-resumed"), healed.total());
    if (account.is_degraded || (healed.failed() != 0 && healed.succeeded() == 0))
        verdicts.violated(law("work-not-resumed"),
                          failure_of(account, healed, "after all faults were healed", end));
}

}  // namespace odradek::kafka::check
