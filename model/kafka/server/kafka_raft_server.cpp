#include "model/kafka/server/kafka_raft_server.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "model/base/messages/any.h"
#include "model/base/process/owners.h"
#include "model/base/switches/rules/changes.h"
#include "model/base/switches/rules/open.h"
#include "model/base/words/broker.h"
#include "model/base/words/connection.h"
#include "model/base/words/quorum.h"
#include "model/kafka/metadata/image_snapshot.h"
#include "model/kafka/metadata/supported_features.h"
#include "sim/ensure.h"

namespace odradek::kafka {

BrokerLifecycle::Config lifecycle_config(Broker::Config const& config)
{
    BrokerLifecycle::Config lifecycle;
    lifecycle.broker = config.id;
    lifecycle.rack = config.rack;
    lifecycle.heartbeat_interval = config.broker->broker_heartbeat_interval;
    lifecycle.session_timeout = config.broker->broker_session_timeout;
    lifecycle.features = supported_features(config.version);
    lifecycle.log_dir_failure_timeout = config.broker->log_dir_failure_timeout;
    lifecycle.initial_registration_timeout = config.broker->initial_broker_registration_timeout;
    lifecycle.registers_again = config.switches[rule::stale_epoch_registers_again];
    lifecycle.backs_off = !config.switches[rule::heartbeat_interval_after_failure];
    return lifecycle;
}

KafkaRaftServer::KafkaRaftServer(RaftClient raft, std::optional<Controller> controller,
                                 std::optional<Broker> broker,
                                 std::optional<KRaftMigrationDriver> migration)
    : raft_(std::move(raft)),
      loader_(controller ? controller->config().min_insync_replicas : 1),
      controller_(std::move(controller)),
      broker_(std::move(broker)),
      migration_(std::move(migration))
{
    ENSURE(controller_ || broker_, "a server is a controller, a broker or both");
    ENSURE(controller_ || !migration_, "the migration driver runs on a controller");
    if (broker_)
        lifecycle_.emplace(lifecycle_config(broker_->config()));
}

std::tuple<Broker const*, BrokerLifecycle const*, Controller const*, RaftClient const*,
           KRaftMigrationDriver const*>
KafkaRaftServer::parts() const
{
    return {broker_ ? &*broker_ : nullptr, lifecycle_ ? &*lifecycle_ : nullptr,
            controller_ ? &*controller_ : nullptr, &raft_, migration_ ? &*migration_ : nullptr};
}

// After the quorum has lost committed records, a new leader can reuse their epoch and offsets. Its
// later records then need not fit this node's image, which is fatal (KAFKA-14275).
// Unlike Kafka: a node that is only a broker exits too, instead of skipping the record.
static bool replay_committed(RaftCommitted const& committed, MetadataLoader& loader, Out& out)
{
    try {
        loader.apply(committed.batch, committed.leads, out);
        return true;
    } catch (sim::BrokenLaw const&) {
        out.note_exit_reason(words::MetadataLogUnusable{"a record contradicts its metadata"});
        return false;
    }
}

void KafkaRaftServer::settle(Env const& env, Out& out)
{
    look_at_broker(env, out);
    for (;;) {
        if (migration_)
            if (auto copied = migration_->take_copied(); copied && controller_->is_active())
                migration_->on_copy_appended(controller_->take_over(env, std::move(*copied), out));
        if (controller_)
            for (BatchRef const& batch : controller_->take_appended())
                raft_.append(env, batch, out);  // Deposed meanwhile: it hears of that next.
        if (!raft_.has_events())
            break;
        raft_.take_events(events_);
        for (RaftEvent const& event : events_)
            if (auto const* committed = std::get_if<RaftCommitted>(&event); committed == nullptr)
                take(env, event, out);
            else if (!replay_committed(*committed, loader_, out))
                return out.exit();
        // The two lists take turns, and neither keeps the room that it took to catch up.
        if (constexpr std::size_t usual = 64; events_.capacity() > usual)
            events_ = std::vector<RaftEvent>();
        publish(env, out);
    }
    // RaftControllerNodeProvider: whoever the quorum has for its leader, claimed or not.
    if (broker_ && leader_ != raft_.leader_node()) {
        leader_ = raft_.leader_node();
        lifecycle_->set_controller(env, leader_, applied(), out);
        broker_->set_controller(env, leader_, out);
    }
    if (broker_)
        end_turn_of_broker(env, out);
    if (over_)
        out.exit();
}

void KafkaRaftServer::settle_broker(Env const& env, Out& out)
{
    look_at_broker(env, out);
    end_turn_of_broker(env, out);
    if (over_)
        out.exit();
}

void KafkaRaftServer::end_turn_of_broker(Env const& env, Out& out)
{
    if (broker_->stopped() && !stopping_)
        stop_raft(env, out);
    broker_->throttle(env, out);
}

void KafkaRaftServer::take(Env const& env, RaftEvent const& event, Out& out)
{
    if (auto const* loaded = std::get_if<RaftSnapshotLoaded>(&event)) {
        auto const& contents = static_cast<ImageSnapshot const&>(*loaded->snapshot->contents);
        loader_.load(contents.image());
    } else if (auto const* claimed = std::get_if<RaftClaimed>(&event)) {
        publish(env, out);
        if (controller_)
            controller_->on_claimed(env, claimed->epoch, loader_.committed(), out);
        if (migration_)
            migration_->on_leadership(env, claimed->epoch, out);
    } else if (std::holds_alternative<RaftResigned>(event)) {
        publish(env, out);  // Whoever waits for what was committed before is answered.
        if (controller_ && controller_->is_active())
            controller_->on_resigned(env, out);
        if (migration_)
            migration_->on_leadership(env, std::nullopt, out);
    } else if (auto const* appended = std::get_if<RaftAppended>(&event)) {
        if (controller_ && controller_->is_active())
            controller_->on_appended_by_quorum(appended->batch);
    } else if (std::holds_alternative<RaftSnapshotDue>(event)) {
        snapshot_due_ = true;
    } else if (std::holds_alternative<RaftShutDown>(event)) {
        over_ = true;
    }
}

// What came together is told at once (MetadataLoader, BrokerMetadataPublisher, SnapshotGenerator).
void KafkaRaftServer::publish(Env const& env, Out& out)
{
    std::optional<MetadataDelta> const delta = loader_.take_delta();
    // Who asks for a registration is not told to wait for the end of a transaction.
    if (controller_ && (delta || loader_.in_transaction()))
        controller_->on_committed(env, loader_.committed(), out);
    if (delta) {
        if (migration_)
            migration_->on_metadata(env, loader_.image(), *delta, out);
        if (broker_)
            broker_->on_metadata(env, loader_.image(), *delta, out);
        look_at_broker(env, out);
    }
    if (migration_)
        migration_->on_committed(env, loader_.committed().end_offset(), out);
    if (std::exchange(snapshot_due_, false))
        raft_.create_snapshot(env, {loader_.image().last_epoch(), loader_.image().end_offset()},
                              sim::share<ImageSnapshot>(loader_.image()), out);
}

// Unlike Kafka, whose controllers register and say whether they know of the migration.
bool KafkaRaftServer::voters_follow(Env const& env)
{
    if (!raft_.is_leader())
        return false;
    DescribeQuorumResponse const quorum = raft_.describe(env);
    return std::all_of(quorum.voters.begin(), quorum.voters.end(),
                       [](QuorumReplicaState const& voter) { return voter.log_end > Offset{0}; });
}

// A leader names its successors before it goes; an observer just goes.
void KafkaRaftServer::stop_raft(Env const& env, Out& out)
{
    stopping_ = true;
    if (migration_)
        migration_->close(env, out);
    if (!controller_) {
        over_ = true;
        return;
    }
    raft_.shutdown(env, out);
    settle(env, out);
}

// -- The broker and its standing with the controller ----------------------------------------
void KafkaRaftServer::proceed(Env const& env, BrokerLifecycle::Progress const& progress, Out& out)
{
    if (progress.registered)
        broker_->set_epoch(lifecycle_->broker_epoch());
    if (progress.caught_up)
        broker_->recover(env, out);
    look_at_broker(env, out);
    if (progress.shutdown_granted)
        broker_->stop(env, out);
    else if (progress.must_stop)
        shut_down_broker(env, out);
}

// BrokerServer.shutdown
void KafkaRaftServer::shut_down_broker(Env const& env, Out& out)
{
    if (broker_->begin_controlled_shutdown())
        proceed(env, lifecycle_->begin_controlled_shutdown(env, out), out);
    else
        broker_->stop(env, out);
}

// The channels that connect to controller.listener.names, one bit each.
static constexpr std::uint32_t controller_port_channels()
{
    std::uint32_t bits = 0;
    for (Channel const channel :
         {Channel::quorum, Channel::lifecycle, Channel::alter_partition, Channel::producer_ids,
          Channel::directories, Channel::auto_topics, Channel::forwarding, Channel::admin})
        bits |= 1U << static_cast<unsigned>(channel);
    return bits;
}

void KafkaRaftServer::look_at_broker(Env const& env, Out& out)
{
    if (!broker_)
        return;
    // Unlike Kafka, the port is open during the first startup, when no client has records for it.
    if (!broker_->serves() && (ready_ || env.incarnation > 1))
        env.set_listening(false, controller_ ? controller_port_channels() : 0);
    // MetadataLoader publishes once it has reached the high watermark, with or without a
    // registration. That only matters if registering takes more than a moment.
    if (broker_->is_starting() && lifecycle_->has_failed_to_register() &&
        raft_.high_watermark() > Offset{0} && applied() + 1 >= raft_.high_watermark()) {
        out.note(words::BrokerStep::recovers_unregistered);
        broker_->recover_unregistered(env, out);
    }
    for (Broker::FailedDirectory const& failed : broker_->take_failed_directories())
        lifecycle_->on_log_dir_failed(failed.id, failed.place, out);
    if (BrokerConfig const& config = *broker_->config().broker;
        (!config.cordoned_log_dirs.empty() || lifecycle_->any_cordoned()) && broker_->serves())
        lifecycle_->set_cordoned(broker_->replicas().directories().cordoned_ids(config), out);
    if (!ready_ && broker_->serves()) {
        ready_ = true;
        env.set_listening(true);
        lifecycle_->set_ready_to_unfence(env, out);
        // Kafka reports changed log directories when it publishes its metadata, at least one
        // heartbeat earlier. Here both happen at once, so the report gets that head start.
        constexpr Duration head_start{10'000'000};
        if (broker_->directory_assignments().waiting() != 0)
            out.arm(timer(TimerKind::broker_heartbeat), head_start);
    }
}

// -- Inputs ---------------------------------------------------------------------------------
// A broker catches up with the metadata log before it reads its logs.
void KafkaRaftServer::on_start(Env const& env, Out& out)
{
    raft_.start(env, out);
    if (migration_)
        migration_->start(env, out);
    if (broker_ && broker_->start(env, raft_.directory(), out)) {
        LogDirs const& dirs = broker_->replicas().directories();
        lifecycle_->set_log_dirs(dirs.online_ids());
        lifecycle_->start(env, dirs.previous_broker_epoch(env), out);
    }
    settle(env, out);
}

void KafkaRaftServer::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    switch (owner_of(event.channel())) {
    case Owner::quorum:
        hand_on(raft_, env, event, out);
        break;
    case Owner::lifecycle:
        if (event.kind != ChannelEvent::Kind::timer || !broker_->stopping())
            proceed(env, lifecycle_->on_channel(env, event, applied(), out), out);
        break;
    case Owner::zookeeper_client:
    case Owner::controller:
        migration_->on_channel(env, event, out);
        break;
    default:
        broker_->on_channel(env, event, out);
        return settle_broker(env, out);
    }
    settle(env, out);
}

