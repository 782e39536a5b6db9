// Reads the partitions of a fetch and updates follower positions. Sessions are in
// fetch_manager_sessions.cpp, and the rules for a single partition are in Partition.
#include "model/kafka/replica/fetch/fetch_manager.h"

#include <algorithm>
#include <utility>

#include "model/base/switches/rules/replication.h"
#include "model/base/words/leader.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka {

namespace {

// Whether the fetch offset proves that the follower has all earlier records (KAFKA-8400,
// KAFKA-13141).
bool proves_follower_position(ProtocolSwitches const& switches,
                              FetchPartitionResponse const& response)
{
    if (response.error == Error::offset_out_of_range)
        return !switches[rule::no_position_from_failed_fetch];
    if (response.error != Error::none)
        return false;
    return !response.diverging_epoch || !switches[rule::no_position_from_diverging_fetch];
}

}  // namespace

FetchManager::FetchManager(BrokerConfig const& config, ProtocolSwitches const& switches)
    : sessions_(config.max_incremental_fetch_session_cache_slots,
                switches[rule::session_caches_leader_epoch]),
      quota_(config.leader_replication_throttled_rate, config.replication_quota_window_num,
             config.replication_quota_window_size)
{
}

std::optional<FetchManager::Arrival>
FetchManager::arrive(ReplicaContext const& at, PartitionTable& partitions, RequestId request,
                     FetchRequest const& message, Listener const& listener)
{
    // KIP-227, FetchManager.newContext. The delayed fetch of a closed session gets a response.
    if (message.session_epoch == initial_session_epoch ||
        message.session_epoch == final_session_epoch) {
        if (message.session != no_fetch_session)
            sessions_.close(at.env, message.session, partitions);
        answer_orphans(at, partitions);
        if (message.session_epoch == initial_session_epoch) {
            FetchSessions::Index const index = sessions_.create(at.env, message, partitions);
            answer_orphans(at, partitions);
            if (index != FetchSessions::none)
                return arrive_in_session(at, partitions, message, index, true, listener);
        }
    } else {
        FetchSessions::Index index = FetchSessions::none;
        Error const error = sessions_.resume(at.env, message, partitions, index);
        answer_orphans(at, partitions);
        if (error != Error::none) {
            at.out.note(words::SessionRefused{
                .session = message.session, .epoch = message.session_epoch, .error = error});
            FetchResponse response;
            response.error = error;
            response.session = message.session;
            at.out.reply(request, std::move(response));
            return std::nullopt;
        }
        if (index != FetchSessions::none)
            return arrive_in_session(at, partitions, message, index, false, listener);
    }
    Reading const reading = read(at, partitions, message, &listener);
    return Arrival{FetchSessions::none, false, reading.urgent || message.partitions.empty(),
                   reading.bytes};
}

void FetchManager::answer_or_wait(ReplicaContext const& at, PartitionTable& partitions,
                                  RequestId request, FetchRequest const& message,
                                  Arrival const& arrival)
{
    bool const in_session = arrival.session != FetchSessions::none;
    auto const min_bytes =
        static_cast<std::uint64_t>(std::clamp(message.min_bytes, 0, at.config.fetch_max_bytes));
    if (!remote_reads_.empty()) {
        if (in_session)
            conclude(partitions, arrival.session, arrival.full, true);
        remote_.fetches.push_back(
            {request, std::exchange(response_, {}), std::exchange(remote_reads_, {})});
        return;
    }
    if (arrival.urgent || message.max_wait <= Duration{} || arrival.bytes >= min_bytes ||
        must_answer(partitions, message, arrival)) {
        if (in_session)
            conclude(partitions, arrival.session, arrival.full, true);
        count_throttled(at, message);
        at.out.reply(request, std::exchange(response_, {}));
        return;
    }
    Instant const deadline = at.env.now + message.max_wait;
    if (!in_session)
        return purgatory_.add(at.env, request, message, deadline, partitions, at.out);
    conclude(partitions, arrival.session, arrival.full, false);
    sessions_[arrival.session].waiting = purgatory_.add_session(
        at.env, request, message, {arrival.session, arrival.full, at.env.disturbances}, deadline,
        at.out);
}

