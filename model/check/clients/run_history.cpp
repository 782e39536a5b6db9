#include "model/check/clients/run_history.h"

#include <algorithm>
#include <compare>
#include <map>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/base/observations/transactions.h"
#include "model/check/transactions/fates.h"

namespace odradek::kafka::check {

namespace {

using history::Function;
using history::History;
using history::Touch;

// A place in the order of a history: events are in order by time, then by number. In one event of
// the run things begin before others end, as far as nobody knows better: then neither comes before
// the other.
struct When {
    sim::Instant time;
    std::uint64_t event{0};
    std::uint32_t turn{0};

    auto operator<=>(When const&) const = default;
};
constexpr std::uint64_t after_the_run = static_cast<std::uint64_t>(-1);  // An event.
When begins_at(Moment moment) { return {moment.time, moment.event, 0}; }
When ends_at(Moment moment) { return {moment.time, moment.event, 1}; }
When right_after(When when) { return {when.time, when.event, when.turn + 1}; }

// Restored batches all precede the first event. Their record numbers, which are also the numbers of
// their transactions, put them in order.
Moment restored_moment(std::uint64_t number) { return {sim::Instant{}, number + 1}; }
bool is_restored(BatchSend const& send) { return send.sent.event == 0 && send.batch->external(); }

struct Task {
    When begin;
    When end;
    bool is_over{true};
    history::Outcome outcome{history::Outcome::ok};
    std::int64_t process{0};
    history::Account account;
};

// What a read_committed consumer is given of a log.
std::vector<BatchRef> visible(ReplicaEnd const& leader)
{
    std::vector<BatchRef> batches;
    for (auto const& [batch, fate] : fates_of(leader))
        if (batch->damaged)
            break;  // No consumer gets past it.
        else if (fate == Fate::committed && batch->from_producer())
            batches.push_back(batch);
    return batches;
}

}  // namespace

void RunHistory::see(Fact const& fact, Names const& names)
{
    Moment const now{fact.time, fact.event};
    auto const moment_of = [&](auto const& transaction) {
        bool const restored = fact.event == 0 && names.is_external(transaction.client);
        return restored ? restored_moment(transaction.number) : now;
    };
    if (auto const* consumed = get_if<RecordsConsumed>(&fact.is)) {
        // An external client may fetch any offset, so a jump counts as a seek.
        if (names.is_external(consumed->client) &&
            std::exchange(fetched_to_[{consumed->client, consumed->partition}], consumed->to) !=
                consumed->from)
            changes_.push_back({consumed->client, now, consumed->partition, false});
        polls_.push_back({consumed->client, now, consumed->partition, consumed->from, consumed->to,
                          consumed->batches, consumed->read_committed});
    } else if (auto const* began = get_if<TransactionBegan>(&fact.is)) {
        transactions_.push_back(
            {began->client, moment_of(*began), {}, history::Outcome::info, false});
    } else if (auto const* ended = get_if<TransactionEnded>(&fact.is)) {
        auto const its = std::find_if(
            transactions_.rbegin(), transactions_.rend(),
            [&](Transaction const& transaction) { return transaction.client == ended->client; });
        if (its == transactions_.rend() || its->is_over)
            return;
        its->is_over = true;
        its->ended = moment_of(*ended);
        its->outcome = ended->outcome == TransactionOutcome::committed ? history::Outcome::ok
                       : ended->outcome == TransactionOutcome::aborted ? history::Outcome::fail
                                                                       : history::Outcome::info;
    } else if (auto const* reset = get_if<OffsetReset>(&fact.is)) {
        changes_.push_back({reset->client, now, reset->partition, false});
    } else if (auto const* moved = get_if<PositionMoved>(&fact.is)) {
        changes_.push_back({moved->client, now, moved->partition, false});
    } else if (auto const* assigned = get_if<PartitionsAssigned>(&fact.is)) {
        for (TopicPartition const partition : assigned->added)
            changes_.push_back({assigned->client, now, partition, true});
    } else if (auto const* revoked = get_if<PartitionsRevoked>(&fact.is)) {
        for (TopicPartition const partition : revoked->partitions)
            changes_.push_back({revoked->client, now, partition, true});
    } else if (auto const* lost = get_if<PartitionsLost>(&fact.is)) {
        for (TopicPartition const partition : lost->partitions)
            changes_.push_back({lost->client, now, partition, true});
    }
}

class RunHistory::Composer {
public:
    Composer(RunHistory const& run, Names const& names) : run_(run), names_(names) {}

