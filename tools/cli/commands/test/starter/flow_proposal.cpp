#include "tools/cli/commands/test/starter/flow_proposal.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/scenario/passwords.h"
#include "tools/cli/commands/test/starter/dead_letters.h"
#include "tools/cli/commands/test/starter/printed_lines.h"
#include "tools/cli/importer/input/pattern.h"

namespace odradek::cli {

namespace {

// A response can also have a unique timestamp or total.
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
    return fields;
}

struct FieldMatch {
    std::string input;
    std::string output;
    std::size_t found{0};
    int score{0};
};

// Any two counters agree until a fault separates them, so small numbers also need matching names.
// Returns 0 without such evidence.
int match_score(FieldMatch const& match, FieldValues const& ids, FlowInput const& input,
                ProbedStore const& store)
{
    static importer::Pattern const small(R"(\d{1,4})");
    std::string const from = plain_field_name(match.input);
    std::string const to = plain_field_name(match.output);
    std::string const place = plain_field_name(store.name);
    bool const is_generic = to == "id" || to == "key" || to == "value";
    bool const is_named =
        to == input.noun || to == input.noun + "id" || (to == from && !is_generic);
    bool const is_own_store = store.service.empty()
                                  ? place.find(input.noun) != std::string::npos
                                  : place == input.noun || place == input.noun + "s";
    bool const is_counter = small.matches(*ids.begin());
    bool const counts_items = from == "id" || from == "key" || from == "value" ||
                              from.starts_with(input.noun) || from == to;
    if (is_counter && !counts_items)  // Such as the eventId beside an orderId.
        return 0;
    if (is_counter && !is_named && !(is_generic && is_own_store))
        return 0;
    return 1 + (is_counter ? 0 : 8) + (is_named ? 4 : 0) +
           (match.input.starts_with("json:") ? 2 : 0) +
           (match.output == "value" || match.output.starts_with("header:") ? 0 : 1);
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

// Filters and queries copy values into the scenario.
bool contains_env_secret(std::string const& value)
{
    return kafka::password_hooks().hide(value) != value;
}

// In a topic with other events too, a field such as their type selects ours.
DraftJson topic_endpoint(ProbedStore const& topic, std::string const& field, FieldValues const& ids)
{
    constexpr std::size_t max_types = 4;
    DraftJson endpoint{{"topic", topic.name}, {"id", field}};
    std::vector<ItemFields> ours;
    std::vector<ItemFields> others;
    for (ItemFields const& item : topic.items)
        (item.contains(field) && ids.contains(item.at(field)) ? ours : others).push_back(item);
    ValuesByField const other_values = values_by_field(others);
    for (auto const& own : values_by_field(ours))
        if (own.second.size() <= max_types && other_values.contains(own.first) &&
            std::ranges::none_of(own.second, [&](auto const& value) {
                return other_values.at(own.first).contains(value) || contains_env_secret(value);
            })) {
            endpoint["filter"][own.first] = own.second;
            break;
        }
    return endpoint;
}

// A consumer may only update a row that the receiver of the input has inserted.
struct RowState {
    std::string column;
    std::string value;
    bool is_final{false};  // Rows must reach it, instead of leaving it.
};

bool is_state_column(std::string const& name)
{
    static importer::Pattern const state(R"((?i)\w*(?:status|state))");
    return state.matches(name);
}

bool is_initial_state(std::string const& value)
{
    static importer::Pattern const initial(
        R"((?i)\w*(?:pending|new|created|placed|received|queued|submitted|initiated|processing))");
    return initial.matches(value);
}

// A state of the inputs or their records that all their rows have left.
std::optional<RowState> initial_row_state(ProbedStore const& table, FlowInput const& input,
                                          Probe const& probe)
{
    std::vector<ItemFields> earlier = input.items;
    for (ProbedStore const& topic : probe.stores)
        if (topic.service.empty())
            earlier.insert(earlier.end(), topic.items.begin(), topic.items.end());
    for (auto const& [field, values] : values_by_field(earlier))
        for (auto const& [column, query] : table.queries) {
            if (!is_state_column(column) || plain_field_name(column) != plain_field_name(field))
                continue;
            for (std::string const& value : values) {
                std::size_t changed = 0;
                for (ItemFields const& row : table.items)
                    changed += row.contains(column) && row.at(column) != value ? 1 : 0;
                if (is_initial_state(value) && changed >= input.items.size())
                    return RowState{column, value};
            }
        }
    return std::nullopt;
}

// The first state may be a column's default, which no input or record shows.
std::optional<RowState> final_row_state(ProbedStore const& table, FlowInput const& input,
                                        Probe const& probe)
{
    static importer::Pattern const word(R"([A-Za-z_]{3,})");
    std::map<std::pair<std::string, std::string>, std::size_t> counts;
    for (ItemFields const& row : table.items)
        for (auto const& [column, value] : row)
            if (++counts[{column, value}] == input.items.size() && is_state_column(column) &&
                word.matches(value) && !is_initial_state(value) && !contains_env_secret(value) &&
                probe.writers.is_later_value(value))
                return RowState{column, value, true};
    return std::nullopt;
}

// The rows of the schema have no input. Empty if there are none, or they cannot be excluded.
std::string own_rows_condition(std::string_view column, FieldValues const& ids, FieldValues others)
{
    constexpr std::size_t max_excluded = 20;
    auto const is_plain = [](std::string const& value) {
        static importer::Pattern const plain(R"([\w@.-]+)");
        return plain.matches(value) && !contains_env_secret(value);
    };
    std::erase_if(others, [&](std::string const& value) { return ids.contains(value); });
    if (others.empty())
        return {};
    if (others.size() <= max_excluded && std::ranges::all_of(others, is_plain))
        return fmt::format("{} NOT IN ('{}')", column, fmt::join(others, "', '"));
    std::string const prefix(ids.begin()->begin(),
                             std::ranges::mismatch(*ids.begin(), *ids.rbegin()).in1);
    return is_plain(prefix) ? fmt::format("CONCAT({}) LIKE '{}_%'", column, prefix) : "";
}

DraftJson table_endpoint(ProbedStore const& table, FieldMatch const& match, FieldValues const& ids,
                         std::optional<RowState> const& state)
{
    auto const sql_name = [&](std::string const& column) {
        static importer::Pattern const selected(R"(SELECT\s(\S+)\sFROM\s)");
        auto const name = selected.find(table.queries.at(column));
        return name ? (*name)[1] : "";
    };
    std::string query = table.queries.at(match.output);
    std::vector<std::string> conditions;
    if (std::string const own = own_rows_condition(sql_name(match.output), ids,
                                                   values_by_field(table.items)[match.output]);
        !own.empty() && !match.input.starts_with("response:"))
        conditions.push_back(own);
    if (state)  // The column may be an enumeration without that value.
        conditions.push_back(fmt::format("CONCAT({}) {} '{}'", sql_name(state->column),
                                         state->is_final ? "=" : "<>", state->value));
    if (!sql_name(match.output).empty() && !conditions.empty())
        query += fmt::format(" WHERE {}", fmt::join(conditions, " AND "));
    else if (state)
        query += fmt::format(R"( {{"{}": {{"{}": "{}"}}}})", state->column,
                             state->is_final ? "$eq" : "$ne", state->value);
    return {{"service", table.service}, {"query", query}};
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
        if (has_output_before_consumers("topic") && has_output_before_consumers("query"))
            result_.remarks.emplace_back(
                "The flows cover only successful calls. A failed one may leave a row without its "
                "record; to check that, add a flow from the table's query to the topic.");
        return std::move(result_);
    }

private:
    bool is_redis(ProbedStore const& store) const
    {
        return !store.service.empty() && draft_.json["services"][store.service]["type"] == "redis";
    }

    bool has_output_before_consumers(char const* kind) const
    {
        return input_.endpoint.contains("http") &&
               std::ranges::any_of(result_.flows, [&](ProposedFlow const& flow) {
                   return flow.consumers.empty() && flow.json["output"].contains(kind);
               });
    }

    // Empty if there is none.
    std::string updating_consumer(ProbedStore const& table) const
    {
        for (auto const& [name, program] : probe_.programs)
            if (program.fetches && probe_.writers.is_updated_by(table, name))
                return name;
        return {};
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
        FieldValues const& wanted = ids_.at(match.input);
        if (match.found < input_.items.size() || (is_topic && is_dead_letter_topic(store.name))) {
            result_.has_partial_output |= match.found < input_.items.size();
            result_.remarks.push_back(
                fmt::format("{} of {} inputs reached the {}, which has no flow.", match.found,
                            input_.items.size(), label));
        } else if (is_topic) {
            add(label, match.input, topic_endpoint(store, match.output, wanted));
            mark_writer_as_checked(store);
        } else if (temporary.occurs_in(store.name)) {
            result_.remarks.push_back(
                fmt::format("The {} has no flow, because its rows may be deleted.", label));
        } else {
            add_table(store, match, label);
        }
    }

    void add_table(ProbedStore const& table, FieldMatch const& match, std::string label)
    {
        std::string const updater = updating_consumer(table);
        std::optional<RowState> state = initial_row_state(table, input_, probe_);
        // Leaving the first state is the weaker check, because a row can stop in a later one.
        if (state || (!updater.empty() && !probe_.writers.is_filled_by(table, updater)))
            if (auto const last = final_row_state(table, input_, probe_))
                state = last;
        if (state)
            label += (state->is_final ? ", and becomes " : ", and does not stay ") + state->value;
        result_.has_partial_output |= !state && !updater.empty();
        add(label, match.input, table_endpoint(table, match, ids_.at(match.input), state));
        mark_writer_as_checked(table);
        if (state && !updater.empty())
            result_.flows.back().consumers.insert(updater);
    }

    // Beside a table, Redis is usually a cache, which may miss an item.
    bool add_redis_keys(std::string const& consumer)
    {
        if (probe_.writers.writes_tables(consumer))
            return false;
        static importer::Pattern const temporary("(?i)cache|lock|idempoten|dedup|session|bull:");
        for (ProbedStore const& store : probe_.stores) {
            if (!is_redis(store) || !probe_.programs.at(consumer).servers.contains(store.service) ||
                temporary.occurs_in(store.name))
                continue;
            if (FieldMatch const match = best_field_match(ids_, input_, store);
                match.found != 0 && match.found == input_.items.size()) {
                add("Redis key " + store.name, match.input,
                    table_endpoint(store, match, ids_.at(match.input), std::nullopt));
                mark_writer_as_checked(store);
                return true;
            }
        }
        return false;
    }

    // A line is the last resort: a program that detects repeated records may never print it.
    void add_lines(std::string const& program)
    {
        static importer::Pattern const small(R"(\d{1,4})");
        importer::Pattern const named(fmt::format(R"((?i)(?:id|{})\W*\{{id\}})", input_.noun));
        for (auto const& [location, wanted] : ids_)
            if (std::string const line = find_line_pattern(wanted, program, probe_);
                !line.empty() && (!small.matches(*wanted.begin()) || named.occurs_in(line))) {
                add(fmt::format("line `{}` of {}", line, program), location, {{"line", line}});
                if (!probe_.writers.writes_tables(program))  // It may precede a failed write.
                    result_.flows.back().consumers.insert(program);
                return;
            }
    }

    FlowInput const& input_;
    Probe const& probe_;
    ScenarioDraft const& draft_;
    ValuesByField ids_;
    std::vector<std::string> unreached_;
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
