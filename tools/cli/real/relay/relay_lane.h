// Schedules the bytes in flight in one direction of a connection by TCP's rules: they arrive in
// order, and none is lost unless the connection breaks. During a partition they are retransmitted
// with exponential backoff until TCP times out. Uses no socket or clock.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>

#include "sim/time.h"
#include "tools/cli/real/relay/relay_path.h"

namespace odradek::cli {

// Where messages of Kafka begin in a stream of bytes: each one says its length in four bytes.
class MessageBounds {
public:
    struct Stretch {
        std::size_t length{0};    // Of these bytes.
        std::uint64_t begins{0};  // A message of so many bytes does, with its length; 0: none.
    };
    // The first bytes that have one fate. There is at least one byte.
    Stretch next(std::string_view bytes);

private:
    std::uint64_t left_{0};  // Of the message that has begun.
    std::uint32_t length_{0};
    int length_bytes_{0};
};

class RelayLane {
public:
    // `there` leads to the receiver, `back` has the acknowledgements.
    RelayLane(RelayPath& there, RelayPath& back, sim::Chance& chance)
        : there_(there), back_(back), chance_(chance)
    {
    }

    // For a protocol whose messages have no length prefix: each send() is then one message.
    void set_unframed() { is_framed_ = false; }

    // -- The sender

    // May what it sends be handed on without a look at anything? Then say so by skip().
    bool is_idle() const
    {
        return in_flight_.empty() && !retry_at_ && there_.is_free() && back_.is_free();
    }
    void skip(std::string_view bytes);
    void send(sim::Instant now, std::string_view bytes);
    void close(sim::Instant now);
    // Its host does not know the connection any more, and says so once.
    void reset(sim::Instant now);
    std::size_t size() const { return bytes_; }

    // -- The receiver

    enum class Arrival : std::uint8_t { nothing, bytes, end, reset };
    Arrival arrives(sim::Instant now);
    std::string_view bytes() const;  // After Arrival::bytes.
    void take(std::size_t count);    // So many of them have been read.
    // Nobody is there to read it. False: the sender cannot be told now, and will send it again.
    bool refuse(sim::Instant now);
    // When to ask again; never(): when the paths change.
    sim::Instant next() const;
    // Nothing got through for so long that the sender's host has ended the connection.
    bool has_given_up() const { return given_up_; }

private:
    struct Piece {
        Arrival is{Arrival::bytes};
        sim::Instant arrival;
        std::string bytes{};
    };

    void put(Piece piece);
    void retry_later(sim::Instant now);
    void retry(sim::Instant now);
    void forget_all();

    RelayPath& there_;
    RelayPath& back_;
    sim::Chance& chance_;
    MessageBounds bounds_;
    bool is_framed_{true};
    std::deque<Piece> in_flight_;  // Arrivals never decrease.
    std::size_t bytes_{0};         // In all of them.
    std::size_t taken_{0};         // Of the first.
    sim::Instant last_arrival_;
    std::optional<sim::Instant> retry_at_;
    int retries_{0};
    bool stuck_{false};             // Nothing gets through until a retransmission does.
    bool unacknowledged_{false};    // The receiver has something, and cannot say so.
    bool one_gets_through_{false};  // While acknowledgements do not.
    bool closed_{false};
    bool forgotten_{false};  // By the sender's host: nothing is sent again.
    bool given_up_{false};
};

}  // namespace odradek::cli