bool FetchManager::must_answer(PartitionTable const& partitions, FetchRequest const& message,
                               Arrival const& arrival) const
{
    if (message.replica != no_broker)
        return false;
    if (arrival.session == FetchSessions::none)
        return std::any_of(
            message.partitions.begin(), message.partitions.end(),
            [&](FetchPartition const& wanted) {
                return partitions.find(wanted.partition)->must_answer(message, wanted);
            });
    FetchSession const& session = sessions_.at(arrival.session);
    return std::any_of(drafted_.begin(), drafted_.end(), [&](std::uint32_t part) {
        SessionPartition const& wanted = session.parts[part];
        return wanted.slot == PartitionTable::none ||
               partitions.at(wanted.slot)->must_answer(message, wanted.asked);
    });
}

// -- Reading ----------------------------------------------------------------------------------
FetchManager::Reading FetchManager::read(ReplicaContext const& at, PartitionTable& partitions,
                                         FetchRequest const& fetch, Listener const* listener)
{
    response_ = {};
    response_.partitions.resize(fetch.partitions.size());
    Reading reading = begin_reading(at, fetch, listener);
    for (std::size_t i = 0; i < fetch.partitions.size(); ++i)
        read_one(at, partitions, fetch.partitions[i],
                 partitions.slot_of(fetch.partitions[i].partition), reading,
                 response_.partitions[i]);
    return reading;
}

FetchManager::Reading FetchManager::begin_reading(ReplicaContext const& at,
                                                  FetchRequest const& fetch,
                                                  Listener const* listener)
{
    Reading reading{fetch, listener, nullptr, 0, 0, false};
    if (fetch.replica != no_broker && listener != nullptr)
        reading.registered = at.brokers.find(fetch.replica);
    reading.left = static_cast<std::uint64_t>(
        std::max(std::min(fetch.max_bytes, at.config.fetch_max_bytes), 0));
    return reading;
}

void FetchManager::read_one(ReplicaContext const& at, PartitionTable& partitions,
                            FetchPartition const& wanted, std::uint32_t slot, Reading& reading,
                            FetchPartitionResponse& response)
{
    response.partition = wanted.partition;
    if (slot == PartitionTable::none) {
        if (reading.listener != nullptr)
            response.current_leader = reading.listener->leaders.leader_of(wanted.partition);
        response.error = partitions.why_missing(wanted.partition, response.current_leader,
                                                Error::unknown_topic_id);
        reading.urgent = true;
        return;
    }
    FetchRequest const& fetch = reading.fetch;
    auto const limit = static_cast<std::uint64_t>(std::max(wanted.max_bytes, 0));
    Partition& partition = *partitions.at(slot);
    if (at.config.rack_aware_replica_selector && fetch.replica == no_broker &&
        !fetch.rack.empty() && partition.send_elsewhere(at, fetch, wanted, response)) {
        reading.urgent = true;
        return;
    }
    // The first batch is returned even if it exceeds the limit, to guarantee progress (KIP-74).
    partition.read(at, fetch, wanted, std::min(reading.left, limit), reading.bytes == 0, response);
    if (partition.is_remote(wanted.fetch_offset) && response.error == Error::none &&
        !response.diverging_epoch && reading.listener != nullptr)
        plan_remote_read(at, wanted, std::min(reading.left, limit), reading);
    if (!response.batches.empty() && hold(at).holds(fetch, partition)) {
        response.batches.clear();
        response.partial_batch = {};
    }
    if (fetch.replica != no_broker && reading.listener != nullptr &&
        proves_follower_position(at.switches, response))
        update_follower_position(at, partition, slot, reading, wanted, response);
    reading.urgent |= response.error != Error::none || response.diverging_epoch.has_value();
    std::uint64_t const read_bytes = fetched_bytes(response);
    reading.bytes += read_bytes;
    reading.left -= std::min(reading.left, read_bytes);
}

