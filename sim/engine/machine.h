// The interface of a machine, which determines how long a process's work takes. A Model may define
// a copyable type `Machine`. A process without a machine computes in zero time.
//
// Required methods:
//   Instant takes(Instant now, Arriving<Message> const& input)
//       Returns the time at which the input has been processed. The handler is called then, or
//       immediately if that time is not after `now`.
//   Instant sends(Instant now, Sending<Message> const& message)
//       Returns the time at which a handler's message enters the network.
//   void begin_life(Instant now)
//       The process starts. on_start follows immediately, without a call to takes().
// Optional methods:
//   void blocks(Instant now, FileId file, Instant until)
//       The last handler blocks in a write, truncation or flush of the file. Not called for timer
//       handlers, whose disk operations run in the background.
//   void loads(Instant now, Instant until)
//       The next message must be read from the disk, which blocks the sending thread.
//   Duration worked(RequestId request)
//       Returns the thread time spent on the request's connection since the previous call.
//       Called when the request's handler runs.
//   void paused(Instant from, Instant to)
//       A fault paused the process. The engine delays the inputs in progress, and the machine
//       must delay its own schedule.
//   std::size_t busy(Instant now), void set_competing_threads(std::size_t threads)
//       For machines that share_cores(): busy() counts a machine's busy threads, and
//       set_competing_threads() receives the other machines' total before each takes() and sends().
// Each input and message is passed once, in event order, so a machine may keep counters.
//
// Regardless of the returned times, the engine preserves the order of the inputs from each
// connection and from the disk. It discards inputs in progress when the process dies or closes
// their connection.
#pragma once

#include <cstdint>

#include "sim/engine/node.h"
#include "sim/id.h"
#include "sim/network/connection.h"
#include "sim/time.h"

namespace odradek::sim {

enum class InputKind : std::uint8_t {
    connected,
    disconnected,
    request,
    response,
    timer,
    flushed,
    read,
    disk_error,
    shutdown,
};

// An input that has reached a process. The kind determines which fields are set.
template <class Message>
struct Arriving {
    InputKind kind{};
    Peer peer;                        // Network inputs: the other end.
    RequestId request;                // request
    Timer timer;                      // timer
    FileId file;                      // flushed, read, disk_error
    Message const* message{nullptr};  // request, response; else null
    std::uint64_t bytes{0};           // Its size on the wire.
    Instant begun;                    // request: the time at which it began to arrive.
};

template <class Message>
struct Sending {
    bool is_answer{false};
    Peer peer;          // For a request: the destination.
    RequestId request;  // For a response: its request.
    Message const& message;
    std::uint64_t bytes{0};  // Its size on the wire.
};

// The default for a Model that defines no `Machine`.
struct NoMachine {};
template <class Model>
struct MachineOf {
    using Type = NoMachine;
};
template <class Model>
    requires requires { typename Model::Machine; }
struct MachineOf<Model> {
    using Type = typename Model::Machine;
};

}  // namespace odradek::sim
