#include "model/scenario/chaos_profiles.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/scenario/feature_faults.h"
#include "model/scenario/units.h"

namespace odradek::kafka {

namespace {

constexpr std::string_view light = R"json({
  "from": "5s",
  "budget": { "brokersDown": 1, "replicasDownPerPartition": 1, "controllersDown": 0,
              "avoidTimelineDataLoss": true },
  "faults": [
    { "every": { "dist": "exponential", "mean": "30s" }, "do": "crash", "target": "broker:*(1)",
      "for": { "dist": "uniform", "min": "1s", "max": "5s" } },
    { "every": { "dist": "exponential", "mean": "30s" }, "do": "pause", "target": "broker:*(1)",
      "for": { "dist": "uniform", "min": "100ms", "max": "3s" } },
    { "every": { "dist": "exponential", "mean": "30s" }, "do": "isolate", "target": "broker:*(1)",
      "for": { "dist": "uniform", "min": "500ms", "max": "5s" } },
    { "every": { "dist": "exponential", "mean": "30s" }, "do": "link", "target": "broker:*(1)",
      "with": { "latency": "50ms", "loss": 0.01 }, "for": "10s" }
  ]
})json";

// Pauses and cuts are shorter and longer than a broker's session: some come back as if nothing had
// been, some are fenced.
constexpr std::string_view moderate = R"json({
  "from": "5s",
  "budget": { "brokersDown": 1, "replicasDownPerPartition": 1, "controllersDown": 0,
              "avoidTimelineDataLoss": true },
  "faults": [
    { "every": { "dist": "exponential", "mean": "12s" }, "do": "crash", "target": "broker:*(1)",
      "for": { "dist": "lognormal", "median": "5s", "p99": "25s" } },
    { "every": { "dist": "exponential", "mean": "15s" }, "do": "shutdown", "target": "broker:*(1)",
      "for": { "dist": "lognormal", "median": "5s", "p99": "20s" } },
    { "every": { "dist": "exponential", "mean": "12s" }, "do": "pause", "target": "broker:*(1)",
      "for": { "dist": "lognormal", "median": "4s", "p99": "25s" } },
    { "every": { "dist": "exponential", "mean": "12s" }, "do": "isolate", "target": "broker:*(1)",
      "for": { "dist": "lognormal", "median": "8s", "p99": "25s" } },
    { "every": { "dist": "exponential", "mean": "12s" }, "do": "isolate", "target": "broker:*(1)",
      "symmetric": false, "for": { "dist": "lognormal", "median": "8s", "p99": "25s" } },
    { "every": { "dist": "exponential", "mean": "12s" }, "do": "link", "target": "broker:*(1)",
      "with": { "latency": { "dist": "lognormal", "median": "100ms", "p99": "2s" } },
      "for": { "dist": "lognormal", "median": "10s", "p99": "30s" } },
    { "every": { "dist": "exponential", "mean": "12s" }, "do": "link", "target": "broker:*(1)",
      "with": { "loss": 0.1, "reset": 0.01 },
      "for": { "dist": "lognormal", "median": "10s", "p99": "30s" } },
    { "every": { "dist": "exponential", "mean": "15s" }, "do": "disk", "target": "broker:*(1)",
      "with": { "write": "100ms", "fsync": "1s" },
      "for": { "dist": "lognormal", "median": "10s", "p99": "30s" } },
    { "every": { "dist": "exponential", "mean": "20s" }, "do": "kill-client", "target": "clients(1)",
      "for": { "dist": "lognormal", "median": "3s", "p99": "15s" } }
  ]
})json";

