#include "model/client/scripted/scripted_producer.h"

#include <utility>

#include <fmt/format.h>

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"

namespace odradek::kafka {

ScriptedProducer::ScriptedProducer(std::uint32_t client, Producer producer, KafkaVersion version)
    : ScriptedClient(client), producer_(std::move(producer)), version_(version)
{
    producer_.serve_script();
}

void ScriptedProducer::open(Env const& env, Out& out)
{
    sends_.clear();
    pending_.reset();
    fatal_.reset();
    producer_.on_start(env, out);
}

void ScriptedProducer::pass_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    producer_.on_channel(env, event, out);
}

void ScriptedProducer::pass_timer(Env const& env, Timer which, Out& out)
{
    producer_.on_timer(env, which, out);
}

void ScriptedProducer::collect(Env const& /*env*/, Out& out)
{
    for (Producer::SendResult const& result : producer_.take_results()) {
        auto const sent = sends_.extract(result.number);
        if (!sent)
            continue;
        auto const& [call, topic, metadata_updates] = sent.mapped();
        if (result.error == Error::none) {
            complete(call, std::nullopt, out).offsets = {NamedOffset{
                NamedPartition{topic, result.partition.partition}, result.offset.value}};
            continue;
        }
        if (manager() == nullptr && producer_.finished())
            fatal_ = result.error;
        CallError error = with_state(exception_of(result.error));
        if (result.partition.partition < 0 && result.error == Error::request_timed_out) {
            Metadata const& metadata = producer_.sender().metadata();
            // KafkaProducer.waitOnMetadata adds the topic's error in the latest response.
            if (metadata.updates() != metadata_updates && metadata.view().topic(topic) == nullptr &&
                !producer_.config().is_librdkafka)
                error.cause = exception_name(Error::unknown_topic_or_partition);
            error.message = fmt::format("within max.block.ms, the metadata did not have {} with "
                                        "this partition, or buffer.memory had no room",
                                        topic);
        }
        complete(call, std::move(error), out).is_error_essential = manager() == nullptr;
    }
}

ScriptedClient::Progress ScriptedProducer::advance(Turn const& turn)
{
    switch (turn.call.details.method) {
    case CallMethod::send:
        return send(turn);
    case CallMethod::flush:
        return flush(turn);
    case CallMethod::close:
        return close(turn);
    case CallMethod::begin_transaction:
        return begin_transaction(turn);
    case CallMethod::send_offsets_to_transaction:
        return send_offsets(turn);
    default:
        return transition(turn);
    }
}

// -- Errors -------------------------------------------------------------------------------------
CallError ScriptedProducer::with_state(CallError error) const
{
    if (fatal_ || (manager() != nullptr && manager()->state() == State::fatal_error))
        error.kind = CallError::Kind::fatal;
    else if (manager() != nullptr && manager()->has_error())
        error.kind = CallError::Kind::abortable;
    return error;
}

CallError ScriptedProducer::last_error() const
{
    Error const code = fatal_ ? *fatal_ : manager()->last_error();
    CallError error = exception_of(code);
    if (code == Error::unknown_member_id || code == Error::illegal_generation ||
        code == Error::stale_member_epoch || code == Error::group_id_not_found)
        error.name = "CommitFailedException";
    // KIP-1050: an application must not retry within this transaction.
    else if (is_retriable(code) && version_ >= KafkaVersion{4, 1})
        error.cause = std::exchange(error.name, "TransactionAbortableException");
    return with_state(std::move(error));
}

std::optional<CallError> ScriptedProducer::refusal(CallMethod method) const
{
    if (manager() == nullptr && method != CallMethod::send)
        return illegal_state("the producer has no transactional.id");
    if (pending_ && pending_ != method)
        return illegal_state(
            fmt::format("{} has timed out, and must be called again first", to_string(*pending_)));
    if (pending_ || (manager() == nullptr && !fatal_))
        return std::nullopt;
    State const state = fatal_ ? State::fatal_error : manager()->state();
    // TransactionManager.maybeFailWithError
    if (state == State::fatal_error ||
        (state == State::abortable_error &&
         (method != CallMethod::abort_transaction || !producer_.in_transaction()))) {
        CallError error = last_error();
        if (error.name != exception_name(Error::producer_fenced) &&
            error.name != exception_name(Error::invalid_producer_epoch))
            error.cause = std::exchange(error.name, "KafkaException");
        return error;
    }
    State const needed = method == CallMethod::init_transactions   ? State::uninitialized
                         : method == CallMethod::begin_transaction ? State::ready
                                                                   : State::in_transaction;
    if (state == needed || state == State::abortable_error)
        return std::nullopt;
    return illegal_state(fmt::format("{} needs the state {}, but the producer is {}",
                                     to_string(method), to_string(needed), to_string(state)));
}

