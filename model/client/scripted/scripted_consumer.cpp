#include "model/client/scripted/scripted_consumer.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace odradek::kafka {

namespace {

CallError commit_exception(Error error, bool is_asynchronous)
{
    CallError exception = exception_of(error);
    if (error == Error::unknown_member_id || error == Error::illegal_generation ||
        error == Error::stale_member_epoch)
        exception.name = "CommitFailedException";
    else if (error == Error::fenced_instance_id)
        exception.kind = CallError::Kind::fatal;
    else if (is_asynchronous && is_retriable(error))
        exception.cause = std::exchange(exception.name, "RetriableCommitFailedException");
    return exception;
}

CallError api_timeout()
{
    return call_timeout("it has not completed within default.api.timeout.ms");
}

bool unsubscribes(CallDetails const& call)
{
    return call.method == CallMethod::unsubscribe ||
           (call.method == CallMethod::subscribe && call.topics.empty()) ||
           (call.method == CallMethod::assign && call.partitions.empty());
}

// A seek to an offset gives a partition its position, even before the metadata has its topic.
bool has_unresolved_position(auto const& manual_partitions)
{
    return std::ranges::any_of(manual_partitions, [](auto const& entry) {
        return !entry.second.id && entry.second.seek && entry.second.seek->offset >= 0;
    });
}

}  // namespace

ScriptedConsumer::ScriptedConsumer(std::uint32_t client, Reader consumer, KafkaVersion version)
    : ScriptedClient(client), consumer_(std::move(consumer)), version_(version)
{
    consumer_.serve_script();
}

void ScriptedConsumer::open(Env const& env, Out& out)
{
    is_subscribed_ = false;
    manual_.clear();
    lost_at_close_.clear();
    pending_commits_.clear();
    position_lookup_error_.reset();
    consumer_.on_start(env, out);
}

void ScriptedConsumer::pass_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    consumer_.on_channel(env, event, out);
}

void ScriptedConsumer::pass_timer(Env const& env, Timer which, Out& out)
{
    consumer_.on_timer(env, which, out);
}

void ScriptedConsumer::collect(Env const& env, Out& out)
{
    if (!manual_.empty() && !consumer_.is_closing())
        apply_assignment(env, false, out);
    if (pending_commits_.empty())
        return;
    CommitRequestManager::AsyncResults results = consumer_.commits().take_results();
    if (consumer_.finished())
        for (CallId const id : pending_commits_)
            results.emplace_back(id, Error::network_exception);
    for (auto const& [id, error] : results)
        if (pending_commits_.erase(id) != 0)
            complete(id,
                     error == Error::none ? std::nullopt
                                          : std::optional{commit_exception(error, true)},
                     out)
                .is_error_essential = false;
}

void ScriptedConsumer::abandon_listener(Env const& env, Out& out)
{
    consumer_.set_listener(false);
    if (consumer_.is_in_listener())
        consumer_.end_listener(env, false, out);
}

ScriptedClient::Progress ScriptedConsumer::advance(Turn const& turn)
{
    CallDetails const& details = turn.call.details;
    if (turn.call.stage == 0) {
        if (std::optional<CallError> error = refusal(details))
            return refuse(turn, std::move(*error));
        turn.call.deadline = turn.env.now + consumer_.config().default_api_timeout;
    } else if (consumer_.has_failed() && details.method != CallMethod::close) {
        return fail(turn, *refusal(details));
    }
    if (unsubscribes(details))
        return unsubscribe(turn);
    switch (details.method) {
    case CallMethod::subscribe:
        return subscribe(turn);
    case CallMethod::assign:
        return assign(turn);
    case CallMethod::poll:
        return poll(turn);
    case CallMethod::commit_sync:
    case CallMethod::commit_async:
        return commit(turn);
    case CallMethod::position:
        return position(turn);
    case CallMethod::committed:
        return committed(turn);
    case CallMethod::close:
        return close(turn);
    case CallMethod::end_listener:
        if (consumer_.is_in_listener())
            consumer_.end_listener(turn.env, details.throws, turn.out);
        return succeed(turn);
    default:
        return change_partitions(turn);
    }
}