// A broker that was in ZooKeeper mode a moment ago is still told what such a one is told (KIP-866).
using ExpectedRequests = Requests<BrokerRequests, ControllerRequests, QuorumRequests,
                                  ControlRequests, ZooKeeperControllerRequests>;

struct KafkaRaftServer::Answers {
    KafkaRaftServer& server;
    Env const& env;
    RequestId request;
    Out& out;

    void operator()(QuorumRequests, Message const& message) const
    {
        server.raft_.on_request(env, request, message, out);
        server.settle(env, out);
    }
    void operator()(ControllerRequests, Message const& message) const
    {
        if (!server.controller_)
            return refuse(message);
        server.controller_->set_kraft_version(server.raft_.kraft_version());
        server.controller_->on_request(env, request, message, out);
        if (server.controller_->take_failure())
            server.raft_.resign(env, server.controller_->epoch(),
                                "a controller event failed with an unexpected exception", out);
        server.settle(env, out);
    }
    void operator()(BrokerRequests, Message const& message) const
    {
        if (auto const* fetch = get_if<FetchRequest>(&message);
            fetch != nullptr && RaftClient::serves(*fetch))
            return (*this)(QuorumRequests{}, message);
        if (!server.broker_)
            return refuse(message);
        server.broker_->on_request(env, request, message, out);
        server.settle_broker(env, out);
    }
    void operator()(ControlRequests, Message const& message) const { refuse(message); }
    void operator()(ZooKeeperControllerRequests, Message const& message) const { refuse(message); }
    void refuse(Message const& message) const
    {
        out.note(words::NotForUs{request.client, name_of(message)});
        out.hang_up(request);
        server.settle(env, out);
    }
};