constexpr std::string_view heavy = R"json({
  "from": "5s",
  "budget": { "brokersDown": 1, "controllersDown": 1, "keepQuorum": true, "keepInSync": 1,
              "avoidTimelineDataLoss": true },
  "faults": [
    { "every": { "dist": "exponential", "mean": "10s" }, "do": "crash", "target": "broker:*(1)",
      "for": { "dist": "lognormal", "median": "5s", "p99": "25s" } },
    { "every": { "dist": "exponential", "mean": "10s" }, "do": "pause", "target": "broker:*(1)",
      "for": { "dist": "lognormal", "median": "4s", "p99": "25s" } },
    { "every": { "dist": "exponential", "mean": "20s" }, "do": "power-loss", "target": "broker:*(1)",
      "with": { "powerLoss": "torn-tail" },
      "for": { "dist": "lognormal", "median": "5s", "p99": "20s" } },
    { "every": { "dist": "exponential", "mean": "10s" }, "do": "isolate", "target": "broker:*(1)",
      "for": { "dist": "lognormal", "median": "8s", "p99": "25s" } },
    { "every": { "dist": "exponential", "mean": "15s" }, "do": "partition",
      "between": ["minority", "majority"],
      "for": { "dist": "lognormal", "median": "6s", "p99": "25s" } },
    { "every": { "dist": "exponential", "mean": "15s" }, "do": "partition",
      "between": ["broker:*(1)", "controllers"], "symmetric": false,
      "for": { "dist": "lognormal", "median": "12s", "p99": "30s" } },
    { "every": { "dist": "exponential", "mean": "15s" }, "do": "partition",
      "between": ["broker:*(1)", "broker:*(1)"], "symmetric": false,
      "for": { "dist": "lognormal", "median": "8s", "p99": "30s" } },
    { "every": { "dist": "exponential", "mean": "10s" }, "do": "link", "target": "broker:*(1)",
      "with": { "latency": { "dist": "lognormal", "median": "100ms", "p99": "3s" }, "reset": 0.01 },
      "for": { "dist": "lognormal", "median": "10s", "p99": "30s" } },
    { "every": { "dist": "exponential", "mean": "15s" }, "do": "disk", "target": "broker:*(1)",
      "with": { "stall": true }, "for": { "dist": "lognormal", "median": "3s", "p99": "15s" } },
    { "every": { "dist": "exponential", "mean": "15s" }, "do": "crash",
      "target": "controller:active", "for": { "dist": "lognormal", "median": "5s", "p99": "20s" } },
    { "every": { "dist": "exponential", "mean": "15s" }, "do": "pause",
      "target": "controller:active", "for": { "dist": "lognormal", "median": "2s", "p99": "20s" } },
    { "every": { "dist": "exponential", "mean": "15s" }, "do": "kill-client", "target": "clients(1)",
      "for": { "dist": "lognormal", "median": "3s", "p99": "15s" } },
    { "every": { "dist": "exponential", "mean": "20s" }, "do": "elect-leaders" }
  ]
})json";

// Burckhardt et al., "A Randomized Scheduler with Probabilistic Guarantees of Finding Bugs" (2010):
// most bugs need few steps in one order, so an order is drawn and kept to, and changes at few
// moments. Whoever has a lower priority is heard later, by so much that others get far ahead.
constexpr std::string_view priorities = R"json({
  "from": "5s",
  "budget": { "brokersDown": 1, "replicasDownPerPartition": 1, "controllersDown": 0,
              "avoidTimelineDataLoss": true },
  "faults": [
    { "every": { "dist": "exponential", "mean": "8s" }, "do": "link", "target": "all(1)",
      "with": { "latency": "30ms" }, "for": { "dist": "exponential", "mean": "15s" } },
    { "every": { "dist": "exponential", "mean": "8s" }, "do": "link", "target": "all(1)",
      "with": { "latency": "300ms" }, "for": { "dist": "exponential", "mean": "15s" } },
    { "every": { "dist": "exponential", "mean": "8s" }, "do": "link", "target": "all(1)",
      "with": { "latency": "3s" }, "for": { "dist": "exponential", "mean": "10s" } },
    { "every": { "dist": "exponential", "mean": "15s" }, "do": "crash", "target": "broker:*(1)",
      "for": { "dist": "lognormal", "median": "5s", "p99": "25s" } }
  ]
})json";

