// The part of ErrorPathTester that aims faults at the start of a program (see start_rows.h), and
// at its shutdown.
#include <algorithm>

#include "model/serving/error_paths/cell_plan.h"
#include "model/serving/error_paths/start_rows.h"
#include "model/serving/error_paths/tester.h"

namespace odradek::kafka::serving {

using namespace sim::literals;

// The statements of drivers and locks have no name, so one hang begins with this request.
constexpr std::uint64_t after_handshake = 4;

static ErrorPathCell start_cell(OperationKey const& key, OperationFaults::Usage const& usage,
                                OperationFault fault, std::uint64_t occurrence = 1)
{
    return {.program = key.first,
            .operation = key.second + start_row_suffix,
            .fault = fault,
            .occurrence = occurrence,
            .server = usage.sample.server,
            .check = ErrorPathCell::Check::others};
}

void ErrorPathTester::add_start_cells()
{
    for (auto const& [key, usage] : faults_.usage())
        if (commits_input(usage.sample)) {
            cells_.push_back(start_cell(key, usage, OperationFault::killed_before));
            // Inputs accumulate while it is down, so this commit follows a poll of several.
            cells_.push_back(start_cell(key, usage, OperationFault::killed_after));
        } else if (usage.kind() == ProgramOperation::Kind::service_connection && usage.count != 0) {
            cells_.push_back(start_cell(key, usage, OperationFault::hangs));
            cells_.push_back(start_cell(key, usage, OperationFault::hangs, after_handshake));
        } else if (usage.kind() == ProgramOperation::Kind::read && start_counts_.contains(key) &&
                   std::ranges::count(cells_, key, key_of) != 0) {
            // It preceded the first input, so other code may send it than in its usual row.
            cells_.push_back(start_cell(key, usage, OperationFault::fails));
            cells_.push_back(start_cell(key, usage, OperationFault::hangs));
        }
}

// Only a restart shows which operations of the first start recur, unlike a migration.
void ErrorPathTester::add_restart_cells(ErrorPathCell const& kill)
{
    std::string const parent = kill.name();
    std::string const program = kill.program;
    for (auto const& [key, count] : start_counts_) {
        auto const usage = faults_.usage().find(key);
        if (key.first != program || usage == faults_.usage().end() ||
            usage->second.count == count || std::ranges::count(cells_, key, key_of) != 0)
            continue;
        auto const add = [&](OperationKey const& own, OperationFault fault, std::uint64_t place) {
            cells_.emplace_back(start_cell(own, usage->second, fault, place)).parent = parent;
        };
        add(key, OperationFault::fails, 1);
        add(key, OperationFault::hangs, 1);
        // The program uses this server only at its start.
        if (usage->second.sample.is_connection() && usage->second.count >= count + after_handshake)
            add(key, OperationFault::hangs, after_handshake);
    }
}

void ErrorPathTester::count_start_operations()
{
    start_counts_.clear();
    for (auto const& [key, usage] : faults_.usage())
        if (usage.order <= warm_up_operations_ && !ProgramOperation::is_for_kafka(usage.kind()))
            start_counts_[key] = usage.count;
}

// The group's first commit has been dropped. Inputs then arrive while its consumer is down, and the
// drain phase decides the cell.
bool ErrorPathTester::kills_before_first_commit(TestedSystem const& system)
{
    ProgramContext const& context = system.context;
    if (stage_ == Stage::first_commit) {
        if (context.now() >= cells_[current_].end)
            stage_ = Stage::finished;
        return true;
    }
    if (stage_ == Stage::start || !faults_.has_dropped_first_commit() || system.is_sending())
        return false;
    OperationFaults::Aimed const aimed = faults_.last_aimed();
    cells_ = {start_cell(aimed.key, faults_.usage().at(aimed.key), aimed.fault)};
    ErrorPathCell& cell = cells_[current_ = 0];
    cell.progress = ErrorPathCell::Progress::healed;
    cell.begin = aimed.all.first;
    constexpr sim::Duration downtime = 4_s;  // Our choice: well within a session timeout.
    cell.end = context.now() + downtime;
    cell.attempts = aimed.all.count;
    report(context, aimed.client, "gets a fault: " + cell.description());
    context.cluster.crash_for(context.cluster.clients()[aimed.client], downtime);
    faults_.heal(context);
    rounds_.send(system, inputs_per_fault);
    stage_ = Stage::first_commit;
    return true;
}

// Returns true when the instance has ended, and starts its successor.
bool ErrorPathTester::stop_instance(TestedSystem const& system)
{
    constexpr sim::Duration delay = 20_ms;  // The error has arrived, and a backoff has begun.
    ProgramContext const& context = system.context;
    OperationFaults::Aimed const& aimed = faults_.last_aimed();
    ProgramInstance const& instance = system.instances.at(aimed.client);
    NodeId const node = context.cluster.clients()[aimed.client];
    if (context.now() < aimed.all.first + delay) {
        context.wake_after(aimed.all.first + delay - context.now());
        return false;
    }
    if (!std::exchange(has_killed_, true) && instance.is_running()) {
        context.cluster.engine().shut_down(node);
        return false;
    }
    if (context.cluster.running(node))
        return instance.started() > aimed.all.first;
    context.cluster.start(node);
    return true;
}

bool ErrorPathTester::is_stopping(ProgramInstance const& instance) const
{
    return stage_ == Stage::fault && cells_[current_].fault == OperationFault::stopped &&
           !instance.is_running() && faults_.last_aimed().client == instance.client();
}

}  // namespace odradek::kafka::serving
