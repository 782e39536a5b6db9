#include "tools/cli/runner/results/delays/delay_json.h"

#include <array>

#include <nlohmann/json.hpp>

namespace odradek::cli {
namespace {

nlohmann::ordered_json with_reason(nlohmann::ordered_json json, kafka::delays::Reason const& reason)
{
    json["reason"] = reason.detail;
    if (!reason.limit.key.empty())
        json["setting"] = reason.limit.key;
    if (!reason.limit.value.empty())
        json["value"] = reason.limit.value;
    return json;
}

nlohmann::ordered_json delay_parts_json(std::vector<kafka::DelayPart> const& parts)
{
    auto json = nlohmann::ordered_json::array();
    for (kafka::DelayPart const& part : parts)
        json.push_back(with_reason({{"kind", name_of_kind(part.reason.kind)}, {"ns", part.time.ns}},
                                   part.reason));
    return json;
}

}  // namespace

char const* role_key(kafka::WorkloadDelays::Role role)
{
    return role == kafka::WorkloadDelays::Role::producer ? "producer" : "consumer";
}

char const* ending_key(kafka::RecordDelay::Ending ending)
{
    return std::array{"completed", "failed", "pending"}.at(static_cast<std::size_t>(ending));
}

nlohmann::ordered_json delay_json(kafka::RecordDelay const& delay)
{
    return {{"record", delay.record},
            {"partition", delay.partition},
            {"startNs", delay.start.ns},
            {"ns", delay.total().ns},
            {"ending", ending_key(delay.ending)},
            {"parts", delay_parts_json(delay.parts)}};
}

nlohmann::ordered_json delays_json(kafka::DelayAccount const& account)
{
    auto list = nlohmann::ordered_json::array();
    for (kafka::WorkloadDelays const& workload : account.workloads) {
        nlohmann::ordered_json json{{"name", workload.name}, {"role", role_key(workload.role)}};
        if (!workload.group.empty())
            json["group"] = workload.group;
        if (workload.longest) {
            json["p99Ns"] = workload.p99.ns;
            json["longest"] = delay_json(*workload.longest);
        }
        if (workload.unfinished)
            json["unfinished"] = delay_json(*workload.unfinished);
        json["usual"] = delay_parts_json(workload.usual);
        json["notable"] = delay_parts_json(workload.notable);
        json["leastExplainedPercent"] = workload.least_explained_percent;
        list.push_back(std::move(json));
    }
    return list;
}

nlohmann::ordered_json outcome_reasons_json(kafka::DelayAccount const& account)
{
    auto list = nlohmann::ordered_json::array();
    for (kafka::OutcomeReason const& outcome : account.outcomes)
        list.push_back(with_reason({{"name", outcome.name},
                                    {"role", role_key(outcome.role)},
                                    {"outcome", kafka::check::input_outcome_keys.at(
                                                    static_cast<std::size_t>(outcome.outcome))},
                                    {"records", outcome.records}},
                                   outcome.reason));
    return list;
}

}  // namespace odradek::cli
