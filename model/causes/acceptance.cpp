#include "model/causes/acceptance.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "model/base/catalog/causes/cause_table.h"
#include "model/base/catalog/causes/invariant_sets.h"
#include "model/causes/detection.h"
#include "model/cluster/outcome/expectations.h"
#include "model/cluster/outcome/failure_subjects.h"

namespace odradek::kafka::explain {

namespace {

// Whether the violation can explain why the final state was not reached at `place`.
bool blocks_state(check::Violation const& violation, std::string const& partition,
                  std::string const& state, ExpectationResult::Shortfall const& place)
{
    if (!can_block(violation.name, state))
        return false;
    if (violation.subject.group.empty())
        return place.partition.empty() ? partition.empty() && place.group.empty()
                                       : partition.empty() || partition == place.partition;
    return violation.subject.group == place.group &&
           (partition.empty() || place.partition.empty() || partition == place.partition);
}

// An entry for all known bugs excludes the avoidable ones: injected bugs, and bugs that lose work
// although they have a workaround.
bool entry_names_cause(Allow const& entry, std::string const& invariant, Cause const& cause)
{
    bool const is_unavoidable =
        cause.kind == Cause::Kind::known_bug && !cause.injected &&
        (cause.workaround.empty() || !has_trait(invariant, Law::loses_work));
    CauseRow const* const row = find_cause_row(cause.name);
    return entry.cause == cause.name || (row != nullptr && entry.cause == row->companion) ||
           (entry.cause == all_known_bugs && is_unavoidable) ||
           (!cause.special_case_of.empty() &&
            entry_names_cause(entry, invariant, named_cause(cause.special_case_of)));
}

// The entries of `expect.allow` that name a cause, and the failures that each has covered.
class AllowedCauses {
public:
    explicit AllowedCauses(Scenario const& scenario)
        : entries_(scenario.expect.allow_causes), covered_(entries_.size())
    {
    }

    // Returns the causes of `found`, judged for one subject. `found` must not move afterwards.
    std::vector<Cause> judge(Attribution const& found, NamedSubject const& subject)
    {
        std::vector<Cause> causes = found.causes();
        for (Cause& cause : causes) {
            cause.limit_entry_to(subject);
            for (std::size_t i = 0; i < entries_.size(); ++i) {
                Allow const& entry = entries_[i];
                if (!entry_names_cause(entry, found.invariant, cause) ||
                    !(entry.violation.empty() ||
                      covers_invariant(entry.violation, found.invariant)) ||
                    !(covers_subject(entry, subject) || covers_subject(entry, cause.origin)))
                    continue;
                // A bound is the user's own limit, so it is enforced whatever the cause.
                cause.allowed = !found.bound;
                if (std::ranges::count(covered_[i].failures, &found) == 0) {
                    covered_[i].failures.push_back(&found);
                    covered_[i].count += found.count;
                }
            }
        }
        return causes;
    }

    // A violation with several causes counts in full for each of them.
    void check_counts(RunResult& result) const
    {
        for (std::size_t i = 0; i < entries_.size(); ++i) {
            Allow const& entry = entries_[i];
            std::uint64_t const count = covered_[i].count;
            result.expectations.push_back(
                {ExpectationResult::Kind::allow, entry.cause,
                 !entry.max || count <= static_cast<std::uint64_t>(*entry.max),
                 fmt::format("{} found; allowed because {}", count, entry.because)});
        }
    }

private:
    struct Covered {
        std::vector<Attribution const*> failures;
        std::uint64_t count{0};
    };

