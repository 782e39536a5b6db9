// The indexes of remote segments that a broker has downloaded. Source: RemoteIndexCache. Unlike
// Kafka's, it evicts the least recently used entry, takes no disk space, and is lost in a restart.
#pragma once

#include <map>

#include "model/kafka/broker/tiered/task_context.h"

namespace odradek::kafka::tiered {

class IndexCache {
public:
    // Null after a miss.
    SegmentObjectsRef find(ServiceContext const& at, RemoteSegmentId id);
    void add(TaskContext const& at, SegmentObjectsRef const& objects);

private:
    struct Entry {
        SegmentObjectsRef objects;
        Instant used;
    };
    std::map<RemoteSegmentId, Entry> entries_;
};

// Gets the indexes of a segment from the cache, or downloads the three of them in turn.
class IndexLoad {
public:
    Progress poll(TaskContext const& at, IndexCache& cache, RemoteSegmentRef const& segment);
    // After poll() has returned done.
    SegmentObjects const& objects() const { return *objects_; }
    void cancel(TaskContext const& at) { at.calls.forget(call_); }

private:
    SegmentObjectsRef objects_;
    std::size_t downloaded_{0};
    CallId call_{no_call};
};

}  // namespace odradek::kafka::tiered
