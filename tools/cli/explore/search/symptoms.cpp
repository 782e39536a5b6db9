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
#include "tools/cli/runner/results/failed_sends.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

bool belongs_to_topics(std::string const& partition, std::set<std::string> const& topics)
{
    return topics.contains(topic_of_partition(partition));
}

// Lost commits and transaction states show only in the partitions of the user's topics.
std::string internal_topic_behind(Symptom const& symptom, kafka::check::Violation const& violation,
                                  std::string const& partition)
{
    if (is_kafka_topic(topic_of_partition(partition)))
        return topic_of_partition(partition);
    if (std::string topic = internal_topic_of_cause(symptom.cause_name()); !topic.empty())
        return topic;
    bool const lost_commit = violation.name == "committed-offset-monotonic" && symptom.cause &&
                             !is_known_bug(*symptom.cause);
    return lost_commit ? "__consumer_offsets" : "";
}

// One symptom for each category and cause.
std::vector<Symptom> violation_symptoms(RunRecord const& run, std::set<std::string> const& topics)
{
    kafka::RunResult const& result = run.result;
    std::uint64_t const lost = result.records ? result.records->lost : 0;
    std::map<std::tuple<Category, bool, std::string>, std::pair<Symptom, std::uint64_t>> groups;
    for (std::size_t i = 0; i < result.violations.size(); ++i) {
        kafka::check::Violation const& violation = result.violations[i];
        std::string const& partition = run.violation_partitions[i];
        Symptom found{Category::invariant, !result.expected[i]};
        if (belongs_to_topics(partition, topics) && violation.name == "duplicate")
            found.category = Category::duplicates;
        else if (!found.fails)
            continue;
        else if (belongs_to_topics(partition, topics) && is_loss_invariant(violation.name) &&
                 lost != 0)
            found.category = Category::loss;
        if (auto const* const cause = find_cause(run, i);
            cause != nullptr && (found.fails || cause->accepted))
            found.cause = *cause;
        auto& [symptom, count] =
            groups.try_emplace({found.category, found.fails, found.cause_name()}, found, 0)
                .first->second;
        count += violation.count;
        if (!partition.empty())
            symptom.partitions.insert(partition);
        if (symptom.internal_topic.empty())
            symptom.internal_topic = internal_topic_behind(found, violation, partition);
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

// Counts failed sends by error. A transform processes its input again after a failed send, so the
// transforms' failures are omitted if all their inputs succeeded in the end.
std::map<std::string, std::uint64_t> abandoned_sends_of(kafka::RunResult const& result)
{
    std::map<std::string, std::uint64_t> counts = failed_sends_of(result);
    std::uint64_t inputs = 0;
    std::uint64_t finished = 0;
    for (kafka::check::Account const& account : result.accounts)
        if (account.kind == kafka::check::Account::Kind::transform) {
            inputs += account.inputs.total();
            finished += account.inputs.succeeded();
        }
    if (inputs == 0 || finished != inputs)
        return counts;
    for (kafka::ClientErrorResult const& each : result.client_errors)
        if (each.call == "send" && counts.contains(each.error) &&
            std::ranges::any_of(result.clients, [&](kafka::ClientResult const& client) {
                return client.workload == each.workload && client.consumer;
            }))
            counts[each.error] -= each.count;
    std::erase_if(counts, [](auto const& entry) { return entry.second == 0; });
    return counts;
}

void add_failed_sends(std::vector<Symptom>& symptoms, kafka::RunResult const& result,
                      OutageLimit limit)
{
    std::vector<std::string> parts;
    for (auto const& [error, count] : abandoned_sends_of(result))
        parts.push_back(fmt::format("{} failed with {}", counted(count, "send"), error));
    if (!parts.empty())
        symptoms.push_back({.category = Category::failed_sends,
                            .fails = limit.forbids_failed_sends,
                            .detail = fmt::to_string(fmt::join(parts, ", ")),
                            .occurs_in = [](kafka::RunResult const& rerun) {
                                return !abandoned_sends_of(rerun).empty();
                            }});
}

// Null unless a share group gave up on a record that is in no dead-letter topic.
kafka::Notice const* dropped_records_notice(kafka::RunResult const& result)
{
    for (kafka::Notice const& notice : result.notices)
        for (kafka::check::Account const& account : result.accounts)
            if (notice.name == "delivery-limit-reached" && account.name == notice.about &&
                account.kind == kafka::check::Account::Kind::share_group &&
                account.inputs[kafka::check::InputOutcome::rejected] != 0)
                return &notice;
    return nullptr;
}

void add_dropped_records(std::vector<Symptom>& symptoms, kafka::RunResult const& result)
{
    if (kafka::Notice const* const notice = dropped_records_notice(result))
        symptoms.push_back({.category = Category::bound,
                            .name = notice->name,
                            .detail = notice->what,
                            .occurs_in = [](kafka::RunResult const& rerun) {
                                return dropped_records_notice(rerun) != nullptr;
                            }});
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

std::string topic_of_partition(std::string const& partition)
{
    return partition.substr(0, partition.rfind('-'));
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

std::vector<Symptom> symptoms_of(RunRecord const& run, std::set<std::string> const& topics,
                                 OutageLimit limit)
{
    if (!run.result.records)
        return {};
    std::vector<Symptom> symptoms = violation_symptoms(run, topics);
    bool const has_violation = std::ranges::any_of(symptoms, &Symptom::fails);
    std::string partition;
    for (auto const& each : run.result.availability.partitions)
        if (each.outages.unwritable.longest > limit.longest &&
            belongs_to_topics(each.name, topics)) {
            limit.longest = each.outages.unwritable.longest;
            partition = each.name;
        }
    if (!partition.empty())
        symptoms.push_back({Category::unavailability, limit.stated, "",
                            fmt::format("{} unavailable for acks=all writes for {}", partition,
                                        to_string(100_ms * (limit.longest / 100_ms)))});
    for (kafka::ExpectationResult const& expectation : run.result.expectations) {
        bool const is_metric = expectation.kind == kafka::ExpectationResult::Kind::metric;
        // A metric without a measurement is already listed as a gap in the coverage.
        if (expectation.held || (is_metric ? !expectation.measured : has_violation))
            continue;
        symptoms.push_back({Category::bound, true, expectation.name,
                            expectation.name + ": " + expectation.detail});
        if (auto const* const cause = find_cause(run, expectation))
            symptoms.back().cause = *cause;
    }
    if (limit.forbids_dropped_records)
        add_dropped_records(symptoms, run.result);
    // Beside a violation or an outage, failed sends are no finding of their own.
    if (limit.forbids_failed_sends || (!has_violation && partition.empty()))
        add_failed_sends(symptoms, run.result, limit);
    return symptoms;
}

std::optional<Symptom> find_symptom(RunRecord const& run, Symptom const& wanted,
                                    std::set<std::string> const& topics, OutageLimit limit)
{
    std::vector<Symptom> symptoms = symptoms_of(run, topics, limit);
    add_failed_sends(symptoms, run.result, limit);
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
    for (std::size_t i = 0; i < run.result.violations.size(); ++i)
        if (run.result.violations[i].name == wanted.name && !run.result.expected[i]) {
            Symptom symptom{wanted.category, true, wanted.name,
                            wanted.name + ": " + run.result.violations[i].what};
            if (auto const* const cause = find_cause(run, i))
                symptom.cause = *cause;
            return symptom;
        }
    for (kafka::ExpectationResult const& expectation : run.result.expectations)
        if (expectation.name == wanted.name && !expectation.held && !expectation.bound)
            return Symptom{wanted.category, true, wanted.name,
                           wanted.name + ": " + expectation.detail};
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
