#include "tools/cli/runner/results/findings/symptoms.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/config/client_config.h"
#include "model/base/protocol/internal_topics.h"
#include "model/scenario/sections/partitioner_choice.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/results/delays/delay_text.h"
#include "tools/cli/runner/results/findings/run_findings.h"
#include "tools/cli/runner/results/summary_table.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli {

namespace {

using SymptomLines = std::vector<std::string>;

// "Writes of shop took up to 27.7 s: 11.0 s because ...; 8.0 s because ..."
std::string delay_with_parts(ChosenDelay const& chosen)
{
    constexpr std::size_t max_parts = 3;
    std::vector<kafka::DelayPart> parts = chosen.delay->parts;
    std::ranges::stable_sort(parts, std::greater{}, &kafka::DelayPart::time);
    std::vector<std::string> texts;
    for (kafka::DelayPart const& part : parts)
        if (texts.empty() || (texts.size() < max_parts && part.time * 10 >= chosen.delay->total()))
            texts.push_back(fmt::format("for {}, {}", rounded_duration(part.time.ns),
                                        reason_text(part.reason)));
    return fmt::format("{}: {}", delay_clause(chosen), fmt::join(texts, "; "));
}

template <kafka::WorkloadDelays::Role role>
void add_long_waits(kafka::RunResult const& result, SymptomLines& lines)
{
    for (ChosenDelay const& chosen : notable_delays(result))
        if (chosen.workload->role == role)
            lines.push_back(delay_with_parts(chosen));
}

// A timeout only ends a wait, so the wait follows the first finding.
void add_waits_of_timeouts(kafka::RunResult const& result, SymptomLines& lines)
{
    SymptomLines waits;
    add_long_waits<kafka::WorkloadDelays::Role::producer>(result, waits);
    if (find_named(result.findings, kafka::Finding::Source::balance, "REQUEST_TIMED_OUT") !=
        nullptr)
        lines.insert(std::next(lines.begin()), waits.begin(), waits.end());
    std::uint64_t unknown = 0;
    for (kafka::ClientResult const& client : result.clients)
        if (!client.external)
            unknown += client.records_unknown - client.records_abandoned;
    if (unknown != 0)
        lines.push_back(counted(unknown, "failed send") +
                        " had an unknown outcome: a broker may have written the record");
}

// Without a notable delay, the question is where the ordinary latency goes.
void add_all_waits(kafka::RunResult const& result, SymptomLines& lines)
{
    std::vector<ChosenDelay> chosen = notable_delays(result);
    if (chosen.empty() && result.delays)
        for (kafka::WorkloadDelays const& workload : result.delays->workloads)
            if (workload.after_start && !workload.after_start->parts.empty())
                chosen.push_back({&workload, &*workload.after_start});
    std::ranges::stable_sort(chosen, std::greater{},
                             [](ChosenDelay const& one) { return one.delay->total(); });
    std::ranges::transform(chosen, std::back_inserter(lines), delay_with_parts);
}

// The rebalance in which a group forms has no trigger.
void add_rebalances(kafka::RunResult const& result, SymptomLines& lines)
{
    for (kafka::GroupResult const& group : result.groups) {
        if (!result.delays || !result.delays->rebalances.contains(group.name))
            continue;
        kafka::RebalanceSummary const& summary = result.delays->rebalances.at(group.name);
        if (summary.triggers.empty() && group.rebalances <= 1)
            continue;
        std::string text = fmt::format("group {} completed {}", group.name,
                                       counted(group.rebalances, "rebalance"));
        if (!summary.triggers.empty())
            text += fmt::format("; triggers: {}", fmt::join(summary.triggers, "; "));
        // The wait for more members belongs to the group's start, which is not the question.
        if (!summary.main_wait ||
            summary.main_wait->limit.key != "group.initial.rebalance.delay.ms")
            text +=
                ". The longest took " + rounded_duration(group.longest_rebalance.ns) +
                (summary.main_wait ? "; for most of that time, " + reason_text(*summary.main_wait)
                                   : "");
        lines.push_back(text);
        if (group.stopped.size() > 1)
            lines.push_back(fmt::format(
                "{} members of {} stopped consuming all their partitions during a rebalance "
                "(partition.assignment.strategy, group.instance.id)",
                group.stopped.size(), group.name));
    }
}

void add_lags(kafka::RunResult const& result, SymptomLines& lines)
{
    add_long_waits<kafka::WorkloadDelays::Role::consumer>(result, lines);
    add_long_waits<kafka::WorkloadDelays::Role::producer>(result, lines);
    for (kafka::GroupResult const& group : result.groups)
        if (std::string const lag = final_lag_text(group, result); !lag.empty())
            lines.push_back(fmt::format("group {} processed every record{}", group.name, lag));
}

// Notices report only a strong imbalance, so this gives the range in any case.
void add_spreads(kafka::RunResult const& result, SymptomLines& lines)
{
    std::map<std::string, std::multimap<std::int64_t, std::string>> spreads;
    for (kafka::ClientResult const& client : result.clients)
        if (client.consumer)
            spreads["the consumers of " + client.workload + " received record counts"].emplace(
                client.records_consumed, client.name);
    for (kafka::PartitionResult const& partition : result.partitions)
        if (std::string const topic = partition.name.substr(0, partition.name.rfind('-'));
            !kafka::is_internal_topic_name(topic) && partition.log_end >= 0)
            spreads["the partitions of " + topic + " end at offsets"].emplace(partition.log_end,
                                                                              partition.name);
    for (auto const& [title, spread] : spreads)
        if (spread.size() > 1)
            lines.push_back(fmt::format("{} from {} ({}) to {} ({})", title, spread.begin()->first,
                                        spread.begin()->second, spread.rbegin()->first,
                                        spread.rbegin()->second));
}

void add_replica_changes(kafka::RunResult const& result, SymptomLines& lines)
{
    for (kafka::AvailabilityResult::OfFault const& fault : result.availability.faults)
        for (auto const& [outages, state] :
             {std::pair{&fault.outages.leaderless, "had no leader"},
              {&fault.outages.under_min_isr, "had fewer in-sync replicas than the minimum"}})
            if (outages->count != 0)
                lines.push_back(fmt::format("a partition {} for up to {}{}", state,
                                            rounded_duration(outages->longest.ns),
                                            fault.what.empty() ? "" : ", after " + fault.what));
    if (result.isr_shrinks + result.elections != 0)
        lines.push_back(
            fmt::format("ISRs shrank {} and expanded {}; {}, {} of them unclean",
                        counted(result.isr_shrinks, "time"), counted(result.isr_expansions, "time"),
                        counted(result.elections, "leader election"), result.unclean_elections));
}

// Empty if the hash of a key does not decide the partition.
std::string key_hash_name(kafka::ProducerWorkload const& producer, kafka::KafkaVersion version)
{
    kafka::ProducerConfig const config = kafka::resolve_producer_config(version, producer.config);
    if (producer.key.gen == kafka::KeySpec::Gen::none || config.partitioner_ignore_keys ||
        config.partitioner != kafka::PartitionerClass::built_in)
        return {};
    kafka::PartitionerSpec const spec = kafka::effective_partitioner(config, producer.partitioner);
    if (!spec.name || spec.name == kafka::PartitionerSpec::Name::random)
        return spec.empty() ? "murmur2" : "";
    std::string_view const name =
        kafka::librdkafka_partitioner_names.at(static_cast<std::size_t>(*spec.name));
    return std::string{name.substr(0, name.find('_'))};
}

void add_different_hashes(kafka::Scenario const& scenario, SymptomLines& lines)
{
    std::map<std::string, std::map<std::string, std::string>> writers;  // By topic and hash.
    for (kafka::Workload const& workload : scenario.workloads)
        if (auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is))
            if (std::string const hash = key_hash_name(*producer, scenario.run.kafka);
                !hash.empty())
                for (std::string const& topic : producer->topics)
                    writers[topic].try_emplace(
                        hash, fmt::format("{} uses the {} partitioner", workload.name, hash));
    for (auto const& [topic, by_hash] : writers)
        if (by_hash.size() > 1)
            lines.push_back(fmt::format(
                "one key of {} can go to different partitions, which have no common order: {}, "
                "and {}",
                topic, by_hash.begin()->second, by_hash.rbegin()->second));
}

