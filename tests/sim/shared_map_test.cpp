#include "sim/containers/shared_map.h"

#include <map>

#include <doctest/doctest.h>

#include "sim/random/chance.h"

namespace odradek::tests::shared_map_test {

using Reference = std::map<std::string, int>;

static Reference contents(sim::SharedMap<int> const& map, std::string_view prefix)
{
    Reference all;
    map.for_each_with_prefix(prefix, [&](std::string const& key, int value) {
        CHECK((all.empty() || all.rbegin()->first < key));
        CHECK(*map.find(key) == value);
        all[key] = value;
    });
    return all;
}

TEST_CASE("a shared map behaves like std::map, and a change leaves its copies alone")
{
    sim::SharedMap<int> map;
    Reference reference;
    std::vector<std::pair<sim::SharedMap<int>, Reference>> copies;
    for (int step = 0; step < 12'000; ++step) {
        std::string const key = std::to_string(sim::mix64(step) % 900);
        if (step % 3 == 0 || step >= 4'000) {
            map.erase(key);
            reference.erase(key);
            CHECK(map.find(key) == nullptr);
        } else {
            map[key] = reference[key] = step;
        }
        if (step % 500 == 0)
            copies.emplace_back(map, reference);
    }
    for (auto& [copy, expected] : copies) {
        CHECK(contents(copy, "") == expected);
        std::erase_if(expected, [](auto const& entry) { return !entry.first.starts_with("4"); });
        CHECK(contents(copy, "4") == expected);
    }
}

}  // namespace odradek::tests::shared_map_test
