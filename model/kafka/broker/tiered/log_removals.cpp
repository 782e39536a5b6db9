#include "model/kafka/broker/tiered/log_removals.h"

#include <utility>

#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/tiered.h"

namespace odradek::kafka::tiered {

void LogRemovals::add(TaskContext const& at, TopicPartition partition, RemoteDeletionReason reason)
{
    bool const retried = proposed_fix(at.switches[rule::remote_deletion_is_retried]) &&
                         reason == RemoteDeletionReason::topic_deleted;
    (retried ? retried_ : once_).push_back({partition, reason});
}

Progress LogRemovals::Removal::poll(TaskContext const& at)
{
    if (deletion)
        return deletion->poll(at);
    MetadataCache const* const cache = at.metadata.cache(partition);
    if (cache == nullptr) {
        at.out.note(words::RemoteLogProblem::deletion_not_ready);
        return Progress::failed;
    }
    std::vector<RemoteSegmentRef> segments;
    for (auto const& [id, cached] : cache->segments()) {
        at.announce_deletion(cached.segment, reason);
        segments.push_back(cached.segment);
    }
    if (segments.empty())
        return Progress::done;
    deletion.emplace(at, std::move(segments));
    return Progress::pending;
}

void LogRemovals::poll(TaskContext const& at)
{
    for (; !once_.empty() && once_.front().poll(at) != Progress::pending; once_.pop_front())
        at.metadata.unassign(once_.front().partition);
    while (!retried_.empty() && at.metadata.is_ready(retried_.front().partition) &&
           at.reached(retried_.front().retry_at)) {
        Removal& removal = retried_.front();
        if (removal.poll(at) == Progress::pending)
            return;
        removal.deletion.reset();
        removal.retry_at = at.env.now + at.config.remote_log_manager_task_interval;
        if (at.metadata.cache(removal.partition)->segments().empty()) {
            at.metadata.unassign(removal.partition);
            retried_.pop_front();
        }
    }
}

}  // namespace odradek::kafka::tiered
