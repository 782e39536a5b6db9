#include "model/messages/any.h"

#include "sim/describe.h"

namespace odradek::kafka {

// Length, API key, version, correlation id and a client id of usual length.
static constexpr std::uint64_t frame_bytes = 30;

template <class Request>
static constexpr bool is_answered = AnsweredRequests::has(sim::kind_id<Request>);

template <class One>
static constexpr bool has_answer()
{
    if constexpr (requires { typename One::Response; })
        static_assert(is_answered<One>, "nobody answers this request: name it in a list in any.h");
    return true;
}
template <class... Each>
static constexpr bool have_answers(sim::Kinds<Each...>)
{
    return (has_answer<Each>() && ...);
}
static_assert(have_answers(AllMessages{}));

sim::Kind const& Message::kind(std::uint32_t id) { return AllMessages::find(id); }

char const* name_of(Message const& message)
{
    return visit([](auto const& m) { return describe_name(&m); }, message);
}

std::uint64_t wire_size(Message const& message)
{
    return frame_bytes + visit([](auto const& m) { return sim::wire_size(m); }, message);
}

void add_to(sim::Digest& digest, Message const& message)
{
    digest.add(message.index());
    visit(
        [&](auto const& m) {
            sim::Digest at_hand = digest;  // No field can be it, so it stays in registers.
            sim::add_to(at_hand, m);
            digest = at_hand;
        },
        message);
}

}  // namespace odradek::kafka
