#include "model/kafka/server/kafka_server.h"

#include <utility>

#include "model/base/config/values.h"
#include "model/base/messages/any.h"
#include "model/base/process/owners.h"
#include "model/base/switches/rules/zookeeper_brokers.h"
#include "model/base/words/connection.h"

namespace odradek::kafka {

namespace {

Broker::Config with_zookeeper(Broker::Config config)
{
    config.zookeeper = true;
    return config;
}

using KafkaServerRequests = Requests<BrokerRequests, ControlRequests, ZooKeeperControllerRequests,
                                     ControllerRequests, QuorumRequests, ReadTopicConfigsRequest>;

}  // namespace

KafkaServer::KafkaServer(zookeeper::Client::Config zookeeper, KafkaController controller,
                         Broker::Config broker, std::optional<KRaftRegistration> kraft)
    : client_(std::move(zookeeper)),
      controller_(std::move(controller)),
      broker_(with_zookeeper(std::move(broker))),
      registration_(broker_.config().switches[rule::registers_over_former_session]),
      admin_(controller_.config(), controller_.version(), broker_.config().switches),
      shutdown_({.max_retries = static_cast<std::int32_t>(
                     broker_.config().broker->values().number("controlled.shutdown.max.retries")),
                 .retry_backoff = broker_.config().broker->values().time(
                     "controlled.shutdown.retry.backoff.ms")}),
      kraft_(std::move(kraft))
{
}

void KafkaServer::settle(Env const& env, Out& out)
{
    for (auto events = client_.take_events(); !events.empty(); events = client_.take_events())
        for (zookeeper::Client::Event const& event : events)
            on_zookeeper(env, event, out);
    check_startup(env);
    if (phase_ == Phase::recovering && broker_.serves()) {
        phase_ = Phase::registering;
        register_broker(env, out);
    }
    for (CreateTopicsRequest& creation : broker_.take_wanted_topics())
        if (!is_taken_over())  // After a KRaft takeover, the client must retry.
            admin_.begin(admin(env, out), std::nullopt, std::move(creation));
    report_failed_directories(env, out);
    if (kraft_)
        follow_quorum(env, out);
    if (phase_ == Phase::running && shutdown_.finished())
        broker_.stop(env, out);
    // Unlike Kafka, the port is open during the first startup, when no client has records for it.
    env.set_listening(phase_ < Phase::running ? env.incarnation == 1 : broker_.serves());
    broker_.throttle(env, out);
    if (phase_ < Phase::closing && broker_.stopped())
        close_session(env, out);
    if (phase_ == Phase::closing && client_.closed()) {
        phase_ = Phase::stopped;
        out.exit();
    }
}

void KafkaServer::on_zookeeper(Env const& env, zookeeper::Client::Event const& event, Out& out)
{
    if (event.kind == zookeeper::Client::Event::Kind::expired) {
        if (phase_ == Phase::connecting) {
            startup_ = {};
            start_up(env, out);
        } else if (phase_ >= Phase::registering && phase_ < Phase::closing) {
            register_broker(env, out);
        }
    }
    if (phase_ == Phase::connecting && startup_.on_event(env, client_, event, out))
        start_up(env, out);
    controller_.on_zookeeper(env, event, client_, out);
    if (auto const epoch = registration_.on_zookeeper(env, event, client_, out))
        on_registered(env, *epoch, out);
    if (control_task_.on_event(env, client_, event, out))
        process_control_queue(env, out);
    if (directory_report_.on_event(env, client_, event, out))
        report_failed_directories(env, out);
    if (controller_lookup_.on_event(env, client_, event, out))
        attempt_controlled_shutdown(env, out);
    configs_.on_zookeeper(env, event, client_, out);
    apply_configs(env, out);
    admin_.on_zookeeper(admin(env, out), event);
}

// -- Inputs ---------------------------------------------------------------------------------------
void KafkaServer::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    switch (owner_of(event.channel())) {
    case Owner::zookeeper_client:
        client_.on_channel(env, event, out);
        break;
    case Owner::controller:
        controller_.on_channel(env, event, client_, out);
        break;
    case Owner::quorum:
        kraft_->on_channel(env, event, out);
        break;
    case Owner::lifecycle:
        if (is_for_quorum(event))
            kraft_->on_channel(env, event, out);
        else
            shutdown_.on_channel(env, event, out);
        break;
    default:
        broker_.on_channel(env, event, out);
    }
    settle(env, out);
}

