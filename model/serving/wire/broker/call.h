// One external request at a broker. Its handler, a handle() overload in
// model/serving/wire/handlers, translates it into model requests for the broker's roles (replica
// manager, coordinators) or the controller, and translates their responses back.
//
// A handler or continuation must end with exactly one of respond(), finish(), reject(), ask() or
// forward(). A cluster can be copied while a call waits, so continuations capture by value. Only
// the decoded request, which is immutable and shared, may be captured by reference.
#pragma once

#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/topic_batch.h"
#include "model/base/process/out.h"
#include "model/serving/wire/messages.h"
#include "model/serving/wire/payloads.h"

namespace odradek::kafka {
class Broker;
class MetadataImage;
}  // namespace odradek::kafka

namespace odradek::kafka::serving {

// The part of a call that is kept between inputs.
struct CallState {
    enum class Next : std::uint8_t { undecided, ask, forward, respond, finish, reject };
    using Continuation = std::function<void(Call&, std::span<Message const>)>;

    Next next{Next::undecided};
    std::vector<Message> requests;  // Dispatched one after the other.
    std::vector<Message> responses;
    std::optional<Message> timeout_response;  // Used if no controller responds.
    Continuation continuation;
    sim::Ref<DispatchPayload> in_flight;
    ResponsePayload result;
    Duration throttle_time;  // How long a quota has muted the connection (KIP-219).
    std::int16_t kraft_version{0};
};

class Call {
public:
    Call(CallState& state, Broker const& broker, Env const& env)
        : state_(state), broker_(broker), env_(env)
    {
    }

    RequestPayload const& payload() const { return *state_.result.request; }
    std::int16_t version() const { return payload().frame.version; }
    std::string const& client_id() const { return payload().frame.client_id; }
    Env const& env() const { return env_; }
    Broker const& broker() const { return broker_; }
    KafkaVersion release() const;
    // The quorum keeps this feature level; the others are in image().
    std::int16_t kraft_version() const { return state_.kraft_version; }
    // This broker's view of the metadata, which may be stale.
    MetadataImage const& image() const;
    std::optional<TopicId> topic_id(std::string const& name) const;
    std::optional<TopicId> topic_id(Uuid id) const;
    std::optional<std::string> topic_name(Uuid id) const;
    // The address of a broker for the client that sent the request; port -1 if it has none.
    std::string const& host() const;
    std::int32_t port(BrokerId broker) const;

    // -- Authorization. These return Error::none, or the denial for that type of resource. They
    // also report the ACL as one that the client needs.
    Error authorize(AclOperation operation, AclResource resource, std::string_view name) const;
    Error authorize_topic(AclOperation operation, std::string_view name) const;
    Error authorize_cluster(AclOperation operation) const;
    Error authorize_idempotence() const;
    // For filtering results; it reports neither a needed ACL nor a denial.
    bool permits(AclOperation operation, AclResource resource, std::string_view name) const;
    // Also reports nothing. Sorted.
    std::vector<TopicId> denied_topics(AclOperation operation) const;
    // For an ACL on the cluster that replaces those on single resources. It is false for clients
    // that may do everything, so that the narrower ACLs are reported.
    bool is_granted_on_cluster(AclOperation operation) const;
    // Bit n stands for AclOperation n (KIP-430).
    std::int32_t authorized_operations(AclResource resource, std::string_view name) const;
    SecurityState const& security() const { return *payload().authorizer.state; }
    // The change takes effect with the response.
    void change_security(std::function<void(SecurityState&)> change);

