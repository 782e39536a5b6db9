// The thread timing model of a client. The producer's sender thread builds requests from batches
// and handles the responses. The thread in poll() receives, validates and decompresses records. The
// application's schedule determines the rate of send() calls (time_of_send). Source:
// org.apache.kafka.clients.producer.internals.Sender,
// org.apache.kafka.clients.consumer.internals.ClassicKafkaConsumer.
//
// Unlike Kafka: a consumer has a single thread even with group.protocol=consumer.
#pragma once

#include <cstddef>
#include <cstdint>

#include "model/base/config/machine_config.h"
#include "model/base/messages/produce.h"
#include "model/base/process/message.h"
#include "model/base/protocol/codec.h"
#include "model/kafka/machine/processor.h"
#include "model/kafka/machine/threads.h"
#include "model/kafka/machine/use.h"
#include "sim/engine/machine.h"

namespace odradek::kafka {

class ClientMachine {
public:
    // `seed` must differ between processes. `send` is the cost of one send() on a core of speed 1.
    ClientMachine(MachineSpec const& machine, SocketConfig const& sockets, std::uint64_t seed,
                  Duration send);

    // See sim/engine/machine.h.
    Instant takes(Instant now, sim::Arriving<Message> const& input);
    Instant sends(Instant now, sim::Sending<Message> const& message);
    void begin_life(Instant now);
    void paused(Instant from, Instant to) { apply_pause(from, to - from); }
    std::size_t busy(Instant now) const
    {
        return application_.busy_at(now) + sender_.busy_at(now) + poll_.busy_at(now) +
               processor_.compiler_threads(now);
    }
    void set_competing_threads(std::size_t threads) { processor_.set_competing_threads(threads); }

    MachineUse use(Instant now) const;

private:
    void prepare(Instant now, ProduceRequest const& request);
    Instant work(Threads& thread, Instant arrival, Duration cost);
    void allocate(Instant now, std::uint64_t bytes);
    void apply_pause(Instant from, Duration length);

    Processor processor_;
    std::int64_t send_buffer_;  // Socket buffer sizes.
    std::int64_t receive_buffer_;
    Duration send_;
    Threads application_;  // Calls send(). It is charged for each request's records.
    Threads sender_;
    Threads poll_;
    MachineUse use_;
};

// The cost of one send() on a core of speed 1, for the given record size and batch size.
Duration time_of_send(Codec codec, std::int64_t record_bytes, std::int64_t batch_bytes);

}  // namespace odradek::kafka
