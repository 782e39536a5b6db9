#include "tools/cli/runner/results/result_numbers.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/trace/digest.h"
#include "sim/trace/one_line.h"
#include "tools/cli/runner/results/client_sum.h"
#include "tools/cli/runner/results/group_numbers.h"
#include "tools/cli/runner/results/outage_numbers.h"
#include "tools/cli/runner/results/record_numbers.h"

namespace odradek::cli {

namespace {

using kafka::ClientResult;
using kafka::RunResult;

std::string latency(std::int64_t us) { return sim::to_string(sim::Duration{us * 1000}); }

std::string line_of(WorkloadSum const& workload, bool many_seeds)
{
    ClientSum const& sum = workload.of;
    std::string text;
    if (workload.consumer)
        text = fmt::format("    {}: {} records {}\n", workload.name, sum.consumed,
                           workload.external ? "fetched" : "consumed");
    if (sum.end_to_end_max_us != 0)
        text += fmt::format("    {}: end-to-end latency p99 {}, max {}\n", workload.name,
                            latency(sum.end_to_end_p99_us), latency(sum.end_to_end_max_us));
    if (sum.throttled != sim::Duration{})
        text += fmt::format("    {}: throttled for {} by the {}\n", workload.name,
                            sim::to_string(sum.throttled), sim::one_line(sum.quota));
    if (!workload.producer)
        return text;
    text += fmt::format("    {}: {} records sent, {} acknowledged, {} failed, {} unknown{}\n",
                        workload.name, sum.sent, sum.acknowledged, sum.failed, sum.unknown,
                        sum.unsettled == 0 ? "" : fmt::format(", {} still pending", sum.unsettled));
    if (sum.acknowledged == 0)
        return text;
    text += fmt::format("    {}: latency avg {}, p99 {}{}, max {}\n", workload.name,
                        latency(sum.latency_avg_us()), latency(sum.p99_us),
                        sum.clients == 1 ? ""
                        : many_seeds     ? " in the slowest run"
                                         : " of the slowest client",
                        latency(sum.max_us));
    return text;
}

std::string records_line(std::vector<RunRecord const*> const& runs)
{
    kafka::check::RecordAccount sum;
    std::size_t finished = 0;
    for (RunRecord const* run : runs)
        if (run->result.records) {
            sum += *run->result.records;
            ++finished;
        }
    if (sum.sent() == 0)
        return {};
    return fmt::format("    records: {}{}\n", account_text(sum),
                       finished == runs.size() ? ""
                                               : fmt::format(" (only {} of {} runs were checked)",
                                                             finished, runs.size()));
}

std::string clients_text(std::vector<RunRecord const*> const& runs)
{
    std::vector<WorkloadSum> sums;
    for (RunRecord const* run : runs)
        add_clients(sums, run->result.clients);
    std::string text;
    for (WorkloadSum const& sum : sums)
        text += line_of(sum, runs.size() > 1);
    return text;
}

// The last line of `kafka-producer-perf-test`, which covers the whole run. JSON has the others.
std::string perf_text(std::vector<RunRecord const*> const& runs)
{
    std::string text;
    if (runs.size() == 1)
        for (ClientResult const& client : runs.front()->result.clients)
            if (!client.perf_lines.empty())
                text += fmt::format("    {}: {}\n", client.name, client.perf_lines.back());
    return text;
}

// What was to be seen sometimes, and in how many runs it was.
std::string sometimes_text(std::vector<RunRecord const*> const& runs)
{
    std::string text;
    for (kafka::Finding const& expectation :
         from_source(runs.front()->result.findings, kafka::Finding::Source::sometimes)) {
        text +=
            runs.size() == 1
                ? fmt::format("    condition \"{}\": {}\n", expectation.name, expectation.what)
                : fmt::format("    condition \"{}\": reached in {} of {} seeds\n", expectation.name,
                              times_reached(runs, expectation.name), runs.size());
    }
    return text;
}

std::string vacuous_text(std::vector<RunRecord const*> const& runs)
{
    std::vector<std::string> const states = untested_states(runs);
    std::string text;
    if (!states.empty())
        text +=
            fmt::format("    expectations with nothing to check: {}\n", fmt::join(states, ", "));

    if (auto const& external = runs.front()->result.external)
        for (kafka::CoverageLimit const& limit : external->limits)
            text += fmt::format("    {} is {} checked for external clients: {}\n", limit.name,
                                limit.partial ? "partly" : "not", limit.reason);
    return text;
}

std::string digest_text(std::vector<RunRecord const*> const& runs)
{
    if (runs.size() == 1)
        return fmt::format("    digest {}\n", runs.front()->result.digest);
    sim::Digest digest;
    for (RunRecord const* run : runs)
        digest.add(std::string_view{run->result.digest});
    return fmt::format("    combined digest of {} runs {}\n", runs.size(), digest.text());
}

}  // namespace

std::vector<std::string> untested_laws(std::vector<RunRecord const*> const& runs)
{
    std::vector<std::string> names;
    if (runs.empty())
        return names;
    for (sim::Property const& property : runs.front()->result.properties)
        if (std::all_of(runs.begin(), runs.end(), [&](RunRecord const* run) {
                auto const& all = run->result.properties;
                auto const found =
                    std::find_if(all.begin(), all.end(), [&](sim::Property const& each) {
                        return each.name == property.name;
                    });
                return found == all.end() || found->vacuous();
            }))
            names.push_back(property.name);
    return names;
}

// What the end of a run should be like, where there was nothing to look at in any run.
std::vector<std::string> untested_states(std::vector<RunRecord const*> const& runs)
{
    std::vector<std::string> names;
    for (kafka::Finding const& each : runs.front()->result.findings)
        if (each.is_vacuous && std::all_of(runs.begin(), runs.end(), [&](RunRecord const* run) {
                auto const& all = run->result.findings;
                return std::any_of(all.begin(), all.end(), [&](auto const& other) {
                    return other.name == each.name && other.is_vacuous;
                });
            }))
            names.push_back(each.name);
    return names;
}

std::string outcome_digest_text(std::vector<RunRecord const*> const& runs)
{
    std::uint64_t reckoned = 0;
    std::uint64_t made = 0;
    sim::Digest digest;
    for (RunRecord const* run : runs) {
        if (!run->unreckoned)
            return {};
        reckoned += run->result.events;
        made += run->unreckoned->events;
        digest.add(std::string_view{run->unreckoned->outcome_digest});
    }
    return fmt::format(
        "    outcome digest {}{}, identical without fast-forwarding ({} events) and with it ({})\n",
        runs.size() == 1 ? "" : "of all runs ",
        runs.size() == 1 ? runs.front()->unreckoned->outcome_digest : digest.text(), made,
        reckoned);
}

std::string numbers_text(std::vector<RunRecord const*> const& all, Variant const& variant,
                         bool verbose)
{
    std::vector<RunRecord const*> runs;
    for (RunRecord const* run : all)
        if (run->outcome != Outcome::broken)
            runs.push_back(run);
    if (runs.empty())
        return {};
    auto const sum = [&](std::uint64_t RunResult::*counter) {
        std::uint64_t total = 0;
        for (RunRecord const* run : runs)
            total += run->result.*counter;
        return total;
    };
    std::string title = variant.scenario->variant.empty() ? "metrics" : variant_text(variant);
    if (runs.size() > 1)
        title += fmt::format(", totals of {} seeds", runs.size());
    std::string text = fmt::format("  {}\n", title) + outages_text(runs, verbose);
    text += fmt::format(
        "    elections {} ({} unclean; internal topics included), ISR shrinks {}, ISR expansions "
        "{}, truncations {}\n",
        sum(&RunResult::elections), sum(&RunResult::unclean_elections),
        sum(&RunResult::isr_shrinks), sum(&RunResult::isr_expansions),
        sum(&RunResult::truncations));
    if (sum(&RunResult::unclean_elections) != 0 &&
        variant.scenario->run.kafka >= kafka::KafkaVersion{4, 0})
        text += "      Kafka also counts electing the last known leader as unclean; that needs no "
                "setting (KIP-966)\n";
    text +=
        fmt::format("    crashes {}, power losses {}, faults {}", sum(&RunResult::process_crashes),
                    sum(&RunResult::power_losses), sum(&RunResult::faults));
    if (std::uint64_t const halts = sum(&RunResult::process_halts); halts != 0)
        text += fmt::format(", server halts {}", halts);
    if (variant.scenario->chaos)
        text += fmt::format("; {} random faults skipped to stay within the chaos budget",
                            sum(&RunResult::faults_skipped));
    text += "\n";
    return text + records_line(runs) + clients_text(runs) + perf_text(runs) +
           groups_text(runs, verbose) + sometimes_text(runs) + vacuous_text(runs) +
           digest_text(runs) + outcome_digest_text(runs) + "\n";
}

}  // namespace odradek::cli
