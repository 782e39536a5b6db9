// Fetches in a session (KIP-227): what is looked at, what is told, what waits, and what is parked.
#include <algorithm>
#include <utility>

#include "model/base/observations/replicas.h"
#include "model/base/switches/rules/transactions.h"
#include "model/base/words/leader.h"
#include "model/kafka/replica/fetch/fetch_manager.h"
#include "model/kafka/replica/partition.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {
// Matches no count of disturbances: what was unparked is answered in real.
constexpr std::uint64_t was_unparked = UINT64_MAX;

FetchResponse empty_answer(std::int32_t session)
{
    FetchResponse response;
    response.session = session;
    return response;
}

// A client's preferred replica expires, so Kafka repeats it even if the partition has not changed.
bool repeats_preferred_replica(FetchPartitionResponse const& response)
{
    return response.preferred_read_replica != no_broker;
}
}  // namespace

FetchManager::Arrival FetchManager::arrive_in_session(ReplicaContext const& at,
                                                      PartitionTable& partitions,
                                                      FetchRequest const& message,
                                                      FetchSessions::Index index, bool full,
                                                      Listener const& listener)
{
    FetchSession& session = sessions_[index];
    bool const unchanged = !full && message.partitions.empty() && message.forgotten.empty();
    bool const follows_full = message.session_epoch == next_session_epoch(initial_session_epoch);
    session.asks_again = unchanged && (session.answered_empty || follows_full);
    session.answered_empty = false;
    session.fetched = at.env.now;
    session.fetched_wall = at.env.wall;
    if ((!unchanged || session.content != message.session_content.sum) &&
        message.session_content.sum != SessionContent::unreported)
        at.out.observe(FetchSessionUsed{at.self, message.replica, session.id, message.session_epoch,
                                        static_cast<std::int64_t>(session.size),
                                        session.content == message.session_content.sum});
    Reading const reading = read_session(at, partitions, message, index, &listener);
    return {index, full, reading.urgent || session.size == 0, reading.bytes};
}

// What was drafted for a fetch that then waited has left its room.
void FetchManager::begin_response()
{
    auto& [error, session, partitions, throttle_time] = response_;
    error = Error::none;
    session = no_fetch_session;
    partitions.clear();
    throttle_time = {};
}

// Only what may have something to tell is read, in the order of its turns; the rest would be read
// in vain.
FetchManager::Reading FetchManager::read_session(ReplicaContext const& at,
                                                 PartitionTable& partitions,
                                                 FetchRequest const& fetch,
                                                 FetchSessions::Index index,
                                                 Listener const* listener)
{
    begin_response();
    sessions_.take_attention(index, drafted_);
    response_.partitions.reserve(drafted_.size());
    Reading reading = begin_reading(at, fetch, listener);
    for (std::uint32_t const drafted : drafted_) {
        SessionPartition const& part = sessions_[index].parts[drafted];
        read_one(at, partitions, part.asked, part.slot, reading,
                 response_.partitions.emplace_back());
    }
    return reading;
}

// Has nothing to tell until something happens to its partition. Of a follower that is not in sync
// every fetch counts: it may be the one that lets it in.
bool FetchManager::may_rest(PartitionTable const& partitions, FetchSession const& session,
                            SessionPartition const& part, FetchPartitionResponse const& response)
{
    if (response.error != Error::none || response.diverging_epoch || !response.batches.empty() ||
        part.slot == PartitionTable::none || part.told_high_watermark != response.high_watermark ||
        part.told_log_start != response.log_start_offset)
        return false;
    Partition const& partition = *partitions.at(part.slot);
    if (!session.of_follower())
        return part.asked.fetch_offset == partition.log().high_watermark() &&
               response.high_watermark == partition.log().high_watermark() &&
               !repeats_preferred_replica(response);
    LeaderRole const* const role = partition.leader_role();
    RemoteReplica const* const remote = role != nullptr ? role->find(session.replica) : nullptr;
    return remote != nullptr && remote->in_isr && remote->in_maximal_isr &&
           remote->log_end == part.asked.fetch_offset &&
           part.asked.fetch_offset == partition.log().end() &&
           response.high_watermark == partition.log().high_watermark();
}

// Of what was read: what is told, if the answer is sent now, and what rests from here on.
void FetchManager::conclude(PartitionTable& partitions, FetchSessions::Index index, bool full,
                            bool sending)
{
    FetchSession& session = sessions_[index];
    std::size_t told = 0;
    for (std::size_t i = 0; i < drafted_.size(); ++i) {
        SessionPartition& part = session.parts[drafted_[i]];
        FetchPartitionResponse& response = response_.partitions[i];
        bool const has_records = !response.batches.empty() ||
                                 (!remote_reads_.empty() && awaits_remote_read(response.partition));
        bool const news =
            full || has_records || response.error != Error::none || response.diverging_epoch ||
            response.high_watermark != part.told_high_watermark ||
            response.log_start_offset != part.told_log_start || repeats_preferred_replica(response);
        if (sending) {
            // After an error the partition is told again, whatever it is then.
            part.told_high_watermark =
                response.error != Error::none ? no_offset : response.high_watermark;
            part.told_log_start = response.log_start_offset;
            if (has_records)
                sessions_.move_to_end(index, drafted_[i]);
        }
        if (may_rest(partitions, session, part, response))
            sessions_.rest(index, drafted_[i], partitions);
        else
            sessions_.keep(index, drafted_[i]);
        if (!sending || !news)
            continue;
        if (told != i)
            response_.partitions[told] = std::move(response);
        ++told;
    }
    if (!sending)
        return;
    response_.partitions.resize(told);
    response_.session = session.id;
}

