// Models a thread that blocks on ZooKeeper as a value that can be copied at any time. Its function
// is replayed from the start whenever the awaited responses arrive. Earlier requests return their
// recorded responses, and `once` skips earlier effects, so the function reads like blocking code:
//
//   bool const done = task.run(env, client, out, [&](ResumableTask& zk) {
//       ClientResponse const found = zk.call({get_data("/controller")});
//       ...
//       zk.once([&] { out.reply(request, response); });
//   });
//
// The function must therefore depend only on the responses and on its initial state. It may change
// state only inside `once`, or in a copy that is kept when the task completes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "model/kafka/zk/zookeeper/client.h"

namespace odradek::zookeeper {

class ResumableTask {
public:
    // One operation or an atomic multi-operation.
    using Request = std::vector<Operation>;

    // -- For the task's function ------------------------------------------------------------------
    // Returns the responses in request order. After a connection loss, requests are retried without
    // limit (KafkaZkClient.retryRequestsUntilConnected), so a retry may find its own earlier write.
    std::vector<ClientResponse> const& call(std::vector<Request> requests);
    ClientResponse const& call(Request request);
    // Blocks until the condition has been true in one execution.
    void await(bool condition);
    template <class Action>
    void once(Action&& action)
    {
        if (is_new())
            action();
    }
    // True if execution reaches this point for the first time, not in a replay.
    bool is_new() const { return next_ == responses_.size(); }
    // Runs part(0), part(1) and so on. Replays skip completed parts entirely, which keeps the total
    // cost linear, so later code must not depend on their results.
    template <class Part>
    void complete_each(std::size_t count, Part&& part)
    {
        std::size_t const index = next_;
        if (index == responses_.size())
            responses_.emplace_back();
        ++next_;
        // The number of placeholder responses counts the completed parts.
        for (std::size_t i = responses_[index].size(); i < count; ++i) {
            part(i);
            responses_.resize(index + 1);
            responses_[index].emplace_back();
            next_ = index + 1;
        }
    }

    // -- For the task's owner ---------------------------------------------------------------------
    // Runs the function until it blocks. Returns true if it has completed; the task is then
    // reusable.
    template <class Work>
    bool run(Env const& env, Client& client, Out& out, Work&& work)
    {
        next_ = 0;
        try {
            work(*this);
        } catch (Blocked const&) {
            send(env, client, out);
            return false;
        }
        *this = ResumableTask{};
        return true;
    }
    // Handles a client event. Returns true if the owner should now call run().
    bool on_event(Env const& env, Client& client, Client::Event const& event, Out& out);
    bool waits_for_responses() const { return !pending_.empty(); }

private:
    struct Blocked {};
    struct Pending {
        Request request;
        std::optional<std::uint32_t> ticket;  // nullopt if it must be sent or resent.
        std::optional<ClientResponse> response;
    };
    void send(Env const& env, Client& client, Out& out);

    // The responses of each call(), and placeholders for await() and complete_each().
    std::vector<std::vector<ClientResponse>> responses_;
    std::vector<Pending> pending_;
    std::size_t response_count_{0};  // The number of pending requests with a response.
    std::size_t expected_{0};        // The index in `pending_` of the next expected response.
    std::size_t next_{0};
};

}  // namespace odradek::zookeeper
