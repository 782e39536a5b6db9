// When the producer must wake up: for every deadline, and for the record that changes something
// (look_ahead.h).
#include <algorithm>

#include "model/client/producer/batch_expiry.h"
#include "model/client/producer/producer.h"

namespace odradek::kafka {

void Producer::arm_wake(Env const& env, Out& out)
{
    Instant const next = next_wake(env);
    if (next == wake_armed_)
        return;
    wake_armed_ = next;
    if (next == Instant::never())
        out.cancel(timer(TimerKind::producer_wake));
    else
        out.arm(timer(TimerKind::producer_wake), next - env.now);
}

void Producer::look_again(Env const& env, Out& out)
{
    wake_armed_ = env.now;
    out.arm(timer(TimerKind::producer_wake), {});
}

// Another event can take the record first. Its timer must not fire then, because the Sender would
// get a round that no record has caused.
void Producer::arm_record(Env const& env, Out& out)
{
    Arrivals::Record record;
    bool const has_next =
        !call_ && !awaits_result_ && !sending_over(env) && arrivals_.peek(env, 0, record);
    if (Instant const due = std::max(record.due, last_return_); has_next && due > env.now)
        out.arm(timer(TimerKind::producer_record), due - env.now);
    else
        out.cancel(timer(TimerKind::producer_record));
}

// The look-ahead has said that it changes nothing. If that is so, the timer of the wake-up stays as
// it is, and with it this producer's turn among all that wake at one moment: the run is the same.
// Else the record has here the effect that the look-ahead has missed.
void Producer::on_record(Env const& env, Out& out)
{
    if (env.now >= wake_armed_)
        return;
    work(env, out);
    if (finished_)
        return;
    if (wake_for_batches(env, wake_armed_) != wake_armed_)
        arm_wake(env, out);
    arm_record(env, out);
}

// The first moment before `next` at which a batch expires, or may be sent.
Instant Producer::wake_for_batches(Env const& env, Instant next)
{
    auto const consider = [&](Instant at) {
        if (at > env.now)
            next = std::min(next, at);
    };
    if (!sender_.may_send() && !config_.is_librdkafka && !is_scripted_)
        return next;
    Accumulator& accumulator = sender_.accumulator();
    if (std::optional<BatchId> const oldest = accumulator.oldest())
        consider(expiry_of(accumulator.pool()[*oldest], config_));
    bool const hurry = sender_.hurries(hurries());
    accumulator.for_each_waiting([&](Accumulator::Queue const& queue) {
        if (sender_.reachable(env, queue))
            consider(accumulator.ready_at(queue, hurry));
    });
    return next;
}

Instant Producer::next_wake(Env const& env)
{
    Instant next = Instant::never();
    auto const consider = [&](Instant at) {
        if (at > env.now)
            next = std::min(next, at);
    };
    if (!sending_over(env))
        consider(active_.until);
    if (call_)
        consider(call_->at + config_.max_block);
    if (TransactionManager const* const manager = sender_.transactions()) {
        std::optional<OpenTransaction> const& open = transactions_.open;
        consider(manager->retry_at());
        consider(transactions_.blocked.deadline);
        if (transactions_.new_instance_at != Instant::never())
            consider(transactions_.new_instance_at);
        if (open && !open->ending && transactions_.spec.within && !served_)
            consider(open->begun + *transactions_.spec.within);
        // What has arrived waits then, so that its time may have passed.
        if (!manager->takes_records() || !sender_.has_producer_id())
            return wake_for_batches(env, next);
    } else if (!sender_.may_send()) {
        consider(sender_.asks_for_id_at());
    }
    next = wake_for_batches(env, next);
    if (call_ || awaits_result_)
        return next;  // What comes behind it waits too.
    if (sending_over(env))
        return next;  // Arrivals that were not accepted by then never become records.
    if (every_record_ || awaits_sends_ || config_.is_librdkafka) {
        Arrivals::Record record;
        if (arrivals_.peek(env, 0, record))
            consider(std::max(record.due, last_return_));
        return next;
    }
    LookAhead::Now now{
        env, config_, arrivals_, sender_, last_sent_, last_return_, env.wall - env.now - behind_};
    // The first record of a transaction begins it, and the last ends it.
    if (sender_.transactions() != nullptr && !transactions_.open)
        now.plain = 0;
    else if (sender_.transactions() != nullptr && !served_)
        now.plain = static_cast<std::size_t>(std::max<std::int64_t>(
            transactions_.spec.records - transactions_.open->records - 1, 0));
    return look_ahead_.next_change(now, next);
}

}  // namespace odradek::kafka