void FetchManager::answer_session(ReplicaContext const& at, PartitionTable& partitions,
                                  FetchPurgatory::Ready const& ready)
{
    FetchSession& session = sessions_[ready.session];
    read_session(at, partitions, ready.fetch, ready.session, nullptr);
    // KAFKA-5376: what was aborted is told also by a fetch that has waited.
    if (!at.switches[rule::aborted_list_in_delayed_fetch])
        for (FetchPartitionResponse& part : response_.partitions)
            part.aborted_transactions.value.clear();
    conclude(partitions, ready.session, ready.full, true);
    count_throttled(at, ready.fetch);
    session.answered_empty = ready.in_vain && !ready.full && response_.partitions.empty();
    at.out.reply(ready.request, std::exchange(response_, {}));
}

// Something has happened in that slot: it is looked at in the next fetch of each session that has
// it, and a request that waits for that goes on.
void FetchManager::touch(ReplicaContext const& at, PartitionTable& partitions, std::uint32_t slot)
{
    sessions_.touch(at.env, slot, partitions);
    for (FetchSessions::Watch const& watch : sessions_.watches(slot))
        wake_session(at, partitions, watch);
}

// Any request ends the delay, so no fetch can stay parked.
void FetchManager::defer_wake(ReplicaContext const& at, PartitionTable& partitions,
                              std::uint32_t slot)
{
    sessions_.touch(at.env, slot, partitions);
    deferred_.push_back(slot);
    unpark_all(at);
}

void FetchManager::on_client_quotas(ReplicaContext const& at)
{
    if (!std::exchange(has_client_quotas_, true))
        unpark_all(at);
}

void FetchManager::unpark_all(ReplicaContext const& at)
{
    for (auto const& [connection, index] : std::exchange(parked_on_, {}))
        if (sessions_[index].parked)
            unpark(at, sessions_[index]);
}

void FetchManager::wake_deferred(ReplicaContext const& at, PartitionTable& partitions)
{
    for (std::uint32_t const slot : std::exchange(deferred_, {}))
        wake(at, partitions, slot);
}

std::vector<FetchSessions::Watch>
FetchManager::free_slot(Env const& env, PartitionTable& partitions, std::uint32_t slot)
{
    std::vector<FetchSessions::Watch> watches = sessions_.watches(slot);
    sessions_.slot_freed(env, slot, partitions);
    return watches;
}

void FetchManager::on_gone(ReplicaContext const& at, PartitionTable const& partitions,
                           std::vector<FetchSessions::Watch> const& watches)
{
    for (FetchSessions::Watch const& watch : watches)
        wake_session(at, partitions, watch);
}

void FetchManager::wake_session(ReplicaContext const& at, PartitionTable const& partitions,
                                FetchSessions::Watch const& watch)
{
    FetchSession& session = sessions_[watch.session];
    if (session.parked)
        unpark(at, session);
    if (!session.waiting)
        return;
    FetchPurgatory::Waiting const& waiting = *purgatory_.find(*session.waiting);
    if (enough(at, partitions, session, watch.part, waiting))
        purgatory_.take(*std::exchange(session.waiting, std::nullopt), ready_);
}

// A session that ended while its request waits cannot answer it: it learns that there is none.
void FetchManager::answer_orphans(ReplicaContext const& at, PartitionTable& partitions)
{
    if (!sessions_.has_orphans())
        return answer_ready(at, partitions);
    for (WaitId const id : sessions_.take_orphans())
        if (FetchPurgatory::Waiting* const waiting = purgatory_.find(id)) {
            waiting->in = {};
            if (auto const round = at.env.parked(waiting->request)) {
                at.out.unpark(waiting->request);
                if (round->at != sim::ParkedRound::At::server) {
                    leave(at, id, round->at);
                    continue;
                }
            }
            purgatory_.take(id, ready_);
        }
    answer_ready(at, partitions);
}

// DelayedFetch.tryComplete, over those of its partitions that may have anything.
bool FetchManager::enough(ReplicaContext const& at, PartitionTable const& partitions,
                          FetchSession const& session, std::uint32_t part,
                          FetchPurgatory::Waiting const& waiting)
{
    FetchHold const held = hold(at);
    FetchPartition const& wanted = session.parts[part].asked;
    std::uint32_t const slot = session.parts[part].slot;
    Partition const* const partition = slot != PartitionTable::none ? partitions.at(slot) : nullptr;
    if (partition == nullptr || partition->must_answer(waiting.fetch, wanted))
        return true;
    if (held.holds(waiting.fetch, *partition))
        return false;
    auto const needed = static_cast<std::uint64_t>(waiting.fetch.min_bytes);
    std::uint64_t bytes = partition->available(waiting.fetch, wanted, needed);
    if (bytes == 0)
        return false;
    for (std::uint32_t const other : session.attention) {
        if (bytes >= needed)
            break;
        SessionPartition const& more = session.parts[other];
        if (other != part && more.in_use && more.slot != PartitionTable::none &&
            !held.holds(waiting.fetch, *partitions.at(more.slot)))
            bytes += partitions.at(more.slot)->available(waiting.fetch, more.asked, needed - bytes);
    }
    return bytes >= needed;
}

