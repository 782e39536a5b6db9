// Tracks a client's in-flight requests. Each client lists its request types. Each type is a struct
// that names the request and holds the state needed to handle the response:
//
//     struct SyncGroup {
//         using Request = SyncGroupRequest;
//         MemberIdentity sent;
//     };
//     UnderWay<JoinGroup, SyncGroup, ...> under_way;
//
// A handler struct receives the results. It has two functions per request type, and one for a lost
// connection:
//
//     void answered(SyncGroup const& asked, SyncGroupResponse const& answer) const;
//     void lost(SyncGroup const& asked, Error error) const;
//     void disconnected(NetworkClient::Lost const& lost) const;  // Calls lose() per request.
//
// To add a request type, add it to the list. The compiler then requires its handler functions.
#pragma once

#include <algorithm>
#include <cstdint>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "model/base/messages/fetch.h"
#include "model/base/messages/produce.h"
#include "model/base/network/channel_event.h"
#include "model/base/network/network_client.h"
#include "model/base/process/message.h"
#include "model/base/process/out.h"
#include "sim/ensure.h"

namespace odradek::kafka {

// The response type of a request. The response to a generic Message is a Message.
template <class Request>
struct AnswerTo {
    using Type = typename Request::Response;
};
template <>
struct AnswerTo<Message> {
    using Type = Message;
};
template <class Asked>
using AnswerOf = typename AnswerTo<typename Asked::Request>::Type;

inline Duration throttle_time_of(Message const& answer)
{
    if (auto const* const produced = get_if<ProduceResponse>(&answer))
        return produced->throttle_time.value;
    auto const* const fetched = get_if<FetchResponse>(&answer);
    return fetched != nullptr ? fetched->throttle_time.value : Duration{};
}

template <class... Each>
class UnderWay {
public:
    // The connection must be ready.
    template <class Asked>
    void send(NetworkClient& network, Env const& env, NodeId node,
              typename Asked::Request&& request, Asked asked, Out& out, Duration timeout = {},
              std::uint64_t bytes = 0)
    {
        network.send(env, node, std::move(request), add(std::move(asked)), out, timeout, bytes);
    }

    // Handles an event on the network client's channel. Returns false if it was ignored.
    template <class Handler>
    bool on_event(NetworkClient& network, Env const& env, ChannelEvent const& event, Out& out,
                  Handler const& handler)
    {
        auto const lost = [&](NetworkClient::Lost const& gone) { handler.disconnected(gone); };
        switch (event.kind) {
        case ChannelEvent::Kind::connected:
            network.on_connected(env, event.peer, out);
            return true;
        case ChannelEvent::Kind::disconnected:
            return network.hand_over(env, event.peer, event.reason, out, lost);
        case ChannelEvent::Kind::timer:
            return network.hand_over(env, timer(TimerKind::network_client, event.peer.channel), out,
                                     lost);
        case ChannelEvent::Kind::response:
            break;
        }
        auto const request = network.on_response(env, event.peer, event.correlation);
        if (Duration const time = throttle_time_of(*event.message); time != Duration{})
            network.throttle(env, event.peer.node, time, out);
        if (request)
            answer(request->cookie, *event.message, handler);
        return request.has_value();
    }

    // `cookie` identifies the request in the network client.
    template <class Handler>
    void answer(std::uint64_t cookie, Message const& message, Handler const& handler)
    {
        take(cookie, [&](auto const& asked) {
            using Answer = AnswerOf<std::decay_t<decltype(asked)>>;
            if constexpr (std::is_same_v<Answer, Message>)
                handler.answered(asked, message);
            else
                handler.answered(asked, get<Answer>(message));
        });
    }
    template <class Handler>
    void lose(std::uint64_t cookie, Error error, Handler const& handler)
    {
        take(cookie, [&](auto const& asked) { handler.lost(asked, error); });
    }

    // Whether an in-flight request of this type satisfies the predicate.
    template <class Asked, class Predicate>
    bool any(Predicate const& matches) const
    {
        return std::any_of(slots_.begin(), slots_.end(), [&](Slot const& slot) {
            Asked const* const asked = std::get_if<Asked>(&slot);
            return asked != nullptr && matches(*asked);
        });
    }
    template <class Asked, class Visit>
    void for_each(Visit const& visit) const
    {
        for (Slot const& slot : slots_)
            if (Asked const* const asked = std::get_if<Asked>(&slot))
                visit(*asked);
    }

private:
    using Slot = std::variant<std::monostate, Each...>;

    // A request that another component sends has a fixed cookie and no state.
    template <class Asked>
    static constexpr bool is_fixed = requires { Asked::cookie; };

    template <class Asked>
    std::uint64_t add(Asked asked)
    {
        static_assert(!is_fixed<Asked>, "another component sends this request");
        if (free_.empty()) {
            slots_.emplace_back(std::move(asked));
            return slots_.size() - 1;
        }
        std::uint64_t const cookie = free_.back();
        free_.pop_back();
        slots_[cookie] = std::move(asked);
        return cookie;
    }

    template <class Asked, class F>
    static bool take_fixed(std::uint64_t cookie, F const& f)
    {
        if constexpr (is_fixed<Asked>) {
            if (cookie != Asked::cookie)
                return false;
            f(Asked{});
            return true;
        } else {
            return false;
        }
    }

    template <class F>
    void take(std::uint64_t cookie, F const& f)
    {
        if ((take_fixed<Each>(cookie, f) || ...))
            return;
        ENSURE(cookie < slots_.size() && slots_[cookie].index() != 0,
               "a request completes only once");
        // Free the slot first, because the handler may send another request.
        Slot const asked = std::exchange(slots_[cookie], Slot{});
        free_.push_back(cookie);
        std::visit(
            [&](auto const& one) {
                if constexpr (!std::is_same_v<std::decay_t<decltype(one)>, std::monostate>)
                    f(one);
            },
            asked);
    }

    std::vector<Slot> slots_;  // By cookie.
    std::vector<std::uint64_t> free_;
};

}  // namespace odradek::kafka
