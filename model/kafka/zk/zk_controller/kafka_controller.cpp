#include "model/kafka/zk/zk_controller/kafka_controller.h"

#include <string>
#include <utility>

#include "model/base/switches/rules/zk_controller.h"
#include "model/base/words/zk_controller.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zk_controller/broker_changes.h"
#include "model/kafka/zk/zk_controller/controller_election.h"
#include "model/kafka/zk/zk_controller/controller_failover.h"
#include "model/kafka/zk/zk_controller/controller_requests.h"
#include "model/kafka/zk/zk_controller/leader_balance.h"
#include "model/kafka/zk/zk_controller/topic_changes.h"
#include "model/kafka/zk/zk_controller/topic_deletion_manager.h"

namespace odradek::kafka {

namespace {

namespace event = controller_event;

// Dispatches an event. An inactive controller only takes part in elections and rejects requests.
struct ControllerEventDispatcher {
    ControllerThread& thread;

    void operator()(event::Startup const&) const { take_part_in_elections(thread); }
    void operator()(event::ControllerChange const&) const { maybe_resign(thread); }
    void operator()(event::Reelect const&) const
    {
        maybe_resign(thread);
        elect_controller(thread);
    }
    void operator()(event::Request const& current) const { on_controller_request(thread, current); }
    template <class Other>
    void operator()(Other const& current) const
    {
        if (thread.is_active())
            handle(current);
    }

private:
    void handle(event::Failover const& current) const { fail_over(thread, current.step); }
    void handle(event::BrokerChange const&) const { on_broker_change(thread); }
    void handle(event::TopicChange const&) const { on_topic_change(thread); }
    void handle(event::PartitionModifications const& current) const
    {
        on_partition_modifications(thread, current.topic);
    }
    void handle(event::TopicDeletion const&) const
    {
        TopicDeletionManager(thread).on_topic_deletion();
    }
    void handle(event::CompleteDeleteTopic const& current) const
    {
        TopicDeletionManager(thread).complete_delete(current.topic);
    }
    void handle(event::LogDirEventNotification const&) const { on_log_dir_event(thread); }
    void handle(event::AutoPreferredReplicaLeaderElection const&) const { balance_leaders(thread); }
    void handle(event::UncleanLeaderElectionEnable const& current) const
    {
        on_unclean_enabled(thread, current.topic);
    }
    void handle(event::LeaderAndIsrResponseReceived const& current) const
    {
        on_leader_and_isr_response(thread, current);
    }
    void handle(event::TopicDeletionStopReplicaResponseReceived const& current) const
    {
        TopicDeletionManager(thread).on_stop_replica_response(current);
    }
};

// Fails the current request if it has an error response, and otherwise checks whether to resign.
void on_controller_moved(ControllerThread& thread, ControllerEvent const& current)
{
    thread.note(words::ControllerFenced{thread.context.epoch});
    if (auto const* request = std::get_if<event::Request>(&current);
        request != nullptr && !thread.replied())
        if (auto response = interruption_response(request->message, Interrupted::by_fencing))
            return thread.reply(request->request, std::move(*response));
    maybe_resign(thread);
}

}  // namespace

KafkaController::KafkaController(BrokerId id, ControllerConfig config, KafkaVersion version,
                                 ProtocolSwitches switches)
    : identity_{id, std::move(config), version, switches}
{
}

void KafkaController::start(Env const& env, BrokerEpoch, zookeeper::Client& client, Out& out)
{
    has_session_ = true;
    if (std::exchange(had_session_, true))
        enqueue(env, event::Reelect{}, client, out);
    else
        enqueue(env, event::Startup{}, client, out);
}

void KafkaController::on_zookeeper(Env const& env, zookeeper::Client::Event const& notification,
                                   zookeeper::Client& client, Out& out)
{
    using Kind = zookeeper::Client::Event::Kind;
    if (notification.kind == Kind::expired)
        return deactivate(true, out);
    if (!has_session_)
        return;
    if (notification.kind == Kind::watch_fired)
        if (std::optional<ControllerEvent> triggered = event_of(notification.watch))
            return enqueue(env, std::move(*triggered), client, out);
    // The `expired` event deals with the requests of an expired session.
    if (notification.kind == Kind::response &&
        notification.response.code == zookeeper::Code::session_expired)
        return;
    if (task_.on_event(env, client, notification, out))
        process_queue(env, client, out);
}

bool KafkaController::has_taken_over() const
{
    return is_active() &&
           (queue_.empty() || !std::holds_alternative<event::Failover>(queue_.front()));
}

std::optional<ControllerEvent> KafkaController::event_of(zookeeper::WatcherEvent const& watch) const
{
    std::string const& path = watch.path;
    if (path == ControllerZNode::path()) {
        if (watch.change == zookeeper::Change::deleted)
            return event::Reelect{};
        return event::ControllerChange{};
    }
    if (watch.change == zookeeper::Change::data_changed) {
        std::string const topics = TopicZNode::parent() + '/';
        if (path.starts_with(topics))
            return event::PartitionModifications{path.substr(topics.size())};
        return std::nullopt;
    }
    if (watch.change != zookeeper::Change::children_changed)
        return std::nullopt;
    if (path == BrokerIdZNode::parent())
        return event::BrokerChange{};
    if (path == TopicZNode::parent())
        return event::TopicChange{};
    if (path == DeleteTopicZNode::parent())
        return event::TopicDeletion{};
    if (path == LogDirEventZNode::parent())
        return event::LogDirEventNotification{};
    return std::nullopt;
}

void KafkaController::on_request(Env const& env, RequestId request, Message const& message,
                                 zookeeper::Client& client, Out& out)
{
    enqueue(env, event::Request{request, message}, client, out);
}

void KafkaController::on_channel(Env const& env, ChannelEvent const& channel_event,
                                 zookeeper::Client& client, Out& out)
{
    if (std::optional<ControllerEvent> triggered = channels_.on_channel(env, channel_event, out))
        enqueue(env, std::move(*triggered), client, out);
}

void KafkaController::on_timer(Env const& env, Timer, zookeeper::Client& client, Out& out)
{
    enqueue(env, event::AutoPreferredReplicaLeaderElection{}, client, out);
}

void KafkaController::on_unclean_election_enabled(Env const& env, std::string_view topic,
                                                  zookeeper::Client& client, Out& out)
{
    if (is_active())
        enqueue(env, event::UncleanLeaderElectionEnable{std::string(topic)}, client, out);
}

void KafkaController::set_unclean_default(Env const& env, bool enabled, zookeeper::Client& client,
                                          Out& out)
{
    bool const was_enabled = std::exchange(unclean_default_, enabled);
    if (enabled && !was_enabled)
        on_unclean_election_enabled(env, "", client, out);
}

void KafkaController::shut_down(Env const&, zookeeper::Client&, Out& out)
{
    deactivate(false, out);
}

void KafkaController::enqueue(Env const& env, ControllerEvent event, zookeeper::Client& client,
                              Out& out)
{
    if (queue_.empty())
        identity_.config.unclean_leader_election_enable = unclean_default_;
    queue_.push_back(std::move(event));
    if (!task_.waits_for_responses())
        process_queue(env, client, out);
}

void KafkaController::process_queue(Env const& env, zookeeper::Client& client, Out& out)
{
    while (!queue_.empty()) {
        ControllerContext next;
        std::optional<ControllerEvent> follow_up;
        bool const done = task_.run(env, client, out, [&](zookeeper::ResumableTask& zk) {
            next = context_;
            ControllerThread thread(env, identity_, next, zk, channels_, queue_, has_replied_, out);
            try {
                std::visit(ControllerEventDispatcher{thread}, queue_.front());
            } catch (ControllerMoved const&) {
                thread.take_next();
                on_controller_moved(thread, queue_.front());
            }
            follow_up = thread.take_next();
        });
        if (!done)
            return;
        context_ = std::move(next);
        queue_.pop_front();
        identity_.config.unclean_leader_election_enable = unclean_default_;
        if (follow_up)
            queue_.push_front(std::move(*follow_up));
    }
}

void KafkaController::deactivate(bool session_expired, Out& out)
{
    has_session_ = false;
    bool is_first = true;
    for (ControllerEvent const& queued : std::exchange(queue_, {})) {
        auto const* request = std::get_if<event::Request>(&queued);
        if (request != nullptr && !(is_first && has_replied_))
            if (auto response =
                    interruption_response(request->message, is_first ? Interrupted::by_expiry
                                                                     : Interrupted::while_queued))
                out.reply(request->request, std::move(*response));
        is_first = false;
    }
    task_ = {};
    if (is_active()) {
        using Because = words::ControllerDeposed::Because;
        out.note(words::ControllerDeposed{
            context_.epoch, session_expired ? Because::session_over : Because::shutting_down});
        out.cancel(leader_balance_timer);
    }
    channels_.shut_down(out);
    context_ = context_.after_resignation(identity_.switches[rule::former_reassignments_forgotten]);
}

}  // namespace odradek::kafka
