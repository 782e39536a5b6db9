#include "model/kafka/coordinator/coordinator_runtime.h"

#include <algorithm>
#include <utility>

#include "model/base/words/coordinator.h"

namespace odradek::kafka {

namespace {

// The interval at which the high watermark is polled for responses that wait for a timed-out
// append. Unlike Kafka, which is notified when the high watermark moves.
constexpr Duration waiter_poll_interval{100'000'000};

// After a pause, the thread of the timers races with the threads that read the waiting requests. A
// heartbeat can therefore still save a member whose session has expired. Kafka 3.9.1 did so twice.
constexpr sim::Site resume_race_site("coordinator.resume-race");
constexpr Duration shortest_pause{100'000'000};
constexpr Duration lost_race_delay{5'000'000};

// The runtime's own deadline kinds.
constexpr std::uint8_t flush_due = 0;
constexpr std::uint8_t waiter_poll_due = 1;

}  // namespace

// -- Partitions -----------------------------------------------------------------------------------
// Batches above the high watermark are applied too, but are visible only after replication.
void CoordinatorRuntime::replay(CoordinatorContext const& at, CoordinatedPartition& known,
                                std::vector<BatchRef> log)
{
    auto& to = static_cast<Partition&>(known);
    Offset const replicated = at.broker.high_watermark(to.log());
    for (BatchRef& batch : log) {
        ++to.position;
        replay(to, *batch);
        Written written{batch->leader_epoch, batch->end_offset(), to.position, std::move(batch)};
        if (written.end <= replicated)
            on_replicated(at, to, written);
        else
            to.unreplicated.push_back(std::move(written));
    }
}

// The pending batch is discarded.
void CoordinatorRuntime::on_resigning(CoordinatorContext const& at, CoordinatedPartition& from)
{
    if (auto const gathered = std::exchange(static_cast<Partition&>(from).gathered, std::nullopt))
        complete(at, nullptr, gathered->then, Error::not_coordinator);
}

// -- Writing ------------------------------------------------------------------------------------
void CoordinatorRuntime::append(CoordinatorContext const& at, Partition& to,
                                std::vector<CoordinatorRecord> records,
                                sim::Ref<DeferredEvent> then)
{
    bool const first = !to.gathered;
    if (first) {
        to.gathered.emplace().since = at.env.now;
        ++to.position;
    }
    for (CoordinatorRecord& record : records) {
        apply(to, record, no_producer);
        to.gathered->records.push_back(std::move(record));
    }
    if (then)
        to.gathered->then.push_back(std::move(then));
    Duration const linger = pace(at.config).linger;
    if (linger <= Duration{})
        flush(at, to);
    else if (first)
        plan(at, {at.env.now + linger, to.partition, flush_due, {}, {}});
}

void CoordinatorRuntime::append(CoordinatorContext const& at, Partition& to,
                                std::vector<CoordinatorRecord> records, DeferredAnswer answer)
{
    append(at, to, std::move(records), deferred(std::move(answer)));
}

// Transactional records need a batch of their own.
void CoordinatorRuntime::append_in_transaction(CoordinatorContext const& at, Partition& to,
                                               std::vector<CoordinatorRecord> records,
                                               DeferredAnswer answer, ProducerId producer,
                                               std::int16_t producer_epoch)
{
    flush(at, to);
    ++to.position;
    for (CoordinatorRecord const& record : records)
        apply(to, record, producer);
    PendingBatch gathered{at.env.now, std::move(records), {}};
    gathered.then.push_back(deferred(std::move(answer)));
    write_pending(at, to, std::move(gathered), producer, producer_epoch);
}

void CoordinatorRuntime::flush(CoordinatorContext const& at, Partition& of)
{
    if (auto gathered = std::exchange(of.gathered, std::nullopt))
        write_pending(at, of, *std::move(gathered));
}

void CoordinatorRuntime::write_pending(CoordinatorContext const& at, Partition& to,
                                       PendingBatch gathered, ProducerId producer,
                                       std::int16_t producer_epoch)
{
    // Kafka's CoordinatorRuntime sets a base sequence; the legacy coordinator did not.
    std::int32_t const base_sequence = at.version >= KafkaVersion{4, 0} ? 0 : -1;
    BatchRef batch =
        make_coordinator_batch(std::move(gathered.records), at.env.wall, base_sequence);
    if (producer != no_producer) {
        auto* transactional = new RecordBatch(*batch);
        transactional->producer_id = producer;
        transactional->producer_epoch = producer_epoch;
        transactional->transactional = true;
        batch = BatchRef(transactional);
    }
    Duration const left = pace(at.config).timeout - (at.env.now - gathered.since);
    bool const refused = write(at, to, batch, left, std::move(gathered.then)) != Error::none;
    if (!refused)
        to.unreplicated.push_back(
            {to.epoch, at.broker.end(to.log()), to.position, std::move(batch)});
    on_flushed(at, to, refused);
}

// -- Completion -----------------------------------------------------------------------------------
void CoordinatorRuntime::on_written(CoordinatorContext const& at, Append const& append,
                                    CoordinatedPartition* in, Error error)
{
    if (in == nullptr)
        error = Error::not_coordinator;
    else
        look_at_log(at, static_cast<Partition&>(*in));
    if (error != Error::none)
        at.out.note(words::DecisionsNotWritten{kind().topic, append.partition, error});
    complete(at, in, append.then, error);
}

void CoordinatorRuntime::complete(CoordinatorContext const& at, CoordinatedPartition* in,
                                  DeferredEvents const& events, Error error)
{
    for (sim::Ref<DeferredEvent> const& event : events)
        if (auto const* const waiting = deferred_as<DeferredAnswer>(*event))
            reply(at, *waiting, error);
        else
            on_decided(at, in, *event, error);
}

void CoordinatorRuntime::reply(CoordinatorContext const& at, DeferredAnswer const& answer,
                               Error error)
{
    if (error == Error::none)
        on_answered(at, answer);
    at.out.reply(answer.request,
                 error == Error::none ? answer.message : answer.refused(answer.message, error));
}

void CoordinatorRuntime::answer(CoordinatorContext const& at, Partition& of, DeferredAnswer answer)
{
    if (!of.gathered && of.unreplicated.empty())
        reply(at, answer, Error::none);
    else
        defer(at, of, deferred(std::move(answer)));
}

void CoordinatorRuntime::defer(CoordinatorContext const& at, Partition& of,
                               sim::Ref<DeferredEvent> then)
{
    if (of.gathered) {
        of.gathered->then.push_back(std::move(then));
        return;
    }
    look_at_log(at, of);
    if (of.unreplicated.empty())
        return complete(at, &of, {then}, Error::none);
    // The event completes with the partition's last append in flight.
    for (auto append = appends_.rbegin(); append != appends_.rend(); ++append)
        if (append->second.partition == of.partition && append->second.epoch == of.epoch) {
            append->second.then.push_back(std::move(then));
            return;
        }
    if (waiters_.empty())
        plan(at, {at.env.now + waiter_poll_interval, of.partition, waiter_poll_due, {}, {}});
    waiters_.push_back(
        {of.partition, of.epoch, at.env.now + pace(at.config).timeout, std::move(then)});
}

void CoordinatorRuntime::poll_waiters(CoordinatorContext const& at)
{
    std::vector<ReplicationWaiter> remaining;
    for (ReplicationWaiter& waiter : std::exchange(waiters_, {})) {
        auto* const in = static_cast<Partition*>(find(waiter.partition));
        Error error = Error::none;
        if (in == nullptr || in->epoch != waiter.epoch) {
            error = Error::not_coordinator;
        } else {
            look_at_log(at, *in);
            if (!in->unreplicated.empty() && at.env.now < waiter.until) {
                remaining.push_back(std::move(waiter));
                continue;
            }
            if (!in->unreplicated.empty())
                error = Error::coordinator_not_available;
        }
        complete(at, error == Error::not_coordinator ? nullptr : in, {waiter.then}, error);
    }
    waiters_.insert(waiters_.begin(), remaining.begin(), remaining.end());
    if (!waiters_.empty())
        plan(at, {at.env.now + waiter_poll_interval,
                  waiters_.front().partition,
                  waiter_poll_due,
                  {},
                  {}});
}

void CoordinatorRuntime::look_at_log(CoordinatorContext const& at, Partition& of)
{
    if (of.unreplicated.empty())
        return;
    Offset const replicated = at.broker.high_watermark(of.log());
    while (!of.unreplicated.empty() && of.unreplicated.front().end <= replicated) {
        Written const written = std::move(of.unreplicated.front());
        of.unreplicated.pop_front();
        on_replicated(at, of, written);
    }
}

// -- Timers ---------------------------------------------------------------------------------------
void CoordinatorRuntime::plan(CoordinatorContext const& at, Due due)
{
    Instant const when = due.at;
    deadlines_.insert(std::move(due));
    if (when >= armed_)
        return;
    armed_ = when;
    at.out.arm(timer(due_), std::max(when - at.env.now, Duration{}));
}

void CoordinatorRuntime::on_timer(CoordinatorContext const& at, Timer which)
{
    if (static_cast<TimerKind>(which.kind) != due_)
        return Coordinator::on_timer(at, which);
    if (at.env.now - shortest_pause > armed_ && at.env.below(resume_race_site, 2) == 0) {
        armed_ = at.env.now + lost_race_delay;
        return at.out.arm(which, lost_race_delay);
    }
    armed_ = Instant::never();
    while (!deadlines_.empty() && deadlines_.begin()->at <= at.env.now) {
        Due const due = std::move(deadlines_.extract(deadlines_.begin()).value());
        if (due.kind == waiter_poll_due) {
            poll_waiters(at);
            continue;
        }
        auto* const in = static_cast<Partition*>(find(due.partition));
        if (in == nullptr || in->loading)
            continue;
        if (due.kind == flush_due)
            flush(at, *in);
        else
            on_due(at, *in, due);
    }
    if (!deadlines_.empty() && deadlines_.begin()->at < armed_) {
        armed_ = deadlines_.begin()->at;
        at.out.arm(timer(due_), armed_ - at.env.now);
    }
}

}  // namespace odradek::kafka
