#include "tools/programs/starter/fault_plan.h"

#include <algorithm>
#include <string>

#include <fmt/format.h>

namespace odradek::cli {

namespace {

// In seconds. Our choice: the inputs of this time show the program's behaviour without faults.
constexpr std::int64_t inputs_before_faults = 12;

std::string plan_seconds(std::int64_t seconds) { return fmt::format("{}s", seconds); }

// The trigger that starts the database outage. A program that needs the database to accept calls
// accepts none during the outage, so it begins when a call's record is on its way to the consumer.
DraftJson database_outage_trigger(Probe const& probe, std::int64_t start)
{
    sim::Instant const time{(start + inputs_before_faults / probe_rate) * 1'000'000'000};
    auto const next = std::ranges::lower_bound(probe.produce_times, time);
    if (probe.calls.empty() || probe.produce_times.end() - next < inputs_before_faults)
        return {{"at", plan_seconds(start + inputs_before_faults)}};
    return {{"when",
             {{"event", "RequestReceived"},
              {"where", {{"api", "Produce"}}},
              {"count", next - probe.produce_times.begin() + 1}}}};
}

}  // namespace

// The database outage covers a restart, a session timeout of 45 s and a driver's timeout of 30 s.
// Spring Kafka makes ten attempts that each wait 30 s for a connection, and Java's producer has a
// delivery timeout of 120 s.
void plan_starter_faults(ScenarioDraft& draft, Probe const& probe, std::int64_t start)
{
    constexpr std::int64_t random_faults = 60;
    constexpr std::int64_t recovery = 10;
    std::int64_t const database_outage = probe.has_java_client ? 330 : 90;
    std::int64_t const kafka_outage = probe.has_java_client ? 130 : 65;
    DraftJson& timeline = draft.json["timeline"];
    std::int64_t time = start + inputs_before_faults;
    bool const has_services = std::ranges::any_of(draft.json["services"], [](auto const& entry) {
        return entry["type"] != "schema-registry";
    });
    if (has_services) {
        timeline.push_back(database_outage_trigger(probe, start));
        timeline.back().update(
            {{"do", "crash"}, {"target", "services"}, {"for", plan_seconds(database_outage)}});
        time += database_outage + recovery;
    }
    draft.json["chaos"] = {{"profile", has_services ? "services" : "application"},
                           {"from", plan_seconds(time)},
                           {"until", plan_seconds(time + random_faults)}};
    // A consumer gets nothing to forward while Kafka is down, so its sends must fail separately.
    if (std::ranges::any_of(probe.programs, [](auto const& entry) {
            return entry.second.fetches && entry.second.produces;
        }))
        draft.json["chaos"]["faults"].push_back(
            {{"every", {{"dist", "exponential"}, {"mean", "90s"}}},
             {"when", {{"event", "RequestReceived"}, {"where", {{"api", "Produce"}}}}},
             {"do", "drop-request"},
             {"target", "requester"},
             {"with", {{"api", "Produce"}, {"count", 1000}, {"disconnect", false}}},
             {"for", plan_seconds(kafka_outage)}});
    time += random_faults + recovery;
    timeline.push_back({{"at", plan_seconds(time)},
                        {"do", "crash"},
                        {"target", "broker:*"},
                        {"for", plan_seconds(kafka_outage)}});
    draft.json["run"]["duration"] = plan_seconds(time + kafka_outage + 1);
}

}  // namespace odradek::cli