constexpr std::string_view triggers = R"json({
  "from": "5s",
  "budget": { "brokersDown": 1, "replicasDownPerPartition": 1, "controllersDown": 0,
              "avoidTimelineDataLoss": true },
  "faults": [
    { "every": { "dist": "exponential", "mean": "12s" }, "when": { "event": "RecordsAppended" },
      "do": "crash", "target": "there", "for": { "dist": "lognormal", "median": "5s", "p99": "25s" },
      "_why": "between an append and the high watermark" },
    { "every": { "dist": "exponential", "mean": "12s" }, "when": { "event": "RecordsAppended" },
      "do": "isolate", "target": "there",
      "for": { "dist": "lognormal", "median": "8s", "p99": "25s" } },
    { "every": { "dist": "exponential", "mean": "8s" }, "when": { "event": "LeaderElected" },
      "do": "pause", "target": "primaries(1)",
      "for": { "dist": "lognormal", "median": "4s", "p99": "25s" },
      "_why": "during an election: the new leader has not heard of it" },
    { "every": { "dist": "exponential", "mean": "8s" }, "when": { "event": "BecameLeader" },
      "do": "crash", "target": "there",
      "for": { "dist": "lognormal", "median": "3s", "p99": "20s" } },
    { "every": { "dist": "exponential", "mean": "8s" }, "when": { "event": "LogTruncated" },
      "do": "crash", "target": "there",
      "for": { "dist": "lognormal", "median": "3s", "p99": "20s" } },
    { "every": { "dist": "exponential", "mean": "8s" }, "when": { "event": "IsrShrunk" },
      "do": "crash", "target": "there",
      "for": { "dist": "lognormal", "median": "3s", "p99": "20s" } },
    { "every": { "dist": "exponential", "mean": "8s" },
      "when": { "event": "TransactionStateChanged", "where": { "state": "PrepareCommit" } },
      "do": "crash", "target": "there",
      "for": { "dist": "lognormal", "median": "3s", "p99": "20s" },
      "_why": "between prepare and commit" },
    { "every": { "dist": "exponential", "mean": "8s" }, "when": { "event": "RebalanceStarted" },
      "do": "pause", "target": "clients(1)",
      "for": { "dist": "lognormal", "median": "4s", "p99": "20s" } }
  ]
})json";

