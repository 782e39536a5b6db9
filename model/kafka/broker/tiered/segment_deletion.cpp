#include "model/kafka/broker/tiered/segment_deletion.h"

#include <utility>

#include "sim/ensure.h"

namespace odradek::kafka::tiered {

SegmentDeletion::SegmentDeletion(TaskContext const& at, std::vector<RemoteSegmentRef> segments)
    : segments_(std::move(segments)),
      write_(at.metadata.write(at, segments_, RemoteSegmentState::delete_started))
{
}

Progress SegmentDeletion::poll(TaskContext const& at)
{
    if (call_ == no_call) {
        Progress const written = at.metadata.await(at, write_);
        if (written == Progress::failed)
            abandon(at, metadata_write_failed);
        if (written != Progress::done)
            return written;
        if (removed_ == segments_.size()) {
            for (RemoteSegmentRef const& segment : segments_)
                at.note(words::RemoteSegmentStep::Kind::deleted, *segment);
            return Progress::done;
        }
    } else {
        auto const response = at.store_response(call_);
        if (!response)
            return Progress::pending;
        if (response->status != StoreStatus::ok) {
            abandon(at, store_failed);
            return Progress::failed;
        }
        ENSURE(removed_ < segments_.size(), "each segment of a deletion is removed once");
        ++removed_;
    }
    if (removed_ < segments_.size())
        call_ = at.call_store(StoreOperation::remove, segments_[removed_]);
    else
        write_ = at.metadata.write(at, segments_, RemoteSegmentState::delete_finished);
    return Progress::pending;
}

void SegmentDeletion::abandon(TaskContext const& at, std::string_view reason)
{
    at.metadata.forget(write_);
    at.calls.forget(call_);
    for (RemoteSegmentRef const& segment : segments_) {
        at.observe(RemoteSegmentChanged::Step::delete_failed, segment);
        at.note(words::RemoteSegmentStep::Kind::delete_failed, *segment, reason);
    }
}

}  // namespace odradek::kafka::tiered
