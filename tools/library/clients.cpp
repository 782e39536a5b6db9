// Translates the methods of the public clients into the parameters of `call` steps.
#include "tools/library/odradek/clients.h"

#include <utility>

#include "tools/library/client_calls.h"

namespace odradek {

namespace {

using kafka::CallDetails;
using kafka::CallMethod;

std::shared_ptr<ClientCalls> living_calls(std::weak_ptr<ClientCalls> const& calls)
{
    if (auto alive = calls.lock())
        return alive;
    throw SimulationError("the simulation of this client has been destroyed");
}

template <class Value = void>
Future<Value> submit(std::shared_ptr<ClientCalls> const& calls, std::string const& client,
                     CallDetails details, std::optional<RebalanceListener> listener = {})
{
    return Future<Value>(
        calls->future(calls->call(client, std::move(details), std::move(listener))));
}

// For a call that returns a future of its own.
template <class Value>
Future<Value> after_return(std::shared_ptr<ClientCalls> const& calls, Future<Value> future)
{
    if (std::optional<KafkaError> error = calls->wait(future, ClientCalls::Until::returned))
        throw std::move(*error);
    return future;
}

void refuse_negative_argument(std::int64_t value, std::string const& meaning)
{
    if (value >= 0)
        return;
    KafkaError error{"IllegalArgumentException: " + meaning + " is negative"};
    error.name = "IllegalArgumentException";
    throw error;
}

CallDetails with_partitions(CallMethod method, Partitions const& partitions, kafka::SeekTo to = {})
{
    CallDetails details{method};
    for (TopicPartition const& partition : partitions)
        details.partitions.push_back({partition.topic, partition.partition});
    details.to = to;
    return details;
}

CallDetails with_offsets(CallMethod method, Offsets const& offsets)
{
    CallDetails details{method};
    details.has_offsets = true;
    for (auto const& [partition, offset] : offsets)
        details.offsets.push_back(
            {kafka::NamedPartition{partition.topic, partition.partition}, offset});
    return details;
}

}  // namespace

bool AnyFuture::done() const { return living_calls(calls_)->is_done(number_); }

std::optional<KafkaError> AnyFuture::exception() const
{
    return living_calls(calls_)->wait(number_, ClientCalls::Until::done);
}

AnyFuture::Values AnyFuture::values() const
{
    if (std::optional<KafkaError> error = exception())
        throw std::move(*error);
    auto const calls = living_calls(calls_);
    return {calls->records(number_), calls->offsets(number_)};
}

std::shared_ptr<ClientCalls> ClientHandle::calls() const { return living_calls(calls_); }

// -- Producers ----------------------------------------------------------------------------------
Future<RecordMetadata> NowaitProducer::send(ProducerRecord record) const
{
    refuse_negative_argument(record.partition.value_or(0), "the partition of send");
    CallDetails details{CallMethod::send, std::move(record.topic), record.partition,
                        std::move(record.key), std::move(record.value)};
    for (RecordHeader& header : record.headers)
        details.headers.push_back({std::move(header.key), std::move(header.value)});
    return submit<RecordMetadata>(calls(), name(), std::move(details));
}

Future<RecordMetadata> Producer::send(ProducerRecord record) const
{
    return after_return(calls(), nowait().send(std::move(record)));
}

Future<void> NowaitProducer::flush() const { return submit(calls(), name(), {CallMethod::flush}); }

Future<void> NowaitProducer::init_transactions() const
{
    return submit(calls(), name(), {CallMethod::init_transactions});
}

Future<void> NowaitProducer::begin_transaction() const
{
    return submit(calls(), name(), {CallMethod::begin_transaction});
}

Future<void> NowaitProducer::send_offsets_to_transaction(Offsets const& offsets,
                                                         GroupMetadata const& group) const
{
    CallDetails details = with_offsets(CallMethod::send_offsets_to_transaction, offsets);
    details.group = group.group_id;
    details.generation = group.generation_id;
    details.member_id = group.member_id;
    details.instance_id = group.group_instance_id;
    return submit(calls(), name(), std::move(details));
}

Future<void> NowaitProducer::commit_transaction() const
{
    return submit(calls(), name(), {CallMethod::commit_transaction});
}

Future<void> NowaitProducer::abort_transaction() const
{
    return submit(calls(), name(), {CallMethod::abort_transaction});
}

Future<void> NowaitProducer::close() const { return submit(calls(), name(), {CallMethod::close}); }

// -- Consumers ----------------------------------------------------------------------------------
Future<void> NowaitConsumer::subscribe(std::vector<std::string> topics,
                                       std::optional<RebalanceListener> listener) const
{
    CallDetails details{CallMethod::subscribe};
    details.topics = std::move(topics);
    return submit(calls(), name(), std::move(details), std::move(listener));
}

Future<void> NowaitConsumer::unsubscribe() const
{
    return submit(calls(), name(), {CallMethod::unsubscribe});
}

Future<void> NowaitConsumer::assign(Partitions const& partitions) const
{
    return submit(calls(), name(), with_partitions(CallMethod::assign, partitions));
}

Future<std::vector<ConsumerRecord>> NowaitConsumer::poll(std::chrono::nanoseconds timeout) const
{
    CallDetails details{CallMethod::poll};
    details.timeout = sim::Duration{timeout.count()};
    return submit<std::vector<ConsumerRecord>>(calls(), name(), std::move(details));
}

Future<void> NowaitConsumer::commit_sync() const
{
    return submit(calls(), name(), {CallMethod::commit_sync});
}

Future<void> NowaitConsumer::commit_sync(Offsets const& offsets) const
{
    return submit(calls(), name(), with_offsets(CallMethod::commit_sync, offsets));
}

Future<void> NowaitConsumer::commit_async() const
{
    return submit(calls(), name(), {CallMethod::commit_async});
}

Future<void> NowaitConsumer::commit_async(Offsets const& offsets) const
{
    return submit(calls(), name(), with_offsets(CallMethod::commit_async, offsets));
}

Future<void> Consumer::commit_async() const
{
    return after_return(calls(), nowait().commit_async());
}

Future<void> Consumer::commit_async(Offsets const& offsets) const
{
    return after_return(calls(), nowait().commit_async(offsets));
}

Future<void> NowaitConsumer::seek(TopicPartition const& partition, std::int64_t offset) const
{
    refuse_negative_argument(offset, "the offset of seek");
    return submit(calls(), name(), with_partitions(CallMethod::seek, {partition}, {offset}));
}

Future<void> NowaitConsumer::seek_to_beginning(Partitions const& partitions) const
{
    return submit(calls(), name(),
                  with_partitions(CallMethod::seek, partitions, {kafka::SeekTo::beginning}));
}

Future<void> NowaitConsumer::seek_to_end(Partitions const& partitions) const
{
    return submit(calls(), name(),
                  with_partitions(CallMethod::seek, partitions, {kafka::SeekTo::end}));
}

Future<void> NowaitConsumer::pause(Partitions const& partitions) const
{
    return submit(calls(), name(), with_partitions(CallMethod::pause, partitions));
}

Future<void> NowaitConsumer::resume(Partitions const& partitions) const
{
    return submit(calls(), name(), with_partitions(CallMethod::resume, partitions));
}

Future<std::int64_t> NowaitConsumer::position(TopicPartition const& partition) const
{
    return submit<std::int64_t>(calls(), name(),
                                with_partitions(CallMethod::position, {partition}));
}

Future<Offsets> NowaitConsumer::committed(Partitions const& partitions) const
{
    return submit<Offsets>(calls(), name(), with_partitions(CallMethod::committed, partitions));
}

Future<void> NowaitConsumer::close() const { return submit(calls(), name(), {CallMethod::close}); }

Partitions Consumer::assignment() const { return calls()->assignment(name(), false); }
Partitions Consumer::paused() const { return calls()->assignment(name(), true); }
GroupMetadata Consumer::group_metadata() const { return calls()->group_metadata(name()); }

}  // namespace odradek