    void add_sends(ClientHistory const& sent, ClusterEnd const& end)
    {
        for (PartitionEnd const& partition : end.partitions)
            if (ReplicaEnd const* const leader = end.replica(partition.partition, partition.leader))
                add_log(partition.partition, visible(*leader));
        for (std::size_t number = 0; number < run_.transactions_.size(); ++number)
            transactions_of_[run_.transactions_[number].client].push_back(number);
        std::map<std::uint32_t, std::vector<Task>> by_client;
        std::vector<Task> transactions(run_.transactions_.size());
        TopicPartition last_partition;
        std::uint32_t last_client = 0;
        Latest latest;
        sent.for_each_send(
            [&](TopicPartition id, ClientHistory::Send const& send, auto const& dropped) {
                for (std::int32_t place = 0; place < send.batch->record_count; ++place)
                    if (dropped(place))
                        history_.drop(message(id, *send.batch, place));
                std::vector<Task>& tasks = by_client[send.identity.client];
                if (id != last_partition || send.identity.client != last_client)
                    latest = {};
                last_partition = id;
                last_client = send.identity.client;
                if (std::size_t const its = transaction_of(send); its < transactions.size())
                    add_records(transactions[its].account, id, send);
                else
                    add_batch(tasks, latest, id, send);
            });
        for (std::size_t number = 0; number < transactions.size(); ++number) {
            Transaction const& its = run_.transactions_[number];
            Task& task = transactions[number];
            if (task.account.sends.empty())
                continue;
            task.account.function = Function::txn;
            task.begin = begins_at(its.began);
            task.end = ends_at(its.ended);
            task.is_over = its.is_over;
            task.outcome = its.outcome;
            by_client[its.client].push_back(std::move(task));
        }
        for (auto& [client, tasks] : by_client)
            spread(tasks);
    }

    // What each reader was given, poll by poll.
    void add_polls()
    {
        std::set<std::uint32_t> uncommitted;
        std::map<std::uint32_t, std::vector<Poll const*>> by_client;
        for (Poll const& poll : run_.polls_) {
            by_client[poll.client].push_back(&poll);
            if (!poll.read_committed &&
                std::any_of(poll.batches.begin(), poll.batches.end(),
                            [](BatchRef const& batch) { return batch->transactional; }))
                uncommitted.insert(poll.client);
        }
        for (auto const& [client, polls] : by_client)
            if (uncommitted.count(client) == 0)
                add_reader(client, polls);
    }

    // One reader for each partition, who is given all of it at once, so that it lags behind
    // nothing, and then no more. Also where there is nothing to read somebody looks.
    void add_final_polls()
    {
        if (logs_.empty())
            read_to_the_end({}, {});
        for (auto const& [partition, log] : logs_) {
            history::Account account;
            for (BatchRef const& batch : log.batches)
                add_polled(account, partition, *batch, batch->base_offset, batch->end_offset());
            read_to_the_end({key(partition)}, std::move(account));
        }
    }

    void set_end(sim::Instant time) { end_ = time; }

    History finish()
    {
        struct Event {
            When when;
            std::uint32_t task{0};
            bool completes{false};
        };
        std::vector<Event> events;
        for (std::uint32_t number = 0; number < tasks_.size(); ++number) {
            events.push_back({tasks_[number].begin, number, false});
            if (tasks_[number].is_over)
                events.push_back({tasks_[number].end, number, true});
        }
        std::stable_sort(events.begin(), events.end(),
                         [](Event const& a, Event const& b) { return a.when < b.when; });
        std::int64_t index = 0;
        for (Event const& event : events) {
            Task& task = tasks_[event.task];
            task.account.index = index++;
            task.account.time = event.when.time.ns;
            if (event.completes)
                history_.complete(task.process, task.outcome, task.account);
            else
                history_.invoke(task.process, task.account);
        }
        history_.end();
        return std::move(history_);
    }

private:
    // Of what one client sent to a partition: which of the batches that are still there stands
    // furthest behind, and in which operation.
    struct Latest {
        Offset place{no_offset};
        std::size_t task{0};
    };
    // What there is to read in the end.
    struct Log {
        std::vector<BatchRef> batches;
        std::map<BatchIdentity, Offset> places;  // Of each the first.
    };
    struct Reading {
        std::int64_t process{0};
        When now;  // When the process has last completed something.
        std::vector<history::KeyId> keys{};
    };

    history::KeyId key(TopicPartition partition)
    {
        auto const [at, is_new] = keys_.try_emplace(partition);
        if (is_new) {
            // A topic that was deleted and made again has another log.
            std::string const name = names_.partition(partition);
            int const others = same_names_[name]++;
            at->second =
                history_.key(others == 0 ? name : fmt::format("{} ({})", name, others + 1), false);
        }
        return at->second;
    }
    history::MessageId message(TopicPartition partition, RecordBatch const& batch,
                               std::int32_t place)
    {
        return history_.message(key(partition), '"' + names_.record(batch.record(place)) + '"');
    }

