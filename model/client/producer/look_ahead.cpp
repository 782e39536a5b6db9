#include "model/client/producer/look_ahead.h"

#include <algorithm>
#include <optional>
#include <span>

#include "model/base/record/record_size.h"

namespace odradek::kafka {

namespace {

// The maximum number of arrivals per scan. The extra wake-up at the limit is harmless.
constexpr std::size_t look_ahead_max = 2048;

bool can_send_to(Sender const& sender, Env const& env, Accumulator::Queue const& queue)
{
    return sender.may_send() && sender.reachable(env, queue) &&
           (sender.transactions() == nullptr ||
            sender.transactions()->may_send_to(queue.partition));
}

bool can_send(Sender const& sender, Env const& env)
{
    std::vector<Accumulator::Queue> const& queues = sender.accumulator().queues();
    return sender.may_send() &&
           std::any_of(queues.begin(), queues.end(), [&](Accumulator::Queue const& queue) {
               return can_send_to(sender, env, queue);
           });
}

// Whether an empty queue has no known leader, so that its first record requests metadata.
bool has_empty_leaderless_queue(Sender const& sender)
{
    ClusterView const& view = sender.metadata().view();
    std::vector<Accumulator::Queue> const& queues = sender.accumulator().queues();
    return std::any_of(queues.begin(), queues.end(), [&](Accumulator::Queue const& queue) {
        return queue.batches.empty() && !view.leader_node(queue.partition);
    });
}

// The arrival time of the last record of the scan or of the workload, capped at `horizon`.
Instant scan_end_time(LookAhead::Now const& now, Instant horizon)
{
    Arrivals::Record record;
    for (std::size_t ahead = std::clamp<std::size_t>(now.arrivals.drawn(), 1, look_ahead_max) - 1;
         now.arrivals.peek(now.env, ahead, record); ++ahead) {
        Instant const due = std::max(record.due, now.last_return);
        if (due >= horizon || ahead + 1 == look_ahead_max || now.arrivals.is_last(record.number))
            return std::min(due, horizon);
    }
    return horizon;
}

}  // namespace

// Whether all records of a scan would only fill batches, regardless of their keys. Requires that
// nothing can be sent.
bool LookAhead::all_find_room(Now const& now, bool asks_metadata)
{
    Accumulator const& accumulator = now.sender.accumulator();
    Arrivals::Record record;
    // The memory estimate below needs uniform, uncompressed records that send() simply appends.
    if (!now.env.reckons || now.config.compression != Codec::none || now.plain != SIZE_MAX ||
        !now.arrivals.peek(now.env, 0, record) || !now.arrivals.all_alike() ||
        record.batch_bound > static_cast<std::uint32_t>(now.config.max_request_size) ||
        !accumulator.knows(record.topic) || !accumulator.queue_for(record) ||
        now.sender.has_forgotten(now.config, now.last_sent[record.topic]) ||
        (asks_metadata && has_empty_leaderless_queue(now.sender)))
        return false;
    std::uint64_t const allocation = accumulator.allocation(record);
    std::uint64_t const least_in_batch =
        (allocation - batch_header_bytes) / (record.batch_bound - batch_header_bytes);
    std::uint64_t const batches = accumulator.queues().size() + look_ahead_max / least_in_batch;
    return static_cast<std::int64_t>(batches * allocation) <= accumulator.memory_free();
}

// Whether the last scan is still valid and can be resumed. Requires that nothing can be sent.
bool LookAhead::can_resume(Now const& now, bool asks_metadata) const
{
    Accumulator const& accumulator = now.sender.accumulator();
    if (!is_resumable_ || rearranged_ != accumulator.rearranged() ||
        wall_offset_ != now.wall_offset || scan_end_ < now.arrivals.next_number())
        return false;
    if (std::any_of(now.last_sent.begin(), now.last_sent.end(),
                    [&](Instant const last) { return now.sender.has_forgotten(now.config, last); }))
        return false;
    return !asks_metadata || !has_empty_leaderless_queue(now.sender);
}

void LookAhead::begin(Now const& now)
{
    Accumulator const& accumulator = now.sender.accumulator();
    ++scan_;
    tails_.resize(accumulator.queues().size());
    sticky_bytes_.assign(now.last_sent.size(), 0);
    memory_ = accumulator.memory_free();
    scan_end_ = now.arrivals.next_number();
    due_ = {};
    rearranged_ = accumulator.rearranged();
    wall_offset_ = now.wall_offset;
}

LookAhead::Tail& LookAhead::tail_of(Now const& now, std::uint32_t queue)
{
    Tail& tail = tails_[queue];
    if (tail.scan == scan_)
        return tail;
    Accumulator const& accumulator = now.sender.accumulator();
    Accumulator::Queue const& current = accumulator.queues()[queue];
    tail.scan = scan_;
    tail.can_send = can_send_to(now.sender, now.env, current);
    tail.batches = current.batches.size();
    tail.open = false;
    if (current.batches.empty())
        return tail;
    ProducerBatch const& last = accumulator.pool()[current.batches.back()];
    tail.open = !last.full();
    tail.records = last.records;
    tail.size_bytes = last.size_bytes;
    tail.raw_bytes = last.raw_bytes;
    tail.ratio = last.ratio;
    tail.limit_bytes = last.limit_bytes;
    tail.base_ms = last.base_timestamp.ms();
    return tail;
}

// skip_appends() for keyed records at random intervals. A producer that cannot reach any broker
// scans these repeatedly.
void LookAhead::skip_keyed_appends(Now const& now, Instant horizon, Arrivals::Record const& like)
{
    std::uint64_t const next = now.arrivals.next_number();
    std::uint64_t const left = next + std::min(look_ahead_max, now.plain) - scan_end_;
    std::span<Arrivals::Drawn const> records = now.arrivals.drawn_alike(scan_end_ - next);
    records = records.first(std::min<std::size_t>(records.size(), left));
    std::span<std::uint32_t const> const queues = now.sender.accumulator().queues_of(like.topic);
    Instant const until = std::min(horizon, now.arrivals.stop());
    Instant const last_return = now.last_return;
    Duration const wall_offset = now.wall_offset;
    Instant seen = due_;
    std::size_t passed = 0;
    for (Arrivals::Drawn const& record : records) {
        Instant const due = std::max(record.due, last_return);
        Tail& tail = tails_[queues[static_cast<std::uint32_t>(record.key_hash) %
                                   static_cast<std::uint32_t>(queues.size())]];
        if (due >= until || tail.scan != scan_ || !tail.open)
            break;
        std::uint32_t const bytes =
            Arrivals::record_size(like, tail.records, (due + wall_offset).ms() - tail.base_ms);
        if (tail.size_bytes + bytes >= tail.limit_bytes)
            break;
        ++tail.records;
        tail.raw_bytes += bytes;
        tail.size_bytes += bytes;
        seen = due;
        ++passed;
    }
    scan_end_ += passed;
    due_ = seen;
}

// skip_appends() for evenly spaced records without keys, which are skipped in bulk.
void LookAhead::skip_unkeyed_appends(Now const& now, Instant horizon, Arrivals::Record const& like,
                                     Tail& tail)
{
    std::uint64_t const next = now.arrivals.next_number();
    std::uint64_t const end = next + std::min(look_ahead_max, now.plain);
    std::int64_t& sticky_bytes = sticky_bytes_[like.topic];
    std::int64_t const stays_for = now.sender.accumulator().sticky(like.topic).stays_for();
    while (scan_end_ < end && tail.open) {
        Arrivals::Run run = now.arrivals.run_alike(scan_end_ - next, end - scan_end_);
        if (run.count == 0 || run.first < now.last_return)
            return;
        std::uint32_t const bytes = Arrivals::record_size(
            like, tail.records, (run.first + now.wall_offset).ms() - tail.base_ms);
        run.cut_to_room(bytes, std::min(std::int64_t{tail.limit_bytes} - 1 - tail.size_bytes,
                                        stays_for - sticky_bytes));
        run.cut(horizon);
        std::uint64_t const joining = run.count;
        Arrivals::cut_to_one_size(run, tail.records, tail.base_ms, now.wall_offset);
        if (run.count == 0)
            return;
        auto const all_bytes = static_cast<std::uint32_t>(bytes * run.count);
        sticky_bytes += all_bytes;
        tail.records += static_cast<std::int32_t>(run.count);
        tail.raw_bytes += all_bytes;
        tail.size_bytes += all_bytes;
        due_ = run.last();
        scan_end_ += run.count;
        if (run.count == joining)
            return;
    }
}

// Skips the records that only join a batch with room, as `record` has just done in `queue`. This is
// the common case.
void LookAhead::skip_appends(Now const& now, Instant horizon, Arrivals::Record record,
                             std::uint32_t queue)
{
    if (now.config.compression != Codec::none)
        return;
    Accumulator const& accumulator = now.sender.accumulator();
    Arrivals const& arrivals = now.arrivals;
    Instant const last_return = now.last_return;
    Duration const wall_offset = now.wall_offset;
    std::uint64_t const next = arrivals.next_number();
    std::uint64_t const end = next + std::min(look_ahead_max, now.plain);
    bool const sticks = accumulator.sticks(record);
    if (!sticks)
        skip_keyed_appends(now, horizon, record);
    else if (now.env.reckons)
        skip_unkeyed_appends(now, horizon, record, tails_[queue]);
    for (; scan_end_ < end && arrivals.peek_alike(scan_end_ - next, record); ++scan_end_) {
        Instant const due = std::max(record.due, last_return);
        Tail& tail = tails_[sticks ? queue : accumulator.queue_of_key(record)];
        if (due >= horizon || tail.scan != scan_ || !tail.open)
            return;
        std::uint32_t const bytes =
            Arrivals::record_size(record, tail.records, (due + wall_offset).ms() - tail.base_ms);
        if (tail.size_bytes + bytes >= tail.limit_bytes)
            return;
        if (sticks) {
            std::int64_t const sticky_bytes = sticky_bytes_[record.topic] + bytes;
            if (accumulator.sticky(record.topic).switches(sticky_bytes, false))
                return;
            sticky_bytes_[record.topic] = sticky_bytes;
        }
        due_ = due;
        ++tail.records;
        tail.raw_bytes += bytes;
        tail.size_bytes += bytes;
    }
}

Instant LookAhead::next_change(Now const& now, Instant horizon)
{
    ProducerConfig const& config = now.config;
    Accumulator const& accumulator = now.sender.accumulator();
    ClusterView const& view = now.sender.metadata().view();
    TransactionManager const* const transactions = now.sender.transactions();
    std::vector<Accumulator::Queue> const& queues = accumulator.queues();
    // A record for a partition without a known leader would trigger a metadata request.
    bool const asks_metadata = now.sender.may_send() && !now.sender.metadata().update_wanted();
    // Nothing can be sent, and keys alone choose the partitions, so arrivals only fill batches.
    bool const only_fills = now.arrivals.has_only_keyed_records() &&
                            !config.partitioner_ignore_keys && transactions == nullptr &&
                            !can_send(now.sender, now.env);
    std::uint64_t const next = now.arrivals.next_number();
    // The next record opens the batch that expires first, whether it can be sent or not.
    Arrivals::Record record;
    if (now.sender.may_send() && accumulator.incomplete() == 0 &&
        now.arrivals.peek(now.env, 0, record))
        horizon =
            std::min(horizon, std::max(record.due, now.last_return) + config.delivery_timeout);
    if (only_fills && all_find_room(now, asks_metadata)) {
        is_resumable_ = false;
        return scan_end_time(now, horizon);
    }
    if (!only_fills || !can_resume(now, asks_metadata))
        begin(now);
    else if (due_ >= horizon)
        return horizon;
    is_resumable_ = false;
    auto const end_without_change = [&](Instant until) {
        is_resumable_ = only_fills;
        return until;
    };
    // The wake-up time for a record that waits for memory or for a partition choice. Even if
    // nothing can be sent before another event, the deadlines of send() and of the batch apply. A
    // transactional record cannot be deferred, because it may add its partition or end the
    // transaction. Nor can records that differ, because one may be too large.
    auto const wake_time_if_blocked = [&] {
        return transactions != nullptr || !now.arrivals.all_alike() || can_send(now.sender, now.env)
                   ? due_
                   : std::min(horizon, due_ + std::min(config.max_block, config.delivery_timeout));
    };
    // Consecutive records are usually alike, so cache the values that depend only on topic, key and
    // size.
    Arrivals::Record alike;
    Tail* tail_of_alike = nullptr;
    std::uint32_t queue_of_alike = 0;
    bool sticks = false;
    while (scan_end_ < next + look_ahead_max) {
        std::size_t const ahead = scan_end_ - next;
        if (!now.arrivals.peek(now.env, ahead, record))
            return end_without_change(horizon);
        due_ = std::max(record.due, now.last_return);
        if (due_ >= horizon)
            return end_without_change(horizon);
        if (ahead >= now.plain || now.arrivals.is_last(record.number))
            return due_;
        if (tail_of_alike == nullptr || record.topic != alike.topic ||
            record.key_hash != alike.key_hash || record.batch_bound != alike.batch_bound) {
            std::uint32_t const bound = record.batch_bound;
            if (bound > static_cast<std::uint32_t>(config.max_request_size) ||
                static_cast<std::int64_t>(bound) > config.buffer_memory ||
                !accumulator.knows(record.topic) ||
                now.sender.has_forgotten(config, now.last_sent[record.topic]))
                return due_;
            std::optional<std::uint32_t> const queue = accumulator.queue_for(record);
            if (!queue)
                return asks_metadata ? due_ : wake_time_if_blocked();
            if (transactions != nullptr && !transactions->knows(queues[*queue].partition))
                return due_;  // The record adds its partition to the transaction.
            alike = record;
            tail_of_alike = &tail_of(now, *queue);
            queue_of_alike = *queue;
            sticks = accumulator.sticks(record);
        }
        Tail& tail = *tail_of_alike;
        std::int64_t const timestamp_ms = (due_ + now.wall_offset).ms();
        std::uint32_t bytes = Arrivals::record_size(record, tail.records,
                                                    tail.open ? timestamp_ms - tail.base_ms : 0);
        std::uint32_t before = tail.size_bytes;
        if (!tail.open || tail.size_bytes + bytes > tail.limit_bytes) {
            // The record needs a new batch.
            if (tail.open && tail.can_send)
                return due_;  // The previous batch is now full.
            if (sticks &&
                accumulator.sticky(record.topic).switches(sticky_bytes_[record.topic], true) &&
                tail.batches > 0)
                return wake_time_if_blocked();
            std::uint32_t const allocation = accumulator.allocation(record);
            memory_ -= allocation;
            if (memory_ < 0)
                return wake_time_if_blocked();
            if (tail.batches == 0) {
                if (tail.can_send)
                    horizon = std::min(horizon, due_ + config.linger);
                else if (asks_metadata && !view.leader_node(queues[queue_of_alike].partition))
                    return due_;
                if (horizon <= due_)
                    return due_;
            } else if (tail.can_send) {
                return due_;  // Two batches: the first is ready.
            }
            bytes = Arrivals::record_size(record, 0, 0);
            before = 0;
            ++tail.batches;
            tail.records = 0;
            tail.raw_bytes = 0;
            tail.ratio = accumulator.ratio(record.topic);
            tail.limit_bytes = allocation;
            tail.base_ms = timestamp_ms;
        }
        ++tail.records;
        tail.raw_bytes += bytes;
        tail.size_bytes = static_cast<std::uint32_t>(
            batch_header_bytes +
            estimated_records_bytes(config.compression, tail.ratio, tail.raw_bytes));
        bool const full = tail.size_bytes >= tail.limit_bytes;
        tail.open = !full;
        if (full && tail.can_send)
            return due_;
        if (sticks) {
            sticky_bytes_[record.topic] += std::int64_t{tail.size_bytes} - std::int64_t{before};
            if (accumulator.sticky(record.topic).switches(sticky_bytes_[record.topic], full))
                return wake_time_if_blocked();
        }
        ++scan_end_;
        if (!now.arrivals.is_out_of_sight(scan_end_ - next, horizon))
            skip_appends(now, horizon, record, queue_of_alike);
    }
    return end_without_change(due_);
}

}  // namespace odradek::kafka
