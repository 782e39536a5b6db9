// The machine under a process: how long its work takes. A Model of the engine may name a type
// `Machine`, a copyable value; a process that is given none computes in no time. The engine asks it
//     Instant takes(Instant now, Arriving<Message> const& input)
//         The input has reached the process: when has it been worked on? Its handler is called
//         then, so what it decides and answers counts from the end of its work on. `now` or
//         before: at once.
//     Instant sends(Instant now, Sending<Message> const& message)
//         A handler has said so: when does it leave for the network?
//     void begin_life(Instant now)
//         The process is started; on_start follows at once and is not asked about.
// and tells it, if it has them,
//     void blocks(Instant now, FileId file, Instant until)
//         The handler that has just run stands in a write, cut or flush of that file until then.
//         Not told of timers' handlers: what they write and flush is done in the background.
//     void loads(Instant now, Instant until)
//         What is sent next has to come from the disk: who sends it stands until then.
//     Duration worked(RequestId request)
//         The handler of that request is called: for how long have threads worked for its
//         connection, since they were last asked?
//     void paused(Instant from, Instant to)
//         The process stood still (a fault). What was being worked on is done so much later: the
//         engine sees to it; the machine moves what it has planned.
//     std::size_t busy(Instant now), void runs_beside(std::size_t threads)
//         How many of its threads have something to do; and how many of the others have, said
//         before each question to those that share_cores().
// It is asked in the order of events and never twice, so it may count.
//
// The engine keeps in order, whatever the machine says: what comes over one connection, and what
// the disk says. What a process was working on when it died or closed that connection is forgotten.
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

// An input that has reached a process; which fields count depends on the kind.
template <class Message>
struct Arriving {
    InputKind kind{};
    Peer peer;                        // Of connections: the other end.
    RequestId request;                // request
    Timer timer;                      // timer
    FileId file;                      // flushed, read, disk_error
    Message const* message{nullptr};  // request, response; else null
    std::uint64_t bytes{0};           // Its size on the wire.
    Instant begun;                    // request: since then it has been coming in.
};

template <class Message>
struct Sending {
    bool is_answer{false};
    Peer peer;          // Of a request: whom it is for.
    RequestId request;  // Of an answer: to what.
    Message const& message;
    std::uint64_t bytes{0};  // Its size on the wire.
};

// The machines of a Model that names none.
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
