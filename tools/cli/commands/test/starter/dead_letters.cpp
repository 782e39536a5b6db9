#include "tools/cli/commands/test/starter/dead_letters.h"

#include <algorithm>

#include <fmt/format.h>

#include "tools/cli/importer/input/pattern.h"

namespace odradek::cli {

namespace {

FieldValues flow_input_ids(DraftJson const& input, Probe const& probe)
{
    std::vector<ItemFields> items;
    items.reserve(probe.calls.size());
    for (ProbedCall const& call : probe.calls)
        items.push_back(call.fields);
    for (ProbedStore const& store : probe.stores)
        if (store.service.empty() && store.name == input.value("topic", ""))
            items = store.items;
    return values_by_field(items)[input.value("id", "")];
}

// The field of a dead-letter record that holds the item's ID, or an empty string. Offsets and
// attempt counts are skipped, because they can equal a small ID.
std::string observed_dead_letter_id(ProbedStore const& topic, FieldValues const& ids)
{
    static importer::Pattern const counter("(?i)offset|partition|attempt|retr|count$");
    std::string best;
    std::ptrdiff_t max_found = 0;
    for (auto const& [field, values] : values_by_field(topic.items))
        if (auto const found =
                std::ranges::count_if(values, [&](auto const& id) { return ids.contains(id); });
            found > max_found && !counter.occurs_in(field)) {
            max_found = found;
            best = field;
        }
    return best;
}

// The ID field of an empty dead-letter topic, taken from its source topic. Spring Kafka copies a
// record of TOPIC unchanged to TOPIC.DLT or TOPIC-dlt.
std::string copied_dead_letter_id(std::string const& topic, DraftJson const& input,
                                  std::vector<ProposedFlow> const& flows)
{
    for (ProposedFlow const& flow : flows)
        for (DraftJson const& end : {flow.json["input"], flow.json["output"]})
            if (std::string const source = end.value("topic", "");
                flow.json["input"] == input &&
                (topic == source + ".DLT" || topic == source + "-dlt"))
                return end.value("id", "");
    return {};
}

}  // namespace

bool is_dead_letter_topic(std::string const& name)
{
    static importer::Pattern const usual(R"((?i)dead|(?:^|[._-])dl[qt](?:$|[._-]))");
    return usual.occurs_in(name);
}

void add_dead_letters(std::vector<ProposedFlow>& flows, Probe const& outage, ScenarioDraft& draft)
{
    for (ProbedStore const& topic : outage.stores) {
        if (!topic.service.empty() || !is_dead_letter_topic(topic.name))
            continue;
        bool is_used = false;
        for (ProposedFlow& flow : flows) {
            DraftJson const input = flow.json["input"];
            std::string const id =
                topic.items.empty() ? copied_dead_letter_id(topic.name, input, flows)
                                    : observed_dead_letter_id(topic, flow_input_ids(input, outage));
            if (!id.empty())
                is_used |=
                    flow.json.emplace("deadLetter", DraftJson{{"topic", topic.name}, {"id", id}})
                        .second;
        }
        draft.add_topic(topic.name, draft.default_partitions);
        draft.remark(
            is_used ? fmt::format(R"(An item in {} needs no output. Remove "deadLetter" to count )"
                                  "it as lost.",
                                  topic.name)
                    : fmt::format(R"(An item in {0} counts as lost. To accept it, give its flow )"
                                  R"("deadLetter": {{ "topic": "{0}", "id": "key" }}.)",
                                  topic.name));
    }
}

}  // namespace odradek::cli