// -- Records ------------------------------------------------------------------------------------
ScriptedClient::Progress ScriptedProducer::send(Turn const& turn)
{
    enum Stage : std::uint8_t { called, accepted, refused };
    CallDetails& details = turn.call.details;
    if (turn.call.stage == called) {
        turn.call.stage = refusal(CallMethod::send) ? refused : accepted;
        if (turn.call.stage == accepted)
            sends_[producer_.next_number()] = {turn.call.id, details.topic,
                                               producer_.sender().metadata().updates()};
        // Since KAFKA-10888, doSend appends the record before it checks the state. So although
        // the call throws, the next transaction that writes to the partition sends the record.
        bool const is_kept =
            version_ >= KafkaVersion{3, 3} && !producer_.config().is_librdkafka &&
            manager() != nullptr &&
            (manager()->state() == State::uninitialized || manager()->state() == State::ready);
        if (turn.call.stage == accepted || is_kept) {
            GivenRecord record;
            record.key = std::move(details.key);
            record.value = std::move(details.value);
            for (CallHeader& header : details.headers)
                record.headers.push_back({std::move(header.key), std::move(header.value)});
            producer_.send(turn.env, details.topic, details.partition.value_or(-1),
                           std::move(record), turn.out);
        }
    }
    if (producer_.blocked_send())
        return Progress::waits;
    if (turn.call.stage == refused) {
        CallError error = *refusal(CallMethod::send);
        // KafkaProducer.doSend puts an ApiException into the future.
        bool const is_thrown =
            error.name == "KafkaException" || error.name == "IllegalStateException";
        refuse(turn, std::move(error));
        turn.outcome.is_thrown = turn.outcome.is_error_essential = is_thrown;
    }
    return Progress::returned;
}

ScriptedClient::Progress ScriptedProducer::flush(Turn const& turn)
{
    if (turn.call.stage++ == 0 && !producer_.finished())
        producer_.flush(turn.env, turn.out);
    return producer_.sender().accumulator().incomplete() != 0 ? Progress::waits : succeed(turn);
}

// Sender.run: sends the remaining records, and then aborts an open transaction.
ScriptedClient::Progress ScriptedProducer::close(Turn const& turn)
{
    if (producer_.finished())
        return succeed(turn);
    if (turn.call.stage++ == 0)
        producer_.flush(turn.env, turn.out);
    if (producer_.sender().accumulator().incomplete() != 0)
        return Progress::waits;
    if (producer_.in_transaction() && !producer_.failed() &&
        (manager()->state() == State::in_transaction ||
         manager()->state() == State::abortable_error))
        producer_.end_transaction(turn.env, false, turn.out);
    if (producer_.in_transaction() && !producer_.failed())
        return Progress::waits;
    producer_.close(turn.out);
    turn.out.observe(ClientFinished{client()});
    return succeed(turn);
}

// -- Transactions -------------------------------------------------------------------------------
ScriptedClient::Progress ScriptedProducer::begin_transaction(Turn const& turn)
{
    if (std::optional<CallError> error = refusal(CallMethod::begin_transaction))
        return refuse(turn, std::move(*error));
    producer_.begin_transaction(turn.env, turn.out);
    return succeed(turn);
}

ScriptedClient::Progress ScriptedProducer::send_offsets(Turn const& turn)
{
    enum Stage : std::uint8_t { called, resolving, sending };
    CallDetails const& details = turn.call.details;
    if (turn.call.stage == called) {
        if (manager() != nullptr && details.offsets.empty())
            return succeed(turn);
        if (std::optional<CallError> error = refusal(details.method))
            return refuse(turn, std::move(*error));
        turn.call.stage = resolving;
        turn.call.deadline = turn.env.now + producer_.config().max_block;
        for (NamedOffset const& entry : details.offsets)
            producer_.use_topic(turn.env, entry.at.topic, turn.out);
    }
    // The offsets of a call that has timed out go first.
    if (turn.call.stage == resolving && !manager()->has_error() && !manager()->sending_offsets())
        if (auto resolved = resolve(details.offsets, producer_.sender().metadata().view())) {
            turn.call.stage = sending;
            offsets_ = std::move(*resolved);
            producer_.send_offsets(
                turn.env,
                {details.group, details.generation, details.member_id, details.instance_id},
                offsets_, turn.out);
        }
    if (manager()->has_error())
        return fail(turn, last_error());
    if (turn.call.stage == resolving || manager()->sending_offsets())
        return turn.is_late()
                   ? refuse(turn, call_timeout("the offsets were not added within max.block.ms"))
                   : Progress::waits;
    OffsetsInTransaction sent{
        client(), producer_.transaction(), details.group, details.generation, {}};
    for (OffsetCommitPartition const& entry : offsets_)
        sent.offsets.push_back({entry.partition, entry.offset});
    turn.out.observe(std::move(sent));
    return succeed(turn);
}

void ScriptedProducer::start_transition(Turn const& turn)
{
    CallMethod const method = *(pending_ = turn.call.details.method);
    if (method == CallMethod::init_transactions)
        producer_.init_transactions(turn.env, turn.out);
    else
        producer_.end_transaction(turn.env, method == CallMethod::commit_transaction, turn.out);
}

// TransactionManager.handleCachedTransactionRequestResult: the requests continue after a timeout,
// and a second call waits for the same result.
ScriptedClient::Progress ScriptedProducer::transition(Turn const& turn)
{
    if (turn.call.stage++ == 0) {
        if (std::optional<CallError> error = refusal(turn.call.details.method))
            return refuse(turn, std::move(*error));
        turn.call.deadline = turn.env.now + producer_.config().max_block;
        if (!pending_)
            start_transition(turn);
    }
    if (!manager()->has_error() && (!producer_.ready() || producer_.in_transaction()))
        return turn.is_late() ? refuse(turn, call_timeout("it has not completed within "
                                                          "max.block.ms; call it again"))
                              : Progress::waits;
    pending_.reset();
    return manager()->has_error() ? fail(turn, last_error()) : succeed(turn);
}

}  // namespace odradek::kafka