// About 12 faults per minute. Only about three are kills or stops, because a restart costs CPU time
// and a killed member blocks its group for a session timeout. Request faults wait for their API, so
// a program gets only those that can affect it.
constexpr std::string_view application_profile = R"json({
  "from": "5s",
  "budget": { "brokersDown": 1, "replicasDownPerPartition": 1, "keepQuorum": true,
              "avoidTimelineDataLoss": true },
  "faults": [
    { "every": { "dist": "exponential", "mean": "70s" }, "do": "crash", "target": "broker:*(1)",
      "for": { "dist": "uniform", "min": "2s", "max": "15s" } },
    { "every": { "dist": "exponential", "mean": "60s" },
      "do": "shutdown", "target": "broker:*(1)",
      "for": { "dist": "uniform", "min": "2s", "max": "8s" } },
    { "every": { "dist": "exponential", "mean": "120s" }, "do": "pause", "target": "broker:*(1)",
      "for": { "dist": "uniform", "min": "1s", "max": "15s" } },
    { "every": { "dist": "exponential", "mean": "120s" },
      "when": { "event": "RequestReceived", "where": { "api": "Produce" } },
      "do": "partition", "between": ["there", ["all", "!clients", "!there"]],
      "for": { "dist": "uniform", "min": "10s", "max": "15s" },
      "_why": "a deposed leader still accepts writes" },
    { "every": { "dist": "exponential", "mean": "60s" }, "do": "elect-leaders" },
    { "every": { "dist": "exponential", "mean": "90s" }, "do": "isolate", "target": "programs(1)",
      "for": { "dist": "uniform", "min": "2s", "max": "25s" } },
    { "every": { "dist": "exponential", "mean": "120s" },
      "do": "partition", "between": ["broker:*(1)", "programs(1)"],
      "for": { "dist": "uniform", "min": "5s", "max": "25s" } },
    { "every": { "dist": "exponential", "mean": "90s" }, "do": "link", "target": "programs(1)",
      "with": { "latency": "200ms" }, "for": "10s" },
    { "every": { "dist": "exponential", "mean": "40s" },
      "when": { "event": "RequestReceived", "where": { "api": "Produce" } },
      "do": "drop-response", "target": "requester", "with": { "api": "Produce" }, "for": "10s" },
    { "every": { "dist": "exponential", "mean": "180s" },
      "when": { "event": "RequestReceived", "where": { "api": "Produce" } },
      "do": "drop-response", "target": "requester",
      "with": { "api": "Produce", "disconnect": false }, "for": "10s" },
    { "every": { "dist": "exponential", "mean": "90s" },
      "when": { "event": "RequestReceived", "where": { "api": "Produce" } },
      "do": "drop-request", "target": "requester", "with": { "api": "Produce", "count": 1000 },
      "for": { "dist": "uniform", "min": "5s", "max": "20s" },
      "_why": "sends time out while commits succeed" },
    { "every": { "dist": "exponential", "mean": "90s" },
      "when": { "event": "RequestReceived", "where": { "api": "OffsetCommit" } },
      "do": "drop-response", "target": "requester", "with": { "api": "OffsetCommit" },
      "for": "10s" },
    { "every": { "dist": "exponential", "mean": "120s" },
      "when": { "event": "RequestReceived", "where": { "api": "OffsetCommit" } },
      "do": "drop-request", "target": "requester", "with": { "api": "OffsetCommit" },
      "for": "10s" },
    { "every": { "dist": "exponential", "mean": "120s" },
      "when": { "event": "RequestReceived", "where": { "api": "TxnOffsetCommit" } },
      "do": "drop-response", "target": "requester", "with": { "api": "TxnOffsetCommit" },
      "for": "10s" },
    { "every": { "dist": "exponential", "mean": "70s" },
      "when": { "event": "RequestReceived", "where": { "api": "EndTxn" } },
      "do": "drop-response", "target": "requester", "with": { "api": "EndTxn" }, "for": "10s" },
    { "every": { "dist": "exponential", "mean": "120s" },
      "when": { "event": "RequestReceived", "where": { "api": "EndTxn" } },
      "do": "drop-request", "target": "requester", "with": { "api": "EndTxn" }, "for": "10s" },
    { "every": { "dist": "exponential", "mean": "120s" }, "do": "pause", "target": "programs(1)",
      "for": { "dist": "uniform", "min": "1s", "max": "20s" } },
    { "every": { "dist": "exponential", "mean": "120s" },
      "when": { "event": "RequestReceived", "where": { "api": "Produce" } },
      "do": "pause", "target": "requester",
      "for": { "dist": "uniform", "min": "1s", "max": "20s" } },
    { "every": { "dist": "exponential", "mean": "100s" },
      "do": "kill-client", "target": "programs(1)", "for": "2s" },
    { "every": { "dist": "exponential", "mean": "70s" },
      "when": { "event": "ResponseSent", "where": { "api": "OffsetCommit" } },
      "do": "kill-client", "target": "requester", "for": "2s" },
    { "every": { "dist": "exponential", "mean": "80s" },
      "when": { "event": "RequestReceived", "where": { "api": "EndTxn" } },
      "do": "kill-client", "target": "requester", "for": "2s" },
    { "every": { "dist": "exponential", "mean": "120s" },
      "when": { "event": "RequestReceived", "where": { "api": "Produce" } },
      "do": "kill-client", "target": "requester", "for": "2s" },
    { "every": { "dist": "exponential", "mean": "90s" },
      "do": "shutdown", "target": "programs(1)", "for": "2s" },
    { "every": { "dist": "exponential", "mean": "120s" },
      "when": { "event": "RequestReceived", "where": { "api": "Produce" } },
      "do": "shutdown", "target": "requester", "for": "2s" }
  ]
})json";

