// The part of a round that finds what a change has made worse.
#include <algorithm>
#include <ranges>
#include <utility>

#include "tools/assess/verdict/round.h"

namespace odradek::cli::assess {

namespace {

// A further topic or group has the same flaws of Kafka as the others, so the subject is ignored.
bool has_similar_harm(Sample const& sample, Finding const& finding)
{
    if (finding.excess)
        return finding.occurs_in(sample);
    return std::ranges::any_of(sample.harms, [&](Harm const& harm) {
        return harm.kind == finding.harm.kind && harm.cause == finding.harm.cause &&
               (!harm.cause.empty() || harm.name == finding.harm.name);
    });
}

// A race's faults and clients fit only a scenario with the same parts.
bool has_same_parts(kafka::Scenario const& one, kafka::Scenario const& other)
{
    auto const servers = [](kafka::ClusterSpec const& cluster) {
        return std::tuple{cluster.brokers.count, cluster.brokers.first_id,
                          cluster.controllers.count, cluster.controllers.combined,
                          cluster.zookeeper ? cluster.zookeeper->count : 0};
    };
    return servers(one.cluster) == servers(other.cluster) &&
           std::ranges::equal(one.topics, other.topics, {}, &kafka::Topic::name,
                              &kafka::Topic::name) &&
           std::ranges::equal(one.workloads, other.workloads, {}, &kafka::Workload::name,
                              &kafka::Workload::name);
}

}  // namespace

Counts Round::reference_counts(Finding& finding)
{
    Counts counts = counts_of(finding);
    counts.same_runs = [](Control, bool) { return std::nullopt; };
    counts.recurrence = [this, &finding, own = counts.recurrence](std::optional<Control> control,
                                                                  std::size_t runs) {
        if (!control)
            return own({}, runs);
        if (finding.recurrence_in) {
            Recurrence const found = finding.recurrence_in(*result_.options.changed_reference(),
                                                           static_cast<unsigned>(runs));
            workers_.runs += found.runs;
            return found;
        }
        std::vector<RunKey> const keys = runs_of(finding, runs);
        std::vector<Sample const*> const samples = reference_->samples_like(keys);
        // Without such a fault, the reference cannot have the harm.
        Recurrence found{0, samples.empty() ? static_cast<unsigned>(keys.size()) : 0};
        for (Sample const* const sample : samples) {
            bool const is_hit = has_similar_harm(*sample, finding);
            found.hits += is_hit ? 1U : 0U;
            found.runs += is_hit || sample->counts ? 1U : 0U;
        }
        return found;
    };
    return counts;
}

void Round::decide_if_new(Finding& finding)
{
    // Our choice, once the verdict is known: it suffices for 7 harmed runs against none.
    constexpr std::size_t runs_beside_failure = 12;
    bool const is_tolerated = finding.status == Status::tuning || finding.status == Status::shared;
    if (!reference_ ||
        (!is_tolerated && (finding.recurrence_in || finding.status != Status::fails)))
        return;
    if (finding.recurrence_in &&
        !has_same_parts(result_.file, *result_.options.changed_reference())) {
        result_.has_uncompared_race = true;
        return;
    }
    Evidence evidence = evidence_of(finding);
    bool const decides = result_.exit_code() != ExitCode::violated;
    bool const may_lead = !is_tolerated && std::ranges::none_of(result_.findings, &Finding::is_new);
    std::size_t const all_runs = std::min<std::size_t>(evidence.max_runs, runs_for_rarity);
    if (!decides)
        evidence.max_runs = std::min(all_runs, runs_beside_failure);
    Decision decision = decide_novelty(evidence, reference_counts(finding));
    // Until one failure is known to be new, double the runs of an undecided one.
    while (may_lead && decision.status == Status::undecided && evidence.max_runs < all_runs) {
        evidence.max_runs = std::min(all_runs, 2 * evidence.max_runs);
        decision = decide_novelty(evidence, reference_counts(finding));
    }
    finding.is_new = decision.status == Status::fails;
    // With --strict, it has failed already.
    if (is_tolerated &&
        (finding.is_new || (decision.status == Status::undecided && !result_.fails(finding)))) {
        finding.status = finding.is_new || decides ? decision.status : Status::deferred;
        finding.comparison = decision.comparison;
    }
}

void Round::compare_with_reference(std::size_t row)
{
    AssessOptions const& options = result_.options;
    if (options.changed_reference() == nullptr)
        return;
    if (!reference_)
        reference_ = std::make_unique<ReferenceRuns>(*options.changed_reference(), result_.plan,
                                                     options, options.scales_records, workers_);
    bool is_explained = false;
    bool is_tuned = false;
    for (Finding& finding : result_.findings)
        if (finding.row == row) {
            decide_if_new(finding);
            is_explained |= finding.status <= Status::deferred;
            is_tuned |= finding.status == Status::tuning;
        }
    // Without an excess over the safe control, a longer time is only the price of safety.
    if (is_explained || !is_tuned)
        return;
    // The counts of failed sends and repeats grow with the traffic, so only times are compared.
    for (Measure const measure : {Measure::outage, Measure::delay}) {
        std::optional<Finding> finding = suspected_excess(row, measure, [&](RunKey const& key) {
            std::optional<std::int64_t> worst;
            for (Sample const* const sample : reference_->samples_like({key}))
                if (sample->counts)
                    worst = std::max(worst.value_or(0), value_of(measure, *sample));
            return worst;
        });
        if (!finding)
            continue;
        Evidence const evidence = evidence_of(*finding);
        if (auto const decision = decide_excess(evidence, reference_counts(*finding))) {
            finding->status = decision->status == Status::tuning ? Status::fails : decision->status;
            finding->comparison = decision->comparison;
            finding->is_new = decision->status != Status::undecided;
            result_.findings.push_back(*std::move(finding));
            return;
        }
    }
}

}  // namespace odradek::cli::assess
