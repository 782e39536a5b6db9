#include "tools/cli/commands/test/starter/flow_proposal.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/cli/commands/test/starter/dead_letters.h"
#include "tools/cli/commands/test/starter/printed_lines.h"
#include "tools/cli/commands/test/starter/row_conditions.h"
#include "tools/cli/importer/input/pattern.h"

namespace odradek::cli {

namespace {

// The input fields that could be an item's ID, with their values. A response field also needs an
// ID-like name, because a timestamp or total can be unique too.
ValuesByField identifying_fields(FlowInput const& input)
{
    static importer::Pattern const id_name(".*(?:id|key|number|ref|reference|code)");
    ValuesByField fields = values_by_field(input.items);
    std::erase_if(fields, [&](auto const& field) {
        std::string const name = plain_field_name(field.first);
        return field.second.size() != std::max<std::size_t>(input.items.size(), 3) ||
               (field.first.starts_with("response:") && !id_name.matches(name) &&
                name != input.noun);
    });
    if (input.endpoint.contains("topic"))  // The flow covers the programs' own records too.
        for (ItemFields const& other : input.others)
            std::erase_if(fields, [&](auto const& field) { return !other.contains(field.first); });
    return fields;
}

struct FieldMatch {
    std::string input;
    std::string output;
    std::size_t found{0};
    int score{0};
};

// Rates the evidence that an input field and an output field hold the same ID; 0 means none. Any
// two counters agree until a fault separates them, so small numbers also need matching names.
int match_score(FieldMatch const& match, FieldValues const& ids, FlowInput const& input,
                ProbedStore const& store)
{
    static importer::Pattern const small(R"(\d{1,4})");
    std::string const from = plain_field_name(match.input);
    std::string const to = plain_field_name(match.output);
    std::string const store_name = plain_field_name(store.name);
    bool const is_generic = to == "id" || to == "key" || to == "value";
    bool const is_named =
        to == input.noun || to == input.noun + "id" || (to == from && !is_generic);
    bool const is_own_store = store.service.empty()
                                  ? store_name.find(input.noun) != std::string::npos
                                  : store_name == input.noun || store_name == input.noun + "s";
    bool const is_counter = small.matches(*ids.begin());
    bool const counts_items = from == "id" || from == "key" || from == "value" ||
                              from.starts_with(input.noun) || from == to;
    if (is_counter && !counts_items)  // Such as the eventId beside an orderId.
        return 0;
    if (is_counter && !is_named && !(is_generic && is_own_store))
        return 0;
    bool const is_nested = !store.service.empty() && match.output.find('/') != std::string::npos;
    return 1 + (is_counter ? 0 : 8) + (is_named ? 4 : 0) +
           (match.input.starts_with("json:") ? 2 : 0) +
           (is_nested || match.output == "value" || match.output.starts_with("header:") ? 0 : 1);
}

FieldMatch best_field_match(ValuesByField const& ids, FlowInput const& input,
                            ProbedStore const& store)
{
    FieldMatch best;
    for (auto const& column : values_by_field(store.items))
        for (auto const& [location, wanted] : ids) {
            FieldMatch match{location, column.first};
            for (std::string const& id : wanted)
                match.found += column.second.count(id);
            match.score = match_score(match, wanted, input, store);
            if (match.score != 0 &&
                std::tie(match.found, match.score) > std::tie(best.found, best.score))
                best = match;
        }
    return best;
}

// A flow's output in a topic. If the topic also has unrelated events, a filter on a field such as
// the event type selects the records with these IDs.
DraftJson topic_endpoint(ProbedStore const& topic, std::string const& field, FieldValues const& ids)
{
    constexpr std::size_t max_types = 4;
    DraftJson endpoint{{"topic", topic.name}, {"id", field}};
    std::vector<ItemFields> matching;
    std::vector<ItemFields> others;
    for (ItemFields const& item : topic.items)
        (item.contains(field) && ids.contains(item.at(field)) ? matching : others).push_back(item);
    ValuesByField const other_values = values_by_field(others);
    for (auto const& candidate : values_by_field(matching))
        if (candidate.second.size() <= max_types && other_values.contains(candidate.first) &&
            std::ranges::none_of(candidate.second, [&](auto const& value) {
                return other_values.at(candidate.first).contains(value) ||
                       contains_env_secret(value);
            })) {
            endpoint["filter"][candidate.first] = candidate.second;
            break;
        }
    return endpoint;
}

bool is_checked_by(std::vector<ProposedFlow> const& flows, std::string const& consumer)
{
    return std::ranges::any_of(
        flows, [&](ProposedFlow const& flow) { return flow.consumers.contains(consumer); });
}

class FlowProposal {
public:
    FlowProposal(FlowInput const& input, Probe const& probe, ScenarioDraft const& draft)
        : input_(input), probe_(probe), draft_(draft), ids_(identifying_fields(input))
    {
    }

