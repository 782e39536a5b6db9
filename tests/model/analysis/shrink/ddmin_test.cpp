#include "model/analysis/shrink/ddmin.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <functional>

namespace odradek::kafka::shrink {

namespace {

bool has_all(Subset const& some, Subset const& needed)
{
    return std::includes(some.begin(), some.end(), needed.begin(), needed.end());
}

// Tries one after the other, and counts them.
struct Trial {
    std::function<bool(Subset const&)> fails;
    std::size_t runs{0};

    std::optional<std::size_t> operator()(std::vector<Subset> const& tries)
    {
        for (std::size_t i = 0; i < tries.size(); ++i) {
            ++runs;
            if (fails(tries[i]))
                return i;
        }
        return std::nullopt;
    }
};

}  // namespace

TEST_CASE("delta debugging finds the few things that a failure takes")
{
    struct Row {
        char const* what;
        std::size_t count;
        Subset needed;
    };
    for (Row const& row : {
             Row{"nothing at all", 40, {}},
             Row{"the last", 40, {39}},
             Row{"the first", 40, {0}},
             Row{"two far apart", 40, {3, 37}},
             Row{"four", 100, {2, 50, 51, 99}},
             Row{"every one", 5, {0, 1, 2, 3, 4}},
             Row{"the only one", 1, {0}},
             Row{"of nothing", 0, {}},
         }) {
        CAPTURE(row.what);
        Trial trial{[&](Subset const& some) { return has_all(some, row.needed); }};

        CHECK(ddmin(row.count, std::ref(trial)) == row.needed);
    }
}

TEST_CASE("what delta debugging leaves fails, and does not without any one of it")
{
    // Either of two pairs is enough, and one thing spoils it together with another.
    auto const fails = [](Subset const& some) {
        bool const spoilt = has_all(some, {4}) && !has_all(some, {20});
        return !spoilt && (has_all(some, {1, 30}) || has_all(some, {4, 11, 20}));
    };
    Trial trial{fails};

    Subset const left = ddmin(40, std::ref(trial));

    CHECK(fails(left));
    for (std::size_t const one : left) {
        Subset without = left;
        std::erase(without, one);
        CHECK_FALSE(fails(without));
    }
}

TEST_CASE("one step of a hundred is found in a few runs")
{
    Trial trial{[](Subset const& some) { return has_all(some, {97}); }};

    ddmin(100, std::ref(trial));

    CHECK(trial.runs <= 20);
}

TEST_CASE("each needed step costs at most two runs for each halving")
{
    for (std::size_t const distance : {5, 11, 23}) {
        Subset needed;
        for (std::size_t step = 3; step < 64; step += distance)
            needed.push_back(step);
        Trial trial{[&](Subset const& some) { return has_all(some, needed); }};

        CHECK(ddmin(64, std::ref(trial)) == needed);
        CHECK(static_cast<std::size_t>(trial.runs) <= 2 * 6 * needed.size());
    }
}

}  // namespace odradek::kafka::shrink
