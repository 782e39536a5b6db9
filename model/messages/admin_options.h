// The options of an admin request from an external client. Simulated clients leave them unset, and
// then they add nothing to the size or the digest of a message.
#pragma once

#include "sim/time.h"

namespace odradek::kafka {

struct ConfigValidator;

struct AdminOptions {
    // Set in every external request. It is passed along because only `serve` links it.
    ConfigValidator const* validator{nullptr};
    bool validate_only{false};
    sim::Duration timeout{30'000'000'000};  // ZooKeeper mode: until a topic change must be visible.

    constexpr bool is_external() const { return validator != nullptr; }
    bool operator==(AdminOptions const&) const = default;
};
template <class Visit>
constexpr void describe_fields(AdminOptions const& options, Visit&& visit)
{
    if (!options.is_external())
        return;
    visit("validate_only", options.validate_only);
    visit("timeout", options.timeout);
}

}  // namespace odradek::kafka
