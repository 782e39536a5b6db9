#include "tests/model/causes/replay.h"

#include <set>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace odradek::kafka::explain::replay {

std::string Replay::causes_of(check::Violation const& violation) const
{
    LocatedViolation const found{violation, {}, {violation}};
    std::set<std::string> all;
    for (ExplainedCases const& part : detection.explain(found))
        if (part.has_pattern())
            all.insert(part.incident->cause->name);
    return fmt::format("{}", fmt::join(all, " "));
}

void check_pattern(std::string const& cause, std::initializer_list<std::string> near_misses,
                   std::function<std::string(Replay&, std::string const&)> const& play)
{
    Replay unchanged;
    CHECK(play(unchanged, std::string{}) == cause);
    for (std::string const& change : near_misses) {
        CAPTURE(change);
        Replay run;
        CHECK(play(run, change) == "");
    }
}

}  // namespace odradek::kafka::explain::replay