// ReplicaManager.handleOffsetOutOfRangeError
void FetchManager::plan_remote_read(ReplicaContext const& at, FetchPartition const& wanted,
                                    std::uint64_t max_bytes, Reading& reading)
{
    if (remote_.throttled)
        return at.out.observe(RemoteRead{at.self, wanted.partition, RemoteRead::Kind::throttled,
                                         wanted.fetch_offset});
    if (remote_.reads_all_partitions ? max_bytes == 0 : !remote_reads_.empty())
        return;
    remote_reads_.push_back({wanted.partition, wanted.fetch_offset, max_bytes, reading.bytes == 0,
                             reading.fetch.read_committed});
    if (remote_.reserves_bytes) {
        reading.bytes += max_bytes;
        reading.left -= max_bytes;
    }
}

bool FetchManager::awaits_remote_read(TopicPartition partition) const
{
    return std::any_of(remote_reads_.begin(), remote_reads_.end(),
                       [&](RemoteReadRequest const& read) { return read.partition == partition; });
}

void FetchManager::update_follower_position(ReplicaContext const& at, Partition& partition,
                                            std::uint32_t slot, Reading const& reading,
                                            FetchPartition const& wanted,
                                            FetchPartitionResponse& response)
{
    FetchRequest const& fetch = reading.fetch;
    Partition::Followed const followed =
        partition.on_follower_fetch(at, fetch, wanted, partition.log().end(), reading.registered);
    if (followed.error != Error::none) {
        at.out.note(words::FetchOfOldLife{.partition = partition.name(),
                                          .reader = fetch.replica,
                                          .request_broker_epoch = fetch.replica_epoch,
                                          .registered = reading.registered->broker_epoch});
        response = {};
        response.partition = wanted.partition;
        response.error = followed.error;
        response.current_leader = partition.leader_hint();
    }
    reading.listener->on_position({slot, followed.isr_wanted, followed.high_watermark});
}

FetchHold FetchManager::hold(ReplicaContext const& at)
{
    return {quota_.any_throttled() ? &quota_ : nullptr, at.env.wall};
}

void FetchManager::count_throttled(ReplicaContext const& at, FetchRequest const& fetch)
{
    if (fetch.replica == no_broker || !quota_.any_throttled())
        return;
    std::uint64_t bytes = 0;
    for (FetchPartitionResponse const& part : response_.partitions)
        if (quota_.is_throttled(part.partition))
            bytes += fetched_bytes(part);
    if (bytes != 0)
        quota_.record(at.env.wall, bytes);
}

// -- Delayed fetches ------------------------------------------------------------------------------
void FetchManager::wake(ReplicaContext const& at, PartitionTable& partitions, std::uint32_t slot)
{
    touch(at, partitions, slot);
    if (purgatory_.watched(slot))
        purgatory_.check(slot, partitions, hold(at), ready_);
    answer_ready(at, partitions);
}

void FetchManager::respond_to_ready(ReplicaContext const& at, PartitionTable& partitions)
{
    // `response_` may contain the unfinished response to an arriving fetch.
    FetchResponse kept = std::exchange(response_, {});
    drafted_.swap(drafted_aside_);
    for (FetchPurgatory::Ready const& ready : ready_) {
        if (ready.session != FetchPurgatory::no_session) {
            answer_session(at, partitions, ready);
            continue;
        }
        read(at, partitions, ready.fetch, nullptr);
        count_throttled(at, ready.fetch);
        at.out.reply(ready.request, std::exchange(response_, {}));
    }
    ready_.clear();
    response_ = std::move(kept);
    drafted_.swap(drafted_aside_);
}

void FetchManager::on_timer(ReplicaContext const& at, PartitionTable& partitions)
{
    due_.clear();
    purgatory_.on_timer(at.env, due_, at.out);
    for (WaitId const id : due_) {
        FetchPurgatory::Waiting const& waiting = *purgatory_.find(id);
        if (waiting.in.session != FetchPurgatory::no_session) {
            FetchSession& session = sessions_[waiting.in.session];
            if (session.parked || maybe_park(at, id))
                continue;
            session.waiting.reset();
        }
        purgatory_.take(id, ready_);
        ready_.back().in_vain = true;
    }
    answer_ready(at, partitions);
}

}  // namespace odradek::kafka
