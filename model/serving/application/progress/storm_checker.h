// Checks the invariant request-storm: an instance of a program must not repeat a request at a high
// rate without progress.
//
// Requests are compared by their responses, because a retry differs from its original in fields
// such as the fetch session epoch.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>

#include "model/serving/application/progress/consumption.h"
#include "model/serving/observer/findings.h"
#include "model/serving/wire/payloads.h"

namespace odradek::kafka::serving {

class StormChecker {
public:
    explicit StormChecker(std::int64_t max_per_second) : max_per_second_(max_per_second) {}

    void on_delivered(ObserverContext const& context, ResponsePayload const& response,
                      Consumption const& consumption, Findings& findings);
    // When an unreported storm last exceeded the limit.
    sim::Instant last_excess() const { return last_excess_; }

private:
    struct Storm {
        sim::Instant start{};
        std::int64_t seconds{0};
        std::int64_t requests{0};
        bool is_reported{false};
    };
    // The current second of one instance and API.
    struct Window {
        sim::Instant start{};
        std::int64_t records_handled{0};                    // The count at the start of the window.
        std::map<std::uint64_t, std::int64_t> responses{};  // Counts, by hash.
        Storm storm{};
    };

    void close(ObserverContext const& context, std::string_view api, Window& window,
               Consumption const& consumption, Findings& findings);

    std::int64_t max_per_second_;
    std::map<std::pair<std::uint32_t, std::string_view>, Window> windows_;
    sim::Instant last_excess_{};
};

}  // namespace odradek::kafka::serving
