// Measures the total time for which a real cluster had no active controller.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/time.h"

namespace odradek::cli {

class ControllerGaps {
public:
    // Its process, unless it is dead, paused or starting; nothing before the first one counts.
    void look(sim::Instant now, std::optional<std::string> const& controller);
    // A broker that ZooKeeper has made the controller decides once it has read everything:
    // `ready` says when it was ready first, from a moment on; nothing: it does at once.
    using Ready = std::function<std::optional<sim::Instant>(std::string const& controller,
                                                            sim::Instant from)>;
    sim::Duration all(sim::Instant end, Ready const& ready) const;

private:
    struct Gap {
        sim::Instant from;
        std::optional<sim::Instant> to{};
        std::string next{};  // Who came.
    };
    std::vector<Gap> gaps_;
    bool has_begun_{false};
};

}  // namespace odradek::cli
