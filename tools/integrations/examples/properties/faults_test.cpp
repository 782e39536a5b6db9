// With doctest: searches seeds for a lost order, and saves the shrunk scenario. With acks=1, a
// leader that is cut off loses orders. FIXED=1 sets acks=all, and the test passes.
#define DOCTEST_CONFIG_IMPLEMENT_WITH_MAIN
#include <cstdlib>
#include <set>
#include <string>

#include <doctest/doctest.h>
#include <odradek/simulation.h>

// The seed chooses the times and the brokers. Shrinking removes the faults that the loss can do
// without, because they belong to the scenario.
constexpr char const* chaos = R"json(/chaos={"from": "5s", "faults": [
    {"every": "6s", "do": "pause", "target": "broker:*(1)", "for": "1s"},
    {"every": "10s", "do": "partition", "for": "15s",
     "between": ["broker:*(1)", ["brokers", "controllers"]]}]})json";

bool has_all_acknowledged_orders(odradek::View const& view)
{
    std::set<std::string> stored;
    for (auto const& record : view.log("orders", 0))
        stored.insert(record.id);
    for (auto const& operation : view.history())
        if (operation.kind == "acknowledged" && !stored.contains(operation.record)) {
            view.note(operation.record + " is missing");
            return false;
        }
    return true;
}

odradek::Run survive_faults(odradek::Simulation& cluster)
{
    cluster.at_end("every acknowledged order is stored", has_all_acknowledged_orders);
    return cluster.finish();
}

TEST_CASE("no acknowledged order is lost")
{
    std::string const acks = std::getenv("FIXED") != nullptr ? "all" : "1";
    auto const scenario =
        odradek::Scenario::from_file("orders.json", {chaos, "/workloads/shop/config/acks=" + acks});
    if (auto const found = odradek::find_counterexample(scenario, {1, 50}, survive_faults)) {
        found->save("lost-order.json");
        FAIL(found->text());
    }
}
