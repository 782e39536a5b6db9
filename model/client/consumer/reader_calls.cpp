// KafkaConsumer's calls, for a scripted application in the same process. Each returns at once, and
// the application later asks whether Kafka's would have returned.
#include <algorithm>
#include <utility>

#include "model/client/consumer/reader.h"
#include "model/client/consumer/reader_group.h"

namespace odradek::kafka {

void Reader::serve_script()
{
    served_ = true;
    script_ = ScriptState{};
}

void Reader::use_topic(Env const& env, std::string const& topic, Out& out)
{
    metadata_.use_topic(topic);
    run(env, out);
}

void Reader::subscribe(Env const& env, std::vector<std::string> topics, Out& out)
{
    std::ranges::sort(topics);
    topics.erase(std::ranges::unique(topics).begin(), topics.end());
    for (std::string const& topic : topics)
        metadata_.use_topic(topic);
    group_->subscribe(Group(*this, env, out).call(), std::move(topics));
    run(env, out);
}

bool Reader::unsubscribe(Env const& env, bool is_late, Out& out)
{
    bool const has_ended = group_->unsubscribe(Group(*this, env, out).call(), is_late);
    run(env, out);
    return has_ended;
}

void Reader::assign(Env const& env, std::vector<TopicPartition> partitions, Out& out)
{
    std::ranges::sort(partitions);
    if (group_) {
        group_->assign(Group(*this, env, out).call(), std::move(partitions));
    } else {
        positions_.assign(env.now, partitions);
        fetcher_.drop_lost(positions_);
    }
}

void Reader::seek(Env const& env, TopicPartition partition, SeekTo to, Out& out)
{
    positions_.seek(turn(env, out), *positions_.change(partition), to.offset);
    fetcher_.forget_corrupt();
}

// -- poll() -------------------------------------------------------------------------------------
void Reader::begin_poll(Env const& env, Duration timeout, Out& out)
{
    // An error that arrived between two calls occurs again, unless a seek has removed its cause.
    script_->exception = {};
    work_.given().clear();
    workload_.poll_timeout = std::max(timeout, Duration{1});
    call_ = {};
    stage_ = Stage::polling;
    busy_until_ = env.now;
    run(env, out);
}

void Reader::leave_poll()
{
    if (stage_ != Stage::polling)
        return;
    stage_ = Stage::handed_over;
    call_ = {};
    if (!group_)
        busy_until_ = Instant::never();
}

std::optional<std::vector<GivenOut>> Reader::end_poll(Env const& env, Out& out)
{
    // At its timeout, a call that the group has held still returns the fetched records.
    if (is_in_poll())
        run(env, out);
    if (is_in_listener())
        return std::nullopt;
    leave_poll();
    std::vector<GivenOut> ranges = std::exchange(work_.given(), {});
    if (group_)
        work_.tell_done(ranges, out);
    std::erase_if(ranges, [](GivenOut const& range) { return range.behind_record == no_offset; });
    run(env, out);
    return ranges;
}

// A workload's application closes its consumer, but a scripted one decides for itself.
void Reader::throw_from_poll(Env const& env, Out& out)
{
    if (!script_)
        return stop(env, words::StopReason::throws, out);
    script_->exception = positions_.exception();
    script_->needs_positions = false;
    leave_poll();
}

// -- Offsets ------------------------------------------------------------------------------------
void Reader::find_positions(Env const& env, bool is_needed, Out& out)
{
    script_->needs_positions = is_needed;
    script_->exception = {};
    run(env, out);
}

void Reader::commit(Env const& env, std::optional<std::vector<OffsetCommitPartition>> offsets,
                    std::optional<std::uint64_t> asynchronous_call, Out& out)
{
    Group group(*this, env, out);
    std::vector<OffsetCommitPartition> chosen = offsets ? std::move(*offsets) : consumed();
    if (asynchronous_call)
        group_->commit_async(group.call(), std::move(chosen), asynchronous_call);
    else
        group_->commit_sync(group.call(), std::move(chosen));
    run(env, out);
}

void Reader::look_up_committed(Env const& env, std::vector<TopicPartition> partitions, Out& out)
{
    script_->lookup = std::move(partitions);
    run(env, out);
}

// The requests of position() and committed(), which need no poll().
void Reader::fetch_offsets_for_script(ConsumerCoordinator::Call const& at)
{
    if (!script_->lookup.empty() && !group_->commits().has_lookup())
        group_->fetch_committed(at, script_->lookup, true);
    if (std::vector<TopicPartition> const unknown = positions_.initializing();
        script_->needs_positions && !unknown.empty())
        group_->fetch_committed(at, unknown);
}

// -- The rebalance listener ---------------------------------------------------------------------
bool Reader::notify(RebalanceCallback callback, std::vector<TopicPartition> const& partitions)
{
    if (!script_)
        return true;
    ListenerCall const wanted{callback, partitions};
    if (script_->listener)
        return false;
    if (std::exchange(script_->announced, {}) == wanted || !script_->has_listener)
        return true;
    script_->listener = wanted;
    return false;
}

void Reader::end_listener(Env const& env, bool throws, Out& out)
{
    ListenerCall ended = *std::exchange(script_->listener, {});
    if (ended.callback != RebalanceCallback::assigned)
        script_->announced = std::move(ended);
    if (throws && stage_ == Stage::polling)
        script_->exception = "KafkaException";
    run(env, out);
}

}  // namespace odradek::kafka
