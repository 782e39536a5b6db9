// The acknowledgement types of share groups (KIP-932), with Kafka's numbers.
#pragma once

#include <array>
#include <cstdint>
#include <string>

#include "model/base/protocol/share_state.h"

namespace odradek::kafka {

constexpr bool is_terminal(RecordState state)
{
    return state == RecordState::acknowledged || state == RecordState::archived;
}

// An external client may send any other number, which the leader rejects.
enum class AcknowledgeType : std::int8_t { gap, accept, release, reject, renew };
inline std::string to_string(AcknowledgeType type)
{
    constexpr std::array names{"GAP", "ACCEPT", "RELEASE", "REJECT", "RENEW"};
    auto const index = static_cast<std::uint8_t>(type);
    return index < names.size() ? names[index] : "UNKNOWN";
}

}  // namespace odradek::kafka