// -- Errors -------------------------------------------------------------------------------------
std::optional<CallError> ScriptedConsumer::refusal(CallDetails const& call) const
{
    using enum CallMethod;
    auto const is_any = [&](auto... methods) { return ((call.method == methods) || ...); };
    // Unlike Kafka, which has no such check, and whose state is then undefined.
    if (call.is_in_listener && is_any(poll, close, subscribe, CallMethod::unsubscribe, assign))
        return illegal_state(
            fmt::format("a rebalance listener cannot call {}", to_string(call.method)));
    if (is_any(close, end_listener))
        return std::nullopt;
    if (consumer_.has_failed()) {
        CallError error = exception_of(*consumer_.group()->failed());
        error.kind = CallError::Kind::fatal;
        return error;
    }
    if (is_any(subscribe, commit_sync, commit_async, committed) && consumer_.group() == nullptr)
        return CallError{"InvalidGroupIdException", "the consumer has no group.id"};
    if (unsubscribes(call))
        return std::nullopt;
    if (is_any(subscribe) ? !manual_.empty() : is_any(assign) && is_subscribed_)
        return illegal_state("a consumer cannot use both subscribe and assign");
    if (is_any(poll) && !is_subscribed_ && manual_.empty())
        return illegal_state("the consumer has neither subscribed nor assigned partitions");
    if (is_any(seek, pause, resume, position))
        for (NamedPartition const& named : call.partitions)
            if (!manual_.contains(named) && !assigned_id(named))
                return illegal_state(to_string(named) + " is not assigned to the consumer");
    return std::nullopt;
}

std::optional<CallError> ScriptedConsumer::take_exception()
{
    std::string_view const name = consumer_.take_exception();
    if (name.empty())
        return std::nullopt;
    return CallError{std::string(name), name == "KafkaException"
                                            ? "the rebalance listener has thrown an exception"
                                            : "auto.offset.reset is none; seek to an offset"};
}

// -- Partitions ---------------------------------------------------------------------------------
std::optional<TopicPartition> ScriptedConsumer::assigned_id(NamedPartition const& named) const
{
    std::optional<TopicPartition> const id = resolve(named, view());
    return id && consumer_.positions().find(*id) != nullptr ? id : std::nullopt;
}

std::vector<NamedPartition> ScriptedConsumer::assignment(bool only_paused) const
{
    std::set<NamedPartition> all;
    if (consumer_.finished())
        return {};
    for (AssignedPartition const& partition : consumer_.positions().all())
        if (!only_paused || partition.paused)
            all.insert(
                {std::string(view().topic_name(partition.id.topic)), partition.id.partition});
    for (auto const& [named, manual] : manual_)
        if (!manual.id && (!only_paused || manual.is_paused))
            all.insert(named);
    return {all.begin(), all.end()};
}

std::vector<PartitionsOfTopic> ScriptedConsumer::inputs() const
{
    std::vector<PartitionsOfTopic> all;
    for (std::string const& topic : subscribed_topics_)
        all.push_back({topic, {}});
    for (NamedPartition const& named : assigned_partitions_)
        all.push_back({named.topic, {named.partition}});
    return all;
}

ScriptedClient::Progress ScriptedConsumer::subscribe(Turn const& turn)
{
    CallDetails const& details = turn.call.details;
    is_subscribed_ = true;
    lost_at_close_.clear();
    subscribed_topics_.insert(details.topics.begin(), details.topics.end());
    consumer_.set_listener(details.has_listener);
    consumer_.subscribe(turn.env, details.topics, turn.out);
    return succeed(turn);
}

ScriptedClient::Progress ScriptedConsumer::unsubscribe(Turn const& turn)
{
    ConsumerConfig const& config = consumer_.config();
    // AsyncKafkaConsumer keeps its groupAssignmentSnapshot, and close() reports that as lost.
    if (turn.call.stage++ == 0 && is_subscribed_ && config.consumer_protocol &&
        !config.is_librdkafka && version_ >= KafkaVersion{4, 0})
        lost_at_close_ = consumer_.group()->assigned();
    manual_.clear();
    if (consumer_.group() == nullptr) {
        apply_assignment(turn.env, true, turn.out);
        return succeed(turn);
    }
    if (consumer_.is_in_listener() || !consumer_.unsubscribe(turn.env, turn.is_late(), turn.out))
        return Progress::waits;
    is_subscribed_ = false;
    return succeed(turn);
}

ScriptedClient::Progress ScriptedConsumer::assign(Turn const& turn)
{
    std::map<NamedPartition, ManualPartition> former = std::exchange(manual_, {});
    for (NamedPartition const& named : turn.call.details.partitions) {
        manual_[named] = former[named];
        assigned_partitions_.insert(named);
        consumer_.use_topic(turn.env, named.topic, turn.out);
    }
    apply_assignment(turn.env, true, turn.out);
    return succeed(turn);
}

