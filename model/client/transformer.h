// An application that consumes, transforms and produces. For each record that poll() gives it, it
// sends one, with the same key, as soon as it has processed the record. How it commits is its
// pattern:
//
// exactly_once  | begin a transaction, send, sendOffsetsToTransaction(), commit. When it must, it
//               | aborts, and goes back to what is committed.
// at_least_once | send, flush, commitSync(). Goes back when a send has failed.
// at_most_once  | commitSync(), send, flush.
//
// After an error that its producer cannot recover from (it was fenced, say) it closes both clients
// and begins anew. Source: kafka.examples.TransactionalClientDemo; KIP-98, KIP-447, KIP-1050.
#pragma once

#include <cstdint>
#include <tuple>
#include <vector>

#include "model/client/consumer/reader.h"
#include "model/client/producer/producer.h"

namespace odradek::kafka {

class Transformer {
public:
    struct Plan {
        std::uint32_t client{0};
        TransformWorkload::Pattern pattern{TransformWorkload::Pattern::exactly_once};
        Probability abort;   // That it aborts a transaction at its end.
        bool rewinds{true};  // After an abort.
        bool keeps_size{false};  // An output's value is as large as its input's.
    };
    // The consumer is in a group and the producer, with exactly_once, has a transactional.id.
    Transformer(Plan plan, Reader consumer, Producer producer);

    void on_start(Env const& env, Out& out);
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);
    void on_timer(Env const& env, Timer which, Out& out);
    void on_shutdown(Env const& env, Out& out);
    // pause() or resume() of its consumer, also of the one that it has yet to start.
    void set_paused(Env const& env, bool paused, Out& out);

    std::tuple<Reader const*, Producer const*> parts() const { return {&consumer_, &producer_}; }

private:
    enum class Step : std::uint8_t {
        initializing,  // initTransactions()
        polling,
        sending,
        sending_offsets,
        ending,    // commitTransaction() or abortTransaction()
        flushing,  // Without transactions.
        closing,
        closed,  // For good, or until its timer.
    };
    bool transactional() const { return plan_.pattern == TransformWorkload::Pattern::exactly_once; }
    // Does what the application can do now.
    void go_on(Env const& env, Out& out);
    bool step(Env const& env, Out& out);  // True: it came a step further.
    // Sends the outputs of newly processed records. Returns false if there are none.
    bool transform(Env const& env, Out& out);
    void send_offsets(Env const& env, Out& out);
    void end(Env const& env, Out& out);
    void ended(Env const& env, Out& out);
    void give_up(Env const& env, Out& out);

    Plan plan_;
    Reader consumer_;
    Producer producer_;
    bool paused_{false};
    // One life.
    Step step_{Step::initializing};
    std::vector<OffsetCommitPartition> offsets_;  // Behind what it works on.
    std::uint64_t failures_{0};                   // Of sends, before this batch.
    bool restarts_{false};                        // When both clients are closed.
};

}  // namespace odradek::kafka