    ProposedFlows propose()
    {
        for (ProbedStore const& store : probe_.stores)
            if (!is_redis(store))
                add_store(store);
        for (auto const& [name, program] : probe_.programs)
            if (program.fetches && !is_checked_by(result_.flows, name) && !add_redis_keys(name))
                add_lines(name);
        if (!result_.flows.empty() && !unreached_.empty())
            result_.remarks.push_back(fmt::format(
                "These topics have no flow, because the example's ID is not in them: {}.",
                fmt::join(unreached_, ", ")));
        if (input_.endpoint.contains("http"))
            add_dual_write();
        return std::move(result_);
    }

private:
    bool is_redis(ProbedStore const& store) const
    {
        return !store.service.empty() && draft_.json["services"][store.service]["type"] == "redis";
    }

    FieldValues sent_ids(std::string const& location) const
    {
        FieldValues ids = ids_.at(location);
        ids.merge(values_by_field(input_.others)[location]);
        return ids;
    }

    // Adds flows in both directions between the table and the topic that a call writes. A failed
    // call requires no output, but must not leave a row without its record, or the reverse.
    void add_dual_write()
    {
        if (!receiver_rows_)
            return;
        ProposedFlow to_table = result_.flows[receiver_rows_->flow];
        auto const topic = std::ranges::find_if(result_.flows, [&](ProposedFlow const& flow) {
            return flow.consumers.empty() && flow.json["output"].contains("topic") &&
                   flow.json["input"] == to_table.json["input"];
        });
        if (topic == result_.flows.end())
            return;
        ProposedFlow to_topic = *topic;
        to_topic.source = receiver_rows_->label;
        to_topic.json["input"] = receiver_rows_->endpoint;
        to_table.source = topic->store;
        to_table.json["input"] = topic->json["output"];
        result_.flows.insert(result_.flows.end(), {to_topic, to_table});
    }

    // The consuming program that updates the table's rows, or an empty string.
    std::string updating_consumer(ProbedStore const& table) const
    {
        for (auto const& [name, program] : probe_.programs)
            if (program.fetches && probe_.writers.is_updated_by(table, name))
                return name;
        return {};
    }

    std::vector<std::string> connected_consumers(ProbedStore const& table) const
    {
        std::vector<std::string> names;
        for (auto const& [name, program] : probe_.programs)
            if (program.fetches && program.servers.contains(table.service))
                names.push_back(name);
        return names;
    }

    // Compares the table with the probe whose consumers got no records. If that probe had nearly
    // all rows too, consumers only update them, and the result describes the update.
    std::optional<RowCondition> change_by_consumers(ProbedStore const& table,
                                                    FieldMatch const& match) const
    {
        for (ProbedStore const& before : probe_.unconsumed_stores)
            if (before.service == table.service && before.name == table.name &&
                values_by_field(before.items)[match.output].size() + match.found / 5 >=
                    values_by_field(table.items)[match.output].size())
                return changed_row_value(table, before, match.found);
        return std::nullopt;
    }

    void mark_writer_as_checked(ProbedStore const& store)
    {
        for (auto const& [name, program] : probe_.programs)
            if (probe_.writers.is_filled_by(store, name))
                result_.flows.back().consumers.insert(name);
    }

    void add(std::string const& label, std::string const& id, DraftJson const& output)
    {
        DraftJson from = input_.endpoint;
        from["id"] = id;
        result_.flows.push_back(
            {label, {{"name", input_.noun}, {"input", from}, {"output", output}}});
    }

    void add_store(ProbedStore const& store)
    {
        static importer::Pattern const temporary("(?i)(?:outbox|inbox|idempoten|session)[^/]*$");
        bool const is_topic = store.service.empty();
        FieldMatch const match = best_field_match(ids_, input_, store);
        if (match.found == 0 && is_topic && !is_dead_letter_topic(store.name))
            unreached_.push_back(store.name);
        if (match.found == 0 || (is_topic && input_.endpoint.value("topic", "") == store.name))
            return;
        std::string const label = (is_topic ? "topic " : "table ") + store.name;
        if (match.found < input_.items.size() || (is_topic && is_dead_letter_topic(store.name))) {
            result_.has_partial_output |= match.found < input_.items.size();
            result_.remarks.push_back(
                fmt::format("{} of {} inputs reached the {}, which has no flow.", match.found,
                            input_.items.size(), label));
        } else if (is_topic) {
            add(label, match.input, topic_endpoint(store, match.output, sent_ids(match.input)));
            mark_writer_as_checked(store);
        } else if (temporary.occurs_in(store.name)) {
            result_.remarks.push_back(
                fmt::format("The {} has no flow, because its rows may be deleted.", label));
        } else {
            add_table(store, match, label);
        }
    }

