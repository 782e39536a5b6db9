#include "model/kafka/zk/migration/kraft_migration_driver.h"

#include <algorithm>
#include <set>
#include <utility>

#include "model/base/process/owners.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/migration.h"
#include "model/base/switches/rules/open.h"
#include "model/kafka/zk/migration/migration_zk_writer.h"

namespace odradek::kafka {

namespace {

constexpr Timer next_poll = timer(TimerKind::migration);
constexpr Duration initial_poll_delay{100'000'000};
constexpr Duration max_poll_delay{60'000'000'000};

Duration poll_delay(int polls)
{
    Duration delay = initial_poll_delay;
    for (int i = 0; i < polls && delay < max_poll_delay; ++i)
        delay = delay * 2;
    return std::min(delay, max_poll_delay);
}

// Whether a KRaft controller owns /controller. If so, all voters were ready at the takeover, and
// they remain ready in Kafka, which stores their registrations.
bool was_taken_over(MigrationZkClient& zk)
{
    zookeeper::Result const& found = zk.read(ControllerZNode::path());
    return found.code == zookeeper::Code::ok &&
           read<ControllerZNode>(found.data).kraft_controller_epoch != no_epoch;
}

}  // namespace

KRaftMigrationDriver::KRaftMigrationDriver(BrokerId controller, zookeeper::Client::Config zookeeper,
                                           ProtocolSwitches const& switches)
    : controller_(controller),
      switches_(switches),
      client_(std::move(zookeeper)),
      propagator_(controller, switches)
{
    leadership_.controller = controller;
}

// -- Inputs ---------------------------------------------------------------------------------------

void KRaftMigrationDriver::start(Env const& env, Out& out)
{
    client_.start(env, out);
    enqueue(env, {}, out);
    process_zookeeper_events(env, out);
}

void KRaftMigrationDriver::on_leadership(Env const& env, std::optional<Epoch> leader_epoch,
                                         Out& out)
{
    if (state_ == State::uninitialized && !switches_[rule::early_leadership_counts])
        return;  // The leadership is lost: initialization ends in the inactive state.
    // This node can no longer commit the copy in progress, which ends the process.
    if (!leader_epoch && copy_.is_open())
        return interrupt(words::MigrationInterrupted::Why::deposed, out);
    enqueue(env, {.kind = Event::Kind::leadership, .leader_epoch = leader_epoch}, out);
}

void KRaftMigrationDriver::on_metadata(Env const& env, MetadataImage const& image,
                                       MetadataDelta const& delta, Out& out)
{
    enqueue(env, {.kind = Event::Kind::metadata, .image = image, .delta = delta}, out);
}

void KRaftMigrationDriver::on_committed(Env const& env, Offset end, Out& out)
{
    if (copy_.on_committed(end))
        wake(env, out);
}

void KRaftMigrationDriver::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    if (event.channel() == Channel::control)
        propagator_.on_channel(env, event, out);
    else
        client_.on_channel(env, event, out);
    process_zookeeper_events(env, out);
}

void KRaftMigrationDriver::on_timer(Env const& env, Timer which, Out& out)
{
    if (owner_of(which) == Owner::zookeeper_client)
        client_.on_timer(env, which, out);
    else
        wake(env, out);
    process_zookeeper_events(env, out);
}

void KRaftMigrationDriver::close(Env const& env, Out& out)
{
    queue_.clear();
    task_ = {};
    propagator_.clear(out);
    out.cancel(next_poll);
    client_.close(env, out);
}

void KRaftMigrationDriver::process_zookeeper_events(Env const& env, Out& out)
{
    for (auto events = client_.take_events(); !events.empty(); events = client_.take_events())
        for (zookeeper::Client::Event const& event : events)
            if (task_.on_event(env, client_, event, out))
                process_queue(env, out);
}

void KRaftMigrationDriver::enqueue(Env const& env, Event event, Out& out)
{
    queue_.push_back(std::move(event));
    if (!task_.waits_for_responses())
        process_queue(env, out);
}

void KRaftMigrationDriver::wake(Env const& env, Out& out)
{
    bool const will_poll = std::any_of(queue_.begin(), queue_.end(), [](Event const& event) {
        return event.kind == Event::Kind::poll;
    });
    if (!will_poll)
        enqueue(env, {}, out);
}

// -- The queue ------------------------------------------------------------------------------------

void KRaftMigrationDriver::process_queue(Env const& env, Out& out)
{
    while (!queue_.empty()) {
        Outcome outcome;
        try {
            bool const done = task_.run(env, client_, out, [&](zookeeper::ResumableTask& task) {
                outcome = {state_, leadership_};
                process_event(env, queue_.front(), task, outcome, out);
            });
            if (!done)
                return;
        } catch (MigrationFenced const&) {
            interrupt(words::MigrationInterrupted::Why::refused, out);
            continue;
        } catch (MigrationSessionExpired const&) {
            interrupt(words::MigrationInterrupted::Why::session_over, out);
            continue;
        }
        leadership_ = outcome.leadership;
        Event const event = std::move(queue_.front());
        queue_.pop_front();
        if (event.kind == Event::Kind::metadata)
            image_ = event.image;
        if (event.kind == Event::Kind::poll)
            out.arm(next_poll, poll_delay(polls_++));
        enter(outcome.next, out);
    }
}

void KRaftMigrationDriver::enter(State next, Out& out)
{
    if (next == state_)
        return;
    out.note(words::MigrationEnters{state_, next});
    state_ = next;
    polls_ = 0;
    if (next == State::inactive)
        propagator_.clear(out);
    else
        queue_.push_front({});
}

void KRaftMigrationDriver::interrupt(words::MigrationInterrupted::Why reason, Out& out)
{
    using Then = words::MigrationInterrupted::Then;
    task_ = {};
    if (state_ == State::zk_migration || reason == words::MigrationInterrupted::Why::deposed) {
        out.note_exit_reason(words::MigrationInterrupted{reason, Then::halts});
        queue_.clear();
        return out.exit();
    }
    bool const is_poll = queue_.front().kind == Event::Kind::poll;
    // Kafka only drops the failed event. The proposed fix below retries, or claims /controller
    // again, and depends on the other two fixes in this condition.
    if (!fixed_or_hit(proposed_fix(switches_[rule::driver_begins_anew]), "driver-begins-anew") ||
        !switches_[rule::driver_survives_errors] ||
        (reason == words::MigrationInterrupted::Why::refused &&
         !switches_[rule::new_driver_writes_first])) {
        out.note(words::MigrationInterrupted{reason, is_poll ? Then::tries_again : Then::forgets});
        return drop_event(out);
    }
    if (state_ < State::become_controller) {
        // Retry in the same state.
        if (is_poll) {
            queue_.pop_front();
            out.arm(next_poll, poll_delay(polls_++));
        }
        return;
    }
    out.note(words::MigrationInterrupted{reason, Then::begins_anew});
    if (queue_.front().kind == Event::Kind::metadata)
        image_ = queue_.front().image;
    if (queue_.front().kind != Event::Kind::leadership)
        queue_.pop_front();
    state_ = State::wait_for_controller_quorum;
    enter(State::become_controller, out);
}

// Drops the failed event, as Kafka does. Polling continues if the driver survives errors.
void KRaftMigrationDriver::drop_event(Out& out)
{
    Event const event = std::move(queue_.front());
    queue_.pop_front();
    if (event.kind == Event::Kind::metadata)
        image_ = event.image;
    if (!switches_[rule::driver_survives_errors])
        out.cancel(next_poll);
    else if (event.kind == Event::Kind::poll)
        out.arm(next_poll, poll_delay(polls_++));
}

void KRaftMigrationDriver::process_event(Env const& env, Event const& event,
                                         zookeeper::ResumableTask& task, Outcome& outcome, Out& out)
{
    MigrationZkClient zk(task, outcome.leadership, switches_);
    switch (event.kind) {
    case Event::Kind::poll:
        return poll(env, zk, task, outcome, out);
    case Event::Kind::leadership:
        if (!event.leader_epoch) {
            outcome.next = State::inactive;
            return;
        }
        zk.recover();
        outcome.leadership.kraft_epoch = *event.leader_epoch;
        outcome.next = State::wait_for_controller_quorum;
        return;
    case Event::Kind::metadata:
        break;
    }
    if (state_ != State::dual_write) {
        // Poll immediately, because the driver may be waiting for brokers or for the copy.
        bool const is_stalled =
            !switches_[rule::driver_survives_errors] && state_ > State::wait_for_brokers;
        if (state_ > State::inactive && !is_stalled &&
            (!event.delta.brokers.empty() || event.delta.features))
            task.once([&] { out.arm(next_poll, {0}); });
        return;
    }
    MigrationZkWriter(zk, outcome.leadership).write(image_, event.image, event.delta);
    // Unlike Kafka, which moves /migration also for records that change nothing.
    if (event.delta.empty() && event.image.next_producer_id() == image_.next_producer_id())
        return;
    zk.set_metadata_offset(event.image.end_offset() - 1, event.image.last_epoch());
    propagator_.send_changes(env, image_, event.image, event.delta,
                             outcome.leadership.controller_epoch, out);
}

// -- The action of each state ---------------------------------------------------------------------

void KRaftMigrationDriver::poll(Env const& env, MigrationZkClient& zk,
                                zookeeper::ResumableTask& task, Outcome& outcome, Out& out)
{
    switch (state_) {
    case State::uninitialized:
        zk.recover();
        outcome.next = State::inactive;
        return;
    case State::inactive:
    case State::dual_write:
        return;
    case State::wait_for_controller_quorum:
        outcome.next = state_after_quorum(outcome.leadership);
        if (outcome.next == state_ && image_.brokers().size() != 0 && was_taken_over(zk))
            outcome.next = State::wait_for_brokers;
        return;
    case State::wait_for_brokers:
        if (brokers_are_ready(zk, task, out))
            outcome.next = State::become_controller;
        return;
    case State::become_controller:
        if (BrokerId const other = zk.claim(env.wall); other != no_broker) {
            out.note(words::ZkControllerKept{other});
            return;
        }
        out.note(words::ZkControllerReplaced{outcome.leadership.controller_epoch});
        outcome.next = !outcome.leadership.is_copied() ? State::zk_migration
                       : switches_[rule::new_driver_compares_zookeeper]
                           ? State::sync_kraft_to_zk
                           : State::kraft_controller_to_broker_comm;
        return;
    case State::zk_migration:
        if (image_.zk_migration() == ZkMigrationState::pre_migration)
            return copy(zk, out);
        zk.set_metadata_offset(image_.end_offset() - 1, image_.last_epoch());
        outcome.next = State::sync_kraft_to_zk;
        return;
    case State::sync_kraft_to_zk:
        MigrationZkWriter(zk, outcome.leadership).reconcile(image_);
        out.note(words::ZkReconciled{zk.written()});
        outcome.next = State::kraft_controller_to_broker_comm;
        return;
    case State::kraft_controller_to_broker_comm:
        propagator_.send_full_state(env, image_, outcome.leadership.controller_epoch, out);
        outcome.next = State::dual_write;
        return;
    }
}

// Copies one batch per call. The driver is woken when that batch is committed.
void KRaftMigrationDriver::copy(MigrationZkClient& zk, Out& out)
{
    // A change of leadership can be queued behind this poll. A transaction that began now would
    // stay open after the driver has left this state.
    bool const deposed = std::any_of(queue_.begin(), queue_.end(), [](Event const& event) {
        return event.kind == Event::Kind::leadership;
    });
    if (!copy_.has_begun() && !deposed)
        return copy_.begin();
    if (!copy_.is_open() || copy_.has_pending_batch())
        return;
    if (!copy_.is_read()) {
        MigrationZkClient::Metadata const found = zk.metadata();
        words::MetadataCopied copied;
        for (MetadataCopy::Records const& group : found.groups)
            for (MetadataRecord const& record : group) {
                ++copied.records;
                copied.topics += std::holds_alternative<TopicRecord>(record) ? 1 : 0;
                copied.partitions += std::holds_alternative<PartitionRecord>(record) ? 1 : 0;
            }
        out.note(copied);
        copy_.fill(found.groups, {ZkMigrationState::migration, found.next_topic});
    }
    copy_.release_next_batch();
}

KRaftMigrationDriver::State
KRaftMigrationDriver::state_after_quorum(MigrationLeadership const& leadership) const
{
    switch (image_.zk_migration()) {
    case ZkMigrationState::none:
        return image_.features().empty() ? state_ : State::inactive;
    case ZkMigrationState::pre_migration:
        return quorum_ready_ ? State::wait_for_brokers : state_;
    case ZkMigrationState::migration:
        // Without the fix, a failure after the copy but before its record in ZooKeeper leaves the
        // cluster without a controller.
        return leadership.is_copied() ||
                       fixed_or_hit(proposed_fix(switches_[rule::copy_found_in_log]),
                                    "copy-found-in-log")
                   ? State::become_controller
                   : State::inactive;
    case ZkMigrationState::post_migration:
        return State::inactive;
    }
    return state_;
}

// Every broker that is registered in ZooKeeper or has a replica must be registered with the quorum,
// so a dead broker blocks the migration.
bool KRaftMigrationDriver::brokers_are_ready(MigrationZkClient& zk, zookeeper::ResumableTask& task,
                                             Out& out) const
{
    words::MigrationWaitsForBrokers missing;
    if (image_.brokers().size() != 0) {
        for (BrokerId const broker : zk.brokers())
            if (image_.broker(broker) == nullptr)
                missing.brokers.push_back(broker);
        if (missing.brokers.empty())
            return true;
    }
    task.once([&] { out.note(missing); });
    return false;
}

}  // namespace odradek::kafka
