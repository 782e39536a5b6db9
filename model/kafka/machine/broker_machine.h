// How long the threads of a broker or a controller take for what comes to it and what it says. A
// request goes through a network thread, the request queue, a handler, the lock of each log that it
// appends to, and back through the same network thread; a follower's fetcher asks, receives and
// appends. Each is a moment from which on a thread is free, so that a request is reckoned when it
// arrives. Source: kafka.network.SocketServer, kafka.server.KafkaRequestHandlerPool,
// AbstractFetcherThread.
//
// Unlike Kafka: all num.replica.fetchers that follow a leader share one fetch, whose partitions
// they append side by side.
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
    // `seed`: another one for each process.
    BrokerMachine(MachineSpec const& machine, ThreadConfig const& threads, std::uint64_t seed);

    // As sim/engine/machine.h has them.
    Instant takes(Instant now, Arriving const& input);
    Instant sends(Instant now, Sending const& message);
    void begin_life(Instant now);
    void blocks(Instant now, Instant until);
    void loads(Instant now, Instant until);
    void paused(Instant from, Instant to);
    Duration worked(RequestId const& request);
    std::size_t busy(Instant now) const;
    void runs_beside(std::size_t threads) { processor_.runs_beside(threads); }

    // It is told to have other threads while it runs. Answers with the connections of network
    // threads that are no more: Kafka closes them.
    std::vector<RequestId> set_threads(Instant now, ThreadConfig const& threads);

    // Handlers recompress batches that arrive for these topics in another codec.
    void set_topic_codecs(std::map<TopicId, Codec> const& codecs)
    {
        if (codecs != topic_codecs_)
            topic_codecs_ = codecs;
    }

    // What it knows takes so much of its heap: partitions, producers, buffers.
    void keep(std::int64_t heap_bytes) { heap_.keep(heap_bytes); }
    // How often something found no room in the heap: java.lang.OutOfMemoryError.
    std::int64_t out_of_memory() const { return out_of_memory_; }

    MachineUse use(Instant now) const;

private:
    // A connection stays with the network thread that it was given.
    struct Connection {
        std::uint32_t number{0};
        std::uint32_t generation{0};
        std::size_t thread{0};
        bool is_follower{false};  // It fetches to replicate.
        Duration worked;          // By network threads and handlers, since somebody asked.
    };
    // Of one leader.
    struct Fetchers {
        Peer leader;
        Threads threads;
    };
    // An append that is done then, with all others of its request.
    struct Running {
        Instant until;
        TopicPartition log;
        std::optional<std::size_t> handler;  // Nothing: a fetcher.
    };

    Instant take_request(Instant now, Arriving const& input);
    bool is_lost(Instant now, std::size_t network_thread) const;
    bool makes_room(Instant now, Instant begun, Instant read, std::uint64_t bytes);
    Instant take_fetched(Instant now, Peer leader, FetchResponse const& response,
                         std::uint64_t bytes);
    Instant append(Instant then, ProduceRequest const& request);
    Instant wait_for_lock(Instant then, TopicPartition partition);
    Instant write(Instant now, Sending const& answer);
    Instant work(Threads& threads, std::size_t thread, Instant arrival, Duration cost);
    Instant go_on(Instant then, Duration cost)
    {
        return processor_.go_on(then, cost, busy_at(then));
    }
    Connection& connection_of(RequestId const& request);
    Fetchers& fetchers_of(Peer leader);
    // Threads that have something to do then, if they could be more than there are cores.
    std::size_t busy_at(Instant then) const;
    std::size_t working_at(Instant then) const;
    void allocate(Instant now, std::uint64_t bytes);
    void stand_still(Instant from, Duration length);
    void run(Instant now, Running const& running);
    Duration expected_stand(Instant now);

    Processor processor_;
    Threads network_;
    Threads handlers_;
    // Buffers of sockets: those of connections that it accepts, and of its fetchers.
    std::int64_t sends_at_once_;
    std::int64_t receives_at_once_;
    std::int64_t fetches_at_once_;
    std::size_t fetchers_for_leader_;
    std::vector<Fetchers> fetchers_;  // In the order in which leaders were followed.
    RequestMemory memory_;
    Heap heap_;
    std::int64_t out_of_memory_{0};
    std::uint64_t no_room_for_{0};  // The last one that found none.
    RequestQueue queue_;
    LogLocks locks_;
    std::map<TopicId, Codec> topic_codecs_;
    std::vector<Connection> connections_;  // Sorted by number.
    std::size_t next_thread_{0};
    std::vector<Running> running_;
    // What a handler says, it says one after the other.
    Instant speaks_at_;
    Instant speaks_until_;
    // It stands in writes, one after the other. The next append is planned to do so as long as the
    // last one did.
    Instant stands_at_;
    Instant stands_until_;
    // What it says then comes from the disk, which takes so long.
    Instant loads_at_;
    Duration loads_for_;
    MachineUse use_;
};

}  // namespace odradek::kafka
