// The calls of a scripted consumer: when each is allowed, when it returns, and what it throws.
// Source: org.apache.kafka.clients.consumer.internals.{ClassicKafkaConsumer, AsyncKafkaConsumer,
// SubscriptionState}.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "model/client/consumer/reader.h"
#include "model/client/scripted/scripted_client.h"

namespace odradek::kafka {

class ScriptedConsumer final : public ScriptedClient {
public:
    ScriptedConsumer(std::uint32_t client, Reader consumer, KafkaVersion version);

    std::tuple<Reader const*, ScriptedClient const*> parts() const { return {&consumer_, this}; }

    // In ascending order. Without `only_paused`, all assigned partitions.
    std::vector<NamedPartition> assignment(bool only_paused = false) const;
    // All that any instance has subscribed to or assigned.
    std::vector<PartitionsOfTopic> inputs() const;

private:
    // A partition of assign(). The consumer gets it when the metadata has its topic's ID, so
    // earlier calls must be kept until then.
    struct ManualPartition {
        std::optional<TopicPartition> id{};
        std::optional<SeekTo> seek{};
        bool is_paused{false};
    };

    void open(Env const& env, Out& out) override;
    void pass_channel(Env const& env, ChannelEvent const& event, Out& out) override;
    void pass_timer(Env const& env, Timer which, Out& out) override;
    void collect(Env const& env, Out& out) override;
    Progress advance(Turn const& turn) override;
    bool is_in_listener() const override { return consumer_.is_in_listener(); }
    void abandon_listener(Env const& env, Out& out) override;

    Progress subscribe(Turn const& turn);
    Progress unsubscribe(Turn const& turn);
    Progress assign(Turn const& turn);
    Progress poll(Turn const& turn);
    Progress commit(Turn const& turn);
    Progress change_partitions(Turn const& turn);  // seek(), pause() or resume().
    Progress position(Turn const& turn);
    Progress committed(Turn const& turn);
    Progress close(Turn const& turn);

    void keep_position_timeout(Instant now);
    void apply_assignment(Env const& env, bool has_changed, Out& out);
    ClusterView const& view() const { return consumer_.metadata().view(); }
    // Nothing if the consumer does not have it, or not yet.
    std::optional<TopicPartition> assigned_id(NamedPartition const& named) const;
    // The exception of a call that the current state forbids.
    std::optional<CallError> refusal(CallDetails const& call) const;
    std::optional<CallError> take_exception();

    Reader consumer_;
    KafkaVersion version_;
    std::set<std::string> subscribed_topics_;
    std::set<NamedPartition> assigned_partitions_;
    // -- One instance.
    bool is_subscribed_{false};
    std::map<NamedPartition, ManualPartition> manual_;
    std::vector<TopicPartition> lost_at_close_;  // See unsubscribe().
    std::set<CallId> pending_commits_;
    std::uint64_t lookup_updates_{0};  // The metadata's update count when committed() began.
    std::optional<CallError> position_lookup_error_;  // For the next poll().
};

}  // namespace odradek::kafka