    std::vector<Allow> const& entries_;
    std::vector<Covered> covered_;
};

// Makes the violation describe an occurrence that the first cause explains.
void show_example(check::Violation example, check::Violation& violation)
{
    example.count = violation.count;
    example.missing = std::move(violation.missing);
    violation = std::move(example);
}

// The failures with evidence of their own. Other failures can follow from them.
struct DirectCauses {
    Scenario const& scenario;
    AllowedCauses allowed;
    std::vector<Attribution> failures;
};

// Returns nothing if no known cause explains the failure in some partition or group.
std::optional<Attribution>
attribute_consequence(std::string const& name, std::string const& owner,
                      std::vector<ExpectationResult::Shortfall> const& places,
                      RunResult const& result, DirectCauses& direct)
{
    Attribution found{.invariant = name, .owner = owner};
    std::vector<Cause> causes;
    for (ExpectationResult::Shortfall const& place : places) {
        std::size_t const before = causes.size();
        for (Attribution const& source : direct.failures) {
            bool const applies = source.violation
                                     ? blocks_state(result.violations[*source.violation],
                                                    source.partition, name, place)
                                     : source.invariant == name && source.owner == owner &&
                                           (source.group.empty() || source.group == place.group);
            if (!applies)
                continue;
            found.partly_unexplained = found.partly_unexplained || source.partly_unexplained;
            if (source.violation)
                for (Cause const& cause : source.causes())
                    causes.emplace_back(cause).evidence = "it follows from " + source.invariant;
            else
                std::ranges::copy(
                    direct.allowed.judge(source, failure_subject(place, direct.scenario)),
                    std::back_inserter(causes));
        }
        if (causes.size() == before)
            return std::nullopt;
    }
    if (causes.empty())
        return std::nullopt;
    found.set_causes(std::move(causes));
    return found;
}

// The partitions that the subject writes and that end without a leader. Empty if a send failed for
// any reason other than a timeout.
std::vector<ExpectationResult::Shortfall>
offline_outputs(NamedSubject const& subject, RunResult const& result, Scenario const& scenario)
{
    std::vector<ExpectationResult::Shortfall> places;
    for (Workload const& workload : scenario.workloads) {
        if (!belongs_to_subject(workload, subject))
            continue;
        for (ClientErrorResult const& error : result.client_errors)
            if (error.workload == workload.name && error.call == "send" &&
                error.error != to_string(Error::request_timed_out))
                return {};
        for (PartitionResult const& partition : result.partitions)
            if (partition.controller.leader == no_broker &&
                std::ranges::count(declared_outputs(workload),
                                   topic_of_partition(partition.name)) != 0)
                places.push_back({partition.name, {}});
    }
    return places;
}

// Gives failed work the cause of an offline partition. That cause may have no fix to rerun with.
void attribute_failed_work(RunResult const& result, DirectCauses& direct)
{
    for (std::size_t i = 0; i < result.violations.size(); ++i) {
        check::Violation const& violation = result.violations[i];
        if (!has_trait(violation.name, Law::failed_work) ||
            std::ranges::any_of(direct.failures,
                                [&](Attribution const& known) { return known.violation == i; }))
            continue;
        NamedSubject const subject = failure_subject(violation, {}, result, direct.scenario);
        auto found = attribute_consequence(violation.name, violation.subject.workload,
                                           offline_outputs(subject, result, direct.scenario),
                                           result, direct);
        if (!found)
            continue;
        found->violation = i;
        found->group = violation.subject.group;
        found->count = violation.count;
        found->subject = subject;
        direct.failures.push_back(std::move(*found));
    }
}

// Drops the attributions of violations that the replay did not repeat exactly.
std::vector<Attribution> match_violations(std::vector<Attribution> replayed,
                                          std::vector<std::string> const& partitions,
                                          RunResult const& result)
{
    std::vector<Attribution> matched;
    for (std::size_t i = 0; i < partitions.size(); ++i) {
        check::Violation const& violation = result.violations[i];
        auto const same = std::ranges::find_if(replayed, [&](Attribution const& candidate) {
            return candidate.invariant == violation.name && candidate.partition == partitions[i] &&
                   candidate.group == violation.subject.group &&
                   candidate.owner == violation.subject.workload &&
                   candidate.count == violation.count && candidate.time == violation.time;
        });
        if (same == replayed.end())
            continue;
        matched.emplace_back(std::move(*same)).violation = i;
        replayed.erase(same);
    }
    std::vector<std::string> const unreached = unreached_states(result);
    std::ranges::copy_if(replayed, std::back_inserter(matched), [&](Attribution const& candidate) {
        return std::ranges::count(unreached, candidate.invariant) != 0;
    });
    return matched;
}

// Adds one attribution for each explained final state and notice.
void accept_final_states(DirectCauses& direct, std::vector<Attribution>& attributions,
                         RunResult& result)
{
    std::set<std::pair<std::string, std::string>> accepted_places;
    for (ExpectationResult& state : result.expectations) {
        auto const found = attribute_consequence(state.name, {}, state.shortfalls, result, direct);
        if (state.held || !found)
            continue;
        attributions.push_back(*found);
        if (!found->accepted)
            continue;
        state.held = true;
        state.detail = fmt::format("not reached, but its cause {} is accepted: {}",
                                   found->cause.name, state.detail);
        for (ExpectationResult::Shortfall const& place : state.shortfalls)
            accepted_places.emplace(place.partition, place.group);
    }
    for (Notice& notice : result.notices) {
        auto const is_accepted = [&](ExpectationResult::Shortfall const& place) {
            auto const found =
                attribute_consequence(notice.name, notice.about, {place}, result, direct);
            return found ? found->accepted
                         : accepted_places.contains({place.partition, place.group});
        };
        if (!notice.shortfalls.empty() && std::ranges::all_of(notice.shortfalls, is_accepted))
            notice.expected = true;
        if (auto const found = attribute_consequence(notice.name, notice.about, notice.shortfalls,
                                                     result, direct)) {
            notice.what +=
                fmt::format("; cause: {} ({})", found->cause.name, category_name(found->cause));
            attributions.push_back(*found);
        }
    }
}

}  // namespace

bool needs_causes(Expect const& expect, RunResult const& result)
{
    if (!unreached_states(result).empty())
        return true;
    return !result.violations.empty() &&
           (!expect.allow_causes.empty() || result.verdict == RunResult::Verdict::violated ||
            std::find(result.expected.begin(), result.expected.end(), false) !=
                result.expected.end());
}

std::vector<Attribution> find_and_accept_causes(FailedRun const& run,
                                                std::vector<std::string> const& partitions,
                                                RunResult& result,
                                                std::function<bool()> const& interrupted)
{
    std::vector<std::string> invariants(result.violations.size());
    std::ranges::transform(result.violations, invariants.begin(), &check::Violation::name);
    std::ranges::copy(unreached_states(result), std::back_inserter(invariants));
    DirectCauses direct{
        *run.scenario, AllowedCauses(*run.scenario),
        match_violations(attribute_violations(run, invariants, interrupted), partitions, result)};
    attribute_failed_work(result, direct);
    std::vector<Attribution> attributions;
    for (Attribution& found : direct.failures) {
        if (!found.violation && !found.bound)
            continue;
        found.set_causes(direct.allowed.judge(found, found.subject));
        attributions.push_back(found);
        if (found.accepted && found.violation)
            result.expected[*found.violation] = true;
        if (found.violation && !found.other_causes.empty() &&
            found.cause.example->name == found.invariant)
            show_example(*found.cause.example, result.violations[*found.violation]);
    }
    accept_final_states(direct, attributions, result);
    direct.allowed.check_counts(result);
    if (!run.scenario->expect.allow_causes.empty())
        decide_verdict(result);
    return attributions;
}

}  // namespace odradek::kafka::explain
