#include "model/kafka/broker/tiered/task_scheduler.h"

#include <utility>

#include "model/kafka/replica/partition.h"
#include "sim/ensure.h"

namespace odradek::kafka::tiered {

TaskScheduler::TaskScheduler(BrokerConfig const& config)
    : copy_resources_{{config.remote_log_manager_copy_max_bytes_per_second,
                       config.remote_log_manager_copy_quota_window_num,
                       config.remote_log_manager_copy_quota_window_size}}
{
}

void TaskScheduler::update(TaskContext const& at, Partition const& partition)
{
    bool const leads = partition.is_leader();
    set_active(at, copy, partition.id(), leads && !partition.topic().remote_log_copy_disable);
    set_active(at, expiration, partition.id(), leads);
    set_active(at, follower, partition.id(), !leads);
}

void TaskScheduler::remove(TaskContext const& at, TopicPartition partition)
{
    for (Kind const kind : {copy, expiration, follower})
        set_active(at, kind, partition, false);
    tasks_.erase(partition);
}

void TaskScheduler::set_active(TaskContext const& at, Kind kind, TopicPartition id, bool active)
{
    Tasks& tasks = tasks_[id];
    if (tasks.due[kind].has_value() == active)
        return;
    if (active)
        return schedule(at, kind, id, {});
    std::size_t const places =
        pools_[kind].waiting.erase({*tasks.due[kind], id}) + std::erase(pools_[kind].running, id);
    ENSURE(places == 1, "an active remote log task is either waiting or running");
    tasks.due[kind].reset();
    if (kind == copy)
        tasks.copy.cancel(at);
    else if (kind == expiration)
        tasks.expiration.cancel(at);
}

// Threads start with a small delay, so tasks that are due together can run in either order.
void TaskScheduler::schedule(TaskContext const& at, Kind kind, TopicPartition id, Duration delay)
{
    static constexpr sim::Site thread_delay("remote-log.thread-delay");
    Instant const due =
        at.env.now + delay + at.env.between(thread_delay, Duration{1}, Duration{1'000'000});
    tasks_.at(id).due[kind] = due;
    pools_[kind].waiting.emplace(due, id);
}

bool TaskScheduler::begin(TaskContext const& at, Kind kind, TopicPartition id)
{
    Partition* const partition = at.replicas.mutable_partition(id);
    if (partition == nullptr || !at.metadata.is_ready(id))
        return false;
    Tasks& tasks = tasks_.at(id);
    ENSURE(tasks.due[kind] && tasks.due[expiration].has_value() != tasks.due[follower].has_value(),
           "a partition runs the remote log tasks of either a leader or a follower");
    if (kind == copy)
        tasks.copy.begin(at, *partition);
    else if (kind == expiration)
        tasks.expiration.begin(at, *partition, tasks.copy.current_segment());
    else
        at.update_highest_remote_offset(*partition, at.remote_log(*partition).highest_offset());
    return kind != follower && resume(at, kind, id);
}

bool TaskScheduler::resume(TaskContext const& at, Kind kind, TopicPartition id)
{
    Tasks& tasks = tasks_.at(id);
    Partition* const partition = at.replicas.mutable_partition(id);
    if (partition == nullptr) {  // Its log directory has failed.
        tasks.copy.cancel(at);
        tasks.expiration.cancel(at);
        return false;
    }
    return kind == copy ? tasks.copy.poll(at, *partition, copy_resources_)
                        : tasks.expiration.poll(at, *partition);
}

void TaskScheduler::poll_pool(TaskContext const& at, Kind kind, std::int32_t threads)
{
    Pool& pool = pools_[kind];
    auto const place = [&](TopicPartition id, bool running) {
        if (running)
            pool.running.push_back(id);
        else
            schedule(at, kind, id, at.config.remote_log_manager_task_interval);
    };
    for (TopicPartition const id : std::exchange(pool.running, {}))
        place(id, resume(at, kind, id));
    while (!pool.waiting.empty() && at.reached(pool.waiting.begin()->first) &&
           std::ssize(pool.running) < threads) {
        TopicPartition const id = pool.waiting.extract(pool.waiting.begin()).value().second;
        place(id, begin(at, kind, id));
    }
    ENSURE(pool.waiting.size() + pool.running.size() <= tasks_.size(),
           "a pool has at most one task for each partition");
}

void TaskScheduler::poll(TaskContext const& at)
{
    last_poll_ = at.env.now;
    poll_pool(at, copy, at.config.remote_log_manager_copier_thread_pool_size);
    poll_pool(at, expiration, at.config.remote_log_manager_expiration_thread_pool_size);
    poll_pool(at, follower, 1);  // These tasks never block, so the pool's size has no effect.
}

CopyStatus TaskScheduler::copy_status(TopicPartition partition) const
{
    auto const found = tasks_.find(partition);
    if (found == tasks_.end() || !found->second.due[copy])
        return CopyStatus::none;
    Instant const due = *found->second.due[copy];
    if (due <= last_poll_ && pools_[copy].waiting.contains({due, partition}))
        return CopyStatus::no_thread;
    return found->second.copy.status();
}

}  // namespace odradek::kafka::tiered
