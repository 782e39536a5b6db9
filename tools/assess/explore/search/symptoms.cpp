#include "tools/assess/explore/search/symptoms.h"

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/assess/explore/space/baseline.h"
#include "tools/assess/explore/space/reduction.h"
#include "tools/assess/findings/worst_findings.h"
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
std::string internal_topic_behind(kafka::Finding const& symptom, kafka::Finding const& violation)
{
    if (is_kafka_topic(violation.topic()))
        return violation.topic();
    if (std::string topic = internal_topic_of_cause(symptom.cause); !topic.empty())
        return topic;
    bool const lost_commit = violation.name == "committed-offset-monotonic" &&
                             symptom.attribution && !is_known_bug(*symptom.attribution);
    return lost_commit ? "__consumer_offsets" : "";
}

kafka::Finding new_symptom(kafka::FindingKind kind, Source source, bool fails,
                           std::string name = {}, std::string text = {})
{
    kafka::Finding symptom(kind, source, std::move(name), std::move(text));
    symptom.count = 0;
    symptom.acceptance = fails ? kafka::Acceptance::none : kafka::Acceptance::allowed;
    return symptom;
}

void copy_cause(kafka::Finding const& from, kafka::Finding& to)
{
    to.attribution = from.attribution;
    to.cause = from.attribution ? from.cause : "";
}

// Without a cause, a violation is taken for an effect of any loss.
bool is_effect_of_loss(kafka::Finding const& symptom, kafka::Finding const& loss)
{
    return symptom.kind == kafka::FindingKind::guarantee && loss.kind == kafka::FindingKind::lost &&
           (symptom.cause.empty() || follows_from(symptom, loss));
}

// One symptom for each category and cause.
kafka::Findings violation_symptoms(kafka::Findings const& findings, std::uint64_t lost,
                                   std::set<std::string> const& topics)
{
    using Kind = kafka::FindingKind;
    std::map<std::tuple<Kind, bool, std::string>, kafka::Finding> groups;
    for (kafka::Finding const& violation : findings) {
        if (!violation.is_violation() &&
            !(violation.is_measured() && violation.acceptance == kafka::Acceptance::none &&
              row_of(violation.kind).explore == kafka::Fails::always))
            continue;
        std::string const& partition = violation.partition;
        bool const fails = !violation.is_allowed();
        kafka::Finding found = new_symptom(Kind::guarantee, Source::violation, fails);
        if (belongs_to_topics(partition, topics) && violation.name == "duplicate")
            found.kind = Kind::duplicates;
        else if (!fails)
            continue;
        else if (belongs_to_topics(partition, topics) && is_loss_invariant(violation.name) &&
                 lost != 0)
            found.kind = Kind::lost;
        if (violation.attribution && (fails || violation.attribution->accepted))
            copy_cause(violation, found);
        kafka::Finding& symptom =
            groups.try_emplace({found.kind, fails, found.cause}, found).first->second;
        symptom.count += violation.count;
        if (!partition.empty() &&
            !std::ranges::contains(symptom.shortfalls, partition, &kafka::Shortfall::partition))
            symptom.shortfalls.push_back({partition, {}});
        if (std::string const topic = internal_topic_behind(found, violation);
            symptom.partition.empty() && !topic.empty())
            symptom.partition = topic + "-0";
        if (found.kind == Kind::lost) {
            symptom.what = counted(std::min(symptom.count, lost), "acknowledged record") + " lost";
        } else if (found.kind == Kind::duplicates) {
            symptom.what = counted(symptom.count, "record") + " duplicated";
        } else if (symptom.name.empty() || violation.name < symptom.name) {
            symptom.name = violation.name;
            symptom.what = violation.name + ": " + violation.what;
            copy_cause(found, symptom);
        }
    }
    return without_effects(std::ranges::to<kafka::Findings>(std::views::values(groups)),
                           is_effect_of_loss);
}

void add_failed_sends(kafka::Findings& symptoms, kafka::Findings const& findings, OutageLimit limit)
{
    std::map<std::string, std::uint64_t> errors;
    for (kafka::Finding const& finding : findings)
        if (is_failed_work(finding) && finding.kind == kafka::FindingKind::failed_sends)
            errors[finding.name] += finding.count;
    std::vector<std::string> parts;
    for (auto const& [error, count] : errors)
        parts.push_back(fmt::format("{} failed with {}", counted(count, "send"), error));
    if (!parts.empty())
        symptoms.push_back(new_symptom(kafka::FindingKind::failed_sends, Source::balance,
                                       limit.forbids_failed_sends, "",
                                       fmt::to_string(fmt::join(parts, ", "))));
}

void add_dropped_records(kafka::Findings& symptoms, kafka::Findings const& findings)
{
    for (kafka::Finding const& finding : findings)
        if (is_failed_work(finding) && finding.kind == kafka::FindingKind::dropped_jobs)
            return symptoms.push_back(
                new_symptom(finding.kind, Source::balance, true, finding.name, finding.sentence()));
}

}  // namespace