// The budget admits further faults of a broker that is already down. At a profile's usual rate, a
// single broker would never recover, and the run would test nothing.
void thin_out_broker_faults(Node& faults)
{
    constexpr sim::Duration shortest_mean{50'000'000'000};
    for (Node& fault : faults.items) {
        Node const* const target = value_at(fault, "/target");
        std::string& mean = fault.member("every")->value.member("mean")->value.text;
        if (target != nullptr && target->text == "broker:*(1)" &&
            parse_duration(mean).value < shortest_mean)
            mean = duration_text(shortest_mean);
    }
}

}  // namespace

std::vector<ChaosProfile> const& chaos_profiles()
{
    static std::vector<ChaosProfile> const profiles{
        {"light", "Occasional short faults on one broker at a time.", light},
        {"moderate",
         "Process, network and disk faults on one broker at a time, and client crashes.", moderate},
        {"heavy",
         "Frequent faults on brokers, controllers and clients, including power losses and network "
         "partitions.",
         heavy},
        {"priorities",
         "Long-lasting network delays on random processes, which change the order of events, and "
         "broker crashes.",
         priorities},
        {"triggers",
         "Faults at critical points: between an append and the high watermark update, during a "
         "leader election, and between the prepare and commit phases of a transaction.",
         triggers},
        {"application",
         "For `odradek test`: faults on one broker at a time, lost requests and responses, and "
         "programs that are isolated, paused, stopped or killed.",
         application_profile},
        {"services",
         "The profile \"application\", and services that crash, pause, become unreachable or lose "
         "a response.",
         application_profile},
    };
    return profiles;
}

void put_profile(Node& scenario, Diagnostics& diagnostics)
{
    Member* const chaos = scenario.member("chaos");
    Member const* const named = chaos == nullptr ? nullptr : chaos->value.member("profile");
    if (named == nullptr || named->value.kind != Node::Kind::string)
        return;
    auto const profile =
        std::find_if(chaos_profiles().begin(), chaos_profiles().end(),
                     [&](ChaosProfile const& known) { return known.name == named->value.text; });
    if (profile == chaos_profiles().end())
        return;
    int const text =
        diagnostics.add_text(fmt::format("chaos profile {}", profile->name), profile->chaos);
    Node is = parse_json(profile->chaos, text, diagnostics).value();
    if (Node const* const brokers = value_at(scenario, "/cluster/brokers/count");
        brokers != nullptr && brokers->text == "1")
        thin_out_broker_faults(is.member("faults")->value);
    // The brokers are the controllers, so sparing these would rule out the faults of brokers too.
    if (Node const* const combined = value_at(scenario, "/cluster/controllers/combined");
        combined != nullptr && combined->truth) {
        constexpr std::string_view budget =
            R"json({ "budget": { "controllersDown": null, "keepQuorum": true } })json";
        int const source = diagnostics.add_text("chaos budget of combined nodes", budget);
        is = merge_patch(std::move(is), parse_json(budget, source, diagnostics).value());
    }
    Node given = std::move(chaos->value);
    std::erase_if(given.members, [](Member const& member) { return member.name == "profile"; });
    Member* const own = given.member("faults");
    if (own != nullptr && own->value.kind == Node::Kind::array) {
        std::vector<Node> faults = std::move(is.member("faults")->value.items);
        std::move(own->value.items.begin(), own->value.items.end(), std::back_inserter(faults));
        own->value.items = std::move(faults);
    }
    chaos->value = merge_patch(std::move(is), given);
    std::string const more = feature_faults(profile->name, scenario);
    if (Member* const all = chaos->value.member("faults"); all != nullptr && !more.empty()) {
        int const source =
            diagnostics.add_text(fmt::format("chaos profile {}", profile->name), more);
        Node added = parse_json(more, source, diagnostics).value();
        std::move(added.items.begin(), added.items.end(), std::back_inserter(all->value.items));
    }
}

}  // namespace odradek::kafka