void KafkaRaftServer::on_request(Env const& env, RequestId request, Message const& message,
                                 Out& out)
{
    ExpectedRequests::answer(message, Answers{*this, env, request, out});
}

void KafkaRaftServer::on_timer(Env const& env, Timer which, Out& out)
{
    switch (owner_of(which)) {
    case Owner::quorum:
        raft_.on_timer(env, which, out);
        break;
    case Owner::controller:
        controller_->on_timer(env, which, out);
        break;
    case Owner::lifecycle:
        if (!broker_->stopping())
            proceed(env, lifecycle_->on_timer(env, which, applied(), out), out);
        break;
    case Owner::zookeeper_client:
    case Owner::migration:
        if (migration_->state() == KRaftMigrationDriver::State::wait_for_controller_quorum)
            migration_->set_quorum_ready(voters_follow(env));
        migration_->on_timer(env, which, out);
        break;
    default:
        broker_->on_timer(env, which, out);
        return settle_broker(env, out);
    }
    settle(env, out);
}

void KafkaRaftServer::on_flushed(Env const& env, sim::FileId file, Out& out)
{
    if (raft_.owns(file)) {
        raft_.on_flushed(env, file, out);
    } else if (broker_) {
        broker_->on_flushed(env, file, out);
    }
    settle(env, out);
}

void KafkaRaftServer::on_read(Env const& env, sim::FileId file, Out& out)
{
    if (broker_)
        broker_->on_read(env, file, out);
    settle(env, out);
}

void KafkaRaftServer::on_disk_error(Env const& env, sim::FileId file, sim::DiskError error,
                                    Out& out)
{
    if (raft_.owns(file) || !broker_) {
        raft_.on_disk_error(env, file, error, out);
    } else {
        broker_->on_disk_error(env, file, error, out);
        look_at_broker(env, out);
        broker_->go_on(env, out);
    }
    settle(env, out);
}

// KafkaRaftServer.shutdown: the broker first, then the controller with the log they share.
void KafkaRaftServer::on_shutdown(Env const& env, Out& out)
{
    if (!broker_ && !stopping_)
        return stop_raft(env, out);
    if (broker_)
        shut_down_broker(env, out);
    settle(env, out);
}

}  // namespace odradek::kafka