    void add_table(ProbedStore const& table, FieldMatch const& match, std::string const& label)
    {
        std::vector<std::string> const consumers = connected_consumers(table);
        std::string updater = updating_consumer(table);
        std::optional<RowCondition> state = change_by_consumers(table, match);
        if (state && consumers.size() == 1)
            updater = consumers.front();
        if (!state)
            state = left_row_state(table, input_.items, probe_);
        // Leaving the first state is the weaker check, because a row can stop in a later one.
        if (auto const last = final_row_state(table, match.found, probe_);
            last && (state || !updater.empty()))
            state = last;
        result_.has_partial_output |= !state && !updater.empty();
        FieldValues const ids = sent_ids(match.input);
        add(label + (state ? ", and " + state->text : ""), match.input,
            table_endpoint(table, match.output,
                           match.input.starts_with("response:") ? FieldValues{} : ids, state));
        mark_writer_as_checked(table);
        if (result_.flows.back().consumers.empty()) {
            result_.may_miss_updates |= !state && !consumers.empty();
            // The shortest name is the main table, not a table of its details.
            if (!receiver_rows_ || label.size() < receiver_rows_->label.size())
                receiver_rows_ = ReceiverRows{
                    label, table_endpoint(table, match.output, ids, unfailed_row_state(table)),
                    result_.flows.size() - 1};
        }
        if (state && !updater.empty())
            result_.flows.back().consumers.insert(updater);
    }

    // Adds a flow to a Redis key that the consumer can reach, and returns true if it finds one. If
    // the consumer also writes a table, Redis is usually a cache, which may miss an item.
    bool add_redis_keys(std::string const& consumer)
    {
        if (probe_.writers.writes_tables(consumer))
            return false;
        static importer::Pattern const temporary("(?i)cache|lock|idempoten|dedup|session|bull:");
        for (ProbedStore const& store : probe_.stores) {
            if (!is_redis(store) || !probe_.programs.at(consumer).servers.contains(store.service) ||
                temporary.occurs_in(store.name) || probe_.writers.is_trimmed(store.name))
                continue;
            if (FieldMatch const match = best_field_match(ids_, input_, store);
                match.found != 0 && match.found == input_.items.size()) {
                add("Redis key " + store.name, match.input,
                    table_endpoint(store, match.output, {}, std::nullopt));
                mark_writer_as_checked(store);
                return true;
            }
        }
        return false;
    }

    bool may_write_outputs(std::string const& consumer) const
    {
        ProbedProgram const& program = probe_.programs.at(consumer);
        std::size_t const input_topics = probe_.writers.is_receiver(consumer) ? 1 : 0;
        return !program.servers.empty() || program.written_topics.size() > input_topics;
    }

    // Adds a flow to a line that the program prints. This is the last resort: a program that
    // detects repeated records may never print the line.
    void add_lines(std::string const& program)
    {
        static importer::Pattern const small(R"(\d{1,4})");
        importer::Pattern const named(fmt::format(R"((?i)(?:id|{})\W*\{{id\}})", input_.noun));
        for (auto const& [location, wanted] : ids_)
            if (std::string const line =
                    find_line_pattern(wanted, sent_ids(location), program, probe_);
                !line.empty() && (!small.matches(*wanted.begin()) || named.occurs_in(line))) {
                add(fmt::format("line `{}` of {}", line, program), location, {{"line", line}});
                if (!may_write_outputs(program))  // The line may precede a failed write.
                    result_.flows.back().consumers.insert(program);
                return;
            }
    }

    // The main table that the program which receives a call fills.
    struct ReceiverRows {
        std::string label;
        DraftJson endpoint;
        std::size_t flow;
    };

    FlowInput const& input_;
    Probe const& probe_;
    ScenarioDraft const& draft_;
    ValuesByField ids_;
    std::vector<std::string> unreached_;
    std::optional<ReceiverRows> receiver_rows_;
    ProposedFlows result_;
};

}  // namespace

ProposedFlows propose_flows(FlowInput const& input, Probe const& probe, ScenarioDraft const& draft)
{
    return FlowProposal(input, probe, draft).propose();
}

std::vector<std::string> unchecked_consumers(std::vector<ProposedFlow> const& flows,
                                             Probe const& probe)
{
    std::vector<std::string> names;
    for (auto const& [name, program] : probe.programs)
        if (program.fetches && !is_checked_by(flows, name))
            names.push_back(name);
    return names;
}

}  // namespace odradek::cli
