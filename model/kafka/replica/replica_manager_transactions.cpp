// What the replica manager does for transactions: appends of coordinators and markers. Source:
// kafka.server.KafkaApis (handleWriteTxnMarkersRequest), ReplicaManager (appendRecords); KIP-98.
#include <algorithm>
#include <utility>

#include "model/base/messages/produce.h"
#include "model/base/messages/transactions/add_partitions_to_txn.h"
#include "model/base/messages/transactions/write_txn_markers.h"
#include "model/base/record_bytes/control_record.h"
#include "model/base/words/leader.h"
#include "model/kafka/replica/partition.h"
#include "model/kafka/replica/replica_manager.h"

namespace odradek::kafka {

// With acks=all: waits for those that are not decided yet, or answers.
void ReplicaManager::append_all(ReplicaContext const& at, AppendAsker asker, Duration timeout,
                                std::vector<ProduceStatus> statuses)
{
    wake_changed(at);
    look_at_directories(at);
    bool waiting = false;
    for (ProduceStatus& status : statuses) {
        if (status.response.error != Error::none)
            continue;
        Partition const* const partition = partitions_.at(status.slot);
        Partition::AckState const state =
            partition != nullptr ? partition->acknowledged(status.required)
                                 : Partition::AckState{true, Error::not_leader_or_follower};
        status.waiting = !state.done;
        status.response.error = state.error;
        waiting |= status.waiting;
    }
    if (waiting)
        produces_.add(at.env, std::move(asker), at.env.now + timeout, std::move(statuses), at.out);
    else
        produces_.answer(asker, statuses, at.out);
}

Error ReplicaManager::append_internal(Env const& env, TopicPartition partition, BatchRef batch,
                                      std::int16_t acks, Duration timeout, AppendTicket ticket,
                                      Leaders const& leaders, Out& out, VerificationGuard guard,
                                      bool defers_wake)
{
    ReplicaContext const at = context(env, out);
    std::vector<ProduceStatus> statuses(1);
    statuses[0].response.partition = partition;
    AppendOrigin origin;
    origin.kind = AppendOrigin::Kind::coordinator;
    origin.guard = guard;
    produce_one(at, {partition, std::move(batch)}, acks, leaders, statuses[0], origin);
    Error const refused = statuses[0].response.error;
    if (Partition const* const written = partitions_.find(partition);
        defers_wake && refused == Error::none &&
        written->log().high_watermark() < statuses[0].required) {
        std::erase(changed_, statuses[0].slot);
        fetches_.defer_wake(at, partitions_, statuses[0].slot);
    }
    append_all(at, ticket, timeout, std::move(statuses));
    return refused;
}

// The leaders' side of the end of a transaction. All markers of the request are appended at once;
// it is answered when each of them is replicated, or will not be.
void ReplicaManager::on_write_txn_markers(Env const& env, RequestId request,
                                          WriteTxnMarkersRequest const& message,
                                          Leaders const& leaders, Out& out)
{
    ReplicaContext const at = context(env, out);
    MarkersAsked asked{request, {}};
    std::vector<ProduceStatus> statuses;
    for (std::uint32_t i = 0; i < message.markers.size(); ++i) {
        TxnMarker const& marker = message.markers[i];
        asked.producers.push_back({marker.producer_id, marker.committed});
        AppendOrigin origin;
        origin.kind = AppendOrigin::Kind::coordinator;
        origin.version = marker.version;
        BatchRef const batch =
            make_end_transaction_batch(marker.producer_id, marker.producer_epoch, marker.committed,
                                       marker.coordinator_epoch, env.wall);
        for (TopicPartition const partition : marker.partitions) {
            ProduceStatus& status = statuses.emplace_back();
            status.response.partition = partition;
            status.marker = i;
            produce_one(at, {partition, batch}, -1, leaders, status, origin);
            Partition const* const written = partitions_.find(partition);
            if (out.listening() && written != nullptr && status.response.error == Error::none)
                out.note(words::TransactionMarked{
                    .partition = written->name(),
                    .producer = {marker.producer_id, marker.producer_epoch},
                    .committed = marker.committed,
                    .coordinator_epoch = marker.coordinator_epoch,
                    .last_stable_offset = written->log().last_stable_offset(),
                    .high_watermark = written->log().high_watermark()});
        }
    }
    append_all(at, std::move(asked), config_->request_timeout, std::move(statuses));
}

// -- Verification -------------------------------------------------------------------------------
void ReplicaManager::verify(Env const& env, AddPartitionsToTxnTransaction const& asked,
                            AppendTicket ticket, Out& out)
{
    verification_.verify(context(env, out), partitions_, asked, ticket);
}

void ReplicaManager::on_verified(Env const& env, std::uint64_t number,
                                 std::vector<AddedPartition> const& said, Leaders const& leaders,
                                 Out& out)
{
    ReplicaContext const at = context(env, out);
    std::optional<WaitingProduce> const done = verification_.on_verified(at, number, said);
    if (!done)
        return;
    if (stopped_)
        return out.hang_up(done->request);
    for (std::size_t i = 0; i < done->errors.size(); ++i) {
        RecordBatch const& batch = *done->message.partitions[i].batch;
        if (done->errors[i] != Error::none)
            out.note(words::NotVouchedFor{.transactional_id = done->message.transactional_id.value,
                                          .producer = {batch.producer_id, batch.producer_epoch},
                                          .error = done->errors[i]});
    }
    append_produce(at, done->request, done->message, done->guards, done->errors, leaders,
                   done->coordinator_error);
}

}  // namespace odradek::kafka