// -- Parked fetches -----------------------------------------------------------------------------

// The deadline has come and there is nothing to tell. If the last round was like this one, and
// nothing has disturbed the world since this one began, all that follow will be.
bool FetchManager::maybe_park(ReplicaContext const& at, WaitId id)
{
    FetchPurgatory::Waiting const& waiting = *purgatory_.find(id);
    FetchSession& session = sessions_[waiting.in.session];
    // A consumer's fetch counts against its quotas, and needs a request handler that is not
    // blocked.
    if (!session.of_follower() && (has_client_quotas_ || at.env.disk->is_stalled()))
        return false;
    if (waiting.in.full || !session.asks_again || any_deferred() ||
        waiting.in.disturbances != at.env.disturbances || !at.env.may_park(waiting.request))
        return false;
    std::erase_if(session.attention, [&](std::uint32_t part) {
        if (session.parts[part].in_use)
            return false;
        session.parts[part].attended = false;
        return true;
    });
    if (!session.attention.empty())
        return false;
    session.parked = true;
    session.parked_request = waiting.request;
    parked_on_[waiting.request.connection] = waiting.in.session;
    at.out.detail(words::FetchParked{.reader = session.replica});
    at.out.park(waiting.request, {waiting.fetch.max_wait, wire_size(waiting.fetch),
                                  wire_size(empty_answer(session.id))});
    return true;
}

// We have something to tell, or to do, and the follower's next round is real.
void FetchManager::unpark(ReplicaContext const& at, FetchSession& session)
{
    std::optional<sim::ParkedRound> const round = at.env.parked(session.parked_request);
    ENSURE(round, "a parked fetch has a current round");
    at.out.unpark(session.parked_request);
    go_on(at, session, *round);
}

// The request waits with us on, or it was answered emptily and will come again.
void FetchManager::go_on(ReplicaContext const& at, FetchSession& session,
                         sim::ParkedRound const& round)
{
    FetchSessions::unpark(at.env, session);
    if (round.at == sim::ParkedRound::At::server) {
        purgatory_.find(*session.waiting)->in.disturbances = was_unparked;
        purgatory_.wait_until(at.env, *session.waiting, at.env.now + round.until_answer, at.out);
        return;
    }
    session.answered_empty = true;
    leave(at, *std::exchange(session.waiting, std::nullopt), round.at);
}

// A request that waits no more: its empty answer has left before now.
void FetchManager::leave(ReplicaContext const& at, WaitId id, sim::ParkedRound::At where)
{
    if (where == sim::ParkedRound::At::answer_under_way) {
        FetchPurgatory::Waiting const& waiting = *purgatory_.find(id);
        at.out.answer_under_way(waiting.request, empty_answer(waiting.fetch.session));
    }
    purgatory_.drop(id);
}

void FetchManager::on_unparked(ReplicaContext const& at, RequestId request,
                               sim::ParkedRound const& round)
{
    auto const known = parked_on_.find(request.connection);
    if (known == parked_on_.end())
        return;
    FetchSession& session = sessions_[known->second];
    if (session.parked && session.parked_request == request)
        go_on(at, session, round);
}

// -- For judges -----------------------------------------------------------------------------------

std::vector<FetchManager::Untold> FetchManager::untold(PartitionTable const& partitions) const
{
    std::vector<Untold> untold;
    for (auto const& [id, index] : sessions_.by_id()) {
        FetchSession const& session = sessions_.at(index);
        for (SessionPartition const& part : session.parts) {
            if (!part.in_use || part.attended)
                continue;
            Partition const* const partition = partitions.find(part.asked.partition);
            auto const say = [&](std::string what) {
                untold.push_back({session.replica, part.asked.partition, std::move(what)});
            };
            if (partition == nullptr)
                say("it is no longer hosted on this broker");
            else if (partition->log().high_watermark() != part.told_high_watermark)
                say(fmt::format("its high watermark is {}, but the last response reported {}",
                                partition->log().high_watermark().value,
                                part.told_high_watermark.value));
            else if (partition->log().start() != part.told_log_start)
                say(fmt::format("its log start offset is {}, but the last response reported {}",
                                partition->log().start().value, part.told_log_start.value));
            else if (session.of_follower() && partition->log().end() != part.asked.fetch_offset)
                say(fmt::format("its log end offset is {}, but the fetch offset is {}",
                                partition->log().end().value, part.asked.fetch_offset.value));
        }
    }
    return untold;
}

}  // namespace odradek::kafka
