// An admin client: asks the controller for what an operator wants, again and again until it has an
// answer that is final. Requests are done in the order in which they were asked for, one
// at a time. Source: org.apache.kafka.clients.admin.KafkaAdminClient (Call, retries,
// default.api.timeout.ms), KIP-919 (bootstrap.controllers).
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "model/base/messages/topic_batch.h"
#include "model/base/network/network_client.h"
#include "model/base/process/out.h"
#include "model/client/admin/admin_brokers.h"
#include "model/client/admin/admin_groups.h"
#include "model/client/admin/admin_request.h"
#include "model/client/admin/admin_turn.h"

namespace odradek::kafka {

class Admin {
public:
    struct Config {
        Duration request_timeout{30'000'000'000};
        Duration default_api_timeout{60'000'000'000};  // Of one request with all its retries.
        Duration retry_backoff{100'000'000};
        Duration retry_backoff_max{1'000'000'000};
        Duration reconnect_backoff{50'000'000};
        Duration reconnect_backoff_max{1'000'000'000};
        bool batches_creations{false};  // Only a KRaft controller takes a TopicBatchRequest.
    };

    // `controllers`: the nodes to ask (bootstrap.controllers). One that answers NOT_CONTROLLER or
    // does not answer is left for the next; the one that answers is kept. `brokers`: for what is
    // asked of brokers (bootstrap.servers).
    Admin(std::uint32_t client, std::string name, Config config, std::vector<NodeId> controllers,
          std::vector<NodeId> brokers = {});

    // Number of the request. Before on_start they only queue up; with Env and Out they are sent at
    // once.
    std::uint32_t ask(AdminRequest request);
    std::uint32_t ask(Env const& env, AdminRequest request, Out& out);
    std::uint32_t create_topic(CreateTopicsRequest request) { return ask(std::move(request)); }
    std::uint32_t create_topic(Env const& env, CreateTopicsRequest request, Out& out)
    {
        return ask(env, std::move(request), out);
    }
    std::uint32_t elect_leaders(Env const& env, ElectLeadersRequest request, Out& out)
    {
        return ask(env, std::move(request), out);
    }

    // Requests without a result are begun anew: the admin's orders outlive its process.
    void on_start(Env const& env, Out& out);
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);
    void on_timer(Env const& env, Timer which, Out& out);
    void on_shutdown(Env const& env, Out& out);

    // Everything asked for has its result.
    bool done() const { return calls_.empty(); }
    std::size_t waiting() const { return calls_.size(); }  // For theirs.
    // In the order asked for.
    std::vector<AdminResult> const& results() const { return results_; }
    std::string const& name() const { return name_; }

private:
    struct Call {
        std::uint32_t number{0};
        AdminRequest request;
        std::string what;
        bool begun{false};
        Instant deadline;  // From when it was begun.
        Instant retry_at;
        int failures{0};
        bool under_way{false};
        std::size_t batch_size{1};  // The calls that its request in flight stands for.
        bool maybe_done{false};  // Some attempt went without an answer.
        std::optional<BrokerCall> of_brokers;
        std::optional<GroupCall> of_group;
    };
    struct Answers;

    AdminTurn turn(Env const& env, Out& out);
    void run(Env const& env, Out& out);
    void settle(AdminTurn const& at);
    void ask(AdminTurn const& at, Call& call);
    void arm(Env const& env, Instant when, Out& out);
    void retry(AdminTurn const& at, Error error);
    void finish(AdminTurn const& at, AdminResult result);
    void on_answer(AdminTurn const& at, Message const& message);
    void on_batch_response(AdminTurn const& at, TopicBatchResponse const& response);
    std::optional<TopicBatchRequest> batch_of_creations() const;
    void mark_batch_as_maybe_done();
    void on_disconnected(AdminTurn const& at, NetworkClient::Lost const& lost);
    void next_controller() { asked_ = (asked_ + 1) % controllers_.size(); }

    std::uint32_t client_;
    std::string name_;
    Config config_;
    std::vector<NodeId> controllers_;
    std::vector<NodeId> brokers_;
    NetworkClient network_;
    AdminRequests requests_;
    std::deque<Call> calls_;  // The first is the one under way.
    std::vector<AdminResult> results_;
    std::uint32_t next_number_{0};
    std::size_t asked_{0};  // Index of the controller to ask.
    bool started_{false};
    Instant armed_{Instant::never()};
};

}  // namespace odradek::kafka
