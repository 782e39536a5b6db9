#include "model/serving/error_paths/tester.h"

#include <algorithm>
#include <numeric>
#include <tuple>

#include <fmt/format.h>

#include "model/base/words/listed.h"
#include "model/cluster/situation.h"
#include "model/serving/error_paths/cell_plan.h"
#include "model/serving/error_paths/start_rows.h"

namespace odradek::kafka::serving {

using namespace sim::literals;

namespace {

using CellProgress = ErrorPathCell::Progress;

// These times are our choices, unless a comment names a setting.
// A program has given up if it is silent for this long, and for several of its longest backoffs. An
// exponential backoff doubles, so a factor of three also covers its jitter.
constexpr sim::Duration min_final_silence = 10_s;
constexpr std::int64_t final_silence_in_backoffs = 3;
constexpr sim::Duration long_backoff_silence = 70_s;  // Backoffs of a minute are common.
constexpr sim::Duration killed_program_downtime = 2_s;
// The first rounds begin after the programs have been up for this long.
constexpr sim::Duration min_program_uptime = 5_s;
// The wait for a start, or for an operation to occur: a session timeout, a restart and a backoff.
constexpr sim::Duration max_wait_for_program = 120_s;
// Further inputs are sent until the operation occurs. These intervals exceed the defaults of
// auto.commit.interval.ms and, in the recovery from a parent's fault, of session.timeout.ms.
constexpr sim::Duration further_input_interval = 6_s;
constexpr sim::Duration parent_recovery_time = 60_s;

// A program that is killed before a connection must start while that server is unreachable.
bool starts_in_outage(ErrorPathCell const& cell, OperationFaults const& faults)
{
    return cell.fault == OperationFault::killed_before &&
           faults.usage().at(key_of(cell)).sample.is_connection();
}

// For a connection, the leader crashes instead, and the program must start during the failover.
bool cuts_off_leader(ErrorPathCell const& cell)
{
    return cell.fault == OperationFault::leader_lost && cell.operation != kafka_connection_name;
}

// The broker still reaches the clients, so it acknowledges writes with acks=1.
void change_server_links(Cluster& cluster, NodeId broker, void (Cluster::*change)(NodeId, NodeId))
{
    for (NodeId const other : cluster.situation().roster.servers())
        if (other != broker) {
            (cluster.*change)(broker, other);
            (cluster.*change)(other, broker);
        }
}

// Includes the violations that only the end of the run would report, so that they get their cell.
bool has_deciding_violation(ProgramContext const& context)
{
    Findings progress;
    if (context.rules() >= ProgramRules::with_operation_counts)
        context.observer.progress().finish(context.names, progress);
    for (auto const& violations : {context.cluster.violations(), context.observer.violations(),
                                   context.observer.flows().current_violations(context.names),
                                   progress.verdicts.violations()})
        for (check::Violation const& violation : violations)
            if (decides_verdict(context.cluster.scenario().expect, violation.name))
                return true;
    return false;
}

// The largest number of identical senders that every workload has.
std::uint64_t identical_senders(Scenario const& scenario)
{
    std::uint64_t common = 0;
    for (Workload const& workload : scenario.workloads)
        if (workload.http() != nullptr || std::holds_alternative<ProducerWorkload>(workload.is))
            common = std::gcd(common, static_cast<std::uint64_t>(workload.count));
    return common;
}

// The attempts for the first input, if they have ended while those for others go on; otherwise 0.
std::uint64_t attempts_before_giving_up(OperationFaults::Aimed const& aimed)
{
    auto const first = aimed.by_content.find(aimed.first_content);
    // If no request was repeated, each retry may differ, as by a timestamp.
    if (first == aimed.by_content.end() ||
        std::ranges::all_of(aimed.by_content,
                            [](auto const& one) { return one.second.count == 1; }))
        return 0;
    OperationFaults::Attempts const& own = first->second;
    return aimed.all.last - own.last >
                   std::max(min_final_silence, final_silence_in_backoffs * own.longest_gap)
               ? own.count
               : 0;
}

}  // namespace

ErrorPathTester::ErrorPathTester(Scenario const& scenario)
    : spec_(&scenario.application.error_paths),
      has_failover_(scenario.cluster.brokers.initial_count() > 1),
      stage_(spec_->is_enabled ? Stage::start : Stage::disabled),
      faults_(spec_->is_enabled, scenario.external->program_rules)
{
    if (faults_.is_counting() && spec_->only.size() == 1)
        faults_.expect_first_commit(spec_->only.front());
}

// The recordings of version 0.4 have a shorter one.
sim::Duration ErrorPathTester::outage_time() const
{
    constexpr sim::Duration recorded_outage = 130_s;  // Above the default delivery.timeout.ms.
    return faults_.is_counting() ? spec_->limit : std::min(recorded_outage, spec_->limit);
}

void ErrorPathTester::advance(TestedSystem const& system)
{
    ProgramContext const& context = system.context;
    if (stage_ == Stage::disabled || stage_ == Stage::finished)
        return;
    faults_.close_silenced(context, context.now());
    if (stage_ == Stage::fault && faults_.last_aimed().all.count != 0)
        continue_fault(system);
    if (context.now() < next_check_)
        return;
    next_check_ = context.wake_after(1_s);
    if (kills_before_first_commit(system))
        return;
    if (stage_ == Stage::start)
        await_start(system);
    else if (stage_ == Stage::fault)
        await_operation(system);
    else if (stage_ == Stage::late_work)
        await_late_work(system);
    else if (auto const state = rounds_.advance(system); state == InputRounds::State::timed_out)
        stage_ = Stage::finished;
    else if (state == InputRounds::State::recovered)
        end_rounds(system);
}

// -- Without faults

// The senders run as the scenario says, until all of them have begun.
void ErrorPathTester::await_start(TestedSystem const& system)
{
    ProgramContext const& context = system.context;
    Scenario const& scenario = context.cluster.scenario();
    sim::Instant const last_start =
        sim::Instant{} + std::ranges::max_element(scenario.workloads, {}, &Workload::start)->start;
    if (faults_.is_counting() && system.inputs_sent() == 0) {  // For add_start_cells().
        warm_up_operations_ = faults_.last_order();
        count_start_operations();
    }
    if (context.now() >= last_start && system.is_up() &&
        std::ranges::all_of(system.callers, &HttpCaller::has_called))
        stage_begin_ = std::min(stage_begin_, context.now());
    if (context.now() - min_program_uptime >= stage_begin_) {
        system.stop_inputs();
        stage_ = Stage::warm_up;
        rounds_.begin(context);
    } else if (context.now() > last_start + max_wait_for_program) {
        stage_ = Stage::finished;
    }
}

void ErrorPathTester::end_rounds(TestedSystem const& system)
{
    // Our choices: counts must agree in two rounds, and each further round costs every user time.
    constexpr unsigned min_healthy_rounds = 2;
    constexpr unsigned max_healthy_rounds = 6;
    ProgramContext const& context = system.context;
    faults_.end_round();
    if (has_deciding_violation(context)) {
        stage_ = Stage::finished;
    } else if (stage_ == Stage::recovery && cells_[current_].progress == CellProgress::healed) {
        await_late_work(system);
    } else if (stage_ == Stage::recovery || stage_ == Stage::cleanup) {
        end_cell(system);
    } else if (stage_ == Stage::control) {
        continue_control(system);
    } else if (stage_ == Stage::counting) {
        continue_counting(system);
    } else if (stage_ == Stage::warm_up) {
        stage_ = Stage::healthy;
        faults_.reset_counts();
        warm_up_operations_ = faults_.last_order();
        warm_up_inputs_ = system.inputs_sent();
        rounds_.begin(context);
    } else {
        note_idle_parts(system);
        if (++healthy_rounds_ < (notices_.empty() ? min_healthy_rounds : max_healthy_rounds))
            return rounds_.begin(context);
        rounds_.set_baseline(system);
        if (faults_.is_counting())
            continue_counting(system);
        else
            begin_table(system);
    }
}

void ErrorPathTester::note_idle_parts(TestedSystem const& system)
{
    ProgramContext const& context = system.context;
    std::vector<std::string> idle;
    for (TopicPartition const partition : context.observer.progress().empty_consumed_partitions())
        idle.push_back(context.names.partition(partition));
    std::set<std::uint32_t> working;
    for (auto const& [key, usage] : faults_.usage())
        if (!ProgramOperation::is_connection(usage.kind()))
            working.insert(usage.clients.begin(), usage.clients.end());
    for (auto const& [client, instance] : system.instances)
        if (context.observer.flows().is_consumer(client) && !working.contains(client) &&
            context.observer.records_handled(client) == 0)
            idle.insert(idle.begin(), instance.name());
    notices_.clear();
    if (!idle.empty())
        notices_.push_back(kafka::Finding::note(
            "inputs-not-spread", "",
            fmt::format("no input reached {} before the faults; vary the keys, or "
                        "add other inputs",
                        words::listed(idle, 4))));
}

void ErrorPathTester::begin_table(TestedSystem const& system)
{
    add_cells(system.context, nullptr);
    healthy_operations_ = known_operations_;
    if (faults_.is_counting())
        add_start_cells();
    begin_next_cell(system);
}

// An operation that only the parent's fault or the recovery from it has shown is a part of the
// error handling. Its own faults need that fault again.
void ErrorPathTester::add_cells(ProgramContext const& context, ErrorPathCell const* parent)
{
    using Kind = ProgramOperation::Kind;
    std::string const parent_name = parent != nullptr ? parent->name() : "";
    bool const is_repeatable =
        parent == nullptr ||
        (parent->parent.empty() && !is_at_start(*parent) && can_be_repeated(parent->fault));
    auto const occurrences = [&](OperationKey const& key,
                                 OperationFaults::Usage const& usage) -> std::uint64_t {
        if (!parent_name.empty())
            return usage.order > known_operations_ && usage.kind() != Kind::read &&
                           !usage.sample.is_connection()
                       ? 1
                       : 0;
        if (usage.count <= (usage.kind() == Kind::read ? 1U : 0U))  // A single read fills a cache.
            return 0;
        std::uint64_t const count = audit_.per_step(key);
        return count == 0 || count == identical_senders(context.cluster.scenario()) ? 1 : count;
    };
    if (faults_.is_counting())
        faults_.learn_paths();
    for (ErrorPathCell& cell : plan_cells(faults_, has_failover_, occurrences))
        if (is_repeatable)
            cells_.emplace_back(std::move(cell)).parent = parent_name;
        else if (cell.fault == OperationFault::fails)  // Stays unreached, unless it is periodic.
            cells_.push_back(std::move(cell));
    known_operations_ = faults_.last_order();
    assign_checks(context);
}

bool ErrorPathTester::has_too_many_rows()
{
    constexpr std::ptrdiff_t max_rows = 200;
    std::ptrdiff_t const rows =
        std::ranges::count(cells_, OperationFault::fails, &ErrorPathCell::fault);
    if (rows <= max_rows || !faults_.is_counting())
        return false;
    auto const last = std::ranges::max_element(cells_, {}, [&](ErrorPathCell const& cell) {
        return faults_.usage().at(key_of(cell)).order;
    });
    notices_.push_back(kafka::Finding::doubt(
        "programs-not-tested", "",
        fmt::format("the table of error paths has {} rows, and the limit is {}; the "
                    "latest is `{}` of {}; if such names contain a value of the input, "
                    "give all inputs the same one, or else test with random seeds",
                    rows, max_rows, last->operation, last->program)));
    std::erase_if(cells_, [](auto const& cell) { return cell.progress == CellProgress::waiting; });
    current_ = cells_.size();
    return true;
}

// -- One cell

void ErrorPathTester::end_cell(TestedSystem const& system)
{
    if (faults_.is_awaited()) {
        faults_.close_silenced(system.context, sim::Instant::never());  // They block no work.
        stage_ = Stage::cleanup;
        return rounds_.begin(system.context);
    }
    suspected_.clear();
    attempt_limit_.reset();
    if (ErrorPathCell& cell = cells_[current_]; cell.progress == CellProgress::healed) {
        cell.progress = CellProgress::recovered;
        add_cells(system.context, &cell);
        if (faults_.is_counting() && is_kill(cells_[current_].fault) &&
            cells_[current_].parent.empty())
            add_restart_cells(cells_[current_]);
    }
    begin_next_cell(system);
}

void ErrorPathTester::begin_next_cell(TestedSystem const& system)
{
    if (has_too_many_rows()) {
        stage_ = Stage::finished;
        return;
    }
    auto const rank = [&](ErrorPathCell const& cell) {
        bool const is_skipped = cell.progress != CellProgress::waiting || is_first_commit(cell) ||
                                cell.matches_any(spec_->tested) ||
                                cell.matches_any(spec_->accepted) ||
                                (!spec_->only.empty() && !cell.matches_any(spec_->only));
        return std::tuple{is_skipped, is_at_start(cell), cell.fault};
    };
    auto const next = std::ranges::min_element(cells_, {}, rank);
    if (next == cells_.end() || std::get<0>(rank(*next))) {
        stage_ = Stage::finished;
        return;
    }
    current_ = static_cast<std::size_t>(next - cells_.begin());
    begin_cell(system);
}

void ErrorPathTester::begin_cell(TestedSystem const& system)
{
    ErrorPathCell& next = cells_[current_];
    std::uint64_t occurrence = next.occurrence;
    for (ErrorPathCell const& cell : cells_)
        if (cell.name() == next.parent && !is_at_start(next)) {
            faults_.aim(key_of(cell), cell.fault, cell.occurrence);
            occurrence = cell.occurrence;
        }
    bool const has_outage =
        starts_in_outage(next, faults_) || next.fault == OperationFault::stopped;
    faults_.aim(key_of(next), has_outage ? OperationFault::fails : next.fault, next.occurrence,
                attempt_limit_);
    count_start_operations();
    for (auto const& [client, instance] : system.instances)
        if (is_at_start(next) && instance.workload_name() == next.program && instance.is_running())
            system.context.cluster.crash_for(system.context.cluster.clients()[client],
                                             killed_program_downtime);
    stage_ = Stage::fault;
    next.progress = CellProgress::not_reached;
    next.reaction = {};
    next.begin = stage_begin_ = system.context.now();
    next.end = sim::Instant::never();
    has_killed_ = false;
    queried_.reset();
    audit_.begin_period(system, faults_.successes(), rounds_.steps());
    // The requests for several inputs could interleave, so the others wait for the fault.
    held_inputs_ = occurrence == 1 ? 0 : inputs_per_fault - 1;
    rounds_.send(system, inputs_per_fault - held_inputs_);
}

// An operation may belong to only some inputs, or to a timer.
void ErrorPathTester::await_operation(TestedSystem const& system)
{
    ErrorPathCell const& cell = cells_[current_];
    sim::Instant const now = system.context.now();
    if (cell.progress != CellProgress::not_reached) {
        if (held_inputs_ != 0 && !system.is_sending())
            rounds_.send(system, std::exchange(held_inputs_, 0));
        return;
    }
    // The operation may belong to the recovery from its parent.
    auto const parent = is_at_start(cell)
                            ? cells_.end()
                            : std::ranges::find(cells_, cell.parent, &ErrorPathCell::name);
    sim::Duration const parent_time =
        parent == cells_.end() ? 0_s : parent->end - parent->begin + parent_recovery_time;
    if (now - cell.begin > parent_time)
        faults_.heal_earlier(system.context);
    if (now - cell.begin > max_wait_for_program + parent_time) {
        end_fault(system.context);
    } else if (now - stage_begin_ >=
                   (parent == cells_.end() ? further_input_interval : parent_recovery_time) &&
               !system.is_sending()) {
        stage_begin_ = now;
        rounds_.send(system, inputs_per_fault);
    }
}

void ErrorPathTester::continue_fault(TestedSystem const& system)
{
    ProgramContext const& context = system.context;
    constexpr sim::Duration wait_before_kill = 6_s;  // An automatic commit comes every 5 s.
    constexpr sim::Duration failover_time = 25_s;    // Above a broker's session with ZooKeeper.
    ErrorPathCell& cell = cells_[current_];
    OperationFaults::Aimed const& aimed = faults_.last_aimed();
    if (std::exchange(cell.progress, CellProgress::injected) != CellProgress::injected) {
        report(context, aimed.client, "gets a fault: " + cell.description());
        if (cuts_off_leader(cell)) {
            change_server_links(context.cluster, aimed.broker, &Cluster::cut);
        } else if (cell.fault == OperationFault::leader_lost) {
            context.cluster.crash_for(aimed.broker, failover_time);
            context.cluster.crash_for(context.cluster.clients()[aimed.client],
                                      killed_program_downtime);
        }
    }
    sim::Duration const elapsed = context.now() - aimed.all.first;
    bool is_over = elapsed >= (cell.fault == OperationFault::leader_lost ? failover_time : 1_s);
    if (is_persistent(cell.fault)) {
        auto const found = reaction(context);
        cell.reaction = found.value_or(cell.reaction);
        is_over = found.has_value();
    } else if (cell.fault == OperationFault::stopped) {
        is_over = stop_instance(system);
    } else if (is_kill(cell.fault)) {
        bool const has_outage = starts_in_outage(cell, faults_);
        sim::Duration const due =
            cell.fault == OperationFault::killed_before && !has_outage ? wait_before_kill : 0_s;
        sim::Duration const rest =
            has_outage && cell.reaction != ErrorPathCell::Reaction::exited ? outage_time() : 1_s;
        is_over = has_killed_ && elapsed >= due + rest;
        if (elapsed >= due && !std::exchange(has_killed_, true))
            context.cluster.crash_for(context.cluster.clients()[aimed.client],
                                      killed_program_downtime);
    }
    if (!is_over || awaits_dependence_test(system))
        return;
    end_fault(context);
    cell.progress = CellProgress::healed;
    add_cells(context, &cell);
}

// Nothing while a persistent fault must go on.
std::optional<ErrorPathCell::Reaction>
ErrorPathTester::reaction(ProgramContext const& context) const
{
    using enum ErrorPathCell::Reaction;
    OperationFaults::Aimed const& aimed = faults_.last_aimed();
    // A repetition knows which attempt is the last.
    sim::Duration const least_silence =
        !suspected_.empty() && aimed.all.count >= cells_[current_].attempts ? min_final_silence
                                                                            : long_backoff_silence;
    sim::Duration const elapsed = context.now() - aimed.all.first;
    sim::Duration const silence = context.now() - aimed.all.last;
    if (cells_[current_].reaction == exited)
        return exited;
    if (aimed.key.second == kafka_connection_name)  // Clients reconnect for ever.
        return elapsed >= outage_time() ? std::optional{retrying} : std::nullopt;
    bool const is_silent =
        !faults_.is_awaited() &&
        silence >= std::max(least_silence, final_silence_in_backoffs * aimed.all.longest_gap);
    if (elapsed >= spec_->limit || aimed.all.count >= max_fault_attempts)
        return faults_.is_awaited() ||
                       silence < std::max(min_final_silence, 2 * aimed.all.longest_gap)
                   ? retrying
                   : gave_up;
    // A consumer that has not committed its input may be in a long backoff.
    bool const is_commit =
        faults_.usage().at(aimed.key).kinds.contains(ProgramOperation::Kind::commit);
    if (is_silent && (is_commit || !rounds_.awaits_commit(context)))
        return gave_up;
    return {};
}

void ErrorPathTester::end_fault(ProgramContext const& context)
{
    ErrorPathCell& cell = cells_[current_];
    OperationFaults::Aimed const aimed = faults_.last_aimed();
    faults_.heal(context);
    cell.end = context.now();
    fault_end_ = {cell.end, context.cluster.engine().last().event.seq};
    has_hit_others_ = aimed.by_content.size() > 1;
    cell.attempts = aimed.all.count;
    cell.input_attempts =
        cell.reaction == ErrorPathCell::Reaction::retrying ? attempts_before_giving_up(aimed) : 0;
    if (cell.input_attempts != 0)
        cell.reaction = ErrorPathCell::Reaction::gave_up;
    stage_ = Stage::recovery;
    rounds_.begin(context);
    if (cell.progress == CellProgress::not_reached)
        return;
    cell.error_line =
        context.observer.flows().trail().last_error(aimed.client, aimed.all.first, cell.end);
    report(context, aimed.client, "no longer has the fault: " + cell.description());
    if (cuts_off_leader(cell))
        change_server_links(context.cluster, aimed.broker, &Cluster::mend);
}

// A program that exits has given up. After a kill, only the restarted instance counts.
void ErrorPathTester::on_exit(ProgramContext const& context, ProgramInstance const& instance)
{
    if (stage_ != Stage::fault || cells_[current_].progress != CellProgress::injected)
        return;
    ErrorPathCell& cell = cells_[current_];
    OperationFaults::Aimed const& aimed = faults_.last_aimed();
    if (has_killed_ ? instance.name() == context.names.client(aimed.client) &&
                          instance.started() > aimed.all.first
                    : instance.workload_name() == cell.program) {
        cell.reaction = ErrorPathCell::Reaction::exited;
        context.wake_after({});
    }
}

bool ErrorPathTester::awaits_recovery() const
{
    return current_ < cells_.size() && (cells_[current_].progress == CellProgress::injected ||
                                        cells_[current_].progress == CellProgress::healed);
}

void ErrorPathTester::stop(ProgramContext const& context)
{
    if (stage_ == Stage::fault)
        end_fault(context);
    if (stage_ != Stage::disabled)
        stage_ = Stage::finished;
}

}  // namespace odradek::kafka::serving