void ScriptedConsumer::apply_assignment(Env const& env, bool has_changed, Out& out)
{
    std::vector<TopicPartition> ids;
    std::vector<ManualPartition const*> added;
    for (auto& [named, manual] : manual_) {
        std::optional<TopicPartition> const id = resolve(named, view());
        if (id && std::exchange(manual.id, id) != id)
            added.push_back(&manual);
        if (manual.id)
            ids.push_back(*manual.id);
    }
    if (added.empty() && !has_changed)
        return;
    consumer_.assign(env, std::move(ids), out);
    for (ManualPartition const* const manual : added) {
        if (manual->seek)
            consumer_.seek(env, *manual->id, *manual->seek, out);
        consumer_.set_paused(*manual->id, manual->is_paused);
    }
    consumer_.resume_work(env, out);
}

ScriptedClient::Progress ScriptedConsumer::change_partitions(Turn const& turn)
{
    CallDetails const& details = turn.call.details;
    bool const seeks = details.method == CallMethod::seek;
    bool const pauses = details.method == CallMethod::pause;
    for (NamedPartition const& named :
         seeks&& details.partitions.empty() ? assignment() : details.partitions) {
        std::optional<TopicPartition> const id = assigned_id(named);
        if (id && seeks)
            consumer_.seek(turn.env, *id, details.to, turn.out);
        else if (id)
            consumer_.set_paused(*id, pauses);
        else if (auto const manual = manual_.find(named); manual != manual_.end() && seeks)
            manual->second.seek = details.to;
        else if (manual != manual_.end())
            manual->second.is_paused = pauses;
    }
    consumer_.resume_work(turn.env, turn.out);
    return succeed(turn);
}

// -- Records ------------------------------------------------------------------------------------
ScriptedClient::Progress ScriptedConsumer::poll(Turn const& turn)
{
    if (turn.call.stage++ == 0) {
        if (position_lookup_error_)
            return refuse(turn, *std::exchange(position_lookup_error_, {}));
        turn.call.deadline = turn.env.now + turn.call.details.timeout;
        consumer_.begin_poll(turn.env, turn.call.details.timeout, turn.out);
    }
    if (consumer_.is_in_listener() || (consumer_.is_in_poll() && !turn.is_late() && !is_exiting()))
        return Progress::waits;
    if (!consumer_.has_failed()) {
        std::optional<std::vector<GivenOut>> records = consumer_.end_poll(turn.env, turn.out);
        if (!records)
            return Progress::waits;
        turn.outcome.records = std::move(*records);
    }
    std::optional<CallError> error =
        consumer_.has_failed() ? refusal(turn.call.details) : take_exception();
    if (!error || !turn.outcome.records.empty())
        return succeed(turn);
    turn.outcome.is_error_essential = error->name != "KafkaException";  // The listener's own.
    return fail(turn, std::move(*error));
}

// -- Offsets ------------------------------------------------------------------------------------
ScriptedClient::Progress ScriptedConsumer::commit(Turn const& turn)
{
    enum Stage : std::uint8_t { called, resolving, sent };
    CallDetails const& details = turn.call.details;
    bool const is_asynchronous = details.method == CallMethod::commit_async;
    if (turn.call.stage == called)
        for (NamedOffset const& entry : details.offsets)
            consumer_.use_topic(turn.env, entry.at.topic, turn.out);
    if (turn.call.stage != sent) {
        turn.call.stage = resolving;
        // Unlike Kafka, whose requests name the topic, even an asynchronous call waits for its ID.
        auto offsets = resolve(details.offsets, view());
        if (!offsets || (!details.has_offsets && has_unresolved_position(manual_)))
            return turn.is_late() ? refuse(turn, api_timeout()) : Progress::waits;
        turn.call.stage = sent;
        turn.call.deadline = Instant::never();
        consumer_.commit(turn.env, details.has_offsets ? std::move(offsets) : std::nullopt,
                         is_asynchronous ? std::optional{turn.call.id} : std::nullopt, turn.out);
    }
    if (is_asynchronous) {
        pending_commits_.insert(turn.call.id);
        return Progress::returned;
    }
    using Sync = CommitRequestManager::Sync;
    CommitRequestManager& commits = consumer_.commits();
    if (commits.sync() == Sync::under_way && !consumer_.finished())
        return Progress::waits;
    bool const is_done = commits.sync() == Sync::done;
    Error const error =
        commits.sync() == Sync::failed ? commits.sync_error() : Error::request_timed_out;
    commits.take_sync();
    return is_done ? succeed(turn) : fail(turn, commit_exception(error, false));
}