    template <class Response>
    void respond(Response response)
    {
        if constexpr (requires { response.throttle_time_ms; })
            response.throttle_time_ms = static_cast<std::int32_t>(
                std::min<std::int64_t>(state_.throttle_time.ms(), INT32_MAX));
        Codec codec = begin_response(Response::key_of_api);
        transfer(codec, response);
    }
    void respond_without_header(std::string bytes);
    // No response: Produce with acks=0.
    void finish() { decide(CallState::Next::finish); }
    // Closes the connection. A reason that is not empty is shown to the user.
    void reject(std::string reason);
    // Tells the user about an exceeded limit, because many clients hide error messages.
    void warn(std::string message) { state_.result.warning = std::move(message); }
    // The same, for a difference from Kafka that the run's result must mention.
    void notice(std::string name, std::string message)
    {
        state_.result.notice = std::move(name);
        warn(std::move(message));
    }
    // Tells the client observer about a part of the request that no role will see.
    void report_refused(Message request, Message response);

    // Passes the request to this broker's roles, then calls `then(Call&, Response const&)`. If the
    // role closes the connection or finishes without a response, the call ends there.
    template <class Request, class Then>
    void ask(Request request, Then then)
    {
        dispatch_one(CallState::Next::ask, std::move(request), std::move(then));
    }
    // Calls `then(Call&, std::vector<Response>)`. The list may be empty.
    template <class Request, class Then>
    void ask_each(std::vector<Request> requests, Then then)
    {
        dispatch_each(CallState::Next::ask, std::move(requests), std::move(then));
    }
    // Like ask(), but for the active controller (KIP-590). In ZooKeeper mode this server handles
    // the request.
    template <class Request, class Then>
    void forward(Request request, Then then)
    {
        set_timeout_response<typename Request::Response>();
        dispatch_one(CallState::Next::forward, std::move(request), std::move(then));
    }
    template <class Request, class Then>
    void forward_each(std::vector<Request> requests, Then then)
    {
        set_timeout_response<typename Request::Response>();
        dispatch_each(CallState::Next::forward, std::move(requests), std::move(then));
    }
    // Like forward_each(), but in one round trip where the controller allows it.
    template <class Request, class Then>
    void
    forward_batch(std::vector<Request> requests, std::vector<Request> TopicBatchRequest::* list,
                  std::vector<typename Request::Response> TopicBatchResponse::* results, Then then)
    {
        std::size_t const count = requests.size();
        if (count < 2 || !can_batch())
            return forward_each(std::move(requests), std::move(then));
        TopicBatchRequest batch;
        batch.*list = std::move(requests);
        forward(std::move(batch), [count, results, next_step = std::move(then)](
                                      Call& call, TopicBatchResponse response) mutable {
            typename Request::Response failure;
            failure.error = response.error;
            (response.*results).resize(count, failure);
            next_step(call, std::move(response.*results));
        });
    }

private:
    bool can_batch() const;
    void decide(CallState::Next next);
    Codec begin_response(ApiKey key);

    template <class Response>
    void set_timeout_response()
    {
        Response response;
        // A response without a top-level error stays empty, which handlers treat as a timeout.
        if constexpr (requires { response.error; })
            response.error = Error::request_timed_out;
        state_.timeout_response = std::move(response);
    }
    template <class Request, class Then>
    void dispatch_one(CallState::Next next, Request request, Then then)
    {
        decide(next);
        state_.requests.emplace_back(std::move(request));
        state_.continuation =
            [next_step = std::move(then)](Call& call, std::span<Message const> responses) mutable {
                next_step(call, get<typename Request::Response>(responses.front()));
            };
    }
    template <class Request, class Then>
    void dispatch_each(CallState::Next next, std::vector<Request> requests, Then then)
    {
        decide(next);
        for (Request& request : requests)
            state_.requests.emplace_back(std::move(request));
        state_.continuation =
            [next_step = std::move(then)](Call& call, std::span<Message const> responses) mutable {
                std::vector<typename Request::Response> typed;
                for (Message const& response : responses)
                    typed.push_back(get<typename Request::Response>(response));
                next_step(call, std::move(typed));
            };
    }

    CallState& state_;
    Broker const& broker_;
    Env const& env_;
};

}  // namespace odradek::kafka::serving
