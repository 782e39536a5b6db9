#include "model/causes/acceptance.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "model/base/catalog/causes/cause_table.h"
#include "model/base/catalog/causes/invariant_sets.h"
#include "model/causes/detection.h"
#include "model/cluster/outcome/expectations.h"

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

// Whether the `expect.allow` entry accepts this cause. An entry for all known bugs excludes the
// avoidable ones: injected bugs, and bugs that lose work although they have a workaround.
bool entry_covers(Allow const& entry, Attribution const& found, Cause const& cause)
{
    bool const loses_work = has_trait(found.invariant, Law::loses_work);
    bool const is_unavoidable = cause.kind == Cause::Kind::known_bug && !cause.injected &&
                                (cause.workaround.empty() || !loses_work);
    CauseRow const* const row = find_cause_row(cause.name);
    return (entry.cause == cause.name || (row != nullptr && entry.cause == row->companion) ||
            (entry.cause == all_known_bugs && is_unavoidable)) &&
           (entry.violation.empty() || covers_invariant(entry.violation, found.invariant)) &&
           (entry.topic.empty() ||
            entry.topic == found.partition.substr(0, found.partition.rfind('-')));
}

// Stores the distinct causes. One that fails the run comes first.
void set_causes(Attribution& found, std::vector<Cause> causes)
{
    std::stable_partition(causes.begin(), causes.end(),
                          [](Cause const& cause) { return !cause.allowed; });
    found.cause = causes.front();
    found.other_causes.clear();
    for (Cause const& cause : causes)
        if (cause.name != found.cause.name &&
            std::ranges::count(found.other_causes, cause.name, &Cause::name) == 0)
            found.other_causes.push_back(cause);
    found.accepted = found.cause.allowed && !found.partly_unexplained;
}

// Makes the violation describe an occurrence that the first cause explains.
void show_example(check::Violation example, check::Violation& violation)
{
    example.count = violation.count;
    example.missing = std::move(violation.missing);
    violation = std::move(example);
}

// Returns nothing if no known cause explains the failure in some partition or group.
std::optional<Attribution>
attribute_final_state(std::string const& state,
                      std::vector<ExpectationResult::Shortfall> const& places,
                      RunResult const& result, std::vector<Attribution> const& attributions)
{
    Attribution found{state, {}, {}};
    std::vector<Cause> causes;
    for (ExpectationResult::Shortfall const& place : places) {
        std::size_t const before = causes.size();
        for (Attribution const& source : attributions) {
            bool const applies = source.violation
                                     ? blocks_state(result.violations[*source.violation],
                                                    source.partition, state, place)
                                     : source.invariant == state &&
                                           (source.group.empty() || source.group == place.group);
            if (!applies)
                continue;
            found.partly_unexplained = found.partly_unexplained || source.partly_unexplained;
            for (Cause const& cause : source.causes())
                causes.emplace_back(cause).evidence =
                    source.violation ? "it follows from " + source.invariant : cause.evidence;
        }
        if (causes.size() == before)
            return std::nullopt;
    }
    if (causes.empty())
        return std::nullopt;
    set_causes(found, std::move(causes));
    return found;
}

// A violation with several causes counts in full for each of them.
ExpectationResult check_allowed_count(Allow const& entry,
                                      std::vector<Attribution> const& attributions)
{
    std::uint64_t count = 0;
    for (Attribution const& found : attributions)
        if (std::ranges::any_of(found.causes(), [&](Cause const& cause) {
                return entry_covers(entry, found, cause);
            }))
            count += found.count;
    return {ExpectationResult::Kind::allow, entry.cause,
            !entry.max || count <= static_cast<std::uint64_t>(*entry.max),
            fmt::format("{} found; allowed because {}", count, entry.because)};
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
                   candidate.count == violation.count && candidate.time == violation.time;
        });
        if (same == replayed.end())
            continue;
        matched.emplace_back(std::move(*same)).violation = i;
        replayed.erase(same);
    }
    for (std::string const& name : unreached_states(result))
        std::ranges::copy_if(
            replayed, std::back_inserter(matched),
            [&](Attribution const& candidate) { return candidate.invariant == name; });
    return matched;
}

// Replaces the attributions for single groups with one for each explained final state.
void accept_final_states(std::vector<Attribution>& attributions, RunResult& result)
{
    std::vector<Attribution> const sources = attributions;
    std::erase_if(attributions, [](Attribution const& candidate) { return !candidate.violation; });
    std::set<std::pair<std::string, std::string>> accepted_places;
    for (ExpectationResult& state : result.expectations) {
        // A bound is the user's own limit, so it is enforced whatever the cause.
        if (auto const bound = std::ranges::find(sources, state.name, &Attribution::invariant);
            state.bound && bound != sources.end())
            attributions.push_back(*bound);
        auto const found = attribute_final_state(state.name, state.shortfalls, result, sources);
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
            auto const found = attribute_final_state(notice.name, {place}, result, sources);
            return found ? found->accepted
                         : accepted_places.contains({place.partition, place.group});
        };
        if (!notice.shortfalls.empty() && std::ranges::all_of(notice.shortfalls, is_accepted))
            notice.expected = true;
        if (auto const found =
                attribute_final_state(notice.name, notice.shortfalls, result, sources)) {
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
    std::vector<Attribution> attributions =
        match_violations(attribute_violations(run, invariants, interrupted), partitions, result);
    std::vector<Allow> const& entries = run.scenario->expect.allow_causes;
    for (Attribution& found : attributions) {
        std::vector<Cause> causes = found.causes();
        bool const is_bound =
            std::ranges::any_of(result.expectations, [&](ExpectationResult const& expectation) {
                return expectation.bound && expectation.name == found.invariant;
            });
        for (Cause& cause : causes)
            cause.allowed = !is_bound && std::ranges::any_of(entries, [&](Allow const& entry) {
                return entry_covers(entry, found, cause);
            });
        set_causes(found, std::move(causes));
        if (found.accepted && found.violation)
            result.expected[*found.violation] = true;
        if (found.violation && !found.other_causes.empty())
            show_example(*found.cause.example, result.violations[*found.violation]);
    }
    for (Allow const& entry : entries)
        result.expectations.push_back(check_allowed_count(entry, attributions));
    accept_final_states(attributions, result);
    if (!entries.empty())
        decide_verdict(result);
    return attributions;
}

}  // namespace odradek::kafka::explain
