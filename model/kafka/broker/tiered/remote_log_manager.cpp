#include "model/kafka/broker/tiered/remote_log_manager.h"

#include <algorithm>
#include <set>
#include <utility>

#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/tiered.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka::tiered {

std::unique_ptr<BrokerService> RemoteLogManager::clone() const
{
    return std::make_unique<RemoteLogManager>(*this);
}

void RemoteLogManager::on_start(ServiceContext const& at)
{
    TaskContext const task = context(at);
    at.replicas.remote_fetches().reads_all_partitions = task.is_version_at_least(4, 2);
    at.replicas.remote_fetches().reserves_bytes = task.is_version_at_least(4, 2);
    update_partitions(task);
    needs_poll_ = true;
}

void RemoteLogManager::on_stop(ServiceContext const& at)
{
    for (auto const& [id, epoch] : partitions_)
        tasks_.remove(context(at), id);
}

void RemoteLogManager::on_metadata(ServiceContext const& at, MetadataDelta const& delta)
{
    if (!delta.configs.empty() || !delta.topics_deleted.empty())
        update_partitions(context(at));
    else
        for (TopicPartition const id : delta.partitions)
            update_partition(context(at), id);
}

void RemoteLogManager::update_partitions(TaskContext const& at)
{
    std::set<TopicPartition> all;
    for (auto const& [id, epoch] : partitions_)
        all.insert(id);
    at.replicas.partitions().for_each_id([&](TopicPartition id) { all.insert(id); });
    for (TopicPartition const id : all)
        update_partition(at, id);
}

void RemoteLogManager::update_partition(TaskContext const& at, TopicPartition id)
{
    Partition const* const partition = at.replicas.partition(id);
    if (partition == nullptr || !partition->tiered())
        return stop_partition(at, id);
    metadata_.assign(at, id, partition->name());
    tasks_.update(at, *partition);
    Epoch const epoch = partition->is_leader() ? partition->leader_epoch() : no_epoch;
    Epoch& known = partitions_.emplace(id, no_epoch).first->second;
    if (std::exchange(known, epoch) != epoch && partition->is_leader())
        at.out.observe(partition->tiered_state(at.self, TieredLogChanged::Kind::leads));
}

void RemoteLogManager::stop_partition(TaskContext const& at, TopicPartition id)
{
    auto const known = partitions_.extract(id);
    if (!known)
        return;
    tasks_.remove(at, id);
    if (Partition* const partition = at.replicas.mutable_partition(id)) {
        at.out.observe(partition->tiered_state(at.self, TieredLogChanged::Kind::disabled));
        if (proposed_fix(at.switches[rule::deletion_lowers_remote_offset]))
            partition->set_highest_remote_offset(at.self, no_offset, at.out);
        bool const deletes =
            partition->is_leader() && partition->topic().remote_log_delete_on_disable;
        // Tiering was disabled. A leader that deletes the remote segments first raises its log
        // start offset past them. With the proposed fix, every replica raises it.
        if ((deletes ||
             fixed_or_hit(proposed_fix(at.switches[rule::disabling_raises_follower_start]),
                          "disabling-raises-follower-start", {id})) &&
            at.raise_log_start(*partition, partition->log().local_start(),
                               LogStartReason::tiering_disabled) &&
            deletes)
            return removals_.add(at, id, RemoteDeletionReason::disabled);
    } else if (!at.image.topic(id.topic) &&
               (known.mapped() != no_epoch ||
                proposed_fix(at.switches[rule::remote_deletion_is_retried]))) {
        return removals_.add(at, id, RemoteDeletionReason::topic_deleted);
    }
    metadata_.unassign(id);
}

// A proposed fix: brokers without a replica also delete a deleted topic's remote segments, because
// all replicas may be offline.
void RemoteLogManager::adopt_deleted_topics(TaskContext const& at, MetadataDelta const& delta)
{
    for (TopicId const id : delta.topics_deleted) {
        auto const topic = at.image.topic(id);
        for (std::int32_t i = 0; topic && i < topic->partition_count(); ++i) {
            metadata_.assign(at, {id, i}, topic->name() + "-" + std::to_string(i));
            partitions_.emplace(TopicPartition{id, i}, no_epoch);
        }
    }
}

// A rebuild holds its fetcher's lock, which the metadata thread needs in order to take any
// partition away from the fetchers (AbstractFetcherManager.removeFetcherForPartitions).
bool RemoteLogManager::blocks(ServiceContext const& at, MetadataImage const& image,
                              MetadataDelta const& delta) const
{
    if (removals_.blocks_metadata() || rebuilds_.empty())
        return removals_.blocks_metadata();
    bool deletes_replica = false;
    if (!delta.topics_deleted.empty())
        at.replicas.partitions().for_each_id([&](TopicPartition id) {
            deletes_replica = deletes_replica || !image.topic(id.topic);
        });
    return deletes_replica ||
           std::any_of(delta.partitions.begin(), delta.partitions.end(), [&](TopicPartition id) {
               PartitionRegistration const* const next = image.partition(id);
               Partition const* const hosted = at.replicas.partition(id);
               if (next == nullptr || !next->has_replica(at.self))
                   return hosted != nullptr;
               return hosted == nullptr || next->leader == at.self ||
                      next->leader_epoch != hosted->leader_epoch();
           });
}

