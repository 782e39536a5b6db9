#include "model/kafka/broker/broker.h"

#include <utility>

#include "model/base/config/values.h"
#include "model/base/process/jvm.h"
#include "model/base/process/owners.h"
#include "model/base/switches/rules/broker.h"
#include "model/base/switches/rules/open.h"
#include "model/base/switches/rules/storage.h"
#include "model/base/words/broker.h"
#include "sim/ensure.h"

namespace odradek::kafka {

Broker::Broker(Config config)
    : config_(std::move(config)),
      replicas_(config_.id, config_.broker, config_.switches),
      producer_ids_(config_.id),
      assignments_(config_.id),
      transactions_(config_.broker->request_timeout),
      add_partitions_(config_.broker->request_timeout),
      auto_topics_(config_.broker->request_timeout),
      quotas_(config_.id, *config_.broker, config_.clients, config_.switches),
      handlers_(static_cast<std::int32_t>(config_.broker->values().number("num.io.threads"))),
      services_(config_.services),
      server_(config_.server)
{
    if (config_.zookeeper)
        auto_topics_.hand_over(true);
}

// Order as in BrokerServer.startup: the log directories are taken, the broker catches up with the
// metadata log, opens its logs and takes up its replicas. Once it is also registered, it asks to be
// unfenced and opens its ports.
bool Broker::start(Env const& env, std::optional<DirectoryId> metadata_directory, Out& out)
{
    // In ZooKeeper mode, the server adds the cluster ID once it has read it.
    replicas_.open_directories(env, out, config_.zookeeper ? "" : config_.cluster,
                               metadata_directory);
    LogDirs const& dirs = replicas_.directories();
    bool metadata_offline = false;
    for (std::uint32_t i = 0; i < dirs.all().size(); ++i)
        metadata_offline |= dirs.holds_metadata(i) && !dirs[i].online;
    if (dirs.any_online() && !metadata_offline)
        return true;
    out.note_exit_reason(metadata_offline ? words::BrokerStep::metadata_directory_unreadable
                                          : words::BrokerStep::no_directory_readable);
    out.exit();
    return false;
}

bool Broker::may_lead() const
{
    return serves() || !config_.switches[rule::leadership_awaits_registration];
}

void Broker::set_epoch(BrokerEpoch epoch)
{
    epoch_ = epoch;
    replicas_.set_broker_epoch(epoch);
}

void Broker::recover(Env const& env, Out& out)
{
    may_serve_ = true;
    recover_unregistered(env, out);
}

void Broker::recover_unregistered(Env const& env, Out& out)
{
    if (is_starting()) {
        life_ = Life::recovering;
        if (config_.zookeeper)  // With KRaft, logs are recovered under the static configuration.
            apply_broker_config(env, out);
        replicas_.begin_load(env, out);
    }
    maybe_publish_first(env, out);
}

// -- Log directories ------------------------------------------------------------------------
void Broker::send_assignments(Env const& env, Out& out)
{
    std::vector<AssignedReplica> const moved = replicas_.take_assignments();
    if (moved.empty())
        return;
    for (AssignedReplica const& replica : moved)
        assignments_.assign(replica.partition, replica.directory);
    assignments_.send(env, image_, out);
}

void Broker::look_at_directories(Out& out)
{
    if (!replicas_.any_failed_directories())
        return;
    LogDirs const& dirs = replicas_.directories();
    for (std::uint32_t const place : replicas_.take_failed_directories()) {
        if (dirs.holds_metadata(place) || !dirs.any_online()) {
            out.note_exit_reason(dirs.any_online() ? words::BrokerStep::metadata_directory_failed
                                                   : words::BrokerStep::no_directory_left);
            out.halt(jvm_halt_time);
            return;
        }
        failed_.push_back({dirs[place].id, place});
    }
}

void Broker::set_controller(Env const& env, std::optional<NodeId> controller, Out& out)
{
    replicas_.set_controller(env, controller, out);
    producer_ids_.set_controller(env, controller, out);
    auto_topics_.set_controller(env, controller, out);
    assignments_.set_controller(env, controller, image_, out);
}

void Broker::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    bool const is_timer = event.kind == ChannelEvent::Kind::timer;
    if (stopping() && is_timer)
        return;
    switch (owner_of(event.channel())) {
    case Owner::replicas:
        hand_on(replicas_, env, event, out);
        break;
    case Owner::producer_ids:
        producer_ids_.on_channel(env, event, out);
        break;
    case Owner::directories:
        assignments_.on_channel(env, event, image_, out);
        break;
    case Owner::auto_topics:
        auto_topics_.on_channel(env, event, out);
        break;
    case Owner::add_partitions:
        add_partitions_.on_channel(env, event, out);
        break;
    case Owner::transactions:
        on_transaction_channel(env, event, out);
        break;
    case Owner::tiered:
    case Owner::share:
        if (serves())
            service(owner_of(event.channel()))->on_channel(service_context(env, out), event);
        break;
    default:
        ENSURE(false, "a broker receives events only from its own channels");
    }
    settle(env, out);
    if (is_timer)
        look_at_directories(out);
}

