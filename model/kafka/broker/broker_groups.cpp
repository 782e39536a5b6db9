// What goes to and fro between the group coordinator and the replica manager: offsets in
// transactions, which their coordinator is asked about, and the markers that decide them. Source:
// kafka.server.KafkaApis.
#include <algorithm>
#include <optional>

#include "model/base/messages/groups/offset_commit.h"
#include "model/base/switches/rules/groups.h"
#include "model/base/words/group.h"
#include "model/kafka/broker/coordinator_room.h"
#include "model/kafka/coordinator/append_error.h"
#include "model/kafka/coordinator/internal_topic.h"

namespace odradek::kafka {

// How long the scheduler of a busy broker keeps what it was given.
static constexpr Duration busy_scheduler{50'000'000};

// GroupCoordinatorService.commitTransactionalOffsets: whether the transaction is to have offsets of
// this group is asked first; what may be committed is looked at when that is known, together with
// the append (KAFKA-15784).
void Broker::verify_offset_commit(Env const& env, RequestId request,
                                  TxnOffsetCommitRequest const& commit, Out& out)
{
    CoordinatorRoom room(*this, groups_, env, out);
    Error early = Error::none;
    if (!config_.switches[rule::commit_checked_when_written])
        early = groups_.may_commit(room.at, commit);
    auto const partition = internal_partition_in(image_, consumer_offsets_topic_name, commit.group);
    AddPartitionsToTxnTransaction asked{commit.transactional_id,
                                        commit.producer_id,
                                        commit.producer_epoch,
                                        !commit.adds_partition,
                                        {}};
    if (partition)
        asked.partitions.push_back(*partition);
    std::uint64_t const ticket = ++last_offset_commit_;
    offset_commits_.emplace(ticket, OffsetCommitAsked{request, commit});
    if (!partition || early != Error::none)
        on_offset_commit_verified(env, {ticket, early, no_guard}, out);
    else
        replicas_.verify(env, asked, ticket, out);
}

void Broker::on_offset_commit_verified(Env const& env, Vouched const& vouched, Out& out)
{
    auto const found = offset_commits_.find(vouched.ticket);
    if (found == offset_commits_.end())
        return;
    OffsetCommitAsked const asked = std::move(found->second);
    offset_commits_.erase(found);
    if (vouched.error == Error::none) {
        CoordinatorRoom room(*this, groups_, env, out, vouched.guard);
        groups_.on_request(room.at, asked.request, asked.commit);
        return;
    }
    // CoordinatorOperationExceptionHelper: old clients do not expect a NETWORK_EXCEPTION.
    Error const said = vouched.error == Error::network_exception
                           ? Error::coordinator_load_in_progress
                       : vouched.error == Error::producer_fenced ? Error::invalid_producer_epoch
                                                                 : coordinator_error(vouched.error);
    out.note(words::CommitRefused{.group = asked.commit.group,
                                  .who = asked.request.client,
                                  .generation = asked.commit.generation,
                                  .transactional_id = asked.commit.transactional_id,
                                  .error = said});
    TxnOffsetCommitResponse response;
    for (OffsetCommitPartition const& offset : asked.commit.partitions)
        response.partitions.push_back({offset.partition, said});
    out.reply(asked.request, std::move(response));
}

// GroupCoordinatorService.completeTransaction: what a transaction committed of offsets counts now.
// The marker is answered in any case: before KAFKA-17507 another thread did the rest some time
// later.
void Broker::on_marker_written(Env const& env, MarkerWritten const& marker, Out& out)
{
    if (!groups_.coordinates_anything())
        return;
    auto const topic = image_.topic(consumer_offsets_topic_name);
    if (!topic || topic->id() != marker.partition.topic)
        return;
    if (!config_.switches[rule::marker_waits_for_offsets]) {
        late_markers_.push_back(marker);
        out.arm(timer(TimerKind::offsets_decided), busy_scheduler);
        return;
    }
    decide_offsets(env, marker, out);
}

void Broker::decide_offsets(Env const& env, MarkerWritten const& marker, Out& out)
{
    CoordinatorRoom room(*this, groups_, env, out);
    groups_.on_marker(room.at, marker.partition.partition, marker.producer, marker.committed);
}

void Broker::on_offsets_decided(Env const& env, Out& out)
{
    for (MarkerWritten const& marker : std::exchange(late_markers_, {}))
        decide_offsets(env, marker, out);
}

}  // namespace odradek::kafka
