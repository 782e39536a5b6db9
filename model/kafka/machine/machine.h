// The timing model of a server or client, with the interface of sim/engine/machine.h. The
// implementation is hidden in machine.cpp to reduce compile times.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "model/base/process/message.h"
#include "model/base/protocol/codec.h"
#include "model/base/protocol/types.h"
#include "model/kafka/machine/use.h"
#include "sim/engine/machine.h"
#include "sim/time.h"

namespace odradek::kafka {

struct MachineSpec;
struct SocketConfig;
struct ThreadConfig;

class Machine {
public:
    // A server's machine. `seed` must differ between processes.
    Machine(MachineSpec const& machine, ThreadConfig const& threads, std::uint64_t seed);
    // A client's machine. `send` is the cost of one send() on a core of speed 1.
    Machine(MachineSpec const& machine, SocketConfig const& sockets, std::uint64_t seed,
            sim::Duration send = {});
    Machine(Machine const& other);
    Machine(Machine&& other) noexcept;
    Machine& operator=(Machine const& other);
    Machine& operator=(Machine&& other) noexcept;
    ~Machine();

    // Returns the time at which the input has been processed.
    sim::Instant takes(sim::Instant now, sim::Arriving<Message> const& input);
    // Returns the time at which the message enters the network.
    sim::Instant sends(sim::Instant now, sim::Sending<Message> const& message);
    // The process has started or restarted.
    void begin_life(sim::Instant now);
    // The current input's write to `file` blocks its thread.
    void blocks(sim::Instant now, sim::FileId file, sim::Instant until);
    // The next message needs a disk read, which blocks the sending thread.
    void loads(sim::Instant now, sim::Instant until);
    void paused(sim::Instant from, sim::Instant to);
    // The thread time that the request's connection has used since the last call.
    sim::Duration worked(sim::RequestId const& request);
    // The number of running threads.
    std::size_t busy(sim::Instant now) const;
    // Sets the number of threads of other processes that compete for the same cores.
    void set_competing_threads(std::size_t threads);

    // For servers only; see BrokerMachine.
    std::vector<sim::RequestId> set_threads(sim::Instant now, ThreadConfig const& threads);
    void set_topic_codecs(std::map<TopicId, Codec> const& codecs);
    void keep(std::int64_t heap_bytes);
    std::int64_t out_of_memory() const;

    MachineUse use(sim::Instant now) const;

private:
    struct Parts;
    std::unique_ptr<Parts> parts_;
};

}  // namespace odradek::kafka
