// Deletes remote segments of one partition: DELETE_SEGMENT_STARTED for all, the objects of one
// after the other, and DELETE_SEGMENT_FINISHED for all. The first error ends it. Sources:
// RemoteLogManager.deleteRemoteLogSegment, deleteRemoteLogPartition.
#pragma once

#include <string_view>
#include <vector>

#include "model/kafka/broker/tiered/task_context.h"

namespace odradek::kafka::tiered {

class SegmentDeletion {
public:
    SegmentDeletion(TaskContext const& at, std::vector<RemoteSegmentRef> segments);
    Progress poll(TaskContext const& at);
    void abandon(TaskContext const& at, std::string_view reason);

private:
    std::vector<RemoteSegmentRef> segments_;
    std::size_t removed_{0};
    WriteId write_;
    CallId call_{no_call};  // If there is none, the deletion waits for `write_`.
};

}  // namespace odradek::kafka::tiered
