// The options that admin requests have in common.
#pragma once

#include "sim/time.h"

namespace odradek::kafka {

struct AdminOptions {
    bool validate_only{false};
    sim::Duration timeout{30'000'000'000};  // ZooKeeper mode: until a topic change must be visible.

    bool operator==(AdminOptions const&) const = default;
};
template <class Visit>
constexpr void describe_fields(AdminOptions const& options, Visit&& visit)
{
    if (options == AdminOptions{})
        return;
    visit("validate_only", options.validate_only);
    visit("timeout", options.timeout);
}

}  // namespace odradek::kafka
