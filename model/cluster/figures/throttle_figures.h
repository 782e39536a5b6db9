// Measures how long brokers throttled clients that exceeded a quota.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>

#include "model/base/observations/clients.h"
#include "model/base/observations/observation.h"

namespace odradek::kafka {

class ThrottleFigures {
public:
    struct Throttling {
        std::map<std::string, sim::Duration> by_quota;

        sim::Duration all() const
        {
            sim::Duration time;
            for (auto const& [quota, part] : by_quota)
                time += part;
            return time;
        }
        // The quota that caused the most throttle time.
        std::string const& most() const
        {
            return std::max_element(
                       by_quota.begin(), by_quota.end(),
                       [](auto const& a, auto const& b) { return a.second < b.second; })
                ->first;
        }
    };

    void observe(Observation const& observation)
    {
        if (auto const* const throttled = get_if<ClientThrottled>(&observation))
            clients_[throttled->client].by_quota[throttled->quota] += throttled->throttle_time;
    }
    // Contains only clients that were throttled.
    std::map<std::uint32_t, Throttling> const& clients() const { return clients_; }

private:
    std::map<std::uint32_t, Throttling> clients_;
};

}  // namespace odradek::kafka
