// The encoded form of a subscription or assignment. A coordinator passes it on unchanged.
#pragma once

#include <cstdint>
#include <string>

#include "model/base/messages/tagged.h"
#include "sim/containers/ref.h"

namespace odradek::kafka {

// A classic member's subscription or assignment, exactly as it is on the wire.
struct ProtocolBytes : sim::Shared {
    // The part of the data that is valid in the consumer protocol.
    enum class Parsed : std::uint8_t { nothing, version_0_fields, everything };

    std::string data;
    Parsed parsed{Parsed::everything};
    bool has_user_data{false};
    // If false, the decoded ConsumerSubscription::owned is only the previous assignment from a
    // sticky assignor's user data.
    bool has_owned_partitions{false};
};
template <class Visit>
constexpr void describe_fields(ProtocolBytes const& bytes, Visit&& visit)
{
    visit("data", bytes.data);
}

// If present, the typed fields beside it are only a decoded view. The view omits partitions that
// the coordinator did not know, and is empty for protocol types other than "consumer".
using OriginalBytes = Tagged<sim::Ref<ProtocolBytes>>;

inline bool is_malformed(OriginalBytes const& bytes)
{
    return bytes.value && bytes.value->parsed != ProtocolBytes::Parsed::everything;
}

}  // namespace odradek::kafka
