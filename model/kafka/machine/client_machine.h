// How long the threads of a client take: a producer's sender, which makes requests of batches and
// hears what came of them, and the thread in poll(), which receives, checks and unpacks records.
// The thread that calls send() is in front of both: how often it does, the application's schedule
// says (time_of_send). Source: org.apache.kafka.clients.producer.internals.Sender,
// org.apache.kafka.clients.consumer.internals.ClassicKafkaConsumer.
//
// Unlike Kafka: with group.protocol=consumer, too, one thread does all.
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
    // `seed`: another one for each process.
    // `send`: what one send() takes on a core of speed 1.
    ClientMachine(MachineSpec const& machine, SocketConfig const& sockets, std::uint64_t seed,
                  Duration send);

    // As sim/engine/machine.h has them.
    Instant takes(Instant now, sim::Arriving<Message> const& input);
    Instant sends(Instant now, sim::Sending<Message> const& message);
    void begin_life(Instant now);
    void paused(Instant from, Instant to) { stand_still(from, to - from); }
    std::size_t busy(Instant now) const
    {
        return application_.busy_at(now) + sender_.busy_at(now) + poll_.busy_at(now) +
               processor_.compiles(now);
    }
    void runs_beside(std::size_t threads) { processor_.runs_beside(threads); }

    MachineUse use(Instant now) const;

private:
    void prepare(Instant now, ProduceRequest const& request);
    Instant work(Threads& thread, Instant arrival, Duration cost);
    void allocate(Instant now, std::uint64_t bytes);
    void stand_still(Instant from, Duration length);

    Processor processor_;
    std::int64_t sends_at_once_;  // Buffers of its sockets.
    std::int64_t receives_at_once_;
    Duration send_;
    Threads application_;  // It calls send(): what a request holds, it makes again meanwhile.
    Threads sender_;
    Threads poll_;
    MachineUse use_;
};

// What one send() takes on a core of speed 1, of a record of that size in batches of that size.
Duration time_of_send(Codec codec, std::int64_t record_bytes, std::int64_t batch_bytes);

}  // namespace odradek::kafka
