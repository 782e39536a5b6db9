#include "tools/cli/runner/results/findings/finding_json.h"

#include <algorithm>
#include <stdexcept>

#include <nlohmann/json.hpp>

namespace odradek::cli {

template <class Enum, std::size_t size>
static Enum enum_named(std::array<char const*, size> const& names, std::string const& name)
{
    auto const found = std::ranges::find(names, name);
    if (found == names.end())
        throw std::runtime_error("a finding has the unknown value \"" + name + "\"");
    return static_cast<Enum>(found - names.begin());
}

nlohmann::ordered_json findings_json(kafka::Findings const& findings)
{
    auto list = nlohmann::ordered_json::array();
    for (kafka::Finding const& finding : findings) {
        nlohmann::ordered_json json{
            {"kind", finding.kind_name()},
            {"name", finding.name},
            {"source", kafka::finding_source_names.at(static_cast<std::size_t>(finding.source))},
            {"count", finding.count},
            {"unit", finding.unit},
            {"what", finding.sentence()},
            {"acceptance",
             kafka::acceptance_names.at(static_cast<std::size_t>(finding.acceptance))}};
        if (finding.is_harmless())
            json["harmless"] = kafka::harmless_names.at(static_cast<std::size_t>(finding.harmless));
        for (auto const& [key, text] : {std::pair{"partition", &finding.partition},
                                        {"group", &finding.subject.group},
                                        {"workload", &finding.subject.workload},
                                        {"account", &finding.account},
                                        {"cause", &finding.cause}})
            if (!text->empty())
                json[key] = *text;
        if (finding.duration != sim::Duration{})
            json["durationNs"] = finding.duration.ns;
        list.push_back(std::move(json));
    }
    return list;
}

kafka::Findings read_balance(nlohmann::ordered_json const& json)
{
    kafka::Findings findings;
    for (auto const& entry : json) {
        auto const kind = kafka::finding_kind_named(entry.value("kind", ""));
        if (!kind)
            throw std::runtime_error("a finding has the unknown kind " + entry.value("kind", ""));
        kafka::Finding& finding =
            findings.emplace_back(*kind, kafka::Finding::Source::balance, entry.value("name", ""),
                                  entry.value("what", ""));
        finding.count = entry.at("count").get<std::uint64_t>();
        finding.unit = entry.value("unit", "");
        finding.acceptance =
            enum_named<kafka::Acceptance>(kafka::acceptance_names, entry.value("acceptance", ""));
        if (finding.is_harmless())
            finding.harmless =
                enum_named<kafka::Harmless>(kafka::harmless_names, entry.value("harmless", ""));
        finding.partition = entry.value("partition", "");
        finding.subject.group = entry.value("group", "");
        finding.subject.workload = entry.value("workload", "");
        finding.account = entry.value("account", "");
        finding.duration = sim::Duration{entry.value("durationNs", std::int64_t{0})};
    }
    return findings;
}

}  // namespace odradek::cli