struct KafkaServer::RequestDispatcher {
    KafkaServer& server;
    Env const& env;
    RequestId request;
    Out& out;

    void operator()(BrokerRequests, Message const& message) const
    {
        server.broker_.on_request(env, request, message, out);
    }
    void operator()(ControlRequests, Message const& message) const
    {
        server.enqueue_control(env, request, message, out);
    }
    void operator()(ZooKeeperControllerRequests, Message const& message) const
    {
        server.controller_.on_request(env, request, message, server.client_, out);
    }
    void operator()(ControllerRequests, Message const& message) const
    {
        bool const writes_znodes = holds_alternative<CreateTopicsRequest>(message) ||
                                   holds_alternative<DeleteTopicsRequest>(message) ||
                                   holds_alternative<CreatePartitionsRequest>(message) ||
                                   ZkAdminManager::is_for_any_broker(message);
        if (!writes_znodes)
            server.controller_.on_request(env, request, message, server.client_, out);
        else if (!server.is_taken_over() &&
                 (server.controller_.is_active() || ZkAdminManager::is_for_any_broker(message)))
            server.admin_.begin(server.admin(env, out), request, message);
        else
            out.reply(request, ZkAdminManager::response_to(message, {Error::not_controller, {}}));
    }
    void operator()(ReadTopicConfigsRequest const& read) const
    {
        server.admin_.begin(server.admin(env, out), request, read);
    }
    // There is no metadata quorum.
    void operator()(QuorumRequests, Message const& message) const
    {
        out.note(words::NotForUs{request.client, name_of(message)});
        out.hang_up(request);
    }
};

void KafkaServer::on_request(Env const& env, RequestId request, Message const& message, Out& out)
{
    // The connection dates from the first startup, or from before the shutdown.
    if (phase_ != Phase::running || !broker_.serves())
        out.hang_up(request);
    else
        KafkaServerRequests::answer(message, RequestDispatcher{*this, env, request, out});
    settle(env, out);
}

void KafkaServer::on_timer(Env const& env, Timer which, Out& out)
{
    switch (owner_of(which)) {
    case Owner::zookeeper_client:
        client_.on_timer(env, which, out);
        break;
    case Owner::controller:
        controller_.on_timer(env, which, client_, out);
        break;
    case Owner::admin_manager:
        admin_.on_timer(admin(env, out));
        break;
    case Owner::quorum:
        kraft_->on_timer(env, which, out);
        break;
    case Owner::lifecycle:
        if (which == timer(TimerKind::controlled_shutdown))
            attempt_controlled_shutdown(env, out);
        else if (which == ZkRegistration::retry_timer)
            registration_.on_timer(env, client_, out);
        else if (!broker_.stopping())
            kraft_->on_timer(env, which, out);
        break;
    default:
        broker_.on_timer(env, which, out);
    }
    settle(env, out);
}

void KafkaServer::on_flushed(Env const& env, sim::FileId file, Out& out)
{
    if (kraft_ && kraft_->owns(file))
        kraft_->on_flushed(env, file, out);
    else
        broker_.on_flushed(env, file, out);
    settle(env, out);
}

void KafkaServer::on_read(Env const& env, sim::FileId file, Out& out)
{
    broker_.on_read(env, file, out);
    settle(env, out);
}

void KafkaServer::on_disk_error(Env const& env, sim::FileId file, sim::DiskError error, Out& out)
{
    if (kraft_ && kraft_->owns(file)) {
        kraft_->on_disk_error(env, file, error, out);
    } else {
        broker_.on_disk_error(env, file, error, out);
        broker_.go_on(env, out);
    }
    settle(env, out);
}

void KafkaServer::on_shutdown(Env const& env, Out& out)
{
    if (phase_ == Phase::running && broker_.has_kraft_controller() &&
        broker_.begin_controlled_shutdown()) {
        kraft_->begin_controlled_shutdown(env, out);
    } else if (phase_ == Phase::running && broker_.begin_controlled_shutdown()) {
        shutdown_.begin({broker_.id(), broker_.epoch()}, out);
        attempt_controlled_shutdown(env, out);
    } else {
        broker_.stop(env, out);
    }
    settle(env, out);
}

}  // namespace odradek::kafka
