#include "model/causes/acceptance.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "model/base/catalog/causes/cause_table.h"
#include "model/base/catalog/causes/invariant_sets.h"
#include "model/causes/detection.h"
#include "model/causes/findings.h"
#include "model/cluster/outcome/expectations.h"
#include "model/cluster/outcome/failure_subjects.h"

namespace odradek::kafka::explain {

namespace {

// Whether the violation can explain why the final state was not reached at `place`.
bool blocks_state(Finding const& violation, std::string const& state, Shortfall const& place)
{
    std::string const& partition = violation.partition;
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
            result.findings.push_back(Finding::expectation(
                Finding::Source::allowance, entry.cause,
                !entry.max || count <= static_cast<std::uint64_t>(*entry.max),
                fmt::format("{} found; allowed because {}", count, entry.because)));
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
void show_example(check::Violation example, Finding& violation)
{
    example.partition = {metadata_topic, 0};  // Its name is already known.
    Finding shown = Finding::of_violation(example, {});
    shown.partition = violation.partition;
    shown.count = violation.count;
    shown.missing = std::move(violation.missing);
    shown.acceptance = violation.acceptance;
    violation = std::move(shown);
}

struct DirectFailure : Attribution {
    Finding* violation{nullptr};  // Null for a final state, a bound or a notice.
};

// The failures with evidence of their own. Other failures can follow from them.
struct DirectCauses {
    Scenario const& scenario;
    AllowedCauses allowed;
    std::vector<DirectFailure> failures;
};

// Returns nothing if no known cause explains the failure in some partition or group.
std::optional<Attribution> attribute_consequence(std::string const& name, std::string const& owner,
                                                 std::vector<Shortfall> const& places,
                                                 DirectCauses& direct)
{
    Attribution found{.invariant = name, .owner = owner};
    std::vector<Cause> causes;
    for (Shortfall const& place : places) {
        std::size_t const before = causes.size();
        for (DirectFailure const& source : direct.failures) {
            bool const applies = source.violation
                                     ? blocks_state(*source.violation, name, place)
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
std::vector<Shortfall> offline_outputs(NamedSubject const& subject, RunResult const& result,
                                       Scenario const& scenario)
{
    std::vector<Shortfall> places;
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
void attribute_failed_work(RunResult& result, DirectCauses& direct)
{
    for (Finding& violation : from_source(result.findings, Finding::Source::violation)) {
        if (!has_trait(violation.name, Law::failed_work) ||
            std::ranges::contains(direct.failures, &violation, &DirectFailure::violation))
            continue;
        NamedSubject const subject =
            failure_subject(violation.subject, {}, result, direct.scenario);
        auto found =
            attribute_consequence(violation.name, violation.subject.workload,
                                  offline_outputs(subject, result, direct.scenario), direct);
        if (!found)
            continue;
        found->group = violation.subject.group;
        found->count = violation.count;
        found->subject = subject;
        direct.failures.push_back({*std::move(found), &violation});
    }
}

// Drops the attributions of violations that the replay did not repeat exactly.
std::vector<DirectFailure> match_violations(std::vector<Attribution> replayed, RunResult& result)
{
    std::vector<DirectFailure> matched;
    for (Finding& violation : from_source(result.findings, Finding::Source::violation)) {
        auto const same = std::ranges::find_if(replayed, [&](Attribution const& candidate) {
            return candidate.invariant == violation.name &&
                   candidate.partition == violation.partition &&
                   candidate.group == violation.subject.group &&
                   candidate.owner == violation.subject.workload &&
                   candidate.count == violation.count && candidate.time == violation.time;
        });
        if (same == replayed.end())
            continue;
        matched.push_back({std::move(*same), &violation});
        replayed.erase(same);
    }
    std::vector<std::string> const unreached = unreached_states(result);
    for (Attribution& candidate : replayed)
        if (std::ranges::contains(unreached, candidate.invariant))
            matched.push_back({std::move(candidate)});
    return matched;
}

void accept_violation(Attribution const& found, Finding& violation)
{
    if (found.accepted)
        violation.allow();
    if (!found.other_causes.empty() && found.cause.example->name == found.invariant)
        show_example(*found.cause.example, violation);
    set_attribution(violation, found);
}

// Explains the final states and notices that follow from the direct failures.
void accept_final_states(DirectCauses& direct, RunResult& result)
{
    std::set<std::pair<std::string, std::string>> accepted_places;
    for (Finding& state : from_source(result.findings, Finding::Source::final_state)) {
        auto const found = attribute_consequence(state.name, {}, state.shortfalls, direct);
        if (state.is_met() || !found)
            continue;
        set_attribution(state, *found);
        if (!found->accepted)
            continue;
        state.allow();
        state.what = fmt::format("not reached, but its cause {} is accepted: {}", found->cause.name,
                                 state.what);
        for (Shortfall const& place : state.shortfalls)
            accepted_places.emplace(place.partition, place.group);
    }
    for (Finding& notice : from_source(result.findings, Finding::Source::notice)) {
        auto const is_accepted = [&](Shortfall const& place) {
            auto const found = attribute_consequence(notice.name, notice.about(), {place}, direct);
            return found ? found->accepted
                         : accepted_places.contains({place.partition, place.group});
        };
        if (!notice.shortfalls.empty() && std::ranges::all_of(notice.shortfalls, is_accepted))
            notice.allow();
        if (auto const found =
                attribute_consequence(notice.name, notice.about(), notice.shortfalls, direct)) {
            notice.what +=
                fmt::format("; cause: {} ({})", found->cause.name, category_name(found->cause));
            set_attribution(notice, *found);
        }
    }
}

}  // namespace

bool needs_causes(Expect const& expect, RunResult const& result)
{
    return !unreached_states(result).empty() ||
           std::ranges::any_of(result.findings, [&](Finding const& finding) {
               return finding.is_violation() &&
                      (!finding.is_allowed() || !expect.allow_causes.empty() ||
                       result.verdict == RunResult::Verdict::violated);
           });
}

void find_and_accept_causes(FailedRun const& run, RunResult& result,
                            std::function<bool()> const& interrupted)
{
    std::vector<std::string> invariants;
    for (Finding const& violation : from_source(result.findings, Finding::Source::violation))
        invariants.push_back(violation.name);
    invariants.append_range(unreached_states(result));
    DirectCauses direct{
        *run.scenario, AllowedCauses(*run.scenario),
        match_violations(attribute_violations(run, invariants, interrupted), result)};
    attribute_failed_work(result, direct);

    for (DirectFailure& found : direct.failures) {
        if (found.violation == nullptr && !found.bound)
            continue;
        found.set_causes(direct.allowed.judge(found, found.subject));
        if (found.violation != nullptr)
            accept_violation(found, *found.violation);
        else
            for (Finding& bound : from_source(result.findings, Finding::Source::bound))
                if (bound.bound == found.bound && bound.name == found.invariant)
                    set_attribution(bound, found);
    }
    accept_final_states(direct, result);
    direct.allowed.check_counts(result);
    if (!run.scenario->expect.allow_causes.empty())
        decide_verdict(result);
}

}  // namespace odradek::kafka::explain
