// Delta debugging: of many things that together make something fail, the few that it takes
// (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002).
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

namespace odradek::kafka::shrink {

using Subset = std::vector<std::size_t>;  // Ascending.

// Is given subsets to try, and says which is the first that still fails. That it is asked about
// several at a time lets it try them side by side.
using FirstFailing = std::function<std::optional<std::size_t>(std::vector<Subset> const& tries)>;

// Of `count` things that fail all together, some that do too, and would not without any one of
// them. It removes halves, then quarters, and so on, each from the front: a failure is
// closest to what came just before it.
Subset ddmin(std::size_t count, FirstFailing const& first_failing);

}  // namespace odradek::kafka::shrink