struct SymptomRow {
    std::string_view name;
    std::string_view absence;
    // The kinds of finding, beginning with the closest, and the names of notices and of further
    // findings. Both are separated by spaces.
    std::string_view kinds;
    std::string_view names{};
    void (*add_measurements)(kafka::RunResult const&, SymptomLines&){nullptr};
};

constexpr auto producer_role = kafka::WorkloadDelays::Role::producer;
constexpr auto consumer_role = kafka::WorkloadDelays::Role::consumer;

// People cannot tell from outside whether a record is missing from the log or was only skipped, or
// whether it is stored or processed twice. So a symptom includes its neighbouring kinds.
// clang-format off
constexpr std::array<SymptomRow, 22> symptom_rows{{
    {"lost", "no record was lost, skipped or left unread", "lost unread dropped-jobs failed-sends",
     "early-commit reset-skips-nothing records-deleted records-compacted topic-recreated"},
    {"duplicates", "no record was stored or processed twice", "duplicates repeated",
     "failed-send-arrived"},
    {"repeated", "no record was processed or stored twice", "repeated duplicates",
     "committed-offset-monotonic failed-send-arrived"},
    {"aborted-reads", "no consumer processed an aborted record", "aborted-reads"},
    {"reordered", "no selected invariant found one producer's records out of order. Retries "
     "reorder them only without enable.idempotence, and different partitions have no order",
     "reordered", "key-order"},
    {"stale-keys", "no consumer missed the deletion of a key", "stale-keys", "compaction-pending"},
    {"unread", "no consumer was stuck, or waited for a second", "unread",
     "nothing-received not-recovered share-group-idle consumer-behind before-start unwritable",
     add_long_waits<consumer_role>},
    {"guarantee", "no other selected invariant or final state was violated", "guarantee"},
    {"property", "no entry of expect.never was broken", "property"},
    {"dropped-jobs", "no share group gave up on a record", "dropped-jobs"},
    {"failed-sends", "no send or transaction failed", "failed-sends",
     "records-rejected nothing-acknowledged transactional-id-shared workload-not-started "
     "failed-send-arrived idle-connection-dropped address-unreachable", add_waits_of_timeouts},
    {"blocked-writes", "no partition was unwritable, and no write took a second", "blocked-writes",
     "producer-behind unsent no-outcome workload-not-started transactional-id-shared",
     add_long_waits<producer_role>},
    {"backlog", "no backlog kept growing, and no record waited for a second", "backlog unread",
     "server-saturated", add_lags},
    {"bound", "every bound held", "bound"},
    {"delay", "no record was written or read", "backlog", "server-saturated", add_all_waits},
    {"rebalances", "no group rebalanced after it had formed", "", "group-rebalance-ends",
     add_rebalances},
    {"client-errors", "no call of a client failed", "failed-sends",
     "client-errors records-rejected transactional-id-shared workload-not-started step-refused "
     "topic-not-created idle-connection-dropped address-unreachable"},
    {"offset-gaps", "no offset was taken by a marker, an abort or compaction", "",
     "transaction-markers records-aborted records-compacted"},
    {"disk-usage", "no disk filled up, and no retention or compaction was overdue", "",
     "disk-too-small retention-pending retention-not-applied compaction-pending internal-traffic "
     "nothing-uploaded tiering-unfinished remote-garbage records-deleted records-compacted"},
    {"imbalance", "no topic has several partitions, and no workload several consumers", "",
     "partitions-uneven members-uneven leaders-uneven", add_spreads},
    {"server-failures", "no server stopped by itself, or was saturated", "",
     "server-halted server-out-of-memory server-directory-failed server-shutdown-failed "
     "server-saturated probe-failed reconciliation-failed disk-too-small"},
    {"replication", "no ISR shrank, and no leader changed", "",
     "not-recovered step-unfinished throttle-not-applied replication-factor-lowered "
     "replicas-identical-after-settle isr-full all-partitions-online reassignments-complete",
     add_replica_changes},
}};
// clang-format on