    void add_records(history::Account& account, TopicPartition id, ClientHistory::Send const& send)
    {
        for (std::int32_t place = 0; place < send.batch->record_count; ++place)
            account.sends.push_back({send.offset != no_offset
                                         ? send.offset + send.batch->offset_delta(place)
                                         : no_offset,
                                     message(id, *send.batch, place),
                                     static_cast<std::uint32_t>(account.sends.size())});
    }

    void add_batch(std::vector<Task>& tasks, Latest& latest, TopicPartition id,
                   ClientHistory::Send const& send)
    {
        using Outcome = ClientHistory::Outcome;
        Task task;
        task.account.function = Function::send;
        add_records(task.account, id, send);
        Moment const restored = restored_moment(send.identity.first_number);
        task.begin = begins_at(is_restored(send) ? restored : send.sent);
        task.end = ends_at(is_restored(send) ? restored : send.settled);
        task.is_over = task.end.event != 0;
        task.outcome = send.outcome == Outcome::acknowledged ? history::Outcome::ok
                       : send.outcome == Outcome::failed     ? history::Outcome::fail
                                                             : history::Outcome::info;
        bool const is_there = task.outcome == history::Outcome::ok && send.place != no_offset &&
                              is_at(id, send.identity, send.place);
        if (is_there && send.place < latest.place && !send.batch->external()) {
            Task& other = tasks[latest.task];
            for (Touch touch : task.account.sends) {
                touch.step = static_cast<std::uint32_t>(other.account.sends.size());
                other.account.sends.push_back(touch);
            }
            other.end = std::max(other.end, task.end);
            return;
        }
        if (is_there)
            latest = {send.place, tasks.size()};
        tasks.push_back(std::move(task));
    }

    void add_log(TopicPartition id, std::vector<BatchRef> batches)
    {
        if (batches.empty())
            return;
        Log& log = logs_[id];
        for (BatchRef const& batch : batches)
            log.places.emplace(BatchIdentity(*batch), batch->base_offset);
        log.batches = std::move(batches);
    }
    bool is_at(TopicPartition id, BatchIdentity const& identity, Offset offset) const
    {
        auto const log = logs_.find(id);
        if (log == logs_.end())
            return false;
        auto const place = log->second.places.find(identity);
        return place != log->second.places.end() && place->second == offset;
    }

    // The last one that its client had begun by then; as many as there are: none.
    std::size_t transaction_of(ClientHistory::Send const& send) const
    {
        auto const all = transactions_of_.find(send.identity.client);
        if (all == transactions_of_.end() || (is_restored(send) && !send.batch->transactional))
            return run_.transactions_.size();
        Moment const at =
            is_restored(send) ? restored_moment(send.identity.first_number) : send.sent;
        auto const later =
            std::upper_bound(all->second.begin(), all->second.end(), begins_at(at),
                             [&](When sent, std::size_t number) {
                                 return sent < begins_at(run_.transactions_[number].began);
                             });
        // An external producer may commit although some of its sends did not succeed.
        if (send.batch->external() && send.outcome != ClientHistory::Outcome::acknowledged &&
            later != all->second.begin() &&
            run_.transactions_[*(later - 1)].outcome == history::Outcome::ok)
            return run_.transactions_.size();
        // One event can abort a transaction, fail its unsent records, and begin the next one.
        if (later - all->second.begin() >= 2 && send.outcome == ClientHistory::Outcome::failed &&
            run_.transactions_[*(later - 2)].outcome != history::Outcome::ok &&
            run_.transactions_[*(later - 2)].ended.event == send.settled.event)
            return *(later - 2);
        return later != all->second.begin() ? *(later - 1) : run_.transactions_.size();
    }

    // One client's operations go to as many processes as it takes. What an election has thrown out
    // does not make a process go back in the log: then another one goes on.
    void spread(std::vector<Task>& tasks)
    {
        struct Lane {
            std::int64_t process{0};
            When end;
            std::map<history::KeyId, Offset> sent;
        };
        std::sort(tasks.begin(), tasks.end(),
                  [](Task const& a, Task const& b) { return a.begin < b.begin; });
        std::vector<Lane> lanes;
        for (Task& task : tasks) {
            auto const goes_on = [&](Lane const& lane) {
                if (lane.end >= task.begin)
                    return false;
                return std::all_of(
                    task.account.sends.begin(), task.account.sends.end(), [&](Touch const& send) {
                        auto const last = lane.sent.find(history_.key_of(send.message));
                        return last == lane.sent.end() || send.offset == no_offset ||
                               send.offset > last->second;
                    });
            };
            auto lane = std::find_if(lanes.begin(), lanes.end(), goes_on);
            if (lane == lanes.end())
                lane = lanes.insert(lanes.end(), {next_process_++, {}, {}});
            lane->end = task.is_over ? task.end : When{end_, after_the_run, 0};
            for (Touch const& send : task.account.sends)
                if (send.offset != no_offset)
                    lane->sent[history_.key_of(send.message)] = send.offset;
            task.process = lane->process;
            tasks_.push_back(std::move(task));
        }
    }

