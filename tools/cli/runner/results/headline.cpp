#include "tools/cli/runner/results/headline.h"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string_view>

#include <fmt/format.h>

#include "model/causes/hardware_limits.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/runner/results/client_sum.h"
#include "tools/cli/runner/results/delays/delay_text.h"
#include "tools/cli/runner/results/notice_text.h"
#include "tools/cli/runner/results/record_numbers.h"

namespace odradek::report {

namespace {

// Two or three digits are enough: "8.2 s", "430 ms".
std::string approximate_text(sim::Duration duration)
{
    std::int64_t unit = 1'000;
    while (duration.ns / unit >= 1000)
        unit *= 10;
    // A tenth of a second, not a hundredth.
    if (duration.ns >= 1'000'000'000)
        unit = std::max<std::int64_t>(unit, 100'000'000);
    return sim::to_string(sim::Duration{(duration.ns + unit / 2) / unit * unit});
}

// The user-visible harm of violating each invariant, worst first.
struct Harm {
    std::string_view invariant;
    std::string_view singular;  // "1 acknowledged record is lost"; empty: no count is shown.
    std::string_view plural;    // "190 acknowledged records are lost"
};
constexpr Harm harms[] = {
    {"storage-mismatch", "", "The storage backend returned wrong data."},
    {"lost-write", "acknowledged record is lost", "acknowledged records are lost"},
    {"unseen", "acknowledged record cannot be read", "acknowledged records cannot be read"},
    {"program-failed", "", "A program failed."},
    {"output-missing", "input has no output", "inputs have no output"},
    {"output-duplicated", "output is duplicated", "outputs are duplicated"},
    {"output-reordered", "output is out of order", "outputs are out of order"},
    {"output-without-input", "output has no input", "outputs have no input"},
    {"output-undecodable", "output cannot be decoded", "outputs cannot be decoded"},
    {"commit-past-unfetched", "record was committed without being fetched",
     "records were committed without being fetched"},
    {"request-storm", "", "A program repeats a request rapidly, without progress."},
    {"group-stuck", "", "A consumer group is stuck."},
    {"check-failed", "", "The check command failed."},
    {"lost-processing", "record was skipped by a group and never processed",
     "records were skipped by a group and never processed"},
    {"share-record-skipped", "record was skipped by a share group",
     "records were skipped by a share group"},
    {"work-not-resumed", "", "The programs did not work again after the faults."},
    {"work-mostly-fails", "", "Most work failed, and no fault explains it."},
    {"share-group-drains", "", "A share group is stalled."},
    {"share-dead-letter-written", "dead letter was dropped", "dead letters were dropped"},
    {"G1a", "record of an aborted transaction was read",
     "records of aborted transactions were read"},
    {"precommitted-read", "record was read before its transaction started to commit",
     "records were read before their transactions started to commit"},
    {"phantom-read", "record was read that no producer sent",
     "records were read that no producer sent"},
    {"txn-atomic", "record is visible without the rest of its transaction",
     "records are visible without the rest of their transactions"},
    {"duplicate", "record in the log is a duplicate", "records in the log are duplicates"},
    {"double-processing", "record was processed twice", "records were processed twice"},
    {"poll-skip", "record was skipped by a consumer", "records were skipped by consumers"},
    {"inconsistent-offsets", "offset has contained different records",
     "offsets have contained different records"},
    {"nonmonotonic-send", "record is stored out of order", "records are stored out of order"},
    {"early-commit", "record was committed before it was processed, so a crash can lose it",
     "records were committed before they were processed, so a crash can lose them"},
};

// A text can begin with a name, whose case must stay.
std::string sentence(std::string text)
{
    for (std::string_view const word :
         {"a ", "an ", "at ", "group ", "no ", "none ", "stopped ", "the ", "topic ", "writes "})
        if (text.starts_with(word))
            text.front() = static_cast<char>(text.front() - 'a' + 'A');
    return text.ends_with('.') ? text : text + ".";
}

// Describes lost and unreadable records. It uses the run's record counts, so it does not depend on
// the invariants that the scenario checks.
std::string loss_of(kafka::RunResult const& result, kafka::Findings const& failures)
{
    if (!result.records || result.records->lost + result.records->unreadable == 0)
        return {};
    auto const records_are = [](std::uint64_t count) {
        return cli::counted(count, "acknowledged record") + (count == 1 ? " is" : " are");
    };
    std::string text;
    if (result.records->lost != 0)
        text = records_are(result.records->lost) + " lost.";
    if (result.records->unreadable != 0)
        text += (text.empty() ? "" : " ") + records_are(result.records->unreadable) +
                " in a log but cannot be read.";
    bool const reported = std::any_of(failures.begin(), failures.end(), [](auto const& entry) {
        return entry.name == "lost-write" || entry.name == "unseen";
    });
    return reported ? text : text + " The scenario's invariants do not cover this.";
}

std::string harm_sentence(kafka::Findings const& failures)
{
    for (Harm const& harm : harms) {
        std::uint64_t count = 0;
        for (kafka::Finding const& failure : failures)
            count += failure.name == harm.invariant ? failure.count : 0;
        if (count != 0 && harm.singular.empty())
            return std::string{harm.plural};
        if (count != 0)
            return fmt::format("{} {}.", count, count == 1 ? harm.singular : harm.plural);
    }
    return {};
}

// Describes a failure that caused no user-visible harm.
std::string violation_sentence(cli::RunRecord const& record, kafka::Finding const& failure)
{
    if (failure.is_expectation())
        return fmt::format("An expectation is not met: {}.", failure.name);
    if (failure.kind == kafka::FindingKind::property)
        return fmt::format("The property \"{}\" is broken.", failure.name);
    for (sim::Property const& property : record.result.properties)
        if (property.name == failure.name)
            return fmt::format("An invariant is violated{}: {}.",
                               failure.is_allowed() ? ", which is allowed here" : "", property.law);
    return sentence(failure.what);
}

// Describes the longest write outage, if any.
std::string longest_outage(cli::RunRecord const& record)
{
    constexpr sim::Duration noticeable{1'000'000'000};
    constexpr sim::Duration millisecond{1'000'000};
    auto const& partitions = record.result.availability.partitions;
    auto const longest =
        std::max_element(partitions.begin(), partitions.end(), [](auto const& a, auto const& b) {
            return a.outages.unwritable.longest < b.outages.unwritable.longest;
        });
    if (longest == partitions.end() || longest->outages.unwritable.longest == sim::Duration{})
        return {};
    kafka::OutageResult const& outages = longest->outages;
    sim::Duration const time = outages.unwritable.longest;
    if (outages.unwritable.reached_healing && time >= noticeable)
        return fmt::format("{} was unavailable for writes for {} or more, and an outage did not "
                           "end before the final healing",
                           longest->name, approximate_text(time));
    if (time < noticeable)
        return "every partition accepted writes again within " +
               approximate_text(std::max(time, millisecond));
    // Without a fault, the responses may merely have been slow.
    if (record.result.faults == 0 && outages.leaderless.count + outages.under_min_isr.count == 0)
        return fmt::format("writes to {} made no progress for {}", longest->name,
                           approximate_text(time));
    bool const had_leader = outages.under_min_isr.longest > outages.leaderless.longest + time / 2;
    return fmt::format(
        "{} was unavailable for writes for {}{}{}", longest->name, approximate_text(time),
        had_leader ? " with acks=all" : "",
        outages.unwritable.all >= time + noticeable
            ? fmt::format(" at most, and for {} in total", approximate_text(outages.unwritable.all))
            : "");
}

// Losses of consumers that no selected invariant covers.
std::string lost_by_readers(kafka::RunResult const& result)
{
    auto balance = from_source(result.findings, kafka::Finding::Source::balance);
    auto const first = std::ranges::find_if(balance, kafka::is_consumer_loss);
    if (first == balance.end())
        return {};
    std::uint64_t count = 0;
    for (kafka::Finding const& finding : balance)
        if (kafka::is_consumer_loss(finding) && finding.account == first->account)
            count += finding.count;
    return fmt::format("{} {} failed to process {}; Kafka itself lost none.",
                       first->subject.group.empty() ? "Reader" : "Group", first->account,
                       cli::counted(count, "record"));
}

bool has_unprocessed_records(kafka::RunResult const& result)
{
    return std::ranges::any_of(from_source(result.findings, kafka::Finding::Source::balance),
                               [](kafka::Finding const& finding) {
                                   return finding.kind == kafka::FindingKind::lost ||
                                          finding.kind == kafka::FindingKind::unread ||
                                          finding.kind == kafka::FindingKind::dropped_jobs;
                               });
}

std::string passing_sentence(cli::RunRecord const& record)
{
    for (kafka::Finding const& notice :
         from_source(record.result.findings, kafka::Finding::Source::notice))
        if (notice.name == "programs-not-tested")
            return "The programs were not tested.";
    if (std::string lost = lost_by_readers(record.result); !lost.empty())
        return lost;
    if (!record.result.records)
        return "Records were not checked for loss.";
    std::string text = record.result.external && record.result.external->programs_finished
                           ? "The programs violated no checked invariant, and Kafka lost no records"
                       : has_unprocessed_records(record.result) ? "Kafka lost no records"
                                                                : "No records were lost";
    for (kafka::Finding const& notice :
         from_source(record.result.findings, kafka::Finding::Source::notice))
        if (notice.name == "recording-incomplete")
            text += " in the recorded part of the run";
    if (std::string const outage = longest_outage(record); !outage.empty())
        text += "; " + outage;
    return text + ".";
}

// An exhausted resource ranks above the failures that follow from it.
std::string exhaustion_sentence(kafka::Findings const& failures)
{
    for (kafka::Finding const& failure : failures)
        if (kafka::explain::is_hardware_limit(failure.cause))
            return "A resource is exhausted: " + failure.attribution->cause.summary + " ";
    return {};
}

}  // namespace

void sort_by_harm(kafka::Findings& failures)
{
    auto const rank = [](kafka::Finding const& failure) {
        return std::find_if(std::begin(harms), std::end(harms),
                            [&](Harm const& harm) { return harm.invariant == failure.name; });
    };
    std::stable_sort(
        failures.begin(), failures.end(),
        [&](kafka::Finding const& a, kafka::Finding const& b) { return rank(a) < rank(b); });
}

std::vector<std::string> summary_of(cli::RunRecord const& record, kafka::Findings const& failures)
{
    kafka::RunResult const& result = record.result;
    std::vector<std::string> lines;
    std::string const harm = harm_sentence(failures);
    if (std::string const loss = loss_of(result, failures); !loss.empty())
        lines.push_back(loss);
    else if (!harm.empty())
        lines.push_back(harm);
    else if (!failures.empty())
        lines.push_back(violation_sentence(record, failures.front()));
    else if (!record.error.empty())
        lines.push_back(sentence(record.error.substr(0, record.error.find('\n'))));
    else if (!result.inconclusive_because.empty())
        lines.push_back(sentence(result.inconclusive_because));
    else
        lines.push_back(passing_sentence(record));
    lines.front().insert(0, exhaustion_sentence(failures));
    if (std::vector<cli::ChosenDelay> const delays = cli::notable_delays(result); !delays.empty())
        lines.push_back(cli::delay_sentence(delays.front()));
    for (cli::Remark const& remark : cli::remarks_of(result))
        lines.push_back(sentence(remark.what));
    if (result.records && result.records->sent() != 0)
        lines.push_back("Records: " + cli::account_text(*result.records) + ".");
    cli::ClientSum sum;
    for (kafka::ClientResult const& client : result.clients)
        sum.add(client);
    std::uint64_t const failed = sum.failed + sum.unknown;
    if (sum.acknowledged != 0)
        lines.push_back(fmt::format(
            "{} written, the slowest in {}{}; {} read.", cli::counted(sum.acknowledged, "record"),
            approximate_text(sim::Duration{sum.max_us * 1000}),
            failed == 0 ? "" : fmt::format("; {} not acknowledged", failed), sum.consumed));
    if (result.elections != 0 && result.unclean_elections == result.elections)
        lines.push_back(cli::counted(result.elections, "unclean leader election") + ".");
    else if (result.elections != 0)
        lines.push_back(
            fmt::format("{}{}.", cli::counted(result.elections, "leader election"),
                        result.unclean_elections == 0
                            ? ""
                            : fmt::format(", {} of them unclean", result.unclean_elections)));
    for (kafka::GroupResult const& group : result.groups)
        if (group.rebalances != 0)
            lines.push_back(fmt::format("{} rebalanced {}; the longest rebalance took {}.",
                                        group.name, cli::counted(group.rebalances, "time"),
                                        approximate_text(group.longest_rebalance)));
    return lines;
}

bool has_defining_headline(cli::RunRecord const& record)
{
    kafka::Findings const failures = cli::explainable_findings(record);
    return !failures.empty() && loss_of(record.result, failures).empty() &&
           harm_sentence(failures).empty() && exhaustion_sentence(failures).empty();
}

std::string headline_of(cli::RunRecord const& record)
{
    kafka::Findings failures = cli::explainable_findings(record);
    bool const has_verdict = record.outcome == cli::Outcome::held ||
                             record.outcome == cli::Outcome::expected ||
                             record.outcome == cli::Outcome::violated;
    if (!has_verdict)
        return loss_of(record.result, failures);
    sort_by_harm(failures);
    return summary_of(record, failures).front();
}

}  // namespace odradek::report
