#include "model/serving/application/flows/unexpected_outputs.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"

namespace odradek::kafka::serving {

namespace {

std::size_t permitted_outputs(FlowCheckContext const& context, std::string const& id)
{
    // Each input with this ID permits one output. The result is the maximum over the sources and
    // not their sum, because they may be successive stages of one item.
    std::size_t most = 0;
    for (ItemStream const* const source : context.sources) {
        std::size_t count = 0;
        for (FlowItem const* const input : source->with_id(id))
            count += input->permits_output() ? 1 : 0;
        most = std::max(most, count);
    }
    return most;
}

FlowCheckContext::Items committed_outputs(FlowCheckContext const& context, std::string const& id)
{
    FlowCheckContext::Items outputs = context.output.with_id(id);
    std::erase_if(outputs, [](FlowItem const* item) { return !item->is_committed(); });
    return outputs;
}

// Omits the dead letters that are the outcome of this ID in another flow, and those that are
// outputs themselves, because only a filter tells them apart.
FlowCheckContext::Items own_dead_letters(FlowCheckContext const& context, std::string const& id)
{
    FlowCheckContext::Items letters = context.dead_letters->with_id(id);
    std::erase_if(letters, [&](FlowItem const* letter) {
        return !letter->is_committed() ||
               std::ranges::any_of(context.output.with_id(id), [&](FlowItem const* output) {
                   return letter->is_record() && output->partition == letter->partition &&
                          output->offset == letter->offset;
               });
    });
    for (auto const& [input, output] : context.dead_letter_sharers)
        for (std::size_t i = output->first_committed(id) != nullptr ? 1 : 0;
             i < input->with_id(id).size() && !letters.empty(); ++i)
            letters.pop_back();
    return letters;
}

// Empty unless a program has fetched an uncommitted input with this ID.
std::string dirty_read_clause(FlowCheckContext const& context, std::string const& id)
{
    for (FlowItem const* const input : context.input.with_id(id))
        if (input->was_fetched && !input->permits_output())
            return fmt::format("; {} has this ID in an {} transaction, which only "
                               "isolation.level=read_committed hides",
                               context.place(*input),
                               input->state == FlowItem::State::aborted ? "aborted" : "open");
    return {};
}

// The items must belong to one stream, whose vector has them in the order of writing. Sorting by
// address then gives that order.
void sort_as_written(FlowCheckContext::Items& items) { std::sort(items.begin(), items.end()); }

}  // namespace

void check_duplicated_outputs(FlowCheckContext& context)
{
    FlowCheckContext::Items excess;
    for (auto const& [id, indexes] : context.output.by_id()) {
        FlowCheckContext::Items const outputs = committed_outputs(context, id);
        std::size_t const permitted = permitted_outputs(context, id);
        // The ID may belong to another flow with this output, or violate output-without-input.
        bool const is_own =
            permitted == 0 ? !context.input.is_topic() : context.input.by_id().contains(id);
        if (std::size_t const limit = std::max<std::size_t>(permitted, 1);
            is_own && outputs.size() > limit)
            excess.push_back(outputs[limit]);
    }
    for (FlowItem const* const output : excess)
        context.outcomes[output->id] = check::InputOutcome::repeated;
    if (context.flow.delivery == Flow::Delivery::at_least_once)
        return;
    context.findings.verdicts.exercised(law("output-duplicated"), context.totals.outputs);
    if (excess.empty())
        return;
    sort_as_written(excess);
    FlowItem const& first = *excess.front();
    FlowCheckContext::Items const outputs = committed_outputs(context, first.id);
    std::size_t const inputs = permitted_outputs(context, first.id);
    std::string const verb = context.output_verb();
    std::string const times =
        (outputs.size() == 2 ? "twice" : fmt::format("{} times", outputs.size())) +
        (inputs > 1 ? fmt::format(" for {} inputs", inputs) : "");
    MessageParts what =
        first.is_row()
            ? MessageParts{fmt::format("{} is in {} {}", context.name(first),
                                       context.output.query_name(), times)}
            : MessageParts{fmt::format("{} was {} {}", context.name(first),
                                       verb.empty() ? "output" : verb, times),
                           fmt::format("{}, and again {}", context.origin(*outputs.front()),
                                       context.origin(first))};
    if (FlowItem const* const input = context.input.first_committed(first.id);
        input != nullptr && first.is_row() && !input->is_row())
        what.detail = "its input is " + context.origin(*input);
    (what.detail.empty() ? what.title : what.detail) += dirty_read_clause(context, first.id);
    context.report(law("output-duplicated"),
                   context.violation(excess, context.write_time(first), what));
}

void check_duplicated_dead_letters(FlowCheckContext& context)
{
    if (context.dead_letters == nullptr || context.flow.delivery != Flow::Delivery::exactly_once)
        return;
    FlowCheckContext::Items excess;
    for (auto const& [id, indexes] : context.dead_letters->by_id()) {
        FlowCheckContext::Items const letters = own_dead_letters(context, id);
        if (!letters.empty() && context.input.by_id().contains(id) &&
            letters.size() + committed_outputs(context, id).size() >
                std::max<std::size_t>(permitted_outputs(context, id), 1) &&
            context.outcomes.emplace(id, check::InputOutcome::repeated).second)
            excess.push_back(letters.back());
    }
    if (excess.empty())
        return;
    sort_as_written(excess);
    FlowItem const& letter = *excess.front();
    FlowItem const* const output = context.output.first_committed(letter.id);
    MessageParts const what{
        fmt::format("{} has {}, but exactly-once allows one outcome", context.name(letter),
                    output != nullptr ? "both an output and a dead letter"
                                      : "several dead letters"),
        fmt::format("{}, and {}",
                    context.origin(output != nullptr
                                       ? *output
                                       : *context.dead_letters->first_committed(letter.id)),
                    context.origin(letter))};
    context.report(law("output-duplicated"),
                   context.violation(excess, context.write_time(letter), what));
}

void check_output_order(FlowCheckContext& context)
{
    struct Pair {
        FlowItem const* input;
        FlowItem const* output;
    };
    std::map<std::tuple<TopicPartition, std::uint32_t, std::string>, Pair> latest;
    FlowCheckContext::Items early;
    MessageParts what;
    std::uint64_t compared = 0;
    for (FlowItem const& input : context.input.items()) {
        FlowItem const* const output = context.output.first_committed(input.id);
        // The output of a repeated input could stem from either copy.
        if (output == nullptr || context.input.first_committed(input.id) != &input ||
            permitted_outputs(context, input.id) != 1)
            continue;
        auto const& key = input.key ? input.key : output->key;
        if (!key)
            continue;
        auto const [entry, is_first] = latest.try_emplace(
            {input.partition, input.is_line() ? input.client : 0, *key}, Pair{&input, output});
        compared += is_first ? 0 : 1;
        Pair& before = entry->second;
        if (before.output <= output) {
            before = {&input, output};
            continue;
        }
        if (early.empty())
            what = {context.name(input) + " overtook " + context.name(*before.input),
                    fmt::format("for the key `{}`, the inputs are {} and then {}, "
                                "but the first outputs are {} and then {}",
                                flow_id_text(*key), context.place(*before.input),
                                context.place(input), context.origin(*output),
                                context.origin(*before.output))};
        early.push_back(output);
    }
    context.findings.verdicts.exercised(law("output-reordered"), compared);
    if (!early.empty())
        context.report(law("output-reordered"),
                       context.violation(early, early.front()->written, what));
    if (compared == 0)
        context.set_inconclusive("has keyOrder, but no two processed inputs share a key; use {key} "
                                 "in the template or the line pattern, or remove keyOrder");
}

void check_undecodable_outputs(FlowCheckContext& context)
{
    if (context.sources.front() != &context.input)
        return;  // An earlier flow has checked this output.
    FlowCheckContext::Items invalid;
    FlowCheckContext::Items unchecked;
    std::uint64_t checked = 0;
    for (FlowItem const& item : context.output.items())
        if (item.is_committed() && (item.is_invalid || item.decoding_problem.empty())) {
            ++checked;
            if (item.is_invalid)
                invalid.push_back(&item);
        } else if (item.is_committed()) {
            unchecked.push_back(&item);
        }
    if (!unchecked.empty())
        context.set_inconclusive(fmt::format("cannot check {} of its outputs: in {}, {}",
                                             unchecked.size(), context.origin(*unchecked.front()),
                                             unchecked.front()->decoding_problem));
    if (context.output.has_declared_schema())
        context.findings.verdicts.exercised(law("output-undecodable"), checked);
    if (invalid.empty())
        return;
    FlowItem const& first = *invalid.front();
    context.report(
        law("output-undecodable"),
        check::violation_of(first.partition, first.written, invalid.size(),
                            fmt::format("{} is an output, but {}; it has {}", context.origin(first),
                                        first.decoding_problem, first.decoded)));
}

void check_outputs_without_input(FlowCheckContext& context)
{
    if (context.sources.front() != &context.input)
        return;  // An earlier flow has checked this output.
    FlowCheckContext::Items unmatched;
    for (auto const& [id, indexes] : context.output.by_id())
        if (FlowItem const* const output = context.output.first_committed(id);
            output != nullptr && permitted_outputs(context, id) == 0)
            unmatched.push_back(output);
    sort_as_written(unmatched);
    auto const may_lack_inputs = [](ItemStream const* source) {
        // A correct program can be killed between a write and the line that confirms it.
        // The same holds for an ID in an HTTP response.
        return source->is(FlowEndpoint::Kind::line) ||
               source->endpoint().id.starts_with("response:") ||
               source->endpoint().id.starts_with("captured:") ||
               std::any_of(source->items().begin(), source->items().end(), [](auto const& item) {
                   return item.id.empty() && (item.is_committed() || item.is_call()) &&
                          !item.is_tombstone;
               });
    };
    if (std::any_of(context.sources.begin(), context.sources.end(), may_lack_inputs))
        return context.notice(
            "flow-outputs-unmatched",
            "some outputs have no known input, which is normal if a call failed or "
            "a program was killed before the input's ID was reported",
            unmatched);
    context.findings.verdicts.exercised(law("output-without-input"), context.totals.outputs);
    if (unmatched.empty())
        return;
    FlowItem const& first = *unmatched.front();
    FlowEndpoint const& input = context.flow.input;
    std::string const what = fmt::format(
        "{} matches no {}{}{}",
        first.is_row() ? "its row in " + context.output.query_name() : context.origin(first),
        context.input.is_query() ? "row in " + context.input.query_name()
        : input.http.empty()     ? "committed record of " + input.topic
                                 : "call of " + input.http,
        input.filter.empty() ? "" : " that passes the filter",
        dirty_read_clause(context, first.id));
    context.report(law("output-without-input"),
                   context.violation(unmatched, context.write_time(first),
                                     {context.name(first) + " has an output but no input", what}));
}

}  // namespace odradek::kafka::serving
