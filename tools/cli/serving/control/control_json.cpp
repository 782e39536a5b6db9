#include "tools/cli/serving/control/control_json.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/cluster/situation.h"
#include "tools/cli/output/error_text.h"
#include "tools/cli/runner/results/result_json.h"
#include "tools/cli/runner/results/summary.h"
#include "tools/cli/serving/cluster/cluster_health.h"
#include "tools/cli/serving/cluster/step_status.h"

namespace odradek::cli {

namespace {

ControlJson json_text_or_null(std::string const& text)
{
    return text.empty() ? ControlJson() : ControlJson(text);
}

ControlJson live_topic_json(kafka::TopicView const& topic)
{
    auto const ids = [](auto const& brokers) {
        ControlJson list = ControlJson::array();
        for (kafka::BrokerId const broker : brokers)
            list.push_back(broker.value);
        return list;
    };
    ControlJson partitions = ControlJson::array();
    for (std::int32_t i = 0; i < topic.partition_count(); ++i) {
        kafka::PartitionRegistration const& partition = topic.partition(i);
        partitions.push_back({{"partition", i},
                              {"leader", partition.leader.value},
                              {"leaderEpoch", partition.leader_epoch.value},
                              {"replicas", ids(partition.replicas)},
                              {"isr", ids(partition.isr)}});
    }
    return {{"name", topic.name()}, {"partitions", std::move(partitions)}};
}

}  // namespace

ControlJson parse_control_json(std::string const& text)
{
    // Copying and printing JSON is recursive.
    auto const limit_depth = [](int depth, ControlJson::parse_event_t, ControlJson&) {
        if (depth > 32)
            throw UserError{ExitCode::invalid, "", "the JSON is nested more than 32 levels deep"};
        return true;
    };
    try {
        return ControlJson::parse(text, limit_depth);
    } catch (ControlJson::parse_error const& error) {
        throw UserError{ExitCode::invalid, "", fmt::format("invalid JSON at byte {}", error.byte)};
    } catch (ControlJson::out_of_range const&) {
        throw UserError{ExitCode::invalid, "", "a number in the JSON is out of range"};
    }
}

std::string compact_json(ControlJson const& json)
{
    return json.dump(-1, ' ', false, ControlJson::error_handler_t::replace);
}

web::Response control_response(ControlJson const& json)
{
    return {200, "application/json", compact_json(json) + "\n"};
}

web::Response control_error(unsigned status, std::string const& message,
                            std::string const& suggestion)
{
    ExitCode code = ExitCode::io;
    if (status == 400 || status == 413)
        code = ExitCode::invalid;
    else if (status == 500)
        code = ExitCode::internal;
    return {status, "application/json",
            errors_json({{.message = message, .suggestion = suggestion}}, code)};
}

ControlJson served_verdict_json(Report const& report)
{
    ControlJson json = ControlJson::parse(report_json(report));
    json["summary"] = run_summary(report, "", Paint{});
    return json;
}

ControlJson cluster_state_json(kafka::Cluster const& cluster)
{
    kafka::Situation const layout = cluster.situation();
    std::string const problem = health_problem(cluster);
    auto const controller = cluster.active_controller();
    ControlJson json{{"timeNs", cluster.now().ns},
                     {"healthy", problem.empty()},
                     {"problem", json_text_or_null(problem)},
                     {"controller", json_text_or_null(controller ? layout.name(*controller) : "")}};
    for (char const* list : {"servers", "topics", "groups", "violations"})
        json[list] = ControlJson::array();
    for (sim::NodeId const node : layout.roster.servers())
        json["servers"].push_back(
            {{"name", layout.name(node)}, {"state", server_state(cluster, node)}});
    for (kafka::TopicView const& topic : cluster.image().topics())
        json["topics"].push_back(live_topic_json(topic));
    for (auto const& [name, group] : current_groups(cluster))
        json["groups"].push_back({{"name", name},
                                  {"state", to_string(group.state)},
                                  {"members", group.members},
                                  {"coordinator", group.coordinator.value}});
    for (kafka::check::Violation const& violation : cluster.violations())
        json["violations"].push_back(
            {{"name", violation.name}, {"count", violation.count}, {"message", violation.what}});
    return json;
}

ControlJson step_list_json(kafka::Cluster const& cluster, std::size_t first)
{
    std::vector<StepStatus> const steps = step_statuses(cluster);
    ControlJson list = ControlJson::array();
    for (std::size_t i = first; i < steps.size(); ++i) {
        StepStatus const& status = steps[i];
        list.push_back({{"index", i},
                        {"id", json_text_or_null(status.step->id)},
                        {"do", to_string(status.step->action.verb)},
                        {"target", json_text_or_null(to_string(status.step->action.target))},
                        {"state", step_state_name(status.state)},
                        {"fired", status.fired},
                        {"triggeredAtNs", status.triggered_at ? ControlJson(status.triggered_at->ns)
                                                              : ControlJson()},
                        {"processes", status.processes},
                        {"problem", json_text_or_null(status.problem)}});
    }
    return list;
}

}  // namespace odradek::cli
