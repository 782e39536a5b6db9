// The text of a first scenario: short, with a sentence beside each part, and something to see.
#include <algorithm>
#include <set>
#include <string_view>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/config/config_map.h"
#include "sim/trace/one_line.h"
#include "tools/new/plan.h"
#include "tools/text/counted.h"
#include "tools/text/paragraph.h"

namespace odradek::cli {

namespace {

using kafka::ConfigMap;

std::string quoted_json(std::string const& text)
{
    return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

// Lines of comments at this depth.
std::string comment(std::size_t depth, std::string_view words)
{
    std::string const lead = std::string(depth, ' ') + "//";
    std::string text;
    std::string line = lead;
    for (std::size_t at = 0; at < words.size();) {
        std::size_t const end = std::min(words.find(' ', at), words.size());
        std::string_view const word = words.substr(at, end - at);
        if (line.size() > lead.size() && line.size() + 1 + word.size() > page_width) {
            text += line + "\n";
            line = lead;
        }
        line += fmt::format(" {}", word);
        at = end + 1;
    }
    return text + line + "\n";
}

// Names with commas between, as many in a line as there is room for.
std::string in_lines(std::string_view names)
{
    std::string text;
    std::size_t column = 20;
    for (std::size_t at = 0; at < names.size();) {
        std::size_t const end = std::min(names.find(", ", at), names.size() - 1) + 1;
        if (column + end - at > page_width) {
            text += "\n       ";
            column = 8;
        }
        text += names.substr(at, end - at);
        column += end - at;
        at = end;
    }
    return text;
}

std::string config_json(ConfigMap const& config, std::size_t depth)
{
    std::string text;
    for (auto const& [key, value] : config)
        text += fmt::format("{}\n{}{}: {}", text.empty() ? "" : ",", std::string(depth + 2, ' '),
                            quoted_json(key), quoted_json(value));
    return "{" + text + "\n" + std::string(depth, ' ') + "}";
}

std::string config_in_a_line(ConfigMap const& config)
{
    std::string text;
    for (auto const& [key, value] : config)
        text += fmt::format("{}{}: {}", text.empty() ? " " : ", ", quoted_json(key),
                            quoted_json(value));
    return "{" + text + " }";
}

class FirstScenario {
public:
    FirstScenario(ClusterPlan const& plan, std::string const& command)
        : plan_(plan), command_(command)
    {
    }

    std::string write()
    {
        head();
        cluster();
        topics();
        workloads();
        timeline();
        text_ += "\n";
        text_ += comment(2, "What must be true. All of Kafka's promises are judged anyway; a bound "
                            "such as the one that is left out here makes a run fail.");
        text_ +=
            "  \"expect\": {\n"
            "    // \"metrics\": [ { \"metric\": \"partition.unwritable.time\", \"max\": { "
            "\"max\": "
            "\"15s\" } } ],\n"
            "    \"allow\": [ { \"violation\": \"committed-offset-monotonic\",\n"
            "      \"because\": \"a commit by the clock may overtake another, in Kafka too\" } ],\n"
            "    \"final\": [ \"all-partitions-online\", \"isr-full\" ]\n  }\n}\n";
        return std::move(text_);
    }

private:
    std::int64_t partitions() const
    {
        std::int64_t sum = 0;
        for (PlannedTopic const& topic : plan_.topics)
            sum += std::int64_t{topic.count} * topic.partitions;
        return sum;
    }
    std::uint64_t topic_count() const
    {
        std::uint64_t sum = 0;
        for (PlannedTopic const& topic : plan_.topics)
            sum += static_cast<std::uint64_t>(topic.count);
        return sum;
    }

    void head()
    {
        text_ +=
            comment(0, fmt::format("{}, {} with {}. Made by: {}",
                                   counted(static_cast<std::uint64_t>(plan_.brokers), "broker"),
                                   counted(topic_count(), "topic"),
                                   counted(static_cast<std::uint64_t>(partitions()), "partition"),
                                   sim::one_line(command_)));
        text_ += "//\n//   odradek run FILE            what happens, and whether it may\n"
                 "//   odradek run FILE --story    the same, event by event\n"
                 "//   odradek risk FILE           how likely loss and outages are\n";
        for (std::string const& remark : plan_.remarks)
            text_ += "//\n" + comment(0, "Unlike the real one: " + sim::one_line(remark) + ".");
        text_ += "{\n  \"version\": 1,\n";
        text_ += fmt::format("  \"name\": {},\n", quoted_json(plan_.name));
        text_ +=
            comment(2, "The same seed is the same run. After the duration everything is healed, "
                       "and has to settle.");
        text_ += fmt::format("  \"run\": {{ \"kafka\": \"{}\", \"seed\": 1, \"duration\": \"{}s\", "
                             "\"settle\": \"60s\" }},\n\n",
                             to_string(plan_.kafka), duration());
    }

    bool has_racks() const
    {
        return std::set<std::string>(plan_.racks.begin(), plan_.racks.end()).size() > 1;
    }

    // Internal topics want three replicas, unless somebody says that there are fewer brokers.
    ConfigMap config_of_brokers() const
    {
        ConfigMap config = plan_.config;
        if (plan_.brokers < 3)
            for (char const* const topic : {"offsets.topic", "transaction.state.log"})
                config.emplace(fmt::format("{}.replication.factor", topic),
                               fmt::format("{}", plan_.brokers));
        if (plan_.brokers == 1)
            config.emplace("transaction.state.log.min.isr", "1");
        return config;
    }

    void cluster()
    {
        text_ += "  \"cluster\": {\n";
        text_ +=
            plan_.zookeeper
                ? std::string{"    \"controllers\": { \"mode\": \"zookeeper\" },\n"}
                : fmt::format("    \"controllers\": {{ \"mode\": \"kraft\", \"count\": {}{} }},\n",
                              plan_.controllers, plan_.combined ? ", \"combined\": true" : "");
        std::string racks;
        for (std::string const& rack : plan_.racks)
            racks += (racks.empty() ? " " : ", ") + quoted_json(rack);
        if (!racks.empty())
            text_ += comment(4, "Racks, or zones, are dealt out to the brokers in turn.");
        text_ +=
            fmt::format("    \"brokers\": {{ \"count\": {}{}{} }}", plan_.brokers,
                        plan_.first_id == 1 ? "" : fmt::format(", \"firstId\": {}", plan_.first_id),
                        racks.empty() ? "" : ", \"racks\": [" + racks + " ]");
        if (ConfigMap const config = config_of_brokers(); !config.empty()) {
            text_ +=
                ",\n" + comment(4, "server.properties of every broker, with Kafka's own keys.");
            text_ += "    \"config\": " + config_json(config, 4);
        }
        std::string own;
        for (auto const& [broker, config] : plan_.broker_config)
            own += fmt::format("{}\n      \"broker:{}\": {}", own.empty() ? "" : ",", broker,
                               config_json(config, 6));
        if (!own.empty())
            text_ += ",\n    \"nodeConfig\": {" + own + "\n    }";
        text_ += "\n";
        left_out();
        text_ += "  },\n\n";
    }

    void left_out()
    {
        std::string without_effect;
        for (LeftOut const& one : plan_.left_out)
            if (one.matters)
                text_ +=
                    comment(4, fmt::format("Left out{}{}: {}.", one.whose.empty() ? "" : " of ",
                                           sim::one_line(one.whose), sim::one_line(one.why)));
            else
                without_effect += (without_effect.empty() ? "" : ", ") + sim::one_line(one.key);
        if (!without_effect.empty())
            text_ += comment(4, "Left out, for it changes nothing here: " + without_effect + ".");
    }

    void topics()
    {
        text_ += "  \"topics\": {";
        for (PlannedTopic const& topic : plan_.topics) {
            text_ += &topic == &plan_.topics.front() ? "\n" : ",\n";
            text_ += fmt::format("    {}: {{ ", quoted_json(topic.name));
            if (topic.assignment.empty())
                text_ += fmt::format("\"partitions\": {}, \"replicationFactor\": {}",
                                     topic.partitions, topic.replication_factor);
            else
                text_ += assignment(topic);
            constexpr std::size_t short_enough = 40;
            std::string const config = config_in_a_line(topic.config);
            if (!topic.config.empty())
                text_ += fmt::format(",{}\"config\": {}",
                                     topic.assignment.empty() &&
                                             topic.name.size() + config.size() <= short_enough
                                         ? " "
                                         : "\n      ",
                                     config);
            text_ += " }";
        }
        text_ += "\n  },\n\n";
    }

    // Partition by partition, as many in a line as there is room for.
    static std::string assignment(PlannedTopic const& topic)
    {
        std::string text = "\"assignment\": {";
        std::string line = "\n     ";
        for (auto const& [partition, replicas] : topic.assignment) {
            bool const is_last = partition == topic.assignment.rbegin()->first;
            std::string const one = fmt::format(" \"{}\": [{}]{}", partition,
                                                fmt::join(replicas, ","), is_last ? "" : ",");
            if (line.size() + one.size() > page_width) {
                text += line;
                line = "\n     ";
            }
            line += one;
        }
        return text + line + " }";
    }

    void workloads()
    {
        // Those with most partitions; the others are there, and idle.
        constexpr std::size_t most = 20;
        std::vector<PlannedTopic const*> written;
        for (PlannedTopic const& topic : plan_.topics)
            written.push_back(&topic);
        std::stable_sort(written.begin(), written.end(),
                         [](PlannedTopic const* a, PlannedTopic const* b) {
                             return a->count * a->partitions > b->count * b->partitions;
                         });
        written.resize(std::min(written.size(), most));
        std::string more;
        if (written.size() < plan_.topics.size())
            more = fmt::format(" The {} topics with most partitions have one.", most);
        text_ += comment(
            2, "What clients do: \"rate\", \"key\", \"value\" and Kafka's own \"config\" are "
               "yours to say." +
                   more);
        text_ += "  \"workloads\": {\n";
        std::string topics;
        for (PlannedTopic const* topic : written) {
            std::string name = "to-" + topic->name.substr(0, topic->name.find("-["));
            text_ += fmt::format(
                "    {}: {{ \"type\": \"producer\", \"topic\": {}, \"rate\": \"{}/s\", "
                "\"start\": \"10s\",\n"
                "      \"key\": {{ \"gen\": \"uniform\", \"cardinality\": 1000 }}, "
                "\"config\": {{ \"acks\": \"all\" }} }},\n",
                quoted_json(name), quoted_json(topic->name), topic->count > 1 ? 100 : 20);
            topics += (topics.empty() ? " " : ", ") + quoted_json(topic->name);
        }
        text_ += fmt::format("    \"readers\": {{ \"type\": \"consumer-group\", \"group\": "
                             "\"readers\", \"count\": 2,\n"
                             "      \"start\": \"10s\", \"commit\": \"auto\",\n"
                             "      \"config\": {{ \"auto.offset.reset\": \"earliest\" }},\n"
                             "      \"topics\": [{} ] }}\n  }},\n\n",
                             in_lines(topics));
    }

    // One broker after the other takes this long at most; very many take too long for a first look.
    bool has_restart() const { return plan_.brokers <= 12; }
    std::int64_t restart_at() const { return has_racks() ? 130 : 70; }
    std::int64_t duration() const
    {
        constexpr std::int64_t for_each = 15;
        return restart_at() + 20 + (has_restart() ? for_each * plan_.brokers : 0);
    }

    void timeline()
    {
        text_ +=
            comment(2, "What happens when: a broker dies" +
                           std::string(has_racks() ? ", a rack loses its power" : "") +
                           (has_restart() ? ", and all brokers are restarted in good order, one "
                                            "after the other."
                                          : "."));
        text_ += "  \"timeline\": [\n";
        text_ +=
            fmt::format("    {{ \"at\": \"30s\", \"do\": \"crash\", \"target\": \"broker:{}\", "
                        "\"for\": \"20s\" }}",
                        plan_.first_id);
        if (has_racks())
            text_ +=
                fmt::format(",\n    {{ \"at\": \"90s\", \"do\": \"power-loss\", \"target\": {}, "
                            "\"for\": \"20s\" }}",
                            quoted_json("rack:" + plan_.racks.front()));
        if (has_restart())
            text_ += fmt::format(",\n    {{ \"at\": \"{}s\", \"do\": \"rolling-restart\" }}",
                                 restart_at());
        text_ += "\n  ],\n";
    }

    ClusterPlan const& plan_;
    std::string const& command_;
    std::string text_;
};

}  // namespace

std::string first_scenario(ClusterPlan const& plan, std::string const& command)
{
    return FirstScenario(plan, command).write();
}

}  // namespace odradek::cli
