// Two processes that a test drives, and that log their inputs.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/engine/engine.h"
#include "tests/support/probe.h"

namespace odradek::sim::probe {

using literals::operator""_ms;

inline Instant at(Duration time) { return Instant{} + time; }

struct Pair {
    Engine engine{1};
    NodeId a, b;  // On one host each, unless together.

    explicit Pair(bool together = false, LinkQuality links = {.latency = 1_ms})
    {
        engine.network().set_default_quality(std::move(links));
        HostId const one =
            engine.add_host("one", "", {.read = 3_ms, .write = 1_ms, .flush = 10_ms});
        HostId const two = engine.add_host("two", "", {.write = 1_ms, .flush = 10_ms});
        a = engine.add_process(one, "a", {});
        b = engine.add_process(together ? one : two, "b", {});
        engine.start(a);
        engine.start(b);
        engine.run({.until = at(1_ms)});
    }
    void until(Duration time) { engine.run({.until = at(time)}); }
    // Runs `handler` as an event of that process, and executes its effects.
    template <class Handler>
    bool has(NodeId node, Handler handler)
    {
        return engine.call(node, "test", [&](Process& process, Env const& env, Out& out) {
            handler(process, env, out);
        });
    }
    void connect(NodeId from, NodeId to)
    {
        has(from, [&](auto&, auto&, Out& out) { out.connect({to, 0}); });
        engine.run({.until = engine.now() + 5_ms});
    }
    void send(NodeId from, NodeId to, std::string text)
    {
        has(from, [&](auto&, auto&, Out& out) { out.send({to, 0}, 0, text); });
    }
    // The process's inputs since the last call.
    std::vector<std::string> log(NodeId node)
    {
        return std::exchange(engine.process(node).log, {});
    }
};
using Log = std::vector<std::string>;

}  // namespace odradek::sim::probe
