// A topic is deleted when all its replicas are: each is stopped, then deleted, and confirms it.
// What is away or being moved halts that until it is there again, and the name stays taken. Source:
// TopicDeletionManager.
#pragma once

#include <set>
#include <vector>

#include "model/kafka/zk/zk_controller/controller_thread.h"

namespace odradek::kafka {

class TopicDeletionManager {
public:
    using Replica = ControllerContext::Replica;

    explicit TopicDeletionManager(ControllerThread& thread) : thread_(thread) {}

    // What a new controller finds asked for; resume() begins with it.
    void load();
    // /admin/delete_topics has changed.
    void on_topic_deletion();
    void on_stop_replica_response(
        controller_event::TopicDeletionStopReplicaResponseReceived const& event);
    void complete_delete(TopicId topic);

    void resume();
    // What halted them is over.
    void resume(std::set<TopicId> const& topics);
    // These replicas cannot be deleted now.
    void fail(std::vector<Replica> const& replicas);
    void halt_for_reassignment(TopicId topic);

private:
    void halt(TopicId topic);
    void begin(std::set<TopicId> const& topics);
    void delete_replicas(std::set<TopicId> const& topics);

    ControllerThread& thread_;
};

}  // namespace odradek::kafka