Category category_of(kafka::Finding const& symptom)
{
    switch (symptom.kind) {
    case kafka::FindingKind::lost:
        return Category::loss;
    case kafka::FindingKind::duplicates:
        return Category::duplicates;
    case kafka::FindingKind::blocked_writes:
        return Category::unavailability;
    case kafka::FindingKind::bound:
    case kafka::FindingKind::dropped_jobs:
        return Category::bound;
    case kafka::FindingKind::failed_sends:
        return Category::failed_sends;
    default:
        return Category::invariant;
    }
}

bool breaks_guarantee(kafka::Finding const& symptom)
{
    return fails_search(symptom) && (symptom.is_violation() || loses_metadata(symptom));
}

// An outage has its own limit. Of the failed sends, only those count whose callback had an error.
bool is_failed_work(kafka::Finding const& finding)
{
    return finding.is_measured() && !finding.is_harmless() &&
           row_of(finding.kind).explore == kafka::Fails::on_request &&
           finding.kind != kafka::FindingKind::blocked_writes &&
           (finding.kind != kafka::FindingKind::failed_sends || kafka::is_send_error(finding));
}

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
    for (kafka::Finding const& finding : run.result.findings)
        if (finding.attribution && finding.attribution->accepted) {
            for (kafka::explain::Cause const& cause : finding.attribution->causes()) {
                AcceptedFailure& failure = accepted[cause.name];
                failure.cause = cause;
                failure.violations.insert(finding.name);
                failure.runs = 1;
            }
        } else if (finding.is_violation() && finding.is_allowed()) {
            accepted[finding.name] = {{}, {finding.name}, 1};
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

kafka::Findings select_symptoms(RunRecord const& run, std::set<std::string> const& topics,
                                OutageLimit limit)
{
    if (!run.result.records)
        return {};
    kafka::Findings const findings = findings_of(run);
    kafka::Findings symptoms = violation_symptoms(findings, run.result.records->lost, topics);
    bool const has_violation = std::ranges::any_of(symptoms, fails_search);
    std::string partition;
    for (kafka::Finding const& finding : findings)
        if (finding.kind == kafka::FindingKind::blocked_writes &&
            finding.duration > limit.longest && topics.contains(finding.topic())) {
            limit.longest = finding.duration;
            partition = finding.partition;
        }
    if (!partition.empty())
        symptoms.push_back(
            new_symptom(kafka::FindingKind::blocked_writes, Source::balance, limit.stated, "",
                        fmt::format("{} unavailable for acks=all writes for {}", partition,
                                    to_string(100_ms * (limit.longest / 100_ms)))));
    for (kafka::Finding const& unmet : findings) {
        // A metric without a measurement is already listed as a gap in the coverage.
        if (!unmet.is_unmet() || (unmet.source == Source::bound ? !unmet.measured : has_violation))
            continue;
        symptoms.push_back(new_symptom(kafka::FindingKind::bound, Source::bound, true, unmet.name,
                                       unmet.name + ": " + unmet.what));
        copy_cause(unmet, symptoms.back());
    }
    if (limit.forbids_dropped_records)
        add_dropped_records(symptoms, findings);
    // Beside a violation or an outage, failed sends are no finding of their own.
    if (limit.forbids_failed_sends || (!has_violation && partition.empty()))
        add_failed_sends(symptoms, findings, limit);
    return symptoms;
}

std::optional<kafka::Finding> find_symptom(RunRecord const& run, kafka::Finding const& wanted,
                                           std::set<std::string> const& topics, OutageLimit limit)
{
    kafka::Findings symptoms = select_symptoms(run, topics, limit);
    add_failed_sends(symptoms, run.result.findings, limit);
    for (kafka::Finding const& symptom : symptoms)
        if (is_same(symptom, wanted))
            return symptom;
    // Lost metadata can have any effect.
    for (kafka::Finding const& symptom : symptoms)
        if (fails_search(symptom) && loses_metadata(symptom) && loses_metadata(wanted))
            return symptom;
    // More traffic can change the cause.
    for (kafka::Finding const& symptom : symptoms)
        if (symptom.acceptance == wanted.acceptance && symptom.kind == wanted.kind &&
            symptom.name == wanted.name)
            return symptom;
    for (kafka::Finding const& finding : findings_of(run))
        if (finding.name == wanted.name && kafka::fails_run(finding) && !finding.bound) {
            kafka::Finding symptom = new_symptom(wanted.kind, wanted.source, true, wanted.name,
                                                 wanted.name + ": " + finding.what);
            if (finding.is_violation())
                copy_cause(finding, symptom);
            return symptom;
        }
    return {};
}

kafka::Findings explained_doubts(RunRecord const& run)
{
    kafka::Findings symptoms;
    for (kafka::Finding const& doubt : run.result.findings) {
        if (!kafka::is_inconclusive(doubt))
            continue;
        if (!doubt.attribution || doubt.attribution->partly_unexplained)
            return {};
        symptoms.push_back(new_symptom(kafka::FindingKind::guarantee, Source::violation, true,
                                       doubt.name, doubt.what));
        copy_cause(doubt, symptoms.back());
    }
    return symptoms;
}

std::string inconclusive_reason(RunRecord const& run)
{
    if (run.outcome == Outcome::broken)
        return "internal error: " + run.error;
    auto const doubt = std::ranges::find_if(run.result.findings, kafka::is_inconclusive);
    return doubt == run.result.findings.end() ? "" : doubt->what;
}

}  // namespace odradek::cli::explore