SymptomRow const& symptom_row(std::string_view name)
{
    return *std::ranges::find(symptom_rows, name, &SymptomRow::name);
}

// `described` has the causes whose mechanism an earlier line gives.
std::string symptom_line(kafka::Finding const& finding, kafka::explain::Attribution const* found,
                         std::set<std::string>& described)
{
    if (finding.source == kafka::Finding::Source::balance)
        return finding_text(finding);
    std::string text = finding.what;
    bool const is_sample = finding.source == kafka::Finding::Source::violation && finding.count > 1;
    if (finding.source != kafka::Finding::Source::notice)
        text = fmt::format("{}{}{}{}: {}", finding.name,
                           finding.partition.empty() ? "" : ", " + finding.partition,
                           extent_text(finding.count, finding.unit),
                           is_sample ? ", beginning with" : "", finding.what);
    if (found == nullptr)
        return text;
    text += ". Cause: " + cause_title(*found) + ".";
    return described.insert(found->cause.name).second ? text + " " + cause_description(found->cause)
                                                      : text;
}

}  // namespace

void check_symptom(std::string const& name)
{
    std::vector<std::string_view> names(symptom_rows.size());
    std::ranges::transform(symptom_rows, names.begin(), &SymptomRow::name);
    if (!name.empty())
        choose("--symptom", name, names);
}

