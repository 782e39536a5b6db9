// The remote reader threads, their queue and the fetch quota.
// Sources: RemoteStorageThreadPool, RemoteLogReader; KIP-956.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "model/kafka/broker/tiered/read_job.h"
#include "model/kafka/replica/replication_quota.h"

namespace odradek::kafka::tiered {

using JobId = std::uint64_t;

class ReaderPool {
public:
    explicit ReaderPool(BrokerConfig const& config);

    bool throttled(ServiceContext const& context);
    JobId submit(ServiceContext const& context, ReadJob job);
    // Forgets the job if it has finished.
    std::optional<ReadResult> take(JobId id);
    // A running job keeps its thread, and a queued one its place in the queue.
    void cancel(ServiceContext const& context, JobId id);
    void poll(TaskContext const& context);

private:
    struct Entry {
        ReadJob job;
        Instant submitted;
        bool cancelled{false};
    };

    void run(TaskContext const& context, JobId id);
    static void report(ServiceContext const& context, Entry const& entry, RemoteRead::Kind kind,
                       std::string_view problem);

    std::map<JobId, Entry> jobs_;
    std::deque<JobId> queued_;
    std::vector<JobId> running_;
    JobId last_job_id_{0};
    IndexCache indexes_;
    ReplicationQuota quota_;
};

}  // namespace odradek::kafka::tiered
