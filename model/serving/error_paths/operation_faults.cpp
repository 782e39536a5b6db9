#include "model/serving/error_paths/operation_faults.h"

#include <algorithm>

#include "model/cluster/situation.h"
#include "model/serving/error_paths/cell_plan.h"
#include "model/serving/error_paths/start_rows.h"

namespace odradek::kafka::serving {

using namespace sim::literals;

void OperationFaults::Attempts::add(sim::Instant now)
{
    if (count++ == 0)
        first = last = now;
    longest_gap = std::max(longest_gap, now - last);
    last = now;
}

static void count_attempt(ProgramContext const& context, OperationFaults::Aimed& aimed,
                          ProgramExchange const& exchange, ProgramOperation const& operation)
{
    if (aimed.all.count == 0) {
        aimed.first_content = operation.contents.empty() ? 0 : operation.contents.front();
        aimed.client = exchange.client;
        aimed.broker = exchange.broker;
        context.wake_after({});  // The tester acts before the program continues.
    }
    aimed.all.add(context.now());
    for (std::uint64_t const content : operation.contents)
        aimed.by_content[content].add(context.now());
}

std::string const& program_of_client(Cluster const& cluster, std::uint32_t client)
{
    return cluster.scenario().workloads[cluster.situation().roster.plans()[client].workload].name;
}

Interception OperationFaults::on_request(ProgramContext const& context, ProgramExchange request)
{
    rejections_.clear();
    if (silenced_.contains(request.link))
        return Interception::drop;
    std::string const& program = program_of_client(context.cluster, request.client);
    Interception result = Interception::pass;
    bool const is_continuation = !pending_[request.link].empty();
    if (is_counting_) {
        for (ProgramOperation& operation : request.operations)
            operation.name = names_.observe(program, operation).value_or("");
        std::erase_if(request.operations, [](auto const& one) { return one.name.empty(); });
    }
    for (ProgramOperation const& operation : request.operations) {
        Key const key{program, operation.name};
        Usage& usage = usage_[key];
        if (usage.kinds.empty())
            usage.order = ++last_order_;
        if (usage.count == 0)
            usage.sample = operation;
        usage.kinds.insert(operation.kind);
        usage.clients.insert(request.client);
        usage.has_fetches |= request.is_fetch;
        ++usage.count;
        pending_[request.link].insert(key);
        if (!has_first_commit_ && commits_input(operation) &&
            first_commit_cell_ == ErrorPathCell{program, operation.name + start_row_suffix,
                                                OperationFault::killed_before}
                                      .name()) {
            has_first_commit_ = true;
            aim(key, OperationFault::killed_before, 1);
        }
        for (Aimed& aimed : aimed_)
            if (aimed.key == key)
                result = std::max(result, intercept(context, aimed, request, operation));
    }
    if (is_counting_)
        count_successes(program, request, result, is_continuation);
    return result;
}

void OperationFaults::count_successes(std::string const& program, ProgramExchange const& request,
                                      Interception decision, bool is_continuation)
{
    PassedRequest passed;
    for (ProgramOperation const& operation : request.operations) {
        // A broker refuses only the records for the failing topic.
        bool const is_other_topic = decision == Interception::refuse && !request.link.is_stream &&
                                    !refuses({program, operation.name});
        if (operation.is_connection() || (decision != Interception::pass && !is_other_topic) ||
            rejections_.contains(operation.message))
            continue;
        passed.operations.push_back(operation);
        if (operation.sql_transaction != 0)
            continue_transaction(request.link, operation, passed.counted);
        else
            passed.counted.push_back(operation);
    }
    for (ProgramOperation const& operation : passed.counted)
        successes_.add(program, request.client, operation);
    // The rest of a request, such as its body, can follow in a separate write.
    if (request.link.is_stream &&
        (!passed.operations.empty() || !is_continuation || !rejections_.empty()))
        latest_[request.link] = std::move(passed);
}

// The writes of an SQL transaction count with its COMMIT.
void OperationFaults::continue_transaction(ProgramLink link, ProgramOperation const& operation,
                                           ProgramOperations& committed)
{
    ProgramOperations& writes = uncommitted_[link];
    if (!writes.empty() && writes.front().sql_transaction != operation.sql_transaction)
        writes.clear();  // They were rolled back.
    writes.push_back(operation);
    if (operation.kind == ProgramOperation::Kind::uncommitted_write)
        return;
    committed.insert(committed.end(), writes.begin(), writes.end());
    writes.clear();
}

void OperationFaults::on_rows(ProgramContext const& context, ProgramExchange const& response,
                              RequestOutcome const& outcome)
{
    using Rows = ProgramOperation::Rows;
    auto const found = latest_.find(response.link);
    if (found == latest_.end())
        return;
    std::string const& program = program_of_client(context.cluster, response.client);
    auto& [operations, counted] = found->second;
    for (ProgramOperation const& operation : operations)
        successes_.add_rows({program, operation.name}, outcome.rows);
    if (!has_server_errors_)
        return;
    if (outcome.is_rolled_back && std::ranges::any_of(operations, &ProgramOperation::is_sql_commit))
        return on_error(context, response);
    for (RequestOutcome::Write const& write : outcome.writes) {
        auto const statement = std::ranges::find_if(operations, [&](ProgramOperation const& one) {
            return one.rows == Rows::unknown && one.name.starts_with(one.server + " " + write.verb);
        });
        if (statement == operations.end())
            continue;
        statement->rows = write.has_rows ? Rows::some : Rows::none;
        auto const is_copy = [&](ProgramOperation const& one) {
            return one.rows == Rows::unknown && one.contents == statement->contents;
        };
        ProgramOperations& uncommitted = uncommitted_[response.link];
        if (auto const done = std::ranges::find_if(counted, is_copy); done != counted.end()) {
            successes_.remove(program, response.client, *done);
            successes_.add(program, response.client, *done = *statement);
        } else if (auto const open = std::ranges::find_last_if(uncommitted, is_copy)) {
            open.front() = *statement;
        }
    }
}

void OperationFaults::on_error(ProgramContext const& context, ProgramExchange const& response)
{
    std::string const& program = program_of_client(context.cluster, response.client);
    PassedRequest const failed = response.link.is_stream ? std::exchange(latest_[response.link], {})
                                                         : PassedRequest{{}, response.operations};
    for (ProgramOperation const& operation : failed.counted)
        successes_.remove(program, response.client, operation);
    for (ProgramOperation const& operation : failed.operations)
        if (operation.kind == ProgramOperation::Kind::uncommitted_write &&
            !uncommitted_[response.link].empty())
            uncommitted_[response.link].pop_back();
}

Interception OperationFaults::intercept(ProgramContext const& context, Aimed& aimed,
                                        ProgramExchange const& request,
                                        ProgramOperation const& operation)
{
    // Each new connection can cost a process of the database, so the later attempts fail slowly.
    constexpr std::uint64_t quick_failures = 40;  // Both are our choices.
    constexpr sim::Duration slow_failure_time = 4_s;
    aimed.passed += std::max<std::size_t>(operation.contents.size(), 1);
    if (aimed.passed < aimed.occurrence)
        return Interception::pass;
    auto const was_hit = [&](std::uint64_t content) { return aimed.by_content.contains(content); };
    if (aimed.all.count != 0 && aimed.limit &&
        (aimed.all.count >= *aimed.limit || std::ranges::none_of(operation.contents, was_hit)))
        return Interception::pass;
    aimed.link = request.link;
    if (aimed.fault == OperationFault::response_lost || aimed.fault == OperationFault::killed_after)
        return Interception::pass;
    // Other requests may overtake the one that waits for the kill, but its retry must not.
    if (aimed.fault == OperationFault::killed_before && aimed.all.count != 0 && is_awaited() &&
        !has_first_commit_)
        return Interception::pass;
    // A fetch shows the leader of the program's input.
    if (aimed.fault == OperationFault::leader_lost && operation.is_connection() &&
        !request.is_fetch)
        return Interception::pass;
    count_attempt(context, aimed, request, operation);
    if (aimed.fault == OperationFault::leader_lost)
        return Interception::pass;
    if (is_error_response(aimed.fault)) {
        rejections_[operation.message] = aimed.fault;
        if (!operation.is_http)  // The database must see the error too.
            return Interception::pass;
    } else if (aimed.fault != OperationFault::fails) {
        return silence(request.link);
    }
    if (operation.is_http)  // Discards the rest of the request.
        silence(request.link, context.wake_after(1_s));
    using enum ProgramOperation::Kind;
    if (operation.is_http || operation.kind == produce ||
        operation.kind == unacknowledged_produce || operation.kind == commit)
        return Interception::refuse;
    return aimed.all.count <= quick_failures
               ? Interception::disconnect
               : silence(request.link, context.wake_after(slow_failure_time));
}

Interception OperationFaults::on_response(ProgramContext const& context,
                                          ProgramExchange const& response)
{
    // A dropped request does not delay the responses to earlier ones.
    if (silenced_.contains(response.link) && !aimed_.empty() &&
        last_aimed().fault == OperationFault::killed_after)
        return Interception::drop;
    std::string const& program = program_of_client(context.cluster, response.client);
    for (ProgramOperation const& operation : response.operations) {
        Key const key{program, operation.name};
        pending_[response.link].erase(key);
        for (Aimed& aimed : aimed_)
            if (bool const kills = aimed.fault == OperationFault::killed_after;
                aimed.key == key && aimed.all.count == 0 &&
                (aimed.occurrence == 1 || aimed.link == response.link) &&
                (kills || aimed.fault == OperationFault::response_lost)) {
                count_attempt(context, aimed, response, operation);
                return kills ? silence(response.link) : Interception::disconnect;
            }
    }
    return Interception::pass;
}

void OperationFaults::on_closed(ProgramLink link, OperationFault fault)
{
    // A client may say goodbye before it closes a connection.
    if (fault != OperationFault::hangs || pending_[link].size() > 1)
        for (Key const& key : pending_[link])
            if (auto const found = usage_.find(key); found != usage_.end())
                found->second.met.insert(fault);
    for (Key const& key : pending_[link])
        if (std::ranges::count(latest_[link].operations, key.second, &ProgramOperation::name) != 0)
            successes_.add_unknown_rows(key);
    latest_.erase(link);
    uncommitted_.erase(link);
    pending_.erase(link);
    silenced_.erase(link);
}

ProgramOperations OperationFaults::pending(ProgramLink link) const
{
    ProgramOperations operations;
    if (auto const found = pending_.find(link); found != pending_.end())
        for (Key const& key : found->second)
            operations.push_back({key.second});
    return operations;
}

bool OperationFaults::refuses(Key const& key) const
{
    return std::ranges::any_of(aimed_, [&](Aimed const& aimed) {
        return aimed.all.count != 0 && aimed.key == key && aimed.fault == OperationFault::fails;
    });
}

bool OperationFaults::may_reject() const
{
    return std::ranges::any_of(aimed_, is_error_response, &Aimed::fault);
}

void OperationFaults::aim(Key key, OperationFault fault, std::uint64_t occurrence,
                          AttemptLimit limit)
{
    aimed_.push_back({std::move(key), fault, occurrence, limit});
}

Interception OperationFaults::silence(ProgramLink link, sim::Instant until)
{
    silenced_[link] = until;
    return Interception::drop;
}

void OperationFaults::close_silenced(ProgramContext const& context, sim::Instant due)
{
    for (auto const& [link, until] : std::map{silenced_})
        if (until <= due) {
            silenced_.erase(link);
            context.disconnect(link);
        }
}

// Closing the connection of a hanging request would rescue a program that has no timeout.
void OperationFaults::heal(ProgramContext const& context)
{
    if (last_aimed().fault != OperationFault::hangs)
        close_silenced(context, sim::Instant::never());
    aimed_.clear();
}

void OperationFaults::heal_earlier(ProgramContext const& context)
{
    close_silenced(context, sim::Instant::never());
    aimed_.erase(aimed_.begin(), aimed_.end() - 1);
}

void OperationFaults::reset_counts()
{
    for (auto& [key, usage] : usage_)
        usage.count = 0;
}

void OperationFaults::learn_paths()
{
    names_.learn_paths();
    for (auto const& [key, usage] : std::exchange(usage_, {})) {
        auto const [entry, is_new] = usage_.try_emplace(
            {key.first, usage.sample.is_http ? names_.with_ids(key.second) : key.second}, usage);
        if (is_new)
            continue;
        entry->second.order = std::min(entry->second.order, usage.order);
        entry->second.count += usage.count;
        entry->second.clients.insert(usage.clients.begin(), usage.clients.end());
    }
}

void OperationFaults::learn_forms(std::uint64_t inputs)
{
    for (Key const& key : names_.learn_forms(inputs))
        usage_.at(key).count = 0;
}

}  // namespace odradek::kafka::serving