bool RemoteLogManager::defers_metadata(ServiceContext const& at, MetadataImage const& image,
                                       MetadataDelta const& delta)
{
    needs_poll_ = needs_poll_ || !delta.empty();
    if (applies_deferred_ || (deferred_.empty() && !blocks(at, image, delta))) {
        if (proposed_fix(at.switches[rule::remote_deletion_is_retried]))
            adopt_deleted_topics(context(at), delta);
        return false;
    }
    if (deferred_.empty())
        at.out.note(words::RemoteLogProblem::metadata_blocked);
    deferred_.emplace_back(image, delta);
    return true;
}

bool RemoteLogManager::apply_deferred(ServiceContext const& at)
{
    if (applies_deferred_ || deferred_.empty() ||
        blocks(at, deferred_.front().first, deferred_.front().second))
        return false;
    applies_deferred_ = true;
    at.broker.on_metadata(at.env, deferred_.front().first, deferred_.front().second, at.out);
    applies_deferred_ = false;
    deferred_.pop_front();
    return true;
}

bool RemoteLogManager::on_request(ServiceContext const& at, RequestId request,
                                  Message const& message)
{
    if (auto const* fetch = get_if<FetchRequest>(&message);
        fetch != nullptr && fetch->replica == no_broker)
        at.replicas.remote_fetches().throttled = readers_.throttled(at);
    auto const* const lookup = get_if<ListOffsetsRequest>(&message);
    if (lookup == nullptr || !DelayedListOffsets::is_needed(at, *lookup))
        return false;
    lookups_.emplace_back(context(at), readers_, request, *lookup);
    needs_poll_ = true;
    return true;
}

std::uint64_t RemoteLogManager::start_read(ServiceContext const& at, RemoteReadRequest const& read)
{
    // Poll from an immediate timer, because this service may not run again for the current input.
    armed_ = at.env.now;
    at.out.arm(timer(TimerKind::remote_log), {});
    needs_poll_ = true;
    return readers_.submit(at, ReadJob(read, std::nullopt));
}

std::optional<FetchPartitionResponse> RemoteLogManager::take_read(std::uint64_t number)
{
    std::optional<ReadResult> result = readers_.take(number);
    return result ? std::optional(std::move(result->response)) : std::nullopt;
}

StateDownload::Status RemoteLogManager::download_state(ServiceContext const& at, TopicPartition id,
                                                       StateDownload& download)
{
    using Status = StateDownload::Status;
    auto const end = [&](Status status) {
        download = {};
        return status;
    };
    if (download.call != no_call) {
        auto const response = context(at).store_response(download.call);
        if (!response)
            return Status::in_flight;
        if (response->status != StoreStatus::ok)
            return end(Status::failed);
        if (std::exchange(download.has_epochs, true))
            return end(Status::finished);
    }
    MetadataCache const* const cache = metadata_.cache(id);
    if (cache == nullptr)
        return end(Status::failed);
    Log const& log = at.replicas.partition(id)->log();
    Offset const last = log.local_start() - 1;
    RemoteSegmentRef const segment = cache->find(log.epochs().epoch_at(last), last);
    if (!segment)  // Unlike Kafka, which retries until the missing offsets expire.
        return end(Status::finished);
    download.call =
        context(at).call_store(download.has_epochs ? StoreOperation::read_producer_snapshot
                                                   : StoreOperation::read_leader_epochs,
                               segment);
    return Status::in_flight;
}

void RemoteLogManager::on_channel(ServiceContext const& at, ChannelEvent const& event)
{
    calls_.on_channel(at, event);
    metadata_.on_channel(at, event);
    needs_poll_ = true;
}

void RemoteLogManager::on_timer(ServiceContext const& /*at*/, Timer /*which*/)
{
    armed_ = Instant::never();
    needs_poll_ = true;
}

bool RemoteLogManager::after_input(ServiceContext const& at)
{
    for (RemoteFetch& fetch : std::exchange(at.replicas.remote_fetches().fetches, {})) {
        fetches_.emplace_back(at, readers_, std::move(fetch));
        needs_poll_ = true;
    }
    for (RebuildRequest const& request : at.replicas.take_rebuilds()) {
        rebuilds_.emplace_back(request);
        needs_poll_ = true;
    }
    if (!std::exchange(needs_poll_, false) && !metadata_.needs_poll())
        return apply_deferred(at);
    poll(context(at));
    return true;
}

// Removes the items whose poll() returns false.
template <class Item, class... Arguments>
static void poll_all(std::vector<Item>& items, Arguments&... arguments)
{
    for (auto item = items.begin(); item != items.end();)
        item = item->poll(arguments...) ? item + 1 : items.erase(item);
}

void RemoteLogManager::poll(TaskContext const& at)
{
    next_poll_ = Instant::never();
    metadata_.poll(at, deferred_.empty() ? at.image : deferred_.back().first);
    tasks_.poll(at);
    removals_.poll(at);
    readers_.poll(at);
    poll_all(fetches_, at, readers_);
    poll_all(lookups_, at, readers_);
    poll_all(rebuilds_, at);
    if (next_poll_ < armed_) {
        armed_ = next_poll_;
        at.out.arm(timer(TimerKind::remote_log), armed_ - at.env.now);
    }
}

CopyStatus RemoteLogManager::copy_status(TopicPartition partition) const
{
    CopyStatus const status = tasks_.copy_status(partition);
    return status == CopyStatus::none || metadata_.is_ready(partition) ? status
                                                                       : CopyStatus::not_ready;
}

}  // namespace odradek::kafka::tiered