ScriptedClient::Progress ScriptedConsumer::position(Turn const& turn)
{
    NamedPartition const& named = turn.call.details.partitions.front();
    auto const known = [&] {
        std::optional<TopicPartition> const id = assigned_id(named);
        return id ? consumer_.position(*id) : std::nullopt;
    };
    if (turn.call.stage++ == 0 && !known()) {
        position_lookup_error_.reset();
        consumer_.find_positions(turn.env, true, turn.out);
    }
    std::optional<Offset> const offset = known();
    std::optional<CallError> error = offset ? std::nullopt : take_exception();
    if (!offset && !error && !turn.is_late())
        return Progress::waits;
    consumer_.find_positions(turn.env, false, turn.out);
    if (!offset && !error)
        keep_position_timeout(turn.env.now);
    if (!offset)
        return error ? fail(turn, std::move(*error)) : refuse(turn, api_timeout());
    turn.outcome.offsets.push_back({named, offset->value});
    return succeed(turn);
}

// OffsetsRequestManager.cacheExceptionIfEventExpired keeps the failure for the next call that needs
// positions. position() ignores it, but poll() throws it since 4.2.
void ScriptedConsumer::keep_position_timeout(Instant now)
{
    ConsumerConfig const& config = consumer_.config();
    if (!config.polls_asynchronously || config.is_librdkafka || consumer_.group() == nullptr)
        return;
    if (Error const cause = consumer_.commits().fetch_error_until(now); cause != Error::none) {
        position_lookup_error_ = api_timeout();
        position_lookup_error_->cause = exception_name(cause);
    }
}

ScriptedClient::Progress ScriptedConsumer::committed(Turn const& turn)
{
    enum Stage : std::uint8_t { called, resolving, sent };
    std::vector<NamedPartition> const& partitions = turn.call.details.partitions;
    if (turn.call.stage == called) {
        turn.call.stage = resolving;
        lookup_updates_ = consumer_.metadata().updates();
        for (NamedPartition const& named : partitions)
            consumer_.use_topic(turn.env, named.topic, turn.out);
    }
    if (turn.call.stage == resolving) {
        std::vector<TopicPartition> ids;
        bool lacks_topic = false;
        for (NamedPartition const& named : partitions) {
            lacks_topic = lacks_topic || view().topic(named.topic) == nullptr;
            if (std::optional<TopicPartition> const id = resolve(named, view()))
                ids.push_back(*id);
        }
        // A request in flight may lack the topic. After a second one, it does not exist.
        if (!lacks_topic || consumer_.metadata().updates() >= lookup_updates_ + 2) {
            if (ids.empty())
                return succeed(turn);
            turn.call.stage = sent;
            consumer_.commits().take_lookup();
            consumer_.look_up_committed(turn.env, std::move(ids), turn.out);
        }
    }
    auto const fetched = turn.call.stage == sent ? consumer_.commits().take_lookup() : std::nullopt;
    if (!fetched && !turn.is_late())
        return Progress::waits;
    consumer_.look_up_committed(turn.env, {}, turn.out);
    if (!fetched)
        return refuse(turn, api_timeout());
    for (FetchedOffset const& entry : *fetched)
        if (entry.offset != no_offset)
            turn.outcome.offsets.push_back(
                {NamedPartition{std::string(view().topic_name(entry.partition.topic)),
                                entry.partition.partition},
                 entry.offset.value});
    return succeed(turn);
}

// ConsumerCoordinator.close waits for the asynchronous commits first.
ScriptedClient::Progress ScriptedConsumer::close(Turn const& turn)
{
    enum Stage : std::uint8_t { called, committing, closing };
    if (!lost_at_close_.empty() && !consumer_.notify(RebalanceCallback::lost, lost_at_close_))
        return Progress::waits;
    lost_at_close_.clear();
    if (turn.call.stage == called) {
        if (!is_subscribed_)
            consumer_.set_listener(false);  // It is not told about a manual assignment.
        turn.call.stage = committing;
        turn.call.deadline = turn.env.now + consumer_.config().request_timeout;
    }
    bool const waits = !pending_commits_.empty() ||
                       (consumer_.config().enable_auto_commit && has_unresolved_position(manual_));
    if (turn.call.stage == committing && (!waits || turn.is_late())) {
        turn.call.stage = closing;
        consumer_.close(turn.env, words::StopReason::asked, turn.out);
    }
    return consumer_.finished() ? succeed(turn) : Progress::waits;
}

}  // namespace odradek::kafka
