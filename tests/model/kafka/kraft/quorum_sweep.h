// Quorums of several sizes, with and without pre-votes, each with a number of seeds.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "tests/model/kafka/kraft/quorum_world.h"

namespace odradek::kafka::test {

struct Size {
    int voters;
    int observers;
};

// Every size with every seed, with pre-votes (4.0) and without (3.9).
template <class Body>
void sweep(std::vector<Size> const& sizes, std::uint64_t seeds, Body&& body)
{
    for (KafkaVersion const version : {KafkaVersion{4, 1}, KafkaVersion{3, 9}})
        for (Size const size : sizes)
            for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
                QuorumWorld::Options options;
                options.voters = size.voters;
                options.observers = size.observers;
                options.seed = seed;
                options.version = version;
                CAPTURE(to_string(version));
                CAPTURE(size.voters);
                CAPTURE(size.observers);
                CAPTURE(seed);
                body(options);
            }
}

// A running quorum with a leader and committed records.
struct Warm : QuorumWorld {
    explicit Warm(Options options) : QuorumWorld(std::move(options))
    {
        start_all();
        until("a leader that all believe in", [&] { return has_consistent_leader(); });
        until("the high watermark is 10", [&] { return any_reached(Offset{10}); });
    }
};

inline Offset plus(Offset offset, std::int64_t n) { return offset + n; }

}  // namespace odradek::kafka::test
