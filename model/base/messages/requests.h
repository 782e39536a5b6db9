// Dispatches requests to handlers. Each role (broker, controller, coordinator, metadata quorum)
// lists its requests in model/base/messages/any.h, and defines a struct with one handler per
// request in its ..._requests.cpp:
//
//     struct GroupCoordinator::Answers {
//         GroupCoordinator& groups;
//         CoordinatorContext const& at;
//         RequestId request;
//
//         void operator()(JoinGroupRequest const& asked) const { groups.join(at, request, asked); }
//         ...
//     };
//
//     void GroupCoordinator::on_request(CoordinatorContext const& at, RequestId request,
//                                       Message const& message)
//     {
//         GroupRequests::answer(message, Answers{*this, at, request});
//     }
//
// To add a request, define its message and add it in any.h, both to the list of all messages and to
// the role's list. A missing handler is then a compile error.
//
// Lists can be nested: `void operator()(GroupRequests, Message const& message)` receives every
// request of the inner list and forwards it. A new coordinator therefore needs its own list and one
// handler in the broker. A request that is listed twice goes to the first match.
#pragma once

#include <cstdint>
#include <type_traits>

#include "model/base/process/message.h"
#include "sim/ensure.h"

namespace odradek::kafka {

template <class... Entries>
struct Requests {
    static bool holds(Message const& message) { return (matches<Entries>(message) || ...); }

    template <class Handlers>
    static void answer(Message const& message, Handlers const& handlers)
    {
        bool const dispatched = (try_dispatch<Entries>(message, handlers) || ...);
        ENSURE(dispatched, "a request is dispatched to its handler");
    }

    static constexpr bool has(std::uint32_t kind) { return (is_kind<Entries>(kind) || ...); }

private:
    template <class Entry>
    static constexpr bool is_list = requires { Entry::has(0); };

    template <class Entry>
    static bool matches(Message const& message)
    {
        if constexpr (is_list<Entry>)
            return Entry::holds(message);
        else
            return holds_alternative<Entry>(message);
    }
    template <class Entry, class Handlers>
    static bool try_dispatch(Message const& message, Handlers const& handlers)
    {
        if constexpr (is_list<Entry>) {
            static_assert(std::is_invocable_v<Handlers const&, Entry, Message const&>,
                          "the requests in this list need a handler here");
            if (!Entry::holds(message))
                return false;
            handlers(Entry{}, message);
        } else {
            static_assert(std::is_invocable_v<Handlers const&, Entry const&>,
                          "this request needs a handler here");
            Entry const* const request = get_if<Entry>(&message);
            if (request == nullptr)
                return false;
            handlers(*request);
        }
        return true;
    }
    template <class Entry>
    static constexpr bool is_kind(std::uint32_t kind)
    {
        if constexpr (is_list<Entry>)
            return Entry::has(kind);
        else
            return sim::kind_id<Entry> == kind;
    }
};

}  // namespace odradek::kafka
