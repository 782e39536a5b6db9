#include "model/messages/any.h"

#include <type_traits>

#include "sim/fingerprint.h"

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

template <class One>
static std::uint64_t fields_of(One const& message)
{
    sim::Fingerprint fingerprint;
    fingerprint.add(sim::kind_id<One>);
    sim::add_to(fingerprint, message);
    return fingerprint.word();
}

// Nearly all messages of a run are these four: no call is made for their fields.
template <class One>
static constexpr bool is_frequent =
    std::is_same_v<One, FetchRequest> || std::is_same_v<One, FetchResponse> ||
    std::is_same_v<One, ProduceRequest> || std::is_same_v<One, ProduceResponse>;

template <class One>
[[gnu::flatten]] static std::uint64_t fields_of_frequent(One const& message)
{
    return fields_of(message);
}

template <class One>
static std::uint64_t fingerprint_of(One const& message)
{
    if constexpr (is_frequent<One>)
        return fields_of_frequent(message);
    else
        return fields_of(message);
}

template <class One>
[[gnu::flatten]] static std::uint64_t size_of_frequent(One const& message)
{
    return sim::wire_size(message);
}

template <class One>
static std::uint64_t size_of(One const& message)
{
    if constexpr (is_frequent<One>)
        return size_of_frequent(message);
    else
        return sim::wire_size(message);
}

sim::Kind const& Message::kind(std::uint32_t id) { return AllMessages::find(id); }

char const* name_of(Message const& message)
{
    return visit([](auto const& m) { return describe_name(&m); }, message);
}

std::uint64_t wire_size(Message const& message)
{
    return frame_bytes + visit([](auto const& m) { return size_of(m); }, message);
}

void add_to(sim::Digest& digest, Message const& message)
{
    digest.add(visit([](auto const& m) { return fingerprint_of(m); }, message));
}

}  // namespace odradek::kafka
