// The throughput limits of hosts and sockets. A network card has one send rate and one receive rate
// for all of its host's traffic. A socket buffer limits a connection's unacknowledged bytes.
//
// Queueing delay is computed when a message is submitted, without further events. Connections share
// a card as they do with TCP: a small message does not wait for a large one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "sim/time.h"

namespace odradek::sim {

// Bytes per second; 0 is unlimited.
struct CardSpeed {
    std::uint64_t sends{0};
    std::uint64_t receives{0};
};

// Sizes in bytes; 0 means that the kernel sizes the buffer as needed. Linux uses roughly the
// requested size as the window, limited by net.core.wmem_max and rmem_max.
struct SocketBuffers {
    std::uint64_t send{0};
    std::uint64_t receive{0};
};

// One direction of a card.
class CardQueue {
public:
    // Queues a message, and returns the time until it has passed through the card.
    Duration pass(Instant now, std::uint64_t bytes, std::uint64_t speed);
    Instant busy_until() const { return free_at_.back(); }

private:
    // By size class: up to 64 KiB, up to 1 MiB, and larger. A message waits only for its own class
    // and smaller ones.
    std::array<Instant, 3> free_at_{};
};

struct Card {
    CardSpeed speed;
    CardQueue out;
    CardQueue in;
};

// Limits one direction of a connection to `size` bytes per round trip.
class Window {
public:
    Window() = default;
    explicit Window(std::uint64_t size) : size_(size) {}

    // The time at which the last byte of a message leaves. `departure` is the time of its first
    // byte, and must not decrease between calls.
    Instant leave(Instant departure, std::uint64_t bytes, Duration round_trip);
    // The transfer time of the part of a message that exceeds the window.
    Duration rest(std::uint64_t bytes, Duration round_trip) const;
    std::uint64_t size() const { return size_; }
    Instant busy_until() const { return busy_until_; }

private:
    std::uint64_t size_{0};  // 0: unlimited.
    Instant busy_until_;     // The time at which all earlier bytes have left at that rate.
};

}  // namespace odradek::sim
