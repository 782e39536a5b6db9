#include "tools/assess/findings/recurrence.h"

#include <fmt/format.h>

namespace odradek::cli {

std::string share_text(Recurrence const& found)
{
    return fmt::format("{} of {}", found.hits == 0 ? "none" : std::to_string(found.hits),
                       found.runs);
}

std::string timings_text(Recurrence const& found)
{
    if (found.runs == 0)
        return "not measured";
    return found.hits == 0 ? fmt::format("too rare for {} random timings", found.runs)
                           : share_text(found) + " random timings";
}

}  // namespace odradek::cli
