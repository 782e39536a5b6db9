// A consumer in a group: the loop of its application. poll() gives records out; they are worked on;
// what is done is committed, by the clock or by the application, behind its work (at least once) or
// before it (at most once). Source:
// org.apache.kafka.clients.consumer.internals.ClassicKafkaConsumer.
#include "model/client/consumer/reader_group.h"

#include "model/base/observations/clients.h"

#include <algorithm>
#include <utility>

namespace odradek::kafka {

// Returns no_offset if there is nothing to commit.
Offset Reader::offset_to_commit(Offset position, Offset behind_record) const
{
    using CommitOffset = GroupSpec::CommitOffset;
    CommitOffset const choice = workload_.group->offset;
    // librdkafka stores an offset only for a record or a marker, and not after a reset.
    if (behind_record == no_offset)
        return choice == CommitOffset::position && !config_.is_librdkafka ? position : no_offset;
    if (choice == CommitOffset::record)
        return behind_record + -1;
    return choice == CommitOffset::position && config_.enable_auto_offset_store ? position
                                                                                : behind_record;
}

std::vector<OffsetCommitPartition> Reader::consumed() const
{
    // The application calls store_offsets() after it has processed a record.
    bool const stores_processed = config_.enable_auto_commit && !config_.enable_auto_offset_store;
    std::vector<OffsetCommitPartition> offsets;
    for (AssignedPartition const& partition : positions_.all()) {
        Offset const pending = stores_processed ? work_.first_unprocessed(partition.id) : no_offset;
        Offset const offset = offset_to_commit(
            partition.position.offset, pending != no_offset ? pending : partition.behind_record);
        bool const has_offset = partition.state == AssignedPartition::State::fetching ||
                                (config_.is_librdkafka && partition.has_position());
        if (has_offset && offset != no_offset)
            offsets.push_back({partition.id, offset, partition.position.epoch, {}});
    }
    return offsets;
}

// Is the application's call of poll() kept from giving records out, although there may be some? A
// member of a classic group looks for its coordinator in poll(), and asks it for committed offsets
// there, as long as the call may take; then the call returns what has been fetched
// (ClassicKafkaConsumer.updateAssignmentMetadataIfNeeded).
bool Reader::call_waits(ConsumerCoordinator::Call const& at)
{
    Instant const now = at.env.now;
    Duration const timeout = workload_.poll_timeout;
    if (call_.ends == Instant::never()) {
        call_ = {now + timeout};
    } else if (now >= call_.ends) {
        // It returned, and is called again; several times if there was nothing to do in it.
        call_.ends = call_.ends + timeout * ((now - call_.ends).ns / timeout.ns + 1);
        if (std::exchange(call_.waits, false))
            return false;
    }
    call_.waits = group_->holds_poll(at, !positions_.initializing().empty());
    return call_.waits;
}

// The end of every handler.
void Reader::poll_group(Env const& env, Out& out)
{
    Group group(*this, env, out);
    ConsumerCoordinator::Call const at = group.call();
    ReaderTurn const turn = this->turn(env, out);
    if (metadata_seen_ != metadata_.updates()) {
        metadata_seen_ = metadata_.updates();
        // Under KIP-848 the coordinator gives topics by their ids.
        if (!config_.consumer_protocol) {
            positions_.follow_topics(turn);
            group_->follow_topics(at);
        }
        positions_.look_at_leaders(turn);
        work_.resolve_topics(metadata_.view());
    }
    update_metadata(env, out);
    go_on(at);
    while (stage_ == Stage::polling && !is_in_listener()) {
        // Its work may have ended just now, and there may always be more.
        if ((env.now >= active_.until || exits_) && !work_.handed_over()) {
            begin_close(at, exits_ ? words::StopReason::asked : words::StopReason::time_over);
            break;
        }
        group_->set_polling(env, true);
        // Topics must be known before anybody is the leader of a group that reads them.
        if (metadata_.updates() != 0)
            group_->poll(at);
        if (group_->failed())
            return stop(env, words::StopReason::no_member, out);
        if (script_ && !script_->exception.empty() && !is_in_listener())
            leave_poll();
        if (stage_ != Stage::polling || is_in_listener())
            break;
        if (std::vector<TopicPartition> const unknown = positions_.initializing(); !unknown.empty())
            group_->fetch_committed(at, unknown);
        if (call_waits(at))
            break;
        work_.given().clear();
        FetchRequestManager::Polled const polled =
            fetcher_.poll(turn, &work_.given(), served_ || work_.per_record());
        if (polled != FetchRequestManager::Polled::records) {
            if (polled == FetchRequestManager::Polled::throws)
                throw_from_poll(env, out);
            if (script_ && !is_in_poll())
                break;  // end_poll() returns the records that came before the error.
            // Behind markers, and where compaction has left nothing, there was nothing to do.
            work_.tell_done(work_.given(), out);
            work_.given().clear();
            break;
        }
        after_poll(at);
    }
    if (stopped())
        return;
    // close() and commitSync() run after poll() has returned, so its timeout no longer applies.
    if (stage_ != Stage::polling && call_.waits)
        call_ = {};
    // librdkafka's own threads also fetch while the application is busy.
    bool const is_polling = stage_ == Stage::polling && !is_in_listener();
    bool const fetches =
        config_.is_librdkafka ? stage_ != Stage::closing : is_polling && !call_.waits;
    if (script_)
        fetch_offsets_for_script(at);
    if ((fetches || needs_positions()) && !positions_.all_known()) {
        positions_.send_epochs(turn);
        positions_.send_list_offsets(turn);
    }
    if (fetches)
        fetcher_.send_fetches(turn);
    group_->set_polling(env, is_polling);
    group_->beat(at);
    if (group_->failed())
        return stop(env, words::StopReason::no_member, out);
    update_metadata(env, out);
    arm_wake(env, out);
}

// poll() has returned records.
void Reader::after_poll(ConsumerCoordinator::Call const& at)
{
    group_->set_polling(at.env, false);
    call_.ends = Instant::never();
    work_.begin(at.env.now);
    if (script_)
        return leave_poll();
    if (workload_.group->pattern == GroupSpec::Pattern::at_most_once) {
        stage_ = Stage::committing_first;
        busy_until_ = at.env.now;
        group_->commit_sync(at, consumed());
        return go_on(at);
    }
    if (workload_.work == Work::between_polls) {
        stage_ = Stage::processing;
        busy_until_ = at.env.now + work_.takes(at.env);
        return go_on(at);
    }
    if (workload_.work == Work::paused)
        for (GivenOut const& given : work_.given())
            positions_.change(given.partition)->paused = true;
    work_.hand_over(at.env);
    if (workload_.group->pattern == GroupSpec::Pattern::commit_after_poll) {
        commit(at, consumed());
        go_on(at);
    }
}

// The other thread is done with something: only that is committed by the application.
void Reader::finish_handed(ConsumerCoordinator::Call const& at)
{
    while (stage_ == Stage::polling) {
        std::optional<std::vector<GivenOut>> const done = work_.take_done(at.env, at.out);
        if (!done)
            return;
        std::vector<OffsetCommitPartition> offsets;
        for (GivenOut const& one : *done) {
            // The partition is gone if its topic was recreated.
            if (workload_.work == Work::paused && positions_.find(one.partition) != nullptr)
                positions_.change(one.partition)->paused = positions_.paused();
            Offset const behind = offset_to_commit(one.to, one.behind_record);
            if (behind != no_offset)
                offsets.push_back({one.partition, behind, one.epoch, {}});
        }
        if (workload_.group->pattern == GroupSpec::Pattern::at_least_once)
            commit(at, std::move(offsets));
    }
}

void Reader::go_on(ConsumerCoordinator::Call const& at)
{
    using Sync = CommitRequestManager::Sync;
    Env const& env = at.env;
    group_->go_on_with_commit(at);
    if (stage_ == Stage::committing_first && group_->sync_commit() != Sync::under_way) {
        bool const done = group_->sync_commit() == Sync::done;
        group_->take_sync_commit();
        if (done) {
            stage_ = Stage::processing;
            busy_until_ = env.now + work_.takes(env);
        } else {
            // Another member may have them, so that they are not this one's to work on.
            at.out.note(words::ConsumerRemark::uncommitted_is_skipped);
            work_.given().clear();
            stage_ = Stage::polling;
        }
    }
    while (stage_ == Stage::processing && env.now >= busy_until_) {
        if (throws(at))
            break;
        if (!work_.step(at.out))
            busy_until_ = env.now + work_.takes(env);
        else if (served_)
            stage_ = Stage::handed_over;
        else
            commit_behind(at);
    }
    if (stage_ == Stage::committing && group_->sync_commit() != Sync::under_way) {
        group_->take_sync_commit();
        stage_ = Stage::polling;
    }
    finish_handed(at);
    if (stage_ == Stage::closing && !is_in_listener() &&
        (group_->close(at) || env.now >= close_until_))
        stop(env, stop_reason_, at.out);
}

// The exception leaves the rest of the poll unprocessed. A finally block closes the consumer, and
// the application is restarted.
bool Reader::throws(ConsumerCoordinator::Call const& at)
{
    std::optional<Duration> const from = workload_.group->throws_at;
    if (!from || has_thrown_ || at.env.now < Instant{} + *from)
        return false;
    has_thrown_ = true;
    restarts_ = true;
    at.out.observe(ClientError{client_, "processing", "an exception in the application"});
    stage_ = Stage::closing;
    stop_reason_ = words::StopReason::begins_anew;
    close_until_ = at.env.now + config_.request_timeout;
    return true;
}

void Reader::commit(ConsumerCoordinator::Call const& at, std::vector<OffsetCommitPartition> offsets)
{
    if (workload_.group->commit == GroupSpec::Commit::synchronous) {
        stage_ = Stage::committing;
        group_->commit_sync(at, std::move(offsets));
    } else if (workload_.group->commit == GroupSpec::Commit::asynchronous) {
        group_->commit_async(at, std::move(offsets));
    }
}

void Reader::commit_behind(ConsumerCoordinator::Call const& at)
{
    stage_ = Stage::polling;
    if (workload_.group->pattern == GroupSpec::Pattern::at_least_once) {
        std::vector<OffsetCommitPartition> offsets = consumed();
        if (workload_.group->partitions == GroupSpec::CommitPartitions::polled)
            std::erase_if(offsets, [&](OffsetCommitPartition const& entry) {
                return std::ranges::count(work_.given(), entry.partition, &GivenOut::partition) ==
                       0;
            });
        commit(at, std::move(offsets));
    }
    work_.given().clear();
}

// -- For an application elsewhere ---------------------------------------------------------------
std::vector<GivenOut> Reader::take_processed()
{
    if (stage_ != Stage::processing && stage_ != Stage::handed_over)
        return {};
    return work_.take_processed();
}

void Reader::stop_processing()
{
    if (stage_ == Stage::processing)
        stage_ = Stage::handed_over;
}

void Reader::done(Env const& env, Out& out)
{
    if (stage_ == Stage::handed_over) {
        Group group(*this, env, out);
        commit_behind(group.call());
    }
    run(env, out);
}

// What it was given is not done.
void Reader::drop_work()
{
    if (stage_ != Stage::handed_over)
        return;
    work_.given().clear();
    stage_ = Stage::polling;
}

void Reader::rewind(Env const& env, Out& out)
{
    drop_work();
    for (AssignedPartition& partition : positions_.change_all())
        if (partition.has_position()) {
            partition.state = AssignedPartition::State::initializing;
            partition.retry_at = env.now;
        }
    fetcher_.drop_all();
    run(env, out);
}

void Reader::close(Env const& env, words::StopReason why, Out& out)
{
    drop_work();
    if (!stopped() && !group_)
        return stop(env, why, out);
    if (!stopped() && stage_ != Stage::closing) {
        Group group(*this, env, out);
        begin_close(group.call(), why);
    }
    run(env, out);
}

// consumer.close(): what was worked on is committed, the member leaves.
void Reader::begin_close(ConsumerCoordinator::Call const& at, words::StopReason why)
{
    stage_ = Stage::closing;
    stop_reason_ = why;
    close_until_ = at.env.now + config_.request_timeout;
    go_on(at);
}

}  // namespace odradek::kafka