void Broker::on_parked(Env const& env, Peer peer, std::int32_t correlation, Out& out)
{
    replicas_.on_parked(env, peer, correlation, out);
}

void Broker::on_unparked(Env const& env, RequestId request, sim::ParkedRound const& round, Out& out)
{
    replicas_.on_unparked(env, request, round, out);
}

void Broker::on_unparked(Env const& env, Peer peer, sim::ParkedRound const& round, Out& out)
{
    replicas_.on_unparked(env, peer, round, out);
}

void Broker::on_timer(Env const& env, Timer which, Out& out)
{
    Owner const owner = owner_of(which);
    if (stopping()) {
        if (!config_.switches[rule::retention_ends_before_logs] && owner == Owner::replicas) {
            replicas_.on_timer(env, which, out);
            look_at_directories(out);
        }
        return;
    }
    switch (owner) {
    case Owner::broker:
        return which == timer(TimerKind::blocked_handlers) ? resume_blocked_requests(env, out)
                                                           : on_offsets_decided(env, out);
    case Owner::directories:
        return assignments_.on_timer(env, image_, out);
    case Owner::transactions:
    case Owner::groups:
    case Owner::share_coordinator:
        on_coordinator_timer(env, which, out);
        break;
    case Owner::replicas:
        replicas_.on_timer(env, which, out);
        break;
    case Owner::tiered:
    case Owner::share:
    case Owner::moves:
        service(owner)->on_timer(service_context(env, out), which);
        break;
    default:
        ENSURE(false, "a broker receives only its own timers");
    }
    settle(env, out);
    look_at_directories(out);
}

void Broker::on_flushed(Env const& env, sim::FileId file, Out& out)
{
    replicas_.on_flushed(env, file, out);
    if (serves())
        for (auto& one : services_)
            one->on_flushed(service_context(env, out), file);
    settle(env, out);
    exit_when_closed(env, out);
}

void Broker::on_read(Env const& env, sim::FileId file, Out& out)
{
    replicas_.on_read(env, file, out);
    if (serves())
        for (auto& one : services_)
            one->on_read(service_context(env, out), file);
    settle(env, out);
    maybe_publish_first(env, out);
}

// The directory of that file is offline for the rest of this life; the process goes on with the
// others (KIP-112).
void Broker::on_disk_error(Env const& env, sim::FileId file, sim::DiskError error, Out& out)
{
    std::string const& path = env.disk->path(file);
    out.note(words::DiskFailed{path, sim::to_string(error)});
    // KAFKA-13773: an exception that nobody has caught ends in the orderly shutdown.
    if (!is_starting() && !stopping() && !config_.switches[rule::load_error_is_of_directory] &&
        replicas_.loading(env)) {
        out.note(words::BrokerStep::error_while_loading);
        stop(env, out);
        return;
    }
    if (auto const directory = replicas_.directories().of(path)) {
        replicas_.on_disk_error(env, *directory, file, error, out);
        look_at_directories(out);
    } else {
        out.note_exit_reason(words::BrokerStep::metadata_directory_failed);
        out.halt(jvm_halt_time);
    }
}

void Broker::go_on(Env const& env, Out& out)
{
    settle_services(env, out);
    maybe_publish_first(env, out);
    exit_when_closed(env, out);
}

bool Broker::begin_controlled_shutdown()
{
    if (config_.broker->controlled_shutdown_enable)
        replicas_.set_shutting_down();
    if (config_.zookeeper)
        replicas_.follow_nobody_anew();
    return config_.broker->controlled_shutdown_enable;
}

void Broker::stop(Env const& env, Out& out)
{
    if (stopping())
        return;
    // SocketServer.stopProcessingRequests precedes all waits for the disk.
    out.close_connections();
    if (serves())
        for (auto& one : services_)
            one->on_stop(service_context(env, out));
    life_ = Life::stopping;
    replicas_.on_shutdown(env, out);
    // Before KAFKA-10723 nobody waited for what was still being closed.
    if (!config_.switches[rule::clean_marker_needs_flushed_logs]) {
        replicas_.write_clean_shutdown(env, out);
        life_ = Life::stopped;
        return;
    }
    exit_when_closed(env, out);
}

void Broker::exit_when_closed(Env const& env, Out& out)
{
    if (life_ != Life::stopping || !replicas_.closed())
        return;
    out.note(words::BrokerStep::logs_closed);
    replicas_.write_clean_shutdown(env, out);
    life_ = Life::stopped;
}

}  // namespace odradek::kafka
