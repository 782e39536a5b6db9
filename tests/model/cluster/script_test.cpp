// The steps of a run and their numbers.
#include <doctest/doctest.h>

#include <memory>
#include <string>
#include <vector>

#include "model/cluster/steps/script.h"
#include "tests/support/model_cluster.h"

namespace odradek::kafka::test {

TEST_CASE("steps are numbered as the timeline has them, then the faults of chaos, then added ones")
{
    std::string const chaos =
        R"(/chaos={"faults":[{"every":"5s","do":"crash","target":"broker:1","for":"1s"}]})";
    auto const scenario = std::make_shared<Scenario const>(make_scenario(
        {R"(/timeline=[{"id":"first","at":"5s","do":"pause","target":"broker:1"}])", chaos}));
    auto const longer = std::make_shared<Scenario const>(
        make_scenario({R"(/timeline=[{"id":"first","at":"5s","do":"pause","target":"broker:1"},
                                     {"at":"9s","do":"resume","target":"broker:1"}])",
                       chaos}));
    ModelCluster cluster;
    Engine& engine = cluster.is.engine();
    Script script(scenario);

    auto const added = std::make_shared<Step const>(longer->timeline.back());
    CHECK(script.add({added}, engine.agenda(), engine.chance()) == 2);
    CHECK(script.action(0).verb == Verb::pause);
    CHECK(script.action(1).verb == Verb::crash);
    CHECK(script.action(2).verb == Verb::resume);
    CHECK(script.is_chaos(1));
    CHECK_FALSE(script.is_chaos(2));
    std::vector<std::uint32_t> numbers;
    script.for_each_step([&](std::uint32_t number, Step const&) { numbers.push_back(number); });
    CHECK(numbers == std::vector<std::uint32_t>{0, 2});
}

}  // namespace odradek::kafka::test