    void add_reader(std::uint32_t client, std::vector<Poll const*> const& polls)
    {
        std::vector<Change> changes;
        std::copy_if(run_.changes_.begin(), run_.changes_.end(), std::back_inserter(changes),
                     [&](Change const& change) { return change.client == client; });
        bool const in_group = std::any_of(changes.begin(), changes.end(),
                                          [](Change const& change) { return change.by_group; });
        std::set<TopicPartition> all;
        for (Poll const* poll : polls)
            all.insert(poll->partition);
        Reading reading;
        for (TopicPartition const partition : all)
            reading.keys.push_back(key(partition));
        auto const begin = [&] {
            reading.process = next_process_++;
            subscribe(reading, in_group ? Function::subscribe : Function::assign);
        };
        begin();
        std::set<TopicPartition> read;
        std::size_t change = 0;
        for (std::size_t at = 0; at < polls.size();) {
            Moment const now = polls[at]->at;
            history::Account account;
            bool starts_over = false;
            for (; change < changes.size() && ends_at(changes[change].at) <= ends_at(now); ++change)
                if (changes[change].by_group)
                    account.keys.push_back(key(changes[change].partition));
                else
                    starts_over |= read.count(changes[change].partition) != 0;
            // An application that begins anew, or a position that was out of range.
            if (starts_over && !in_group) {
                read.clear();
                begin();
            }
            for (; at < polls.size() && polls[at]->at.event == now.event; ++at) {
                read.insert(polls[at]->partition);
                for (BatchRef const& batch : polls[at]->batches)
                    add_polled(account, polls[at]->partition, *batch, polls[at]->from,
                               polls[at]->to);
            }
            if (!account.polls.empty())
                poll(reading, std::move(account), ends_at(now));
        }
    }

    void add_polled(history::Account& account, TopicPartition partition, RecordBatch const& batch,
                    Offset from, Offset to)
    {
        if (batch.control || !batch.from_producer())
            return;
        for (std::int32_t place = 0; place < batch.record_count; ++place)
            if (Offset const offset = batch.offset(place); offset >= from && offset < to)
                account.polls.push_back({offset, message(partition, batch, place), 0});
    }

    void read_to_the_end(std::vector<history::KeyId> keys, history::Account all)
    {
        Reading reading{next_process_++, {end_, after_the_run, 0}, std::move(keys)};
        subscribe(reading, Function::assign);
        poll(reading, std::move(all), right_after(reading.now));
        poll(reading, {}, right_after(reading.now));
    }

    void subscribe(Reading& reading, Function how)
    {
        Task task;
        task.process = reading.process;
        task.account.function = how;
        task.account.keys = reading.keys;
        task.begin = right_after(reading.now);
        task.end = right_after(task.begin);
        reading.now = task.end;
        tasks_.push_back(std::move(task));
    }

    void poll(Reading& reading, history::Account account, When end)
    {
        Task task;
        task.process = reading.process;
        task.account = std::move(account);
        task.account.function = Function::poll;
        task.begin = right_after(reading.now);
        task.end = std::max(end, right_after(task.begin));
        reading.now = task.end;
        tasks_.push_back(std::move(task));
    }

    RunHistory const& run_;
    Names const& names_;
    History history_;
    std::map<TopicPartition, history::KeyId> keys_;
    std::map<std::string, int> same_names_;
    std::map<TopicPartition, Log> logs_;
    std::map<std::uint32_t, std::vector<std::size_t>> transactions_of_;  // By client.
    std::vector<Task> tasks_;
    std::int64_t next_process_{0};
    sim::Instant end_;
};

history::History RunHistory::compose(ClientHistory const& sent, ClusterEnd const& end,
                                     Names const& names) const
{
    Composer composer(*this, names);
    composer.set_end(end.time);
    composer.add_sends(sent, end);
    composer.add_polls();
    composer.add_final_polls();
    return composer.finish();
}

}  // namespace odradek::kafka::check
