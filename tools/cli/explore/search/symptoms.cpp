#include "tools/cli/explore/search/symptoms.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/cli/explore/space/baseline.h"
#include "tools/cli/explore/space/reduction.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/runner/results/findings/run_findings.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

using Source = kafka::Finding::Source;

bool belongs_to_topics(std::string const& partition, std::set<std::string> const& topics)
{
    return topics.contains(kafka::topic_of_partition(partition));
}

// Lost commits and transaction states show only in the partitions of the user's topics.
std::string internal_topic_behind(Symptom const& symptom, kafka::Finding const& violation)
{
    if (is_kafka_topic(violation.topic()))
        return violation.topic();
    if (std::string topic = internal_topic_of_cause(symptom.cause_name()); !topic.empty())
        return topic;
    bool const lost_commit = violation.name == "committed-offset-monotonic" && symptom.cause &&
                             !is_known_bug(*symptom.cause);
    return lost_commit ? "__consumer_offsets" : "";
}

// One symptom for each category and cause.
std::vector<Symptom> violation_symptoms(kafka::Findings const& findings, std::uint64_t lost,
                                        std::set<std::string> const& topics)
{
    std::map<std::tuple<Category, bool, std::string>, std::pair<Symptom, std::uint64_t>> groups;
    for (kafka::Finding const& violation : findings) {
        if (violation.source != Source::violation &&
            !(violation.source == Source::balance && kafka::fails_run(violation)))
            continue;
        std::string const& partition = violation.partition;
        Symptom found{Category::invariant, !violation.is_allowed()};
        if (belongs_to_topics(partition, topics) && violation.name == "duplicate")
            found.category = Category::duplicates;
        else if (!found.fails)
            continue;
        else if (belongs_to_topics(partition, topics) && is_loss_invariant(violation.name) &&
                 lost != 0)
            found.category = Category::loss;
        if (violation.attribution && (found.fails || violation.attribution->accepted))
            found.cause = *violation.attribution;
        auto& [symptom, count] =
            groups.try_emplace({found.category, found.fails, found.cause_name()}, found, 0)
                .first->second;
        count += violation.count;
        if (!partition.empty())
            symptom.partitions.insert(partition);
        if (symptom.internal_topic.empty())
            symptom.internal_topic = internal_topic_behind(found, violation);
        if (found.category == Category::loss) {
            symptom.detail = counted(std::min(count, lost), "acknowledged record") + " lost";
        } else if (found.category == Category::duplicates) {
            symptom.detail = counted(count, "record") + " duplicated";
        } else if (symptom.name.empty() || violation.name < symptom.name) {
            symptom.name = violation.name;
            symptom.detail = violation.name + ": " + violation.what;
            symptom.cause = found.cause;
        }
    }
    std::vector<Symptom> symptoms;
    for (auto const& [key, group] : groups) {
        Symptom const& symptom = group.first;
        // A loss violates several other invariants, which are not findings of their own.
        bool const follows_loss =
            symptom.cause ? groups.contains({Category::loss, true, symptom.cause_name()})
                          : std::get<Category>(groups.begin()->first) == Category::loss;
        if (symptom.category != Category::invariant || !follows_loss)
            symptoms.push_back(symptom);
    }
    return symptoms;
}

// A transform's failed sends are harmless, because it processes its input again.
bool is_abandoned_send(kafka::Finding const& finding)
{
    return kafka::is_send_error(finding) && !finding.is_harmless();
}

bool is_dropped_job(kafka::Finding const& finding)
{
    return finding.kind == kafka::FindingKind::dropped_jobs && !finding.is_harmless();
}

void add_failed_sends(std::vector<Symptom>& symptoms, kafka::Findings const& findings,
                      OutageLimit limit)
{
    std::map<std::string, std::uint64_t> errors;
    for (kafka::Finding const& finding : findings)
        if (is_abandoned_send(finding))
            errors[finding.name] += finding.count;
    std::vector<std::string> parts;
    for (auto const& [error, count] : errors)
        parts.push_back(fmt::format("{} failed with {}", counted(count, "send"), error));
    if (!parts.empty())
        symptoms.push_back({.category = Category::failed_sends,
                            .fails = limit.forbids_failed_sends,
                            .detail = fmt::to_string(fmt::join(parts, ", ")),
                            .occurs_in = [](kafka::RunResult const& rerun) {
                                return std::ranges::any_of(rerun.balance, is_abandoned_send);
                            }});
}

void add_dropped_records(std::vector<Symptom>& symptoms, kafka::Findings const& findings)
{
    if (auto const dropped = std::ranges::find_if(findings, is_dropped_job);
        dropped != findings.end())
        symptoms.push_back({.category = Category::bound,
                            .name = dropped->name,
                            .detail = dropped->sentence(),
                            .occurs_in = [](kafka::RunResult const& rerun) {
                                return std::ranges::any_of(rerun.balance, is_dropped_job);
                            }});
}

