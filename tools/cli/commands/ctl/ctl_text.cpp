#include "tools/cli/commands/ctl/ctl_text.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/trace/one_line.h"
#include "tools/cli/output/counted.h"

namespace odradek::cli {

namespace {

// The field after `prefix`, or nothing if it is null or an empty list. Lists get commas.
std::string ctl_field(ControlJson const& object, char const* key, std::string const& prefix = {})
{
    std::string text;
    for (ControlJson const& value : object.at(key))  // A single value iterates as a list of one.
        text += (text.empty() ? prefix : ",") +
                (value.is_string() ? value.get<std::string>() : value.dump());
    return sim::one_line(text);
}

std::string ctl_seconds(ControlJson const& nanoseconds)
{
    return fmt::format("{:.3f} s", nanoseconds.get<double>() / 1e9);
}

std::string ctl_topic_text(ControlJson const& topic)
{
    constexpr std::size_t max_rows = 12;
    ControlJson const& partitions = topic.at("partitions");
    std::string rows;
    std::size_t offline = 0;
    std::size_t under_replicated = 0;
    for (ControlJson const& partition : partitions) {
        offline += partition.at("leader") < 0 ? 1U : 0U;
        under_replicated += partition.at("isr").size() < partition.at("replicas").size() ? 1U : 0U;
        rows += ctl_field(partition, "partition", "  partition ") +
                ctl_field(partition, "leader", "  leader ") +
                ctl_field(partition, "replicas", "  replicas ") +
                ctl_field(partition, "isr", "  ISR ") + "\n";
    }
    return fmt::format("topic {}: {}, {} offline, {} under-replicated\n{}",
                       ctl_field(topic, "name"), counted(partitions.size(), "partition"), offline,
                       under_replicated, partitions.size() <= max_rows ? rows : "");
}

}  // namespace

std::string ctl_status_text(ControlJson const& cluster)
{
    std::string text = fmt::format(
        "Kafka {} at {}: {}\nbootstrap.servers {} ({})\n", ctl_field(cluster, "kafka"),
        ctl_seconds(cluster.at("timeNs")),
        cluster.at("healthy") == true ? "healthy" : ctl_field(cluster, "problem", "not healthy: "),
        ctl_field(cluster, "bootstrapServers"),
        counted(cluster.at("connections").get<std::size_t>(), "connection"));
    for (ControlJson const& server : cluster.at("servers"))
        text +=
            fmt::format("  {:<14} {}{}\n", ctl_field(server, "name"), ctl_field(server, "state"),
                        server.at("name") == cluster.at("controller") ? ", active controller" : "");
    for (ControlJson const& topic : cluster.at("topics"))
        text += ctl_topic_text(topic);
    for (ControlJson const& group : cluster.at("groups"))
        text += fmt::format("group {}: {}, {}, coordinator {}\n", ctl_field(group, "name"),
                            ctl_field(group, "state"),
                            counted(group.at("members").get<std::size_t>(), "member"),
                            ctl_field(group, "coordinator"));
    for (ControlJson const& violation : cluster.at("violations"))
        text += fmt::format("violation {}: {}\n", ctl_field(violation, "name"),
                            ctl_field(violation, "message"));
    return text;
}

std::string ctl_steps_text(ControlJson const& response)
{
    std::string text;
    for (ControlJson const& step : response.at("steps")) {
        text += ctl_field(step, "index", "step ") + ctl_field(step, "id", " ") +
                ctl_field(step, "do", ": ") + ctl_field(step, "target", " ") +
                ctl_field(step, "state", ": ");
        if (auto const fired = step.at("fired").get<std::size_t>(); fired > 0)
            text += " (" + counted(fired, "time") + ")";
        text += ctl_field(step, "processes", " on ") + ctl_field(step, "problem", ": ") + "\n";
    }
    for (ControlJson const& warning : response.value("warnings", ControlJson::array()))
        text += "warning: " + sim::one_line(warning.get<std::string>()) + "\n";
    return text.empty() ? "no steps\n" : text;
}

std::string ctl_wait_text(ControlJson const& response)
{
    return fmt::format("{} after {}{}\n", response.at("met") == true ? "met" : "not met",
                       ctl_seconds(response.at("waitedNs")), ctl_field(response, "reason", ": "));
}

}  // namespace odradek::cli
