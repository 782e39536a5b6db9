#include "model/serving/programs/recovery_rounds.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/cluster/situation.h"
#include "sim/random/words.h"

namespace odradek::kafka::serving {

namespace {

constexpr sim::Duration recovery_round_pause{2'000'000'000};
// Limits the rounds that only gather more samples. Because of keys and filters, some partition or
// instance may never get an input.
constexpr std::uint64_t max_sampling_rounds = 8;

// True if a program that may have processed the producer's last records has finished for good.
bool has_lost_consumer(ProgramContext const& context, RecoveryRounds::Instances const& instances,
                       Workload const& producer)
{
    Scenario const& scenario = context.cluster.scenario();
    return std::ranges::any_of(scenario.workloads, [&](Workload const& program) {
        if (program.stop && *program.stop < producer.stop.value_or(scenario.run.duration))
            return false;
        bool has_consumed = false;
        for (auto const& [client, instance] : instances) {
            if (instance.workload_name() != program.name)
                continue;
            if (!program.stop && !instance.is_retired())
                return false;
            has_consumed |= context.observer.flows().is_consumer(client);
        }
        return has_consumed;
    });
}

void stop_resumed_producers(Cluster& cluster)
{
    for (NodeId const node : cluster.clients())
        if (auto const* const producer = cluster.engine().process(node).as<Producer>();
            producer != nullptr && cluster.running(node) && producer->is_resuming())
            cluster.engine().shut_down(node);
}

}  // namespace

std::uint64_t recovery_round_size(Scenario const& scenario)
{
    constexpr std::int64_t min_inputs = 5;
    constexpr std::int64_t max_inputs = 32;
    std::int64_t routes = 0;
    for (Workload const& workload : scenario.workloads)
        if (workload.is_program())
            routes = std::max<std::int64_t>(routes, workload.count + workload.later);
    for (Flow const& flow : scenario.application.flows)
        for (Topic const& topic : scenario.topics)
            if (topic.name == flow.input.topic)
                routes = std::max<std::int64_t>(routes, topic.partitions);
    return static_cast<std::uint64_t>(std::clamp(2 * routes, min_inputs, max_inputs));
}

bool resume_producers(ProgramContext const& context, RecoveryRounds::Instances const& instances,
                      std::uint64_t round_size, std::optional<Rate> rate)
{
    Situation const cluster = context.cluster.situation();
    Engine& engine = context.cluster.engine();
    bool has_resumed = false;
    for (Roster::Client const& client : cluster.roster.plans()) {
        auto const* const spec = std::get_if<ProducerWorkload>(&cluster.workload(client).is);
        if (spec == nullptr || engine.incarnation(client.node) == 0 ||
            has_lost_consumer(context, instances, cluster.workload(client)))
            continue;
        Producer& producer = *engine.process(client.node).as<Producer>();
        // The producer's "records" limit still applies: a check may rely on that number, and a file
        // of sample records would start over and repeat its IDs.
        auto const limit = static_cast<std::uint64_t>(spec->records.value_or(INT64_MAX));
        if (producer.next_number() >= limit)
            continue;
        producer.resume(std::min(round_size, limit - producer.next_number()),
                        rate.value_or(spec->rate.value_or(Rate{1, sim::Duration{10'000'000}})));
        engine.start(client.node);
        has_resumed = true;
    }
    return has_resumed;
}

bool resume_callers(ProgramContext const& context, std::vector<HttpCaller>& callers,
                    std::uint64_t round_size, std::uint64_t round, std::optional<Rate> rate)
{
    std::vector<Workload> const& workloads = context.cluster.scenario().workloads;
    bool has_resumed = false;
    for (HttpCaller& caller : callers)
        if (caller.has_called() &&
            !std::ranges::find(workloads, caller.target(), &Workload::name)->stop) {
            caller.resume(context, round_size, sim::Words::at(context.cluster.seed(), round), rate);
            has_resumed = true;
        }
    return has_resumed;
}

bool any_simulated_producer_runs(Situation const& cluster)
{
    return std::ranges::any_of(cluster.roster.plans(), [&](Roster::Client const& client) {
        return cluster.engine.running(client.node) &&
               std::holds_alternative<ProducerWorkload>(cluster.workload(client).is);
    });
}

void RecoveryRounds::on_drain(ProgramContext const& context, FaultPeriods faults)
{
    constexpr std::int64_t drain_parts = 8;
    Scenario const& scenario = context.cluster.scenario();
    faults_ = std::move(faults);
    bool const has_permanent_fault = faults_.overlaps(sim::Instant::never(), sim::Instant::never());
    rules_ = context.rules();
    tests_instances_ = !has_permanent_fault && is_checked(scenario.expect, "work-not-resumed");
    is_active_ = is_required_ =
        rules_ != ProgramRules::original && !faults_.empty() && tests_instances_;
    last_sent_ = context.now();
    drain_end_ = context.now() + scenario.application.drain;
    reserve_ = scenario.application.drain / drain_parts;
}

void RecoveryRounds::advance(ProgramContext const& context, Instances const& instances,
                             std::vector<HttpCaller>& callers)
{
    if (!is_active_)
        return;
    sim::Instant const now = context.now();
    bool const is_sending = std::ranges::any_of(callers, &HttpCaller::is_busy) ||
                            any_simulated_producer_runs(context.cluster.situation());
    if (is_sending) {
        last_sent_ = now;
        if (rounds_ != 0)
            context.observer.on_recovery_inputs(now);
    }
    // Leaves twice the longest wait for outputs so far for the last round. The wait before the
    // first round is not doubled, because it includes the recovery from the faults.
    reserve_ = std::max(reserve_, (now - last_sent_) * (rounds_ == 0 ? 1 : 2));
    if (now + reserve_ >= drain_end_) {
        is_active_ = false;
        for (HttpCaller& caller : callers)
            caller.stop();
        return stop_resumed_producers(context.cluster);
    }
    if (now < last_sent_ + recovery_round_pause)
        return;
    awaits_outputs_ = !context.observer.flows().has_caught_up(now);
    if (awaits_outputs_)
        return;
    is_active_ = needs_round(context, callers);
    if (is_active_)
        begin_round(context, instances, callers);
}

bool RecoveryRounds::needs_round(ProgramContext const& context,
                                 std::vector<HttpCaller> const& callers) const
{
    auto const is_open = [&](InputHistory const& history) {
        InputAssessment const found = assess(history, faults_);
        return found.is_failing || found.may_be_degraded || !found.idle_instance.empty() ||
               ((found.needs_more_inputs || found.has_recent_failure) &&
                rounds_ < max_sampling_rounds);
    };
    return std::ranges::any_of(call_histories(callers), is_open) ||
           std::ranges::any_of(context.observer.flows().current_histories(context.names), is_open);
}

void RecoveryRounds::begin_round(ProgramContext const& context, Instances const& instances,
                                 std::vector<HttpCaller>& callers)
{
    Scenario const& scenario = context.cluster.scenario();
    std::uint64_t const size = recovery_round_size(scenario);
    // Without a flow, nothing checks whether a record was processed.
    is_active_ = !scenario.application.flows.empty() && resume_producers(context, instances, size);
    is_active_ |= resume_callers(context, callers, size, rounds_);
    if (!is_active_)
        return;
    ++rounds_;
    last_sent_ = context.now();
    start_ = std::min(start_, last_sent_);
    context.observer.on_recovery_inputs(last_sent_);
}

std::string RecoveryRounds::describe(std::vector<InputAssessment> const& assessments,
                                     kafka::Findings& notices) const
{
    constexpr char const* remedy =
        "that needs an HTTP workload or a producer without \"records\", "
        "a running program, the outputs of all earlier inputs, and time in application.drain";
    // The rounds wait for missing outputs, which fail the run anyway.
    bool const has_failure = std::ranges::any_of(assessments, [&](InputAssessment const& one) {
        return one.is_failing ||
               (awaits_outputs_ && one.account.inputs[check::InputOutcome::lost] != 0);
    });
    std::string reason;
    for (InputAssessment const& assessment : assessments) {
        if (!assessment.idle_instance.empty() && tests_instances_ && !assessment.is_failing)
            reason = fmt::format("{} serves none of the calls of \"{}\"; if it is meant to wait "
                                 "for a failover, declare the program's \"standbys\"",
                                 assessment.idle_instance, flow_id_text(assessment.account.name));
        if (!is_required_ || assessment.account.inputs.succeeded() == 0)
            continue;
        std::string const name = flow_id_text(assessment.account.name);
        if (assessment.lacks_baseline && !assessment.account.is_degraded) {
            std::string text =
                fmt::format("some inputs of \"{}\" kept failing after all faults were healed, and "
                            "too few preceded the faults to show whether that is normal; raise the "
                            "rate, or begin the faults later",
                            name);
            // A dead letter is the normal outcome of an invalid input. A server error is not.
            if (assessment.account.kind == check::Account::Kind::caller)
                reason = std::move(text);
            else
                notices.push_back(
                    kafka::Finding::note("recovery-not-tested", name, std::move(text)));
        }
        if (assessment.ends_in_doubt)
            reason = fmt::format("the last inputs of \"{}\" failed, and too few followed the "
                                 "faults to test its recovery; {}",
                                 name, remedy);
        else if (!assessment.has_recovery_inputs && !has_failure)
            notices.push_back(kafka::Finding::note(
                "recovery-not-tested", name,
                fmt::format("no input tested whether \"{}\" works after the faults; {}", name,
                            remedy)));
    }
    return reason;
}

}  // namespace odradek::kafka::serving
