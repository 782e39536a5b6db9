#include "model/serving/application/flows/input_history.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/serving/application/flows/failure_rate.h"

namespace odradek::kafka::serving {

namespace {

// A correct program that rejects some inputs rarely rejects this many in a row. These limits
// are our choices: at a rejection rate of 50 %, the chances are about 0.1 % and 3 %.
constexpr std::uint64_t conclusive_failures = 10;
constexpr std::uint64_t suspicious_failures = 5;
// A partition with no more keys than this may receive only invalid ones.
constexpr std::size_t few_route_keys = 3;

struct InputSample {
    check::OutcomeCounts counts;
    std::map<std::string_view, std::uint64_t> errors;

    void add(InputResult const& input)
    {
        // At-most-once delivery allows a loss, but the input has not succeeded.
        using check::InputOutcome;
        ++counts[input.outcome == InputOutcome::lost ? InputOutcome::unknown : input.outcome];
        if (!input.error.empty())
            ++errors[input.error];
    }
    bool has_only_failures() const { return counts.failed() != 0 && counts.succeeded() == 0; }
    std::uint64_t excess_failures() const
    {
        return counts.failed() - std::min(counts.failed(), counts.succeeded());
    }
    std::string main_error() const
    {
        auto const most =
            std::ranges::max_element(errors, {}, [](auto const& entry) { return entry.second; });
        return most != errors.end() ? std::string{most->first} : "";
    }
};

// The results on one route (a partition or a called instance), or on all routes together.
struct RouteEvidence {
    InputSample recovery;
    std::set<std::string_view> keys;
    bool has_succeeded{false};
    bool began_as_standby{false};
    bool is_recovering{false};       // It has had no success since the last fault.
    std::uint64_t last_failures{0};  // The number of failures since its last success.
    InputSample last_errors;         // Since its last success, outside faults.
    std::optional<sim::Instant> last_begin;

    void add(InputResult const& input, FaultPeriods const& faults, sim::Instant recovery_start)
    {
        if (input.begin >= recovery_start)
            recovery.add(input);
        if (!last_begin)
            began_as_standby = input.may_be_standby;
        else if (input.has_succeeded() && !faults.overlaps({}, input.end))
            began_as_standby = false;  // It was only starting.
        if (input.key && keys.size() <= few_route_keys)
            keys.insert(*input.key);
        if (!last_begin)
            // In a run with faults, few inputs are free of them. Failures during startup would
            // dominate that small sample, so they are left out like those during a recovery.
            is_recovering = !faults.empty();
        else if (*last_begin < recovery_start)
            is_recovering |= faults.overlaps(*last_begin, input.end);
        last_begin = input.begin;
        if (input.has_succeeded()) {
            has_succeeded = true;
            is_recovering = false;
            last_failures = 0;
            last_errors = {};
        } else if (input.outcome != check::InputOutcome::lost) {
            ++last_failures;
            if (!input.is_deliberate &&
                (input.begin >= recovery_start || !faults.overlaps(input.begin, input.end)))
                last_errors.add(input);
        }
    }
    bool may_get_only_invalid_keys() const
    {
        return !has_succeeded && !keys.empty() && keys.size() <= few_route_keys;
    }
};

// True if one instance serves at a time: another has taken over, and only after a fault or after a
// failure of the previous one.
bool shows_failover(InputHistory const& history, FaultPeriods const& faults,
                    sim::Instant recovery_start)
{
    InputResult const* last_success = nullptr;
    bool has_failed = false;
    bool has_changed = false;
    for (InputResult const& input : history.inputs) {
        bool const is_other = last_success != nullptr && last_success->route != input.route;
        if (!input.has_succeeded()) {
            has_failed |= !is_other;
            continue;
        }
        if (is_other && !has_failed &&
            (last_success->begin >= recovery_start ||
             !faults.overlaps(last_success->begin, input.end)))
            return false;
        has_changed |= is_other;
        has_failed = false;
        last_success = &input;
    }
    return has_changed;
}

struct InputEvidence {
    RouteEvidence all;
    std::map<std::string_view, RouteEvidence> routes;
    InputSample without_faults;
    InputSample resumed;  // The recovery inputs in `without_faults`.
    std::map<std::uint32_t, FailureRateTracker> failure_rates;  // By sender.
    bool has_failover;

    InputEvidence(InputHistory const& history, FaultPeriods const& faults,
                  sim::Instant recovery_start)
        : has_failover(shows_failover(history, faults, recovery_start))
    {
        // Only senders with a success count. The others may send invalid inputs on purpose.
        std::set<std::uint32_t> senders;
        for (InputResult const& input : history.inputs)
            if (input.has_succeeded())
                senders.insert(input.sender);
        for (InputResult const& input : history.inputs) {
            if (!input.is_evidence || senders.empty())
                continue;
            bool is_disturbed =
                input.begin < recovery_start && faults.overlaps(input.begin, input.end);
            if (senders.contains(input.sender)) {
                all.add(input, faults, recovery_start);
                routes[input.route].add(input, faults, recovery_start);
                is_disturbed |= routes[input.route].is_recovering;
                bool const is_standby =
                    input.may_be_standby && (history.standbys != 0 || has_failover);
                if (!is_standby && !input.is_deliberate)
                    add_to_failure_rate(input, is_disturbed, recovery_start);
                is_disturbed |= input.may_be_standby && history.standbys != 0;
            } else {
                // This sender has never succeeded. Its recovery inputs would inflate the failure
                // rate, because all senders send equally many, whatever their usual rates.
                is_disturbed |= input.begin >= recovery_start;
            }
            if (!is_disturbed)
                without_faults.add(input);
            if (!is_disturbed && input.begin >= recovery_start)
                resumed.add(input);
        }
        std::erase_if(routes, [](auto const& route) {
            return route.first.empty() || route.second.may_get_only_invalid_keys();
        });
    }

