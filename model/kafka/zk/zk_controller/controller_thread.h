// The controller thread during one event. The event's handler is replayed after each ZooKeeper
// response (model/kafka/zk/zookeeper/resumable_task.h). It therefore changes a copy of the
// controller's state, and emits requests, responses, observations and trace notes through this
// class, which suppresses them during a replay.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <utility>

#include "model/base/config/server_config.h"
#include "model/base/observations/observation.h"
#include "model/base/process/out.h"
#include "model/base/switches/switches.h"
#include "model/base/versions/version.h"
#include "model/base/words/partition.h"
#include "model/kafka/zk/zk_controller/controller_channel_manager.h"
#include "model/kafka/zk/zk_controller/controller_context.h"
#include "model/kafka/zk/zk_controller/controller_event.h"
#include "model/kafka/zk/zookeeper/resumable_task.h"

namespace odradek::kafka {

// Thrown if ZooKeeper rejects a deposed controller's write (ControllerMovedException).
struct ControllerMoved {};

struct ControllerIdentity {
    BrokerId id;
    ControllerConfig config;
    KafkaVersion version;
    ProtocolSwitches switches;
};

class ControllerThread {
public:
    ControllerThread(Env const& environment, ControllerIdentity const& self,
                     ControllerContext& state, zookeeper::ResumableTask& task,
                     ControllerChannelManager& brokers, std::deque<ControllerEvent>& queue,
                     bool& replied, Out& out)
        : env(environment),
          identity(self),
          context(state),
          zk(task),
          channels_(brokers),
          queue_(queue),
          replied_(replied),
          out_(out)
    {
        replied_ = false;
    }

    Env const& env;
    ControllerIdentity const& identity;
    ControllerContext& context;
    zookeeper::ResumableTask& zk;

    // -- Effects, which are suppressed during a replay --------------------------------------------
    template <class Event>
    void note(Event const& event)
    {
        if (zk.is_new())
            out_.note(event);
    }
    bool is_tracing() const { return zk.is_new() && out_.listening(); }
    void observe(Observation observation)
    {
        if (zk.is_new())
            out_.observe(std::move(observation));
    }
    bool replied() const { return replied_; }
    void reply(RequestId request, Message response)
    {
        replied_ = true;
        if (zk.is_new())
            out_.reply(request, std::move(response));
    }
    // Responds after this broker's metadata cache has received the change (DelayedElectLeader).
    void reply_after_metadata_update(RequestId request, Message response)
    {
        replied_ = true;
        if (zk.is_new())
            channels_.reply_after(identity.id, request, std::move(response), out_);
    }
    void enqueue(ControllerEvent event)
    {
        if (zk.is_new())
            queue_.push_back(std::move(event));
    }
    void arm(Timer timer, Duration delay)
    {
        if (zk.is_new())
            out_.arm(timer, delay);
    }
    void cancel(Timer timer)
    {
        if (zk.is_new())
            out_.cancel(timer);
    }
    void close_channels()
    {
        if (zk.is_new())
            channels_.shut_down(out_);
    }
    void add_channel(BrokerId broker, NodeId node)
    {
        if (zk.is_new())
            channels_.add_broker(broker, node);
    }
    void remove_channel(BrokerId broker)
    {
        if (zk.is_new())
            channels_.remove_broker(broker, out_);
    }
    void send(BrokerId broker, Message request)
    {
        if (zk.is_new())
            channels_.send(env, broker, std::move(request), out_);
    }

    // Schedules an event directly after this one, to split long work into separately saved steps.
    void schedule_next(ControllerEvent event) { next_ = std::move(event); }
    std::optional<ControllerEvent> take_next() { return std::exchange(next_, {}); }

    bool is_active() const { return context.controller == identity.id; }

    // -- State changes that checkers observe ------------------------------------------------------
    // Records a partition state that was written to or read from ZooKeeper.
    void put_leadership(TopicPartition partition, LeaderAndIsr const& state);
    void put_broker(BrokerRegistration broker);
    void remove_broker(BrokerId broker);
    void observe_broker_lost(BrokerId broker);
    words::Partition trace_name(TopicPartition partition) const;  // Valid while the topic exists.

private:
    ControllerChannelManager& channels_;
    std::deque<ControllerEvent>& queue_;
    bool& replied_;
    Out& out_;
    std::optional<ControllerEvent> next_;
};

}  // namespace odradek::kafka
