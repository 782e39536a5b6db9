// The thread timing model of a broker or controller. A request passes through a network thread, the
// request queue, a handler, the lock of each log that it appends to, and the same network thread
// again. A follower's fetcher sends, receives and appends. Each resource is represented by the time
// at which it becomes free, so a request's completion time is computed on arrival. Source:
// kafka.network.SocketServer, kafka.server.KafkaRequestHandlerPool, AbstractFetcherThread.
//
// Unlike Kafka: the num.replica.fetchers threads of one leader share a single fetch, and append its
// partitions in parallel.
//
// Unlike Kafka: a replica fetcher that runs out of memory keeps the response, and receives it one
// second after the garbage collector's pause.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "model/base/config/machine_config.h"
#include "model/base/messages/fetch.h"
#include "model/base/messages/produce.h"
#include "model/base/process/out.h"
#include "model/kafka/machine/heap.h"
#include "model/kafka/machine/log_locks.h"
#include "model/kafka/machine/processor.h"
#include "model/kafka/machine/request_memory.h"
#include "model/kafka/machine/request_queue.h"
#include "model/kafka/machine/threads.h"
#include "model/kafka/machine/use.h"
#include "sim/engine/machine.h"

namespace odradek::kafka {

using Arriving = sim::Arriving<Message>;
using Sending = sim::Sending<Message>;

class BrokerMachine {
public:
    // `seed` must differ between processes.
    BrokerMachine(MachineSpec const& machine, ThreadConfig const& threads, std::uint64_t seed);

    // See sim/engine/machine.h.
    Instant takes(Instant now, Arriving const& input);
    Instant sends(Instant now, Sending const& message);
    void begin_life(Instant now);
    void blocks(Instant now, Instant until);
    void loads(Instant now, Instant until);
    void paused(Instant from, Instant to);
    Duration worked(RequestId const& request);
    std::size_t busy(Instant now) const;
    void set_competing_threads(std::size_t threads) { processor_.set_competing_threads(threads); }

    // Resizes the thread pools at run time. Returns the connections of the removed network threads,
    // which Kafka closes.
    std::vector<RequestId> set_threads(Instant now, ThreadConfig const& threads);

    // Handlers recompress batches that arrive for these topics in another codec.
    void set_topic_codecs(std::map<TopicId, Codec> const& codecs)
    {
        if (codecs != topic_codecs_)
            topic_codecs_ = codecs;
    }

    // Sets the heap usage of long-lived state: partitions, producers and buffers.
    void keep(std::int64_t heap_bytes) { heap_.keep(heap_bytes); }
    // The number of allocations that failed with java.lang.OutOfMemoryError.
    std::int64_t out_of_memory() const { return out_of_memory_; }

    MachineUse use(Instant now) const;

private:
    // A connection is permanently assigned to one network thread.
    struct Connection {
        std::uint32_t number{0};
        std::uint32_t generation{0};
        std::size_t thread{0};
        bool is_follower{false};  // It carries replica fetches.
        Duration worked;          // Network and handler thread time since the last worked().
    };
    // The fetcher threads for one leader.
    struct Fetchers {
        Peer leader;
        Threads threads;
    };
    // An append in progress. All appends of a request complete at the same time.
    struct RunningAppend {
        Instant until;
        TopicPartition log;
        std::optional<std::size_t> handler;  // nullopt for a fetcher's append.
    };

    Instant take_request(Instant now, Arriving const& input);
    bool is_out_of_memory(Instant now, std::size_t network_thread) const;
    // Allocates the buffer of a message that began to arrive at `begun` and is read at `read`.
    // Returns false for an OutOfMemoryError.
    bool try_allocate(Instant now, Instant begun, Instant read, std::uint64_t bytes);
    Instant take_fetched(Instant now, Peer leader, FetchResponse const& response,
                         std::uint64_t bytes);
    Instant append(Instant time, ProduceRequest const& request);
    Instant wait_for_lock(Instant time, TopicPartition partition);
    Instant write(Instant now, Sending const& response);
    Instant work(Threads& threads, std::size_t thread, Instant arrival, Duration cost);
    Instant run_work(Instant time, Duration cost)
    {
        return processor_.run_work(time, cost, busy_at(time));
    }
    Connection& connection_of(RequestId const& request);
    Fetchers& fetchers_of(Peer leader);
    // The number of busy threads. They are counted only if they could outnumber the cores.
    std::size_t busy_at(Instant time) const;
    std::size_t count_busy_at(Instant time) const;
    void allocate(Instant now, std::uint64_t bytes);
    void apply_pause(Instant from, Duration length);
    void add_running(Instant now, RunningAppend const& running);
    Duration expected_blocking(Instant now);

    Processor processor_;
    Threads network_;
    Threads handlers_;
    // Socket buffer sizes: send and receive for accepted connections, and receive for fetchers.
    std::int64_t send_buffer_;
    std::int64_t receive_buffer_;
    std::int64_t fetch_buffer_;
    std::size_t fetchers_for_leader_;
    std::vector<Fetchers> fetchers_;  // In the order in which leaders were followed.
    RequestMemory memory_;
    Heap heap_;
    std::int64_t out_of_memory_{0};
    std::uint64_t failed_allocation_{0};  // The size of the last failed allocation.
    RequestQueue queue_;
    LogLocks locks_;
    std::map<TopicId, Codec> topic_codecs_;
    std::vector<Connection> connections_;  // Sorted by number.
    std::size_t next_thread_{0};
    std::vector<RunningAppend> running_;
    // A handler prepares its responses sequentially during this interval.
    Instant responding_from_;
    Instant responding_until_;
    // The interval in which the last append's writes blocked. The next append is expected to block
    // for the same duration.
    Instant blocked_from_;
    Instant blocked_until_;
    // Responses that are sent at `loads_at_` need a disk read that takes `loads_for_`.
    Instant loads_at_;
    Duration loads_for_;
    MachineUse use_;
};

}  // namespace odradek::kafka
