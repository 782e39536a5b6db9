#include "model/serving/application/flows/unexpected_outputs.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"

namespace odradek::kafka::serving {

namespace {

std::size_t permitted_outputs(FlowReview const& review, std::string const& id)
{
    // Not the sum: the sources may be successive stages of one item.
    std::size_t most = 0;
    for (ItemStream const* const source : review.sources) {
        std::size_t count = 0;
        for (FlowItem const* const input : source->with_id(id))
            count += input->permits_output() ? 1 : 0;
        most = std::max(most, count);
    }
    return most;
}

FlowReview::Items committed_outputs(FlowReview const& review, std::string const& id)
{
    FlowReview::Items outputs = review.output.with_id(id);
    std::erase_if(outputs, [](FlowItem const* item) { return !item->is_committed(); });
    return outputs;
}

// Omits the dead letters that are the outcome of this ID in another flow, and those that are
// outputs themselves, because only a filter tells them apart.
FlowReview::Items own_dead_letters(FlowReview const& review, std::string const& id)
{
    FlowReview::Items letters = review.dead_letters->with_id(id);
    std::erase_if(letters, [&](FlowItem const* letter) {
        return !letter->is_committed() ||
               std::ranges::any_of(review.output.with_id(id), [&](FlowItem const* output) {
                   return letter->is_record() && output->partition == letter->partition &&
                          output->offset == letter->offset;
               });
    });
    for (auto const& [input, output] : review.dead_letter_sharers)
        for (std::size_t i = output->first_committed(id) != nullptr ? 1 : 0;
             i < input->with_id(id).size() && !letters.empty(); ++i)
            letters.pop_back();
    return letters;
}

// Empty unless a program has fetched an uncommitted input with this ID.
std::string dirty_read_clause(FlowReview const& review, std::string const& id)
{
    for (FlowItem const* const input : review.input.with_id(id))
        if (input->was_fetched && !input->permits_output())
            return fmt::format("; {} has this ID in an {} transaction, which only "
                               "isolation.level=read_committed hides",
                               review.place(*input),
                               input->state == FlowItem::State::aborted ? "aborted" : "open");
    return {};
}

// The items must belong to one stream, whose vector has them in this order.
void sort_as_written(FlowReview::Items& items) { std::sort(items.begin(), items.end()); }

}  // namespace

void check_duplicated_outputs(FlowReview& review)
{
    FlowReview::Items excess;
    for (auto const& [id, indexes] : review.output.by_id()) {
        FlowReview::Items const outputs = committed_outputs(review, id);
        std::size_t const permitted = permitted_outputs(review, id);
        // The ID may belong to another flow with this output, or violate output-without-input.
        bool const is_own =
            permitted == 0 ? !review.input.is_topic() : review.input.by_id().contains(id);
        if (std::size_t const limit = std::max<std::size_t>(permitted, 1);
            is_own && outputs.size() > limit)
            excess.push_back(outputs[limit]);
    }
    for (FlowItem const* const output : excess)
        review.outcomes[output->id] = check::InputOutcome::repeated;
    if (review.flow.delivery == Flow::Delivery::at_least_once)
        return;
    review.findings.verdicts.exercised(law("output-duplicated"), review.totals.outputs);
    if (excess.empty())
        return;
    sort_as_written(excess);
    FlowItem const& first = *excess.front();
    FlowReview::Items const outputs = committed_outputs(review, first.id);
    std::size_t const inputs = permitted_outputs(review, first.id);
    std::string const verb = review.output_verb();
    std::string const times =
        (outputs.size() == 2 ? "twice" : fmt::format("{} times", outputs.size())) +
        (inputs > 1 ? fmt::format(" for {} inputs", inputs) : "");
    MessageParts what =
        first.is_row()
            ? MessageParts{fmt::format("{} is in {} {}", review.name(first),
                                       review.output.query_name(), times)}
            : MessageParts{fmt::format("{} was {} {}", review.name(first),
                                       verb.empty() ? "output" : verb, times),
                           fmt::format("{}, and again {}", review.origin(*outputs.front()),
                                       review.origin(first))};
    if (FlowItem const* const input = review.input.first_committed(first.id);
        input != nullptr && first.is_row() && !input->is_row())
        what.detail = "its input is " + review.origin(*input);
    (what.detail.empty() ? what.title : what.detail) += dirty_read_clause(review, first.id);
    review.report(law("output-duplicated"), review.violation(excess, review.moment(first), what));
}

void check_duplicated_dead_letters(FlowReview& review)
{
    if (review.dead_letters == nullptr || review.flow.delivery != Flow::Delivery::exactly_once)
        return;
    FlowReview::Items excess;
    for (auto const& [id, indexes] : review.dead_letters->by_id()) {
        FlowReview::Items const letters = own_dead_letters(review, id);
        if (!letters.empty() && review.input.by_id().contains(id) &&
            letters.size() + committed_outputs(review, id).size() >
                std::max<std::size_t>(permitted_outputs(review, id), 1) &&
            review.outcomes.emplace(id, check::InputOutcome::repeated).second)
            excess.push_back(letters.back());
    }
    if (excess.empty())
        return;
    sort_as_written(excess);
    FlowItem const& letter = *excess.front();
    FlowItem const* const output = review.output.first_committed(letter.id);
    MessageParts const what{
        fmt::format("{} has {}, but exactly-once allows one outcome", review.name(letter),
                    output != nullptr ? "both an output and a dead letter"
                                      : "several dead letters"),
        fmt::format("{}, and {}",
                    review.origin(output != nullptr
                                      ? *output
                                      : *review.dead_letters->first_committed(letter.id)),
                    review.origin(letter))};
    review.report(law("output-duplicated"), review.violation(excess, review.moment(letter), what));
}

void check_output_order(FlowReview& review)
{
    struct Pair {
        FlowItem const* input;
        FlowItem const* output;
    };
    std::map<std::tuple<TopicPartition, std::uint32_t, std::string>, Pair> latest;
    FlowReview::Items early;
    MessageParts what;
    std::uint64_t compared = 0;
    for (FlowItem const& input : review.input.items()) {
        FlowItem const* const output = review.output.first_committed(input.id);
        // The output of a repeated input could stem from either copy.
        if (output == nullptr || review.input.first_committed(input.id) != &input ||
            permitted_outputs(review, input.id) != 1)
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
            what = {review.name(input) + " overtook " + review.name(*before.input),
                    fmt::format("for the key `{}`, the inputs are {} and then {}, "
                                "but the first outputs are {} and then {}",
                                flow_id_text(*key), review.place(*before.input),
                                review.place(input), review.origin(*output),
                                review.origin(*before.output))};
        early.push_back(output);
    }
    review.findings.verdicts.exercised(law("output-reordered"), compared);
    if (!early.empty())
        review.report(law("output-reordered"),
                      review.violation(early, early.front()->written, what));
    if (compared == 0)
        review.set_inconclusive("has keyOrder, but no two processed inputs share a key; use {key} "
                                "in the template or the line pattern, or remove keyOrder");
}

void check_undecodable_outputs(FlowReview& review)
{
    if (review.sources.front() != &review.input)
        return;  // An earlier flow has checked this output.
    FlowReview::Items invalid;
    FlowReview::Items unchecked;
    std::uint64_t checked = 0;
    for (FlowItem const& item : review.output.items())
        if (item.is_committed() && (item.is_invalid || item.decoding_problem.empty())) {
            ++checked;
            if (item.is_invalid)
                invalid.push_back(&item);
        } else if (item.is_committed()) {
            unchecked.push_back(&item);
        }
    if (!unchecked.empty())
        review.set_inconclusive(fmt::format("cannot check {} of its outputs: in {}, {}",
                                            unchecked.size(), review.origin(*unchecked.front()),
                                            unchecked.front()->decoding_problem));
    if (review.output.has_declared_schema())
        review.findings.verdicts.exercised(law("output-undecodable"), checked);
    if (invalid.empty())
        return;
    FlowItem const& first = *invalid.front();
    review.report(
        law("output-undecodable"),
        check::violation_of(first.partition, first.written, invalid.size(),
                            fmt::format("{} is an output, but {}; it has {}", review.origin(first),
                                        first.decoding_problem, first.decoded)));
}

void check_outputs_without_input(FlowReview& review)
{
    if (review.sources.front() != &review.input)
        return;  // An earlier flow has checked this output.
    FlowReview::Items unmatched;
    for (auto const& [id, indexes] : review.output.by_id())
        if (FlowItem const* const output = review.output.first_committed(id);
            output != nullptr && permitted_outputs(review, id) == 0)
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
    if (std::any_of(review.sources.begin(), review.sources.end(), may_lack_inputs))
        return review.notice("flow-outputs-unmatched", "no input is known for some outputs",
                             unmatched);
    review.findings.verdicts.exercised(law("output-without-input"), review.totals.outputs);
    if (unmatched.empty())
        return;
    FlowItem const& first = *unmatched.front();
    FlowEndpoint const& input = review.flow.input;
    std::string const what = fmt::format(
        "{} matches no {}{}{}",
        first.is_row() ? "its row in " + review.output.query_name() : review.origin(first),
        review.input.is_query() ? "row in " + review.input.query_name()
        : input.http.empty()    ? "committed record of " + input.topic
                                : "call of " + input.http,
        input.filter.empty() ? "" : " that passes the filter", dirty_read_clause(review, first.id));
    review.report(law("output-without-input"),
                  review.violation(unmatched, review.moment(first),
                                   {review.name(first) + " has an output but no input", what}));
}

}  // namespace odradek::kafka::serving