    void add_to_failure_rate(InputResult const& input, bool is_disturbed,
                             sim::Instant recovery_start)
    {
        using Period = FailureRateTracker::Period;
        // A route that has never worked has no failure rate to compare with.
        if (input.route.empty() || routes[input.route].has_succeeded)
            failure_rates[input.sender].add(input, input.begin >= recovery_start ? Period::recovery
                                                   : is_disturbed                ? Period::disturbed
                                                                                 : Period::healthy);
    }

    // A failover changes which instances are standbys, but not their number.
    std::ptrdiff_t standbys() const
    {
        return std::ranges::count_if(
            routes, [](auto const& route) { return route.second.began_as_standby; });
    }
};

void assess_failure_rates(InputEvidence const& evidence, InputAssessment& result)
{
    check::Account& account = result.account;
    for (auto const& [sender, rate] : evidence.failure_rates) {
        result.has_recent_failure |= rate.has_recent_failure();
        result.may_be_degraded |= rate.may_have_increased();
        result.lacks_baseline |= rate.change() == FailureRateTracker::Change::unknown;
        if (rate.change() != FailureRateTracker::Change::increased)
            continue;
        InputSample late;
        for (InputResult const* const input : rate.late_inputs())
            late.add(*input);
        account.after_healing = late.counts;
        account.main_failure = late.main_error();
        account.is_degraded = true;
    }
}

// HTTP 503 from the start can be a standby's response, but only a failover proves that.
std::string find_idle_instance(InputHistory const& history, InputEvidence const& evidence)
{
    std::ptrdiff_t excused =
        std::max<std::ptrdiff_t>(history.standbys, evidence.has_failover ? evidence.standbys() : 0);
    for (auto const& [name, route] : evidence.routes) {
        std::string const error = route.last_errors.main_error();
        if (route.last_errors.counts.failed() >=
                (route.has_succeeded ? conclusive_failures : suspicious_failures) &&
            --excused < 0)
            return fmt::format("{} ({})", name, error.empty() ? "no response" : error);
    }
    return {};
}

}  // namespace

check::OutcomeCounts InputHistory::counts() const
{
    check::OutcomeCounts sum;
    for (InputResult const& input : inputs)
        ++sum[input.outcome];
    return sum;
}

void InputHistory::discard_evidence()
{
    for (InputResult& input : inputs)
        input.is_evidence = false;
}

InputAssessment assess_inputs(InputHistory const& history, FaultPeriods const& faults,
                              sim::Instant recovery_start, ProgramRules rules)
{
    bool const compares_rates = rules >= ProgramRules::with_failure_shares;
    InputEvidence const evidence(history, faults, recovery_start);
    InputSample const& recovery = evidence.all.recovery;
    // Successes before a fault must not outweigh the failures after it.
    InputSample const& resumed = evidence.resumed;
    InputSample const& healthy =
        resumed.excess_failures() > evidence.without_faults.excess_failures()
            ? resumed
            : evidence.without_faults;
    InputAssessment result{{history.kind, history.name, history.counts(), healthy.counts}};
    check::Account& account = result.account;
    account.main_failure = healthy.main_error();
    result.has_recovery_inputs = recovery.counts.total() != 0;
    result.needs_more_inputs = resumed.counts.total() < suspicious_failures ||
                               resumed.counts.failed() != 0 || healthy.excess_failures() != 0;

    // Among the routes without a successful recovery input, a `failing` one has failed some, a
    // `broken` one has failed enough for a violation, and a `doubtful` one ends with that many
    // failures if earlier inputs count too.
    std::ptrdiff_t failing = 0;
    std::ptrdiff_t doubtful = 0;
    std::vector<std::string_view> broken;
    for (auto const& [name, route] : evidence.routes) {
        result.needs_more_inputs |= route.recovery.counts.total() == 0;
        if (route.recovery.counts.succeeded() != 0)
            continue;
        failing += route.recovery.has_only_failures() ? 1 : 0;
        doubtful += route.last_failures >= conclusive_failures ? 1 : 0;
        if (route.recovery.counts.failed() >= conclusive_failures)
            broken.push_back(name);
    }
    std::ptrdiff_t const standbys = history.standbys != 0 ? history.standbys : evidence.standbys();
    result.is_failing = recovery.has_only_failures() || failing > standbys;
    if (recovery.has_only_failures() && recovery.counts.failed() >= conclusive_failures) {
        account.after_healing = recovery.counts;
        account.main_failure = recovery.main_error();
    } else if (std::ssize(broken) > standbys) {
        for (std::string_view const name : broken)
            account.after_healing += evidence.routes.at(name).recovery.counts;
        std::string const error = evidence.routes.at(broken.front()).recovery.main_error();
        account.main_failure =
            fmt::format("{} at {}, while others work", error.empty() ? "a failure" : error,
                        fmt::join(broken, " and "));
    } else if (recovery.counts.succeeded() != 0) {
        account.after_healing = recovery.counts;
        result.ends_in_doubt = doubtful > standbys;
        if (compares_rates)
            assess_failure_rates(evidence, result);
    } else {
        result.ends_in_doubt =
            doubtful > standbys || evidence.all.last_failures >= suspicious_failures;
    }
    if (compares_rates && history.kind == check::Account::Kind::caller)
        result.idle_instance = find_idle_instance(history, evidence);
    return result;
}

}  // namespace odradek::kafka::serving
