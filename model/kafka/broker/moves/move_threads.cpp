// The loop of a ReplicaAlterLogDirsThread: fetch, wait for the disks, try to promote.
#include <algorithm>
#include <tuple>
#include <utility>

#include "model/base/switches/rules/replica_moves.h"
#include "model/base/words/moves/move_words.h"
#include "model/base/words/tiered/remote_log.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/broker/moves/move_service.h"
#include "model/kafka/replica/partition.h"
#include "sim/ensure.h"

namespace odradek::kafka::moves {

namespace {

// How often a thread checks on an operation that would block it in Kafka.
constexpr Duration blocked_poll{20'000'000};

Duration fetch_backoff(ServiceContext const& at)
{
    return std::max(at.config.replica_fetch_backoff, Duration{1'000'000});
}

LogRecovered contents_of(BrokerId broker, TopicPartition id, Log const& log)
{
    LogRecovered contents{broker, id, log.end(), log.high_watermark(), 0, {}, log.recovery_point()};
    contents.log_start = log.start();
    for (EpochEntry const& entry : log.epochs().entries())
        contents.epochs.push_back({entry.epoch, entry.start});
    log.for_each_batch(
        [&](BatchRef const& batch) { contents.batches.push_back(without_payload(batch)); });
    return contents;
}

}  // namespace

void MoveService::schedule(ServiceContext const& at, std::uint32_t thread, Duration delay)
{
    threads_[thread].idle = false;
    if (!threads_[thread].reading)
        at.out.arm(timer(TimerKind::replica_move, thread), delay);
}

void MoveService::on_read(ServiceContext const& at, sim::FileId file)
{
    for (std::uint32_t i = 0; i < threads_.size(); ++i)
        if (threads_[i].reading == file) {
            threads_[i].reading.reset();
            schedule(at, i);
        }
}

void MoveService::on_flushed(ServiceContext const& at, sim::FileId file)
{
    logs(at).on_flushed(file);
    for (std::uint32_t i = 0; i < threads_.size(); ++i)
        if (threads_[i].fetched)
            schedule(at, i);
}

void MoveService::on_timer(ServiceContext const& at, Timer which)
{
    end_lost_moves(at);
    Thread& thread = threads_[which.index];
    if (thread.reading)
        return;
    if (thread.fetched)
        return maybe_promote(at, moves_.at(*thread.selected));
    if (std::none_of(moves_.begin(), moves_.end(),
                     [&](auto const& entry) { return entry.second.thread == which.index; }))
        return;
    quota_->set_bound(at.config.replica_alter_log_dirs_io_max_bytes_per_second);
    if (quota_->exceeded(at.env.wall))
        thread.progress = at.env.world;
    else if (Move* const move = select(at, which.index))
        return fetch(at, *move);
    schedule(at, which.index, fetch_backoff(at));
}

// A thread stays with one replica, then takes the first by topic name and partition.
MoveService::Move* MoveService::select(ServiceContext const& at, std::uint32_t thread)
{
    Move* first = nullptr;
    for (auto& [id, move] : moves_) {
        Partition const& partition = *at.replicas.partition(id);
        if (move.thread != thread || partition.leader_epoch() == no_epoch)
            continue;
        Epoch const before = std::exchange(move.leader_epoch, partition.leader_epoch());
        if (before != move.leader_epoch && before != no_epoch &&
            !at.switches[rule::move_survives_leader_change]) {
            move.fenced = true;
            at.out.note(
                words::FutureLogEvent{partition.name(), words::FutureLogEvent::What::fenced});
        }
        if (move.fenced || at.env.now < move.delayed_until)
            continue;
        if (threads_[thread].selected == id)
            return &move;
        if (first == nullptr ||
            std::tie(move.topic, id.partition) < std::tie(first->topic, first->id.partition))
            first = &move;
    }
    threads_[thread].selected = first != nullptr ? std::optional(first->id) : std::nullopt;
    return first;
}

// A future log skips the offsets that are only in the remote store, but must first download their
// leader epochs and producer snapshot. Returns true until that download has finished.
bool MoveService::awaits_remote_state(ServiceContext const& at, Move& move)
{
    Partition const& partition = *at.replicas.partition(move.id);
    Offset const next = std::max(logs(at).future(move.id)->end(), partition.log().start());
    if (!partition.tiered() || next >= partition.log().local_start())
        return false;
    auto& remote = static_cast<RemoteLogReader&>(*at.broker.service(Owner::tiered));
    StateDownload::Status const status = remote.download_state(at, move.id, move.download);
    if (status == StateDownload::Status::failed) {
        move.delayed_until = at.env.now + fetch_backoff(at);
        at.out.note(words::RebuildFailed{partition.name(), "the download for its future log failed",
                                         false});
    }
    return status != StateDownload::Status::finished;
}

void MoveService::fetch(ServiceContext const& at, Move& move)
{
    check_move(at, move);
    FutureLogs futures = logs(at);
    Thread& thread = threads_[move.thread];
    if (!futures.check_directories(move.id) || !futures.abort_cleaning(move.id))
        return schedule(at, move.thread, blocked_poll);
    futures.truncate(move.id);
    if (awaits_remote_state(at, move))
        return schedule(at, move.thread, blocked_poll);
    FutureLogs::Copied const copied = futures.copy(move.id);
    Log& future = *futures.future(move.id);
    if (!std::exchange(move.corrupt, copied.corrupt.has_value()) && copied.corrupt)
        at.out.note(words::FutureLogEvent{future.name(), words::FutureLogEvent::What::corrupt,
                                          *copied.corrupt});
    bool const was_at_end = std::exchange(move.at_end, futures.caught_up(move.id));
    thread.fetched = copied.bytes != 0 || move.at_end;
    if (thread.fetched)
        quota_->record(at.env.wall, copied.bytes);
    else
        move.delayed_until = at.env.now + fetch_backoff(at);
    if (copied.bytes != 0) {
        thread.progress = at.env.world;
        // Records that arrived since the last fetch are in the page cache.
        if (!was_at_end || !move.at_end)
            thread.reading = futures.charge_disks(move.id, copied);
        future.flush_rolled(at.env, at.out);
    }
    schedule(at, move.thread);
}

void MoveService::maybe_promote(ServiceContext const& at, Move& move)
{
    check_move(at, move);
    FutureLogs futures = logs(at);
    TopicPartition const id = move.id;
    Thread& thread = threads_[move.thread];
    if (!futures.check_directories(id) || !futures.is_written(id))
        return schedule(at, move.thread, blocked_poll);
    thread.fetched = false;
    // The current log may have been truncated while the thread waited for the disks.
    Offset const copied_to = futures.future(id)->end();
    futures.truncate(id);
    if (futures.future(id)->end() != copied_to || !futures.caught_up(id))
        return schedule(at, move.thread);
    if (move.state == MoveState::started && !at.broker.config().zookeeper) {
        move.state = MoveState::queued;
        report(at, move, describe(at, move, MoveState::queued));
        assign(at, id, move.to);
        return schedule(at, move.thread);  // The next fetch may be throttled.
    }
    if (move.state == MoveState::queued) {
        thread.idle = !quota_->exceeded(at.env.wall);
        if (!thread.idle)
            schedule(at, move.thread);
        return;
    }
    ENSURE(move.state == MoveState::accepted || at.broker.config().zookeeper,
           "with KRaft, the controller accepts the directory before the promotion");
    ReplicaMoveChanged change = describe(at, move, MoveState::completed);
    Log const& log = futures.current(id)->log();
    change.logs.push_back(contents_of(at.self, id, log));
    futures.promote(id);
    change.logs.push_back(contents_of(at.self, id, log));
    report(at, move, std::move(change));
    thread.selected.reset();
    schedule(at, move.thread);
    moves_.erase(id);
}

}  // namespace odradek::kafka::moves
