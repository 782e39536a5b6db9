#include "model/kafka/transaction/transaction_markers.h"

#include <algorithm>

#include "model/base/switches/hits.h"
#include "model/base/words/transaction.h"
#include "model/kafka/coordinator/internal_topic.h"

namespace odradek::kafka {

using namespace sim::literals;

// Answers that come that close to each other are worked on at the same time.
constexpr Duration together = 1_ms;

TransactionMarkers::TransactionMarkers(Duration request_timeout)
    : sender_(Channel::txn_markers, request_timeout)
{
}

TransactionMarkers::Pending* TransactionMarkers::find(Queued const& queued)
{
    auto const at = pending_.find(queued.transactional_id);
    return at != pending_.end() && at->second.coordinator_epoch == queued.marker.coordinator_epoch
               ? &at->second
               : nullptr;
}

void TransactionMarkers::add(CoordinatorContext const& at, std::string const& transactional_id,
                             std::int32_t state_partition, TxnMarker marker)
{
    pending_[transactional_id] = {
        state_partition, marker.coordinator_epoch, marker.partitions, {}, {}};
    enqueue(at, {transactional_id, std::move(marker)});
    maybe_complete(transactional_id);
    send(at);
}

void TransactionMarkers::forget(std::int32_t state_partition)
{
    std::erase_if(pending_, [&](auto const& known) {
        return known.second.state_partition == state_partition;
    });
    auto const gone = [&](Queued const& queued) { return find(queued) == nullptr; };
    sender_.erase_waiting(gone);
    std::erase_if(unknown_, gone);
}

// By where its partitions are led now.
void TransactionMarkers::enqueue(CoordinatorContext const& at, Queued queued)
{
    std::map<NodeId, std::vector<TopicPartition>> by_leader;
    std::vector<TopicPartition> nowhere;
    for (TopicPartition const partition : queued.marker.partitions) {
        BrokerRegistration const* const leader = live_leader(at.image, partition);
        if (at.image.partition(partition) == nullptr) {
            at.out.note(words::MarkerMissing{queued.transactional_id, {}, partition.partition});
            record_hit("marker-skipped-without-metadata",
                       {.partition = partition,
                        .transactional_id = queued.transactional_id,
                        .is_provisional = true});
            answered(queued.transactional_id, partition);
        } else if (leader != nullptr) {
            by_leader[leader->node].push_back(partition);
        } else {
            nowhere.push_back(partition);
        }
    }
    for (auto& [node, partitions] : by_leader) {
        Queued part = queued;
        part.marker.partitions = std::move(partitions);
        sender_.queue(node).push_back(std::move(part));
    }
    if (!nowhere.empty()) {
        Queued part = queued;
        part.marker.partitions = std::move(nowhere);
        at.out.note(words::MarkersWait{part.transactional_id, part.marker.partitions.size()});
        unknown_.push_back(std::move(part));
    }
}

void TransactionMarkers::retry_unknown(CoordinatorContext const& at)
{
    again(at, std::exchange(unknown_, {}));
}

void TransactionMarkers::send(CoordinatorContext const& at)
{
    sender_.send(at.env, at.out, [](std::vector<Queued> const& markers) {
        WriteTxnMarkersRequest request;
        for (Queued const& queued : markers)
            request.markers.push_back(queued.marker);
        return request;
    });
}

void TransactionMarkers::answered(std::string const& transactional_id, TopicPartition partition)
{
    auto const known = pending_.find(transactional_id);
    if (known != pending_.end())
        std::erase(known->second.remaining, partition);
}

void TransactionMarkers::maybe_complete(std::string const& transactional_id)
{
    auto const known = pending_.find(transactional_id);
    if (known == pending_.end() || !known->second.remaining.empty())
        return;
    Pending const& pending = known->second;
    bool const twice = pending.answered_before != Instant{} &&
                       pending.answered - pending.answered_before < together;
    completed_.push_back({transactional_id, pending.coordinator_epoch, twice});
    pending_.erase(known);
}

// What was under way may be written or not: it is sent again, to whoever leads by now.
void TransactionMarkers::again(CoordinatorContext const& at, std::vector<Queued> markers)
{
    for (Queued& queued : markers)
        if (find(queued) != nullptr) {
            std::string const id = queued.transactional_id;
            enqueue(at, std::move(queued));
            maybe_complete(id);
        }
    send(at);
}

std::vector<std::string> TransactionMarkers::pending_ids() const
{
    std::vector<std::string> ids;
    for (auto const& [id, pending] : pending_)
        ids.push_back(id);
    return ids;
}

void TransactionMarkers::on_connected(CoordinatorContext const& at, Peer peer)
{
    sender_.on_connected(at.env, peer, at.out);
    send(at);
}

void TransactionMarkers::on_disconnected(CoordinatorContext const& at, Peer peer)
{
    again(at, sender_.on_disconnected(at.env, peer, at.out));
}

void TransactionMarkers::on_client_timer(CoordinatorContext const& at)
{
    again(at, sender_.on_timer(at.env, at.out));
}

void TransactionMarkers::on_response(CoordinatorContext const& at, Peer peer,
                                     std::int32_t correlation,
                                     WriteTxnMarkersResponse const& response)
{
    std::vector<Queued> const markers = sender_.on_response(at.env, peer, correlation);
    for (std::size_t i = 0; i < markers.size() && i < response.markers.size(); ++i) {
        Queued const& queued = markers[i];
        Pending* const pending = find(queued);
        if (pending == nullptr)
            continue;  // By another coordinator by now.
        pending->answered_before = std::exchange(pending->answered, at.env.now);
        std::vector<TopicPartition> retry;
        bool given_up = false;
        for (WrittenMarker const& written : response.markers[i].partitions) {
            switch (written.error) {
            case Error::none:
            case Error::unsupported_version:
                answered(queued.transactional_id, written.partition);
                break;
            case Error::invalid_producer_epoch:
            case Error::transaction_coordinator_fenced:
                at.out.note(
                    words::MarkersGivenUp{queued.transactional_id, peer.node, written.error});
                given_up = true;
                break;
            default:
                at.out.note(words::MarkerMissing{queued.transactional_id,
                                                 at.topic_name(written.partition.topic),
                                                 written.partition.partition, written.error});
                retry.push_back(written.partition);
            }
        }
        if (given_up) {
            pending_.erase(queued.transactional_id);
            continue;
        }
        if (!retry.empty()) {
            Queued rest = queued;
            rest.marker.partitions = std::move(retry);
            // Unlike Kafka, which asks again at once, as often as it can.
            unknown_.push_back(std::move(rest));
        }
        maybe_complete(queued.transactional_id);
    }
    send(at);
}

}  // namespace odradek::kafka
