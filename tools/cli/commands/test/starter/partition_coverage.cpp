#include "tools/cli/commands/test/starter/partition_coverage.h"

#include <algorithm>

#include <fmt/format.h>

#include "tools/cli/commands/test/starter/example_input.h"
#include "tools/cli/commands/test/starter/unique_values.h"
#include "tools/cli/importer/input/pattern.h"

namespace odradek::cli {

namespace {

// 0 unless the store is a declared topic of a flow.
std::size_t flow_partition_count(ProbedStore const& store, std::vector<ProposedFlow> const& flows,
                                 ScenarioDraft const& draft)
{
    bool const has_flow = std::ranges::any_of(flows, [&](ProposedFlow const& flow) {
        return flow.json["input"].value("topic", "") == store.name ||
               flow.json["output"].value("topic", "") == store.name;
    });
    return has_flow && store.service.empty() && draft.json["topics"].contains(store.name)
               ? draft.json["topics"][store.name].value("partitions", std::size_t{1})
               : 0;
}

// Varies the members of JSON, parameters and path segments whose value is a key.
std::string with_varied_values(std::string_view text, FieldValues const& keys, bool only_ids)
{
    static importer::Pattern const field(
        R"re((?s)^(.*?(\w*)(?:" : "|" : |=|/)))re"
        R"re(((?:[\w@.\x80-\xff-]|\x20\b|\{id[:\w.-]*\}|\{uuid\})+))re");
    std::string result;
    while (auto const found = field.consume(text)) {
        std::string const value{(*found)[3]};
        bool const is_key =
            keys.contains(value) && (!only_ids || plain_field_name((*found)[2]).ends_with("id"));
        result.append((*found)[1])
            .append(is_key ? marked_in_place(value).value_or(marked_with_counter(value)) : value);
    }
    return result.append(text);
}

}  // namespace

DraftJson with_varied_keys(DraftJson const& example, std::vector<ProposedFlow> const& flows,
                           Probe const& probe, ScenarioDraft const& draft)
{
    FieldValues keys;
    for (ProbedStore const& topic : probe.stores) {
        if (flow_partition_count(topic, flows, draft) < 2)
            continue;
        ValuesByField parts = values_by_field(topic.items);
        std::erase_if(parts, [](auto const& part) { return !part.first.starts_with("key"); });
        if (std::ranges::all_of(parts, [](auto const& part) { return part.second.size() == 1; }))
            for (auto& [location, values] : parts)
                keys.merge(values);
    }
    std::string const text = example.is_string() ? example.get<std::string>() : example.dump();
    for (bool const only_ids : {true, false})  // A quantity may equal a customer's ID.
        if (std::string const varied = with_varied_values(text, keys, only_ids); varied != text)
            return body_template(varied);
    return example;
}

// A probe is too short to reach every partition of a large topic, so it needs only one partition
// for every six records.
void remark_on_idle_partitions(std::vector<ProposedFlow> const& flows, Probe const& probe,
                               ScenarioDraft& draft)
{
    std::size_t most = 0;
    for (ProbedStore const& topic : probe.stores) {
        std::size_t const count = flow_partition_count(topic, flows, draft);
        most = std::max(most, count);
        if (topic.partitions.size() < std::min(count, topic.items.size() / 6))
            draft.remark(fmt::format(
                "The inputs reach only {} of the {} partitions of {}. If a field of the example "
                "selects the partition, list valid values for it in the scenario, as in "
                "{{pick:a|b|c}}.",
                topic.partitions.size(), count, topic.name));
    }
    for (auto const& [name, program] : probe.programs)
        if (program.fetches && most != 0 && draft.json["workloads"].contains(name) &&
            draft.json["workloads"][name].value("count", std::size_t{1}) > most)
            draft.remark(fmt::format(
                "{} has more instances than its topics have partitions, so some get no records.",
                name));
}

}  // namespace odradek::cli