std::string_view absence_text(std::string_view name) { return symptom_row(name).absence; }

std::vector<std::string> describe_symptom(std::string_view name, RunRecord const& record,
                                          kafka::explain::FailedRun const& run)
{
    SymptomRow const& row = symptom_row(name);
    kafka::Findings findings = findings_of(record);
    std::erase_if(findings, [&](kafka::Finding const& finding) {
        return !kafka::lists_name(row.kinds, finding.kind_name()) &&
               !kafka::lists_name(row.names, finding.name);
    });
    std::ranges::stable_sort(findings, {}, [&](kafka::Finding const& finding) {
        return std::pair{row.kinds.find(finding.kind_name()), finding.is_harmless()};
    });
    std::vector<std::string> allowed;
    for (kafka::Finding const& finding : findings)
        if (finding.source == kafka::Finding::Source::violation && !record.has_searched_causes)
            allowed.push_back(finding.name);
    Attributions const more = allowed.empty() ? Attributions{} : causes_of(run, allowed);

    SymptomLines lines;
    std::set<std::string> described;
    for (kafka::Finding const& finding : findings)
        lines.push_back(symptom_line(finding,
                                     finding.attribution
                                         ? finding.attribution.get()
                                         : kafka::explain::attribution_of(finding, more),
                                     described));
    for (kafka::Finding const& notice :
         from_source(record.result.findings, kafka::Finding::Source::notice))
        if (!notice.is_doubt() && kafka::lists_name(row.names, notice.name))
            lines.push_back(notice.what);
    if (name == "reordered" || name == "imbalance")
        add_different_hashes(*run.scenario, lines);
    if (row.add_measurements != nullptr)
        row.add_measurements(record.result, lines);
    return lines;
}

ScreenSection symptom_section(Report const& report, Paint const& paint)
{
    constexpr std::size_t max_lines = 6;
    constexpr std::size_t always_shown = 2;
    ScreenSection section{"finding"};
    for (std::size_t v = 0; !report.symptom.empty() && v < report.sweep->variants.size(); ++v) {
        std::vector<RunRecord const*> runs = report.of_variant(v);
        std::erase_if(runs, [](RunRecord const* run) { return !run->symptom_lines; });
        std::size_t const checked = runs.size();
        std::erase_if(runs, [](RunRecord const* run) { return run->symptom_lines->empty(); });
        std::string const variant = variant_text(report.sweep->variants[v]);
        std::string title = (variant.empty() ? "" : variant + ", ") + "symptom " + report.symptom;
        if (checked == 0)
            title += ": unknown, because no run reached its end";
        else if (runs.empty())
            title +=
                fmt::format(": none{}; {}", checked > 1 ? " in " + counted(checked, "run") : "",
                            absence_text(report.symptom));
        else if (checked > 1)
            title += fmt::format(", in {} of {} runs; seed {}:", runs.size(), checked,
                                 runs.front()->seed);
        else
            title += ":";
        section.entries.push_back({paint.strong(screen_lines(2, title)), Relevance::essential});
        if (checked != 0 && runs.empty())
            section.entries.push_back(
                {screen_lines(4, "It may need a failure or a rare timing: `odradek assess` with "
                                 "the same --symptom tries many."),
                 Relevance::important});
        for (std::size_t i = 0; !runs.empty() && i < runs.front()->symptom_lines->size(); ++i)
            section.entries.push_back(
                {screen_lines(4, (*runs.front()->symptom_lines)[i], max_lines),
                 i < always_shown ? Relevance::essential : Relevance::harm});
    }
    return section;
}

}  // namespace odradek::cli
