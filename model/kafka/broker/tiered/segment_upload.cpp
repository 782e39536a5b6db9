#include "model/kafka/broker/tiered/segment_upload.h"

#include <algorithm>
#include <utility>

#include "model/base/switches/rules/tiered.h"
#include "model/kafka/replica/partition.h"
#include "sim/ensure.h"

namespace odradek::kafka::tiered {

SegmentObjectsRef collect_objects(Env const& env, Partition const& partition, std::size_t index,
                                  RemoteSegmentId id)
{
    Log const& log = partition.log();
    LogSegment const& local = log.segments()[index];
    RemoteSegment segment;
    segment.id = id;
    segment.partition = partition.id();
    segment.from = local.base();
    segment.to = log.segments()[index + 1].base();
    segment.bytes = local.size_bytes();
    segment.largest_timestamp = local.largest_timestamp();
    segment.has_aborted = !local.txn_index().entries().empty();
    LeaderEpochCache history = log.epochs();
    history.truncate_from_end(segment.to);
    LeaderEpochCache own = history;
    own.truncate_from_start(segment.from);
    for (EpochEntry const& entry : own.entries())
        segment.epochs.push_back({entry.epoch, entry.start});
    if (segment.epochs.empty())
        return {};

    SegmentObjects objects(sim::share<RemoteSegment>(segment), local);
    objects.epochs = history.entries();
    objects.producers = log.producers_at(env, segment.to);
    std::size_t i = 0;
    for (StoredBatch const& stored : local.batches().one_by_one()) {
        if (BatchRef read = local.as_read(*env.disk, i, stored.batch); read->damaged)
            objects.damaged.emplace(i, std::move(read));
        ++i;
    }
    return sim::share<SegmentObjects>(std::move(objects));
}

std::optional<std::size_t> find_closed_segment(Log const& log, Offset base)
{
    for (std::size_t i = log.segments().size() - 1; i-- > 0;)
        if (log.segments()[i].base() == base)
            return i;
    return std::nullopt;
}

SegmentUpload::SegmentUpload(TaskContext const& at, SegmentObjectsRef objects)
    : objects_(std::move(objects)),
      write_(at.metadata.write(at, {segment()}, RemoteSegmentState::copy_started))
{
    at.observe(RemoteSegmentChanged::Step::copy_started, segment());
    at.note(words::RemoteSegmentStep::Kind::uploading, *segment());
}

Progress SegmentUpload::poll(TaskContext const& at, Log const& log)
{
    if (cleanup_)
        return cleanup_->poll(at) == Progress::pending ? Progress::pending : Progress::failed;
    if (!writes_metadata()) {
        auto const response = at.store_response(call_);
        return response ? on_response(at, log, response->status) : Progress::pending;
    }
    Progress const written = at.metadata.await(at, write_);
    if (written == Progress::done && stage_ == Stage::starting)
        return send_part(at, log);
    ENSURE(written != Progress::done || sent_bytes_ == segment()->bytes,
           "a copy finishes only after its last byte");
    if (written == Progress::done)
        at.note(words::RemoteSegmentStep::Kind::uploaded, *segment());
    else if (written == Progress::failed)
        report_failure(at, metadata_write_failed);
    return written;
}

// Small parts let other traffic share the broker's disk and network card.
Progress SegmentUpload::send_part(TaskContext const& at, Log const& log)
{
    constexpr std::uint64_t part_bytes = 4 << 20;
    ENSURE(call_ == no_call && sent_bytes_ <= segment()->bytes,
           "an upload sends one part of its segment at a time");
    stage_ = Stage::sending;
    std::uint64_t const bytes = std::min(part_bytes, segment()->bytes - sent_bytes_);
    if (auto const index = find_closed_segment(log, segment()->from);
        index && bytes != 0 && at.env.disk->has_page_cache() &&
        log.segments()[*index].size_bytes() == segment()->bytes)
        at.out.load(log.segments()[*index].file(), sent_bytes_, bytes);
    sent_bytes_ += bytes;
    call_ = sent_bytes_ < segment()->bytes
                ? at.call_store(StoreOperation::upload_part, segment(), {{}, bytes})
                : at.call_store(StoreOperation::upload, segment(),
                                {objects_, bytes + objects_->index_bytes()});
    return Progress::pending;
}

Progress SegmentUpload::on_response(TaskContext const& at, Log const& log, StoreStatus status)
{
    if (stage_ == Stage::cleaning_up) {
        if (status != StoreStatus::ok) {
            at.observe(RemoteSegmentChanged::Step::delete_failed, segment());
            at.note(words::RemoteSegmentStep::Kind::delete_failed, *segment(), store_failed);
        }
        return Progress::failed;
    }
    if (status == StoreStatus::ok) {
        if (sent_bytes_ < segment()->bytes)
            return send_part(at, log);
        stage_ = Stage::finishing;
        write_ = at.metadata.write(at, {segment()}, RemoteSegmentState::copy_finished);
        return Progress::pending;
    }
    report_failure(at, store_failed);
    if (status == StoreStatus::retriable && at.is_version_at_least(4, 3))
        return Progress::failed;
    stage_ = Stage::cleaning_up;
    at.announce_deletion(segment(), RemoteDeletionReason::failed_copy);
    if (at.switches[rule::unfinished_deletion_repeated])
        cleanup_.emplace(at, std::vector{segment()});
    else
        call_ = at.call_store(StoreOperation::remove, segment());
    return Progress::pending;
}

void SegmentUpload::report_failure(TaskContext const& at, std::string_view reason) const
{
    at.observe(RemoteSegmentChanged::Step::copy_failed, segment());
    at.note(words::RemoteSegmentStep::Kind::upload_failed, *segment(), reason);
}

void SegmentUpload::cancel(TaskContext const& at)
{
    at.metadata.forget(write_);
    at.calls.forget(call_);
    if (stage_ == Stage::sending) {
        call_ = at.call_store(StoreOperation::abort_upload, segment());
        at.calls.forget(call_);
    }
    if (cleanup_)
        cleanup_->abandon(at, task_cancelled);
    else if (!has_failed())
        report_failure(at, task_cancelled);
}

}  // namespace odradek::kafka::tiered