bool is_unmet_expectation(kafka::Finding const& finding)
{
    return finding.is_expectation() || finding.source == Source::count_limit;
}

}  // namespace

std::string internal_topic_of_cause(std::string const& cause)
{
    for (auto const& [prefix, topic] : {std::pair{"offsets", "__consumer_offsets"},
                                        {"transaction-state", "__transaction_state"},
                                        {"share-state", "__share_group_state"},
                                        {"remote-metadata", "__remote_log_metadata"}})
        for (std::string const setting : {"-replication-factor-1", "-min-insync-replicas-1"})
            if (cause == prefix + setting)
                return topic;
    return {};
}

AcceptedFailures accepted_in(RunRecord const& run)
{
    AcceptedFailures accepted;
    for (std::size_t i = 0; i < run.result.violations.size(); ++i)
        if (auto const* const found = find_cause(run, i);
            run.result.expected[i] && (found == nullptr || !found->accepted))
            accepted[run.result.violations[i].name] = {{}, {run.result.violations[i].name}, 1};
    for (kafka::explain::Attribution const& found : run.causes.value_or(Attributions{}))
        for (kafka::explain::Cause const& cause : found.causes())
            if (found.accepted) {
                AcceptedFailure& failure = accepted[cause.name];
                failure.cause = cause;
                failure.violations.insert(found.invariant);
                failure.runs = 1;
            }
    return accepted;
}

void add_accepted(AcceptedFailures& total, AcceptedFailures const& more)
{
    for (auto const& [name, failure] : more)
        if (auto const [known, is_new] = total.emplace(name, failure); !is_new) {
            known->second.runs += failure.runs;
            known->second.violations.insert(failure.violations.begin(), failure.violations.end());
        }
}

std::vector<Symptom> select_symptoms(RunRecord const& run, std::set<std::string> const& topics,
                                     OutageLimit limit)
{
    if (!run.result.records)
        return {};
    kafka::Findings const findings = findings_of(run);
    std::vector<Symptom> symptoms = violation_symptoms(findings, run.result.records->lost, topics);
    bool const has_violation = std::ranges::any_of(symptoms, &Symptom::fails);
    std::string partition;
    for (kafka::Finding const& finding : findings)
        if (finding.kind == kafka::FindingKind::blocked_writes &&
            finding.duration > limit.longest && topics.contains(finding.topic())) {
            limit.longest = finding.duration;
            partition = finding.partition;
        }
    if (!partition.empty())
        symptoms.push_back({Category::unavailability, limit.stated, "",
                            fmt::format("{} unavailable for acks=all writes for {}", partition,
                                        to_string(100_ms * (limit.longest / 100_ms)))});
    for (kafka::Finding const& unmet : findings) {
        // A metric without a measurement is already listed as a gap in the coverage.
        if (!is_unmet_expectation(unmet) ||
            (unmet.source == Source::bound ? !unmet.measured : has_violation))
            continue;
        symptoms.push_back({Category::bound, true, unmet.name, unmet.name + ": " + unmet.what});
        if (unmet.attribution)
            symptoms.back().cause = *unmet.attribution;
    }
    if (limit.forbids_dropped_records)
        add_dropped_records(symptoms, findings);
    // Beside a violation or an outage, failed sends are no finding of their own.
    if (limit.forbids_failed_sends || (!has_violation && partition.empty()))
        add_failed_sends(symptoms, findings, limit);
    return symptoms;
}

std::optional<Symptom> find_symptom(RunRecord const& run, Symptom const& wanted,
                                    std::set<std::string> const& topics, OutageLimit limit)
{
    std::vector<Symptom> symptoms = select_symptoms(run, topics, limit);
    add_failed_sends(symptoms, run.result.balance, limit);
    for (Symptom const& symptom : symptoms)
        if (symptom.same_as(wanted))
            return symptom;
    // Lost metadata can have any effect.
    for (Symptom const& symptom : symptoms)
        if (symptom.fails && symptom.loses_metadata() && wanted.loses_metadata())
            return symptom;
    // More traffic can change the cause.
    for (Symptom const& symptom : symptoms)
        if (symptom.fails == wanted.fails && symptom.category == wanted.category &&
            symptom.name == wanted.name)
            return symptom;
    for (kafka::Finding const& finding : findings_of(run))
        if (finding.name == wanted.name && kafka::fails_run(finding) && !finding.bound) {
            Symptom symptom{wanted.category, true, wanted.name, wanted.name + ": " + finding.what};
            if (finding.source == Source::violation && finding.attribution)
                symptom.cause = *finding.attribution;
            return symptom;
        }
    return {};
}

std::string inconclusive_reason(RunRecord const& run)
{
    if (run.outcome == Outcome::broken)
        return "internal error: " + run.error;
    for (kafka::Notice const& notice : run.result.notices)
        if (notice.untried && !notice.expected)
            return notice.what;
    return run.result.inconclusive_because;
}

}  // namespace odradek::cli::explore
