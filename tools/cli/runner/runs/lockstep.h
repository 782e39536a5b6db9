// Two runs side by side, event by event: which is the first that is another one?
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "model/cluster/cluster.h"

namespace odradek::cli {

using Between = std::function<bool(std::vector<sim::StoryEvent> const& told)>;

struct Divergence {
    std::uint64_t position{0};  // Events that both had handled alike before.
    // The next one as each side has it, in words. Empty: that run was over.
    std::vector<sim::StoryEvent> left;
    std::vector<sim::StoryEvent> right;
};

// Whether they are told alike, but for the numbers of events.
bool says_the_same(std::vector<sim::StoryEvent> const& left,
                   std::vector<sim::StoryEvent> const& right);

enum class Compared : std::uint8_t {
    events,          // As they are handled.
    also_under_way,  // And how many there are to come: of one run twice, that shows who did it.
};

// Steps both until their digests or words differ; nothing when both end alike. `between` is called
// after each step of the left one, before the same step of the right one, with what somebody had to
// say in it; false: this step is the last that is compared.
std::optional<Divergence> find_divergence(kafka::Cluster& left, kafka::Cluster& right,
                                          Compared compared, Between const& between);

}  // namespace odradek::cli
