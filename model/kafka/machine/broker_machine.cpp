#include "model/kafka/machine/broker_machine.h"

#include <algorithm>
#include <utility>

#include "model/base/messages/zk/leader_and_isr.h"
#include "model/base/messages/zk/stop_replica.h"
#include "model/kafka/machine/batch_load.h"
#include "model/kafka/machine/costs.h"

namespace odradek::kafka {

using costs::Load;

namespace {

// Heap allocation per received message: fixed working memory, plus a percentage of its size.
constexpr std::uint64_t allocated_by_request = 16'000;
constexpr std::uint64_t allocated_percent = 107;

// Effectively infinite.
constexpr Duration unbounded_delay{std::int64_t{50} * 365 * 86'400 * 1'000'000'000};
// replica.fetch.backoff.ms
constexpr Duration fetcher_backoff{1'000'000'000};

std::size_t count_of(std::int32_t threads) { return static_cast<std::size_t>(threads); }

Load load_of_bytes(std::uint64_t bytes) { return {.bytes = static_cast<std::int64_t>(bytes)}; }

Duration time_for_partitions(Message const& message)
{
    Duration all;
    if (auto const* const leads = get_if<LeaderAndIsrRequest>(&message)) {
        for (LeaderAndIsrPartition const& partition : leads->partitions)
            all += partition.is_new ? costs::create_log : costs::update_partition;
    } else if (auto const* const stops = get_if<StopReplicaRequest>(&message)) {
        for (StopReplicaPartition const& partition : stops->partitions)
            all += partition.deletes ? costs::delete_log : costs::update_partition;
    }
    return all;
}

// Validation and append. A batch in another codec than the log's is rebuilt under the log's lock
// (LogValidator.buildRecordsAndAssignOffsets), at the cost that a producer has for that codec.
Duration time_to_append(RecordBatch const& batch, Codec stored)
{
    std::int64_t const raw = raw_bytes(batch);
    Duration time{raw * costs::cost_of(batch.codec).validate / 1'000};
    Load load = load_of(batch);
    if (stored != batch.codec) {
        costs::CodecCost const cost = costs::cost_of(stored);
        time += Duration{raw * cost.compress / 1'000 + batch.record_count * cost.compress_record};
        load.bytes = raw;
    }
    return time + costs::append.of(load);
}

bool has_records(FetchResponse const& response)
{
    return std::any_of(
        response.partitions.begin(), response.partitions.end(),
        [](FetchPartitionResponse const& partition) { return !partition.batches.empty(); });
}

}  // namespace

BrokerMachine::BrokerMachine(MachineSpec const& machine, ThreadConfig const& threads,
                             std::uint64_t seed)
    : processor_(machine, seed),
      network_(count_of(threads.num_network_threads)),
      handlers_(count_of(threads.num_io_threads)),
      send_buffer_(
          std::min<std::int64_t>(threads.socket_send_buffer_bytes, machine.sysctl.wmem_max)),
      receive_buffer_(
          std::min<std::int64_t>(threads.socket_receive_buffer_bytes, machine.sysctl.rmem_max)),
      fetch_buffer_(std::min<std::int64_t>(threads.replica_socket_receive_buffer_bytes,
                                           machine.sysctl.rmem_max)),
      fetchers_for_leader_(count_of(threads.num_replica_fetchers)),
      memory_(threads.queued_max_request_bytes),
      heap_(machine),
      queue_(count_of(threads.queued_max_requests))
{
}

// -- Inputs ---------------------------------------------------------------------------------------

Instant BrokerMachine::takes(Instant now, Arriving const& input)
{
    if (input.message == nullptr)
        return processor_.collector().resumes_at(now);
    use_.bytes_in += input.bytes;
    allocate(now, input.bytes);
    if (input.kind == sim::InputKind::request)
        return take_request(now, input);
    if (auto const* const fetched = get_if<FetchResponse>(input.message))
        return take_fetched(now, input.peer, *fetched, input.bytes);
    return processor_.collector().resumes_at(now);
}

bool BrokerMachine::is_out_of_memory(Instant now, std::size_t network_thread) const
{
    return network_.free_at(network_thread) - now > unbounded_delay / 2;
}

// Allocates the buffer for a message that began to arrive at `begun` and is read at `read`. Returns
// false for java.lang.OutOfMemoryError.
bool BrokerMachine::try_allocate(Instant now, Instant begun, Instant read, std::uint64_t bytes)
{
    auto const size = static_cast<std::int64_t>(bytes);
    bool const is_large = size >= RequestMemory::large;
    if (!is_large && heap_.room_for(size, memory_.held()) == Heap::Room::enough)
        return true;
    std::int64_t const requests = memory_.held_concurrently(is_large ? begun : now, read);
    Heap::Room const room = heap_.room_for(size, requests);
    // G1 runs two full collections before it fails.
    for (int i = room == Heap::Room::none               ? 2
                 : room == Heap::Room::after_compaction ? 1
                                                        : 0;
         i > 0; --i)
        apply_pause(now, processor_.collector().collect_fully(now, heap_.live(requests)));
    if (room != Heap::Room::none)
        return true;
    ++out_of_memory_;
    failed_allocation_ = bytes;
    return false;
}

Instant BrokerMachine::take_request(Instant now, Arriving const& input)
{
    ++use_.requests;
    Connection& connection = connection_of(input.request);
    Instant const arrival = memory_.enter(now);
    // A network thread whose allocation has failed reads nothing else, and retries the allocation
    // on each arrival. Unlike Kafka's, it never recovers, even if memory becomes available.
    bool const was_out_of_memory = is_out_of_memory(now, connection.thread);
    if (was_out_of_memory && processor_.collector().resumes_at(now) == now)
        try_allocate(now, now, now, failed_allocation_);
    if (was_out_of_memory ||
        !try_allocate(now, input.begun, std::max(arrival, network_.free_at(connection.thread)),
                      input.bytes)) {
        network_.reserve(connection.thread, now, now + unbounded_delay);
        return now + unbounded_delay;
    }
    Duration const before = network_.busy() + handlers_.busy();
    Instant const read = work(network_, connection.thread, arrival,
                              costs::read_request.of(load_of_bytes(input.bytes))) +
                         processor_.chunking_delay(input.bytes, receive_buffer_);
    Instant const queued = queue_.enter(read);
    if (queued > read)
        network_.occupy(connection.thread, read, queued);

    std::size_t const handler = handlers_.first_free();
    Instant const begun = processor_.work_start_time(handlers_, handler, queued, busy_at(queued));
    queue_.take(begun);
    Instant done = begun;
    if (auto const* const produce = get_if<ProduceRequest>(input.message)) {
        done = append(begun, *produce);
        Duration const blocking = expected_blocking(now);
        handlers_.reserve(handler, begun, done + blocking);
        for (ProducePartition const& partition : produce->partitions) {
            if (blocking > Duration{})
                locks_.free_at(partition.partition) =
                    std::max(locks_.free_at(partition.partition), done + blocking);
            add_running(now, {done, partition.partition, handler});
        }
    } else if (auto const* const fetch = get_if<FetchRequest>(input.message)) {
        done = run_work(begun, costs::fetch.of({}));
        connection.is_follower = fetch->replica != no_broker;
        if (connection.is_follower)  // Moves the high watermark.
            for (FetchPartition const& partition : fetch->partitions)
                done = wait_for_lock(done, partition.partition);
    } else {
        done = run_work(begun, costs::other_request.of(load_of_bytes(input.bytes)) +
                                   time_for_partitions(*input.message));
    }
    handlers_.occupy(handler, begun, done);
    memory_.hold(input.bytes, arrival, done);
    connection.worked += network_.busy() + handlers_.busy() - before;
    return done;
}

Instant BrokerMachine::append(Instant time, ProduceRequest const& request)
{
    std::size_t const others = busy_at(time);
    Instant done = processor_.run_work(time, costs::produce.of({}), others);
    Duration first = costs::first_append;
    for (ProducePartition const& partition : request.partitions) {
        if (!partition.batch)
            continue;
        auto const configured = topic_codecs_.find(partition.partition.topic);
        Codec const stored =
            configured != topic_codecs_.end() ? configured->second : partition.batch->codec;
        done = processor_.run_work(
            wait_for_lock(done, partition.partition),
            time_to_append(*partition.batch, stored) + std::exchange(first, Duration{}), others);
        locks_.free_at(partition.partition) = done;
    }
    return done;
}

Instant BrokerMachine::wait_for_lock(Instant time, TopicPartition partition)
{
    Instant const free = std::max(time, locks_.free_at(partition));
    use_.waited_for_locks += free - time;
    return free;
}

// The partitions are divided among the fetchers, and each fetcher appends its share sequentially.
Instant BrokerMachine::take_fetched(Instant now, Peer leader, FetchResponse const& response,
                                    std::uint64_t bytes)
{
    Threads& threads = fetchers_of(leader).threads;
    // If the allocation fails, the fetcher retries after a backoff.
    Instant const arrived = try_allocate(now, now, now, bytes)
                                ? now
                                : processor_.collector().resumes_at(now) + fetcher_backoff;
    Instant const received =
        work(threads, 0, arrived, costs::receive_fetched.of(load_of_bytes(bytes))) +
        processor_.chunking_delay(bytes, fetch_buffer_);
    std::size_t const others = busy_at(received);
    Instant last = received;
    for (FetchPartitionResponse const& partition : response.partitions) {
        if (partition.batches.empty())
            continue;
        std::size_t const thread = (partition.partition.topic.value +
                                    static_cast<std::size_t>(partition.partition.partition)) %
                                   threads.count();
        Load load{.requests = 0};
        for (BatchRef const& batch : partition.batches) {
            ++load.batches;
            load.bytes += batch->size_bytes;
        }
        Instant const begun = std::max(received, threads.free_at(thread));
        Instant const done = processor_.run_work(wait_for_lock(begun, partition.partition),
                                                 costs::append_fetched.of(load), others);
        locks_.free_at(partition.partition) = done;
        threads.occupy(thread, begun, done);
        last = std::max(last, done);
    }
    for (FetchPartitionResponse const& partition : response.partitions)
        if (!partition.batches.empty())
            add_running(now, {last, partition.partition, std::nullopt});
    return last;
}

// -- Outputs --------------------------------------------------------------------------------------

Instant BrokerMachine::sends(Instant now, Sending const& message)
{
    use_.bytes_out += message.bytes;
    if (message.is_answer)
        return write(now, message);
    if (!holds_alternative<FetchRequest>(message.message))
        return processor_.collector().resumes_at(now);
    // The fetcher that has just appended sends the next fetch.
    Instant const sent = run_work(now, costs::send_replica_fetch.of({}));
    fetchers_of(message.peer).threads.occupy(0, now, sent);
    return sent;
}

// The currently running handler reads the records for any delayed fetch that it completes.
Instant BrokerMachine::write(Instant now, Sending const& response)
{
    Connection& connection = connection_of(response.request);
    if (is_out_of_memory(now, connection.thread))
        return now + unbounded_delay;
    Duration const before = network_.busy() + handlers_.busy();
    Instant ready = now;
    costs::Cost cost = costs::write_response;
    if (auto const* const fetched = get_if<FetchResponse>(&response.message)) {
        cost = costs::write_fetched;
        if (has_records(*fetched)) {
            if (responding_from_ != now)
                responding_until_ = responding_from_ = now;
            costs::Cost const& read_cost =
                connection.is_follower ? costs::read_for_follower : costs::read_for_consumer;
            ready = run_work(responding_until_, read_cost.of(load_of_bytes(response.bytes)));
            handlers_.add(now, ready - responding_until_);
            responding_until_ = ready;
        }
    }
    Instant const written =
        work(network_, connection.thread, ready, cost.of(load_of_bytes(response.bytes))) +
        processor_.chunking_delay(response.bytes, send_buffer_);
    if (loads_at_ == now)
        network_.occupy(connection.thread, written,
                        written + std::exchange(loads_for_, Duration{}));
    connection.worked += network_.busy() + handlers_.busy() - before;
    return written;
}

// -- Threads --------------------------------------------------------------------------------------

Instant BrokerMachine::work(Threads& threads, std::size_t thread, Instant arrival, Duration cost)
{
    Instant const begun = processor_.work_start_time(threads, thread, arrival, busy_at(arrival));
    Instant const done = run_work(begun, cost);
    threads.occupy(thread, begun, done);
    return done;
}

BrokerMachine::Connection& BrokerMachine::connection_of(RequestId const& request)
{
    auto place = std::lower_bound(
        connections_.begin(), connections_.end(), request.connection,
        [](Connection const& known, std::uint32_t number) { return known.number < number; });
    if (place == connections_.end() || place->number != request.connection)
        place = connections_.insert(place, {request.connection, request.generation + 1, 0, false});
    if (place->generation != request.generation) {
        place->generation = request.generation;
        place->thread = next_thread_;
        next_thread_ = (next_thread_ + 1) % network_.count();
    }
    return *place;
}

BrokerMachine::Fetchers& BrokerMachine::fetchers_of(Peer leader)
{
    auto const known =
        std::find_if(fetchers_.begin(), fetchers_.end(),
                     [&](Fetchers const& fetchers) { return fetchers.leader == leader; });
    return known != fetchers_.end()
               ? *known
               : fetchers_.emplace_back(Fetchers{leader, Threads(fetchers_for_leader_)});
}

std::size_t BrokerMachine::busy_at(Instant time) const
{
    std::size_t const all =
        network_.count() + handlers_.count() + fetchers_.size() * fetchers_for_leader_;
    return all + processor_.competing_threads() < processor_.cores() ? 0 : count_busy_at(time);
}

std::size_t BrokerMachine::count_busy_at(Instant time) const
{
    std::size_t busy = network_.busy_at(time) + handlers_.busy_at(time);
    for (Fetchers const& fetchers : fetchers_)
        busy += fetchers.threads.busy_at(time);
    return busy;
}

std::size_t BrokerMachine::busy(Instant now) const
{
    return count_busy_at(now) + processor_.compiler_threads(now);
}

void BrokerMachine::allocate(Instant now, std::uint64_t bytes)
{
    Duration const pause = processor_.collector().allocate(
        now, static_cast<std::int64_t>(bytes * allocated_percent / 100 + allocated_by_request),
        heap_.live(memory_.held()));
    if (pause != Duration{})
        apply_pause(now, pause);
}

void BrokerMachine::apply_pause(Instant from, Duration length)
{
    network_.apply_pause(from, length);
    handlers_.apply_pause(from, length);
    for (Fetchers& fetchers : fetchers_)
        fetchers.threads.apply_pause(from, length);
    locks_.apply_pause(from, length);
}

void BrokerMachine::add_running(Instant now, RunningAppend const& running)
{
    std::erase_if(running_, [&](RunningAppend const& append) { return append.until < now; });
    running_.push_back(running);
}

Duration BrokerMachine::expected_blocking(Instant now)
{
    // Zero if a later append has completed without blocking.
    for (RunningAppend const& append : running_)
        if (append.until < now && append.until > blocked_from_)
            blocked_until_ = blocked_from_;
    return blocked_until_ - blocked_from_;
}

void BrokerMachine::blocks(Instant now, Instant until)
{
    Instant const from = blocked_from_ == now ? blocked_until_ : now;
    if (until <= from)
        return;
    blocked_from_ = now;
    blocked_until_ = until;
    bool is_charged = false;  // Charge the handler once, even if it appended to several logs.
    for (RunningAppend const& append : running_) {
        if (append.until != now)
            continue;
        locks_.free_at(append.log) = std::max(locks_.free_at(append.log), until);
        if (!append.handler || std::exchange(is_charged, true))
            continue;
        handlers_.occupy(*append.handler, from, until);
        use_.waited_for_disk += until - from;
    }
}

void BrokerMachine::loads(Instant now, Instant until)
{
    loads_at_ = now;
    loads_for_ = std::max(loads_for_, until - now);
}

Duration BrokerMachine::worked(RequestId const& request)
{
    return std::exchange(connection_of(request).worked, Duration{});
}

}  // namespace odradek::kafka
