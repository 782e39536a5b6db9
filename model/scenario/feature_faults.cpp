#include "model/scenario/feature_faults.h"

#include <algorithm>

namespace odradek::kafka {

namespace {

// Profiles are expanded before decoding, so the features are recognized in the JSON tree.
template <class Accept>
bool has_nested_member(Node const* node, std::string_view name, Accept const& accept)
{
    return node != nullptr &&
           std::any_of(node->members.begin(), node->members.end(), [&](Member const& member) {
               return member.name == name ? accept(member.value)
                                          : has_nested_member(&member.value, name, accept);
           });
}

bool declares_tiering(Node const& scenario)
{
    return has_nested_member(
        value_at(scenario, "/cluster"), "remote.log.storage.system.enable", [](Node const& value) {
            return value.truth || value.text.find_first_of("tT") != std::string::npos;
        });
}

bool declares_share_group(Node const& scenario)
{
    return has_nested_member(value_at(scenario, "/workloads"), "type",
                             [](Node const& value) { return value.text == "share-group"; });
}

bool declares_separate_disks(Node const& scenario)
{
    Node const* const disks = value_at(scenario, "/storage/directories");
    return disks != nullptr && !disks->members.empty() &&
           has_nested_member(value_at(scenario, "/cluster"), "log.dirs", [](Node const& value) {
               return value.items.size() > 1 || value.text.find(',') != std::string::npos;
           });
}

bool declares_http_calls(Node const& scenario)
{
    return has_nested_member(value_at(scenario, "/workloads"), "type",
                             [](Node const& value) { return value.text == "http"; });
}

bool declares_services(Node const& scenario)
{
    Node const* const services = value_at(scenario, "/services");
    return services != nullptr && !services->members.empty();
}

struct FeatureFault {
    bool (*applies)(Node const& scenario);
    std::string_view profiles;
    std::string_view fault;
};

constexpr FeatureFault optional_faults[] = {
    {declares_tiering, "light moderate heavy application services", R"json(
  { "every": { "dist": "exponential", "mean": "30s" }, "do": "remote-store",
    "with": { "latency": "300ms", "errors": 0.1 }, "for": "5s" })json"},
    {declares_tiering, "moderate heavy triggers", R"json(
  { "every": { "dist": "exponential", "mean": "30s" }, "do": "remote-store",
    "with": { "outage": true },
    "for": { "dist": "lognormal", "median": "6s", "p99": "30s" } })json"},
    {declares_tiering, "heavy", R"json(
  { "every": { "dist": "exponential", "mean": "30s" }, "do": "remote-store",
    "target": "broker:*(1)", "with": { "stall": true },
    "for": { "dist": "lognormal", "median": "6s", "p99": "30s" } })json"},
    {declares_share_group, "moderate heavy triggers", R"json(
  { "every": { "dist": "exponential", "mean": "40s" }, "do": "pause", "target": "clients(1)",
    "for": { "dist": "uniform", "min": "1s", "max": "40s" },
    "_why": "some pauses outlast a record lock" })json"},
    {declares_separate_disks, "light moderate heavy triggers application services", R"json(
  { "every": { "dist": "exponential", "mean": "15s" }, "do": "move-replica" })json"},
    {declares_separate_disks, "triggers", R"json(
  { "every": { "dist": "exponential", "mean": "8s" },
    "when": { "event": "ReplicaMoveChanged", "where": { "state": "Queued" } },
    "do": "crash", "target": "there",
    "for": { "dist": "lognormal", "median": "3s", "p99": "20s" } })json"},
    {declares_http_calls, "application services", R"json(
  { "every": { "dist": "exponential", "mean": "90s" },
    "when": { "event": "ServiceResponseSent", "where": { "contains": "HTTP/1.1" } },
    "do": "crash", "target": ["there", "!services"], "for": "2s" })json"},
    // The next request on an idle connection is the first of a database transaction. The "skip"
    // values reach the later requests without knowing the database's protocol.
    {declares_services, "services", R"json(
  { "every": { "dist": "exponential", "mean": "60s" }, "do": "crash", "target": "services(1)",
    "for": { "dist": "uniform", "min": "1s", "max": "8s" } },
  { "every": { "dist": "exponential", "mean": "120s" }, "do": "pause", "target": "services(1)",
    "for": { "dist": "uniform", "min": "1s", "max": "15s" } },
  { "every": { "dist": "exponential", "mean": "120s" }, "do": "isolate", "target": "services(1)",
    "for": { "dist": "uniform", "min": "2s", "max": "20s" } },
  { "every": { "dist": "exponential", "mean": "90s" }, "do": "drop-response",
    "target": "services(1)", "with": { "skip": 0 }, "for": "10s" },
  { "every": { "dist": "exponential", "mean": "90s" }, "do": "drop-response",
    "target": "services(1)", "with": { "skip": 1 }, "for": "10s" },
  { "every": { "dist": "exponential", "mean": "90s" }, "do": "drop-response",
    "target": "services(1)", "with": { "skip": 2 }, "for": "10s" },
  { "every": { "dist": "exponential", "mean": "90s" }, "do": "drop-response",
    "target": "services(1)", "with": { "skip": 3 }, "for": "10s" },
  { "every": { "dist": "exponential", "mean": "60s" }, "do": "drop-response",
    "target": "services(1)", "with": { "contains": "COMMIT" }, "for": "10s" },
  { "every": { "dist": "exponential", "mean": "90s" }, "when": { "event": "ServiceResponseSent" },
    "do": "kill-client", "target": ["requester", "!services"], "for": "2s" },
  { "every": { "dist": "exponential", "mean": "90s" },
    "when": { "event": "ServiceResponseSent", "where": { "contains": "COMMIT" } },
    "do": "kill-client", "target": ["requester", "!services"], "for": "2s" })json"},
};

}  // namespace

std::string feature_faults(std::string_view profile, Node const& scenario)
{
    std::string text;
    for (FeatureFault const& row : optional_faults)
        if (row.profiles.find(profile) != std::string_view::npos && row.applies(scenario))
            text.append(text.empty() ? "[" : ",").append(row.fault);
    return text.empty() ? text : text + "\n]";
}

}  // namespace odradek::kafka
