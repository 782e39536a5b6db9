// The part of ErrorPathTester that looks for dropped work, and decides which rows are checked.
//
// An operation that only most inputs need can seem constant in the healthy rounds. So a shortfall
// is a finding only if rounds without a fault have none, and the same fault then causes it again.
#include <algorithm>
#include <array>
#include <iterator>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/serving/error_paths/cell_plan.h"
#include "model/serving/error_paths/start_rows.h"
#include "model/serving/error_paths/tester.h"
#include "model/serving/formats/program_text.h"

namespace odradek::kafka::serving {

using namespace sim::literals;

namespace {

std::string shortfall_text(WorkAudit::Shortfall const& shortfall)
{
    return fmt::format("`{}` of {} {} {} instead of {}", shortfall.key.second, shortfall.key.first,
                       shortfall.is_without_rows ? "changed a row" : "succeeded",
                       shortfall.is_in_rows ? fmt::format("for {} rows", shortfall.found)
                                            : fmt::format("{} times", shortfall.found),
                       shortfall.expected);
}

bool has_shortfall(std::vector<WorkAudit::Shortfall> const& shortfalls, OperationKey const& key)
{
    return std::ranges::count(shortfalls, key, &WorkAudit::Shortfall::key) != 0;
}

// A write that the healthy rounds never had, and that known dead letters do not explain; or empty.
std::string find_substitute_write(OperationFaults const& faults, std::size_t healthy_operations,
                                  std::uint64_t excused_inputs, ErrorPathSpec const& spec)
{
    for (auto const& [key, usage] : faults.usage())
        if (usage.order > healthy_operations && has_effect(usage.kind()) &&
            faults.successes().of(key).total > excused_inputs &&
            !ErrorPathCell{key.first, key.second}.matches_any(spec.accepted))
            return key.second;
    return {};
}

bool can_rows_excuse_inputs(Scenario const& scenario)
{
    return std::ranges::any_of(scenario.application.flows, [](Flow const& flow) {
        return flow.dead_letter || flow.delivery == Flow::Delivery::at_most_once ||
               flow.input.kind() != FlowEndpoint::Kind::record;
    });
}

}  // namespace

// -- Rates

// Rounds of different lengths expose a timer, and a burst exposes a batch.
void ErrorPathTester::continue_counting(TestedSystem const& system)
{
    constexpr sim::Duration wait = 11_s;  // Writes are often flushed every 5 or 10 s.
    std::uint64_t const usual = recovery_round_size(system.context.cluster.scenario());
    std::array<InputRounds::Plan, 3> const plans{
        {{usual + 2, false, wait}, {3, false, wait}, {usual, true, wait}}};
    if (std::exchange(stage_, Stage::counting) != Stage::counting) {
        faults_.learn_paths();
        faults_.learn_forms(system.inputs_sent() - warm_up_inputs_);
        audit_.begin_period(system, faults_.successes(), rounds_.steps());
        healthy_rounds_ = 0;
    } else {
        std::vector<OperationKey> operations;
        for (auto const& [key, usage] : faults_.usage())
            if (has_effect(usage.kind()) || usage.kind() == ProgramOperation::Kind::read)
                operations.push_back(key);
        audit_.end_healthy_round(system, faults_.successes(), rounds_.steps(), operations);
    }
    if (healthy_rounds_ < plans.size())
        return rounds_.begin(system.context, plans.at(healthy_rounds_++));
    begin_table(system);
}

bool ErrorPathTester::is_accepted(ErrorPathCell const& row) const
{
    return std::ranges::all_of(cells_, [&](ErrorPathCell const& cell) {
        return cell.program != row.program || cell.row() != row.row() ||
               cell.matches_any(spec_->accepted);
    });
}

// A group's work cannot be told from another's, but each needs an output of its own.
bool ErrorPathTester::has_group_without_output(ProgramContext const& context,
                                               std::string const& program) const
{
    std::set<std::uint32_t> clients;
    std::set<std::string> rows;
    std::size_t groups = 0;
    bool has_fetches = false;
    for (auto const& [key, usage] : faults_.usage())
        if (key.first == program) {
            clients.insert(usage.clients.begin(), usage.clients.end());
            groups += usage.sample.is_group_commit() ? 1U : 0U;
            has_fetches |= usage.has_fetches;
        }
    for (ErrorPathCell const& cell : cells_)
        if (cell.program == program && cell.parent.empty() &&
            has_effect(faults_.usage().at(key_of(cell)).kind()) && !is_accepted(cell))
            rows.insert(cell.row());
    return has_fetches && rows.size() + context.observer.flows().local_outputs(clients) <
                              std::max<std::size_t>(groups, 1);
}

void ErrorPathTester::assign_checks(ProgramContext const& context)
{
    using enum ErrorPathCell::Check;
    std::set<OperationKey> optional;  // An accepted occurrence would hide the loss of another.
    for (ErrorPathCell const& cell : cells_)
        if (cell.fault == OperationFault::fails && is_accepted(cell))
            optional.insert(key_of(cell));
    bool const counts = is_checked(context.cluster.scenario().expect, "output-missing");
    for (ErrorPathCell& cell : cells_) {
        OperationKey const key = key_of(cell);
        OperationFaults::Usage const& usage = faults_.usage().at(key);
        if (!cell.parent.empty() || !has_effect(usage.kind()))
            cell.check = (usage.sample.is_group_commit() || usage.has_fetches) &&
                                 has_group_without_output(context, cell.program)
                             ? none
                             : others;
        else if (counts && audit_.has_rate(key) && !optional.contains(key))
            cell.check = count;
        else if (cell.check != flow)
            cell.check = none;
    }
}

// Without a rate, an operation is checked if nothing succeeds while it fails. The rows of a flow
// must be read before the fault ends.
bool ErrorPathTester::awaits_dependence_test(TestedSystem const& system)
{
    ProgramContext const& context = system.context;
    ErrorPathCell& cell = cells_[current_];
    if (!faults_.is_counting() || cell.fault != OperationFault::fails ||
        cell.check != ErrorPathCell::Check::none ||
        !has_effect(faults_.usage().at(key_of(cell)).kind()))
        return false;
    if (!queried_) {
        queried_ = context.now();
        context.emit(ExternalOutput::Kind::run_queries, 0);
    }
    bool const has_rows = context.observer.flows().has_outputs(*queried_, {});
    // Our choices: the wait for further rows after the first, and the wait without any.
    constexpr sim::Duration further_rows_time = 1_s;
    constexpr sim::Duration query_timeout = 10_s;
    if (context.now() - *queried_ < (has_rows ? further_rows_time : query_timeout))
        return true;
    if (has_rows && system.is_blocked(cell.begin))
        cell.check = ErrorPathCell::Check::flow;
    return false;
}

// -- Shortfalls

ErrorPathTester::Shortfalls ErrorPathTester::shortfalls(TestedSystem const& system) const
{
    Shortfalls found = audit_.shortfalls(system, faults_.successes(), rounds_.steps());
    std::erase_if(found, [&](WorkAudit::Shortfall const& one) {
        return std::ranges::none_of(cells_, [&](ErrorPathCell const& cell) {
            return cell.check == ErrorPathCell::Check::count && key_of(cell) == one.key;
        });
    });
    std::ranges::stable_sort(found, {}, [&](WorkAudit::Shortfall const& one) {
        return std::pair{one.key != key_of(cells_[current_]), faults_.usage().at(one.key).order};
    });
    return found;
}

// A retry may still come, so the work gets as much time as the outputs of a flow. The repetition of
// a fault needs only twice the time in which late work has ever arrived in this run.
void ErrorPathTester::await_late_work(TestedSystem const& system)
{
    ProgramContext const& context = system.context;
    // Our choice: Kafka Streams commits every 30 s by default.
    constexpr sim::Duration least_wait = 32_s;
    Shortfalls const found = shortfalls(system);
    std::uint64_t missing = 0;
    for (WorkAudit::Shortfall const& one : found)
        missing += one.expected - one.found;
    if (std::exchange(stage_, Stage::late_work) != Stage::late_work) {
        stage_begin_ = context.now();
        missing_work_ = missing;
    }
    sim::Duration const waited = context.now() - stage_begin_;
    if (std::exchange(missing_work_, missing) != missing)
        longest_delay_ = std::max(longest_delay_, waited);
    sim::Duration limit = context.cluster.scenario().application.drain;
    if (!suspected_.empty() && control_rounds_ == 0)
        limit = std::min(limit, least_wait + 2 * longest_delay_);
    sim::Duration const rest = limit - waited;
    if (!found.empty() && rest > 0_s) {
        next_check_ = context.wake_after(std::min(std::max(waited, 1_s), rest));
        if (waited >= least_wait / 2 && can_rows_excuse_inputs(context.cluster.scenario()))
            context.emit(ExternalOutput::Kind::run_queries, 0);
    } else if (control_rounds_ != 0) {
        end_control(system, found);
    } else {
        judge_shortfalls(system, found);
    }
}

// A persistent fault also hits the other occurrences. Their error handling can repair or excuse the
// loss of this one, so the cell is repeated with a fault that spares them. Empty if there is no
// need.
OperationFaults::AttemptLimit ErrorPathTester::narrower_fault(TestedSystem const& system) const
{
    // Our choice: most programs limit their retries to a few.
    constexpr std::uint64_t usual_attempts = 5;
    ErrorPathCell const& cell = cells_[current_];
    bool const is_stop = cell.fault == OperationFault::stopped;
    if (attempt_limit_ || (!is_persistent(cell.fault) && !is_stop) ||
        audit_.per_step(key_of(cell)) <= 1)
        return {};
    if (has_hit_others_)
        return max_fault_attempts;
    if (audit_.has_distinct_requests(key_of(cell)) || cell.attempts == 1 ||
        (cell.reaction != ErrorPathCell::Reaction::exited && !is_stop &&
         audit_.excused_inputs(system, rounds_.steps()) == 0))
        return {};
    // All occurrences are identical, so the fault must end before the attempt that was decisive.
    return cell.reaction == ErrorPathCell::Reaction::gave_up
               ? std::max<std::uint64_t>(cell.attempts / inputs_per_fault, 2) - 1
               : std::min(cell.attempts - 1, usual_attempts);
}

void ErrorPathTester::judge_shortfalls(TestedSystem const& system, Shortfalls found)
{
    ErrorPathCell& cell = cells_[current_];
    Shortfalls const first = std::exchange(suspected_, {});
    std::string const substitute =
        found.empty()
            ? ""
            : find_substitute_write(faults_, healthy_operations_,
                                    audit_.excused_inputs(system, rounds_.steps()), *spec_);
    if (!substitute.empty()) {
        cell.doubt = fmt::format("{}, and `{}` happened instead; if that stores a dead letter, "
                                 "declare it as a flow's \"deadLetter\"",
                                 shortfall_text(found.front()), substitute);
    } else if (faults_.is_awaited() && has_shortfall(found, key_of(cell))) {
        return report_shortfalls(found);  // It is still waiting for the response.
    } else if (!found.empty() && first.empty()) {
        suspected_ = std::move(found);
        faults_.close_silenced(system.context, sim::Instant::never());
        audit_.begin_period(system, faults_.successes(), rounds_.steps());
        return continue_control(system);
    } else if (!first.empty()) {
        Shortfalls again = found;
        std::erase_if(again, [&](auto const& one) { return !has_shortfall(first, one.key); });
        if (!again.empty())
            return report_shortfalls(again);
        // Rows whose report a kill has cut off are no evidence, so the repetition decides.
        std::ranges::remove_copy_if(first, std::back_inserter(found),
                                    &WorkAudit::Shortfall::may_be_unreported);
        for (WorkAudit::Shortfall const& one : found)
            if (one.is_hidden_by_repeats)  // Two inputs can have the same request by chance.
                audit_.withdraw(one);
            else
                cell.doubt = shortfall_text(one) + ", but in only one of two attempts";
    } else if (!cell.parent.empty() && !is_at_start(cell) &&
               cell.reaction == ErrorPathCell::Reaction::gave_up &&
               faults_.successes().of(key_of(cell)).total == 0 &&
               audit_.excused_inputs(system, rounds_.steps()) != 0) {
        cell.doubt = "it gave up on this part of its error handling, which no check observes";
    } else if (auto const limit = narrower_fault(system)) {
        attempt_limit_ = limit;
        faults_.close_silenced(system.context, sim::Instant::never());
        return repeat_cell(system);
    }
    end_cell(system);
}

void ErrorPathTester::continue_control(TestedSystem const& system)
{
    constexpr unsigned rounds = 6;  // Several times the inputs of a cell.
    if (control_rounds_++ == rounds)
        return await_late_work(system);
    stage_ = Stage::control;
    rounds_.begin(system.context);
}

void ErrorPathTester::end_control(TestedSystem const& system, Shortfalls const& found)
{
    ErrorPathCell& cell = cells_[current_];
    control_rounds_ = 0;
    for (WorkAudit::Shortfall const& one : found) {
        audit_.withdraw(one);
        if (!one.is_hidden_by_repeats && has_shortfall(suspected_, one.key))
            cell.doubt = shortfall_text(one) + " in the rounds after the fault; either it is not "
                                               "needed for every input, or it has not resumed";
    }
    assign_checks(system.context);
    std::erase_if(suspected_, [&](auto const& one) { return has_shortfall(found, one.key); });
    if (suspected_.empty())
        return end_cell(system);
    repeat_cell(system);
}

void ErrorPathTester::repeat_cell(TestedSystem const& system)
{
    earlier_faults_.emplace_back(cells_[current_].begin, cells_[current_].end);
    begin_cell(system);
}

void ErrorPathTester::report_shortfalls(Shortfalls const& found)
{
    MessageParts parts{shortfall_text(found.front()),
                       "it succeeds for every input without the fault, and no dead letter or "
                       "refused call accounts for the rest"};
    for (WorkAudit::Shortfall const& one : found) {
        if (&one != &found.front())
            parts.quoted_lines.push_back("also " + shortfall_text(one));
        cells_[current_].dropped.push_back(ErrorPathCell{one.key.first, one.key.second}.row_name());
    }
    check::Violation violation =
        check::violation_of({metadata_topic, 0}, fault_end_,
                            found.front().expected - found.front().found, joined_message(parts));
    violation.parts = std::move(parts);
    violation.signature = found.front().key.second;
    findings_.verdicts.exercised(law("output-missing"));
    findings_.verdicts.violated(law("output-missing"), std::move(violation));
    stage_ = Stage::finished;
}

// The table's own wait for an output counts as drain time, if the program has committed its inputs
// and was not in a backoff.
bool ErrorPathTester::has_outwaited_loss(ProgramContext const& context)
{
    constexpr sim::Duration least_drain = 70_s;  // A flow has stalled after 60 s.
    if (!faults_.is_counting() || !awaits_recovery() ||
        cells_[current_].reaction == ErrorPathCell::Reaction::retrying ||
        context.now() < context.cluster.heal_time() + least_drain ||
        context.now() < rounds_.last_sent() + context.cluster.scenario().application.drain)
        return false;
    if (!final_query_) {
        final_query_ = context.now();
        context.emit(ExternalOutput::Kind::run_queries, 0);
    }
    FlowChecker const& flows = context.observer.flows();
    return !flows.has_stages() && !context.observer.progress().has_lag() &&
           flows.has_outputs(*final_query_, {}) &&
           !flows.has_outputs(*final_query_, rounds_.last_sent());
}

// A recovery that was too slow for the table has had the drain phase, but no control.
void ErrorPathTester::on_drain_end(TestedSystem const& system)
{
    if (!awaits_recovery() || !cells_[current_].dropped.empty())
        return;
    has_shown_recovery_ = system.is_working(cells_[current_].end);
    Shortfalls found = shortfalls(system);
    found.insert(found.end(), suspected_.begin(), suspected_.end());
    if (!found.empty())
        cells_[current_].doubt = shortfall_text(found.front());
}

}  // namespace odradek::kafka::serving
