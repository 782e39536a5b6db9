#include "model/base/messages/any.h"

#include <type_traits>

#include "sim/trace/fingerprint.h"

#include "sim/trace/describe.h"

namespace odradek::kafka {

// Length, API key, version, correlation id and a client id of usual length.
static constexpr std::uint64_t frame_bytes = 30;

template <class Request>
static constexpr bool is_answered = AnsweredRequests::has(sim::kind_id<Request>);

template <class One>
static constexpr bool has_answer()
{
    if constexpr (requires { typename One::Response; })
        static_assert(is_answered<One>, "this request has no handler: add it to a list in any.h");
    return true;
}
template <class... Each>
static constexpr bool have_answers(sim::Kinds<Each...>)
{
    return (has_answer<Each>() && ...);
}
static_assert(have_answers(AllMessages{}));

template <class One>
static sim::SizeAndFingerprint fields_of(One const& message)
{
    sim::Fingerprint fingerprint;
    fingerprint.add(sim::kind_id<One>);
    sim::add_to(fingerprint, message);
    return {frame_bytes + sim::wire_size(message), fingerprint.word()};
}

template <class One>
[[gnu::flatten]] static sim::SizeAndFingerprint fields_of_frequent(One const& message)
{
    return fields_of(message);
}

sim::Kind const& Message::kind(std::uint32_t id) { return AllMessages::find(id); }

char const* name_of(Message const& message)
{
    if (auto const* const frame = get_if<WireFrame>(&message))
        return frame->payload->name;
    if (auto const* const state = get_if<ShareStateRequest>(&message))
        return to_string(state->operation);
    if (auto const* const admin = get_if<ShareGroupAdminRequest>(&message))
        return to_string(admin->operation);
    return visit([](auto const& m) { return describe_name(&m); }, message);
}

std::uint64_t wire_size(Message const& message)
{
    return frame_bytes + visit([](auto const& m) { return sim::wire_size(m); }, message);
}

void add_to(sim::Digest& digest, Message const& message)
{
    digest.add(size_and_fingerprint(message).fingerprint);
}

sim::SizeAndFingerprint size_and_fingerprint(Message const& message)
{
    // Nearly all messages of a run are these four: no call is made for their fields.
    if (auto const* const fetch = get_if<FetchRequest>(&message))
        return fields_of_frequent(*fetch);
    if (auto const* const fetched = get_if<FetchResponse>(&message))
        return fields_of_frequent(*fetched);
    if (auto const* const produce = get_if<ProduceRequest>(&message))
        return fields_of_frequent(*produce);
    if (auto const* const produced = get_if<ProduceResponse>(&message))
        return fields_of_frequent(*produced);
    return visit([](auto const& m) { return fields_of(m); }, message);
}

}  // namespace odradek::kafka
