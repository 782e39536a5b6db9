// The calls of a scripted producer: when each is allowed, when it returns, and what it throws.
// Source: org.apache.kafka.clients.producer.KafkaProducer, internals.TransactionManager.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "model/base/versions/version.h"
#include "model/client/producer/producer.h"
#include "model/client/scripted/scripted_client.h"

namespace odradek::kafka {

class ScriptedProducer final : public ScriptedClient {
public:
    ScriptedProducer(std::uint32_t client, Producer producer, KafkaVersion version);

    std::tuple<Producer const*, ScriptedClient const*> parts() const { return {&producer_, this}; }

private:
    using State = TransactionManager::State;

    void open(Env const& env, Out& out) override;
    void pass_channel(Env const& env, ChannelEvent const& event, Out& out) override;
    void pass_timer(Env const& env, Timer which, Out& out) override;
    void collect(Env const& env, Out& out) override;
    Progress advance(Turn const& turn) override;

    Progress send(Turn const& turn);
    Progress flush(Turn const& turn);
    Progress close(Turn const& turn);
    Progress begin_transaction(Turn const& turn);
    Progress send_offsets(Turn const& turn);
    // initTransactions(), commitTransaction() or abortTransaction().
    Progress transition(Turn const& turn);
    void start_transition(Turn const& turn);

    TransactionManager const* manager() const { return producer_.sender().transactions(); }
    // The exception of a transactional call, or of send(), that the current state forbids.
    std::optional<CallError> refusal(CallMethod method) const;
    // The exception that has put the transaction manager into its error state.
    CallError last_error() const;
    CallError with_state(CallError error) const;

    Producer producer_;
    KafkaVersion version_;
    // -- One instance.
    struct PendingSend {
        CallId call{0};
        std::string topic;
        std::uint64_t metadata_updates{0};  // When it was called.
    };
    std::map<std::uint64_t, PendingSend> sends_;  // By record number.
    std::optional<CallMethod> pending_;           // A transition whose result nobody has taken.
    std::optional<Error> fatal_;                  // Of a producer without transactions.
    std::vector<OffsetCommitPartition> offsets_;  // Of the current sendOffsetsToTransaction().
};

}  // namespace odradek::kafka
