#include "model/serving/application/flows/flow_checker.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/messages/fetch.h"
#include "model/base/messages/share_fetch.h"
#include "model/scenario/scenario.h"
#include "model/serving/application/flows/missing_outputs.h"
#include "model/serving/application/flows/unexpected_outputs.h"
#include "model/serving/error_paths/operation.h"

namespace odradek::kafka::serving {

namespace {

// These three are our choices.
// A source counts as running if its last input is this recent.
constexpr sim::Duration flow_source_pause{2'000'000'000};
// How long the drain phase waits for a running producer to buffer an input again.
constexpr sim::Duration flow_buffer_wait{10'000'000'000};
// Retries repeat some inputs. A higher mean suggests that the ID does not identify an item.
constexpr std::uint64_t max_mean_inputs_per_id = 3;

// Returns the number of committed items that have an ID, and reports the others.
std::uint64_t count_identified_items(FlowCheckContext& context, ItemStream const& stream)
{
    std::uint64_t count = 0;
    FlowCheckContext::Items unreadable;
    for (FlowItem const& item : stream.items()) {
        if (!item.is_committed() || (item.fails_filter && &stream != &context.output))
            continue;
        if (!item.id.empty())
            ++count;
        else if (!item.is_tombstone)
            unreadable.push_back(&item);
        else
            context.findings.notice("flow-tombstones", stream.endpoint().topic,
                                    context.place(item) +
                                        " is a tombstone, and has no ID to check");
    }
    if (&stream != &context.input)
        context.outputs_without_id += unreadable.size();
    if (!unreadable.empty() && !unreadable.front()->decoding_problem.empty())
        context.set_inconclusive(fmt::format(
            "cannot read the ID of {} of {} records: in {}, {}; if some values are malformed on "
            "purpose, put the ID into a header",
            unreadable.size(), unreadable.size() + count, context.place(*unreadable.front()),
            unreadable.front()->decoding_problem));
    else if (!unreadable.empty())
        context.set_inconclusive(fmt::format(
            "finds no ID at `{}` in {} of {} records: {} has {}; set \"id\" to a location that "
            "every record has, such as a header if some values are malformed on purpose",
            flow_id_text(stream.endpoint().id), unreadable.size(), unreadable.size() + count,
            context.place(*unreadable.front()), unreadable.front()->sample));
    return count;
}

void check_flow_inputs(FlowCheckContext& context)
{
    ItemStream const& input = context.input;
    if (context.totals.inputs == 0)
        context.set_inconclusive("has no input: " + (input.by_id().empty() ? input.why_empty()
                                                     : input.is_topic()
                                                         ? "no record was committed"
                                                         : "no call succeeded; the first one " +
                                                               input.items().front().sample));
    FlowCheckContext::Items repeated;
    FlowCheckContext::Items lost;
    for (FlowItem const& item : input.items()) {
        FlowItem const* const first = input.first_committed(item.id);
        if (first != nullptr && first != &item && item.is_committed())
            repeated.push_back(&item);
        else if (first == nullptr && !item.id.empty() && item.is_record() && item.permits_output())
            lost.push_back(&item);
    }
    context.notice("flow-inputs-repeated",
                   "an ID with several inputs needs one output, and may have one for each input",
                   repeated);
    context.notice("flow-inputs-lost", "inputs that Kafka lost need no output", lost);
    std::uint64_t const distinct = context.totals.inputs - repeated.size();
    if (context.totals.inputs > max_mean_inputs_per_id * distinct)
        context.set_inconclusive(fmt::format(
            "cannot tell its {} inputs apart (distinct IDs: {}, such as `{}`); use a unique ID",
            context.totals.inputs, distinct, flow_id_text(repeated.front()->id)));
}

void run_flow_checks(FlowCheckContext& context)
{
    context.totals.name = context.flow.name;
    if (context.output.is_full() ||
        std::any_of(context.sources.begin(), context.sources.end(),
                    [](auto const* source) { return source->is_full(); }))
        return context.set_inconclusive(
            fmt::format("has reached the limit of {} items; shorten the run or lower the rate",
                        ItemStream::max_items));
    std::vector<ItemStream const*> streams = context.sources;
    streams.insert(streams.end(), {&context.output, context.dead_letters});
    for (ItemStream const* const stream : streams)
        if (stream != nullptr && !stream->query_problem().empty())
            return context.set_inconclusive(stream->query_problem());
    if (context.dead_letters != nullptr)
        count_identified_items(context, *context.dead_letters);
    context.totals.inputs = count_identified_items(context, context.input);
    context.totals.outputs = count_identified_items(context, context.output);
    check_undecodable_outputs(context);
    check_flow_inputs(context);
    check_missing_outputs(context);
    check_duplicated_outputs(context);
    check_duplicated_dead_letters(context);
    check_outputs_without_input(context);
    if (std::string const hint = context.mismatch_hint(); !hint.empty())
        context.set_inconclusive("has no output for any input: " + hint);
    else if (context.totals.outputs == 0)
        context.set_inconclusive("has no committed output");
    if (context.flow.in_key_order)
        check_output_order(context);
}

}  // namespace

FlowChecker::FlowChecker(Scenario const& scenario)
    : drain_(scenario.application.drain),
      accepts_found_dead_letters_(scenario.application.finds_dead_letters),
      finder_(scenario.application)
{
    Application const& application = scenario.application;
    programs_.has_services = scenario.has_services();
    auto const stream_of = [&](FlowEndpoint const& endpoint) {
        for (std::size_t i = 0; i < streams_.size(); ++i)
            if (streams_[i].endpoint() == endpoint)
                return i;
        streams_.emplace_back(endpoint, RecordDecoder(scenario, endpoint.topic),
                              scenario.external->program_rules);
        return streams_.size() - 1;
    };
    for (Flow const& flow : application.flows) {
        flows_.push_back({flow, stream_of(flow.input), stream_of(flow.output)});
        if (flow.dead_letter)
            flows_.back().dead_letters = stream_of(*flow.dead_letter);
    }
    for (FlowEndpoint const& query : application.queries())
        query_streams_.push_back(stream_of(query));
}

void FlowChecker::observe(Context const& context, Observation const& observation)
{
    for (ItemStream& stream : streams_)
        stream.observe(context, observation);
    finder_.observe(context, observation);
    programs_.commits.observe(context, observation);
}

void FlowChecker::on_batch(Context const& context, std::string const& topic,
                           ClientBatch const& parsed)
{
    if (!parsed.batch || topic.empty())
        return;
    programs_.writers[topic].insert(context.origin.client);
    programs_.trail.add(
        {context.now, context.origin.client, produce_operation_name(topic), {}, parsed.batch});
    for (ItemStream& stream : streams_)
        if (stream.endpoint().topic == topic)
            stream.on_sent(context, *parsed.batch);
}

void FlowChecker::on_dispatched(Context const& context, Message const& request)
{
    if (get_if<kafka::FetchRequest>(&request) != nullptr ||
        get_if<kafka::ShareFetchRequest>(&request) != nullptr)
        programs_.consumers.insert(context.origin.client);
    else if (!flows_.empty())
        programs_.commits.on_dispatched(context, request);
}

void FlowChecker::on_response(Context const& context, Message const& request,
                              Message const& response)
{
    for (ItemStream& stream : streams_)
        if (stream.is_topic())
            stream.on_response(context, request, response);
    finder_.on_response(context, response);
}

void FlowChecker::on_program_line(Context const& context, std::string_view line)
{
    programs_.trail.add({context.now, context.origin.client, {}, std::string{line}});
    for (ItemStream& stream : streams_)
        if (stream.is(FlowEndpoint::Kind::line))
            stream.on_line(context, line);
}

void FlowChecker::on_http_call(HttpCall const& call)
{
    for (ItemStream& stream : streams_)
        stream.on_call(call);
}

void FlowChecker::on_query_result(Context const& context, std::uint32_t query, std::int32_t status,
                                  std::string_view output)
{
    streams_[query_streams_.at(query)].on_query_result(context, programs_.drain_start, status,
                                                       output);
}

void FlowChecker::on_drain(Context const& context) { programs_.drain_start = context.now; }

void FlowChecker::on_recovery_inputs(sim::Instant now)
{
    programs_.recovery_start = std::min(programs_.recovery_start, now);
}

void FlowChecker::on_drain_end(Context const& context)
{
    programs_.drain_end = context.now;
    programs_.were_stopped = !running_.empty() || context.now >= programs_.drain_start + drain_;
}

bool FlowChecker::expects_outputs() const
{
    return std::any_of(flows_.begin(), flows_.end(), [](TrackedFlow const& tracked) {
        return tracked.flow.delivery != Flow::Delivery::at_most_once;
    });
}

FlowItem const* FlowChecker::oldest_waiting_input(TrackedFlow const& tracked) const
{
    ItemStream const& input = streams_[tracked.input];
    ItemStream const& output = streams_[tracked.output];
    ItemStream const& dead_letters = streams_[tracked.dead_letters.value_or(tracked.output)];
    std::uint64_t const revision = input.revision() + output.revision() + dead_letters.revision();
    if (std::exchange(tracked.revision, revision) != revision)
        tracked.settled_inputs = 0;
    std::optional<FoundDeadLetters> found;  // These can still turn out to be retries.
    for (std::size_t i = tracked.settled_inputs; i < input.items().size(); ++i) {
        FlowItem const& item = input.items()[i];
        if (!item.id.empty() && item.state != FlowItem::State::aborted &&
            item.state != FlowItem::State::lost && !item.was_compacted &&
            output.first_committed(item.id) == nullptr &&
            dead_letters.first_committed(item.id) == nullptr) {
            if (accepts_found_dead_letters_ && !found)
                found = finder_.find(input, output, programs_);
            if (!found || !found->contains(item.id))
                return &item;
        } else if (!found) {
            ++tracked.settled_inputs;
        }
    }
    return nullptr;
}

bool FlowChecker::has_outputs(sim::Instant queried, sim::Instant until) const
{
    return std::ranges::all_of(
               query_streams_,
               [&](std::size_t i) { return streams_[i].last_query() >= queried; }) &&
           std::ranges::all_of(flows_, [&](TrackedFlow const& tracked) {
               FlowItem const* const waiting = tracked.flow.delivery == Flow::Delivery::at_most_once
                                                   ? nullptr
                                                   : oldest_waiting_input(tracked);
               return waiting == nullptr || waiting->written.time > until;
           });
}

std::uint64_t FlowChecker::abandoned_inputs(sim::Instant since) const
{
    std::set<std::string_view> ids;
    for (TrackedFlow const& tracked : flows_) {
        ItemStream const& input = streams_[tracked.input];
        ItemStream const& output = streams_[tracked.output];
        FoundDeadLetters const found = accepts_found_dead_letters_
                                           ? finder_.find(input, output, programs_, true)
                                           : FoundDeadLetters{};
        for (FlowItem const& item : input.items()) {
            if (item.written.time < since || item.id.empty())
                continue;
            // A program can send its own record again, and a caller counts its own failures.
            bool const is_lost = item.is_record() && input.first_committed(item.id) == nullptr &&
                                 !programs_.writers.contains(tracked.flow.input.topic);
            bool const is_dropped = tracked.flow.delivery == Flow::Delivery::at_most_once &&
                                    item.is_committed() &&
                                    output.first_committed(item.id) == nullptr;
            if (is_lost || is_dropped || found.contains(item.id) ||
                (tracked.dead_letters &&
                 streams_[*tracked.dead_letters].first_committed(item.id) != nullptr))
                ids.insert(item.id);
        }
    }
    return ids.size();
}

std::size_t FlowChecker::local_outputs(std::set<std::uint32_t> const& clients) const
{
    std::set<std::size_t> outputs;
    for (TrackedFlow const& tracked : flows_) {
        auto const is_own = [&](FlowItem const& item) {
            return item.is_line() && clients.contains(item.client);
        };
        if (!tracked.flow.output.command.empty() || !tracked.flow.output.http.empty() ||
            std::ranges::any_of(streams_[tracked.output].items(), is_own))
            outputs.insert(tracked.output);
    }
    return outputs.size();
}

std::vector<check::Violation> FlowChecker::current_violations(Names const& names) const
{
    Findings findings;
    for (TrackedFlow const& tracked : flows_) {
        FlowCheckContext context = new_check_context(tracked, names, findings);
        run_flow_checks(context);
    }
    return findings.verdicts.violations();
}

bool FlowChecker::has_caught_up(TrackedFlow const& tracked, sim::Instant now) const
{
    ItemStream const& input = streams_[tracked.input];
    if (tracked.flow.delivery == Flow::Delivery::at_most_once)
        return true;
    if (input.is_query() && input.last_query() + flow_source_pause <= now)
        return false;  // There may be newer rows.
    if (input.items().empty())
        return true;
    FlowItem const* const waiting = oldest_waiting_input(tracked);
    FlowItem const& newest = input.items().back();
    if (newest.is_call() || newest.written.time + flow_source_pause <= now)
        return waiting == nullptr;
    // Stopping a producer only when its buffer is empty would hide a missing flush.
    if (waiting == nullptr)
        return tracked.buffer_expected_until <= now;
    if (waiting->is_line() && !programs_.has_services &&
        !programs_.consumers.contains(waiting->client) &&
        waiting->written.time + flow_source_pause > now) {
        tracked.buffer_expected_until = now + flow_buffer_wait;
        return true;
    }
    // With a source that never stops, it is enough that only recent inputs lack an output.
    return programs_.drain_start + 2 * flow_in_flight_time <= now &&
           waiting->written.time + flow_in_flight_time > now;
}

bool FlowChecker::has_caught_up(sim::Instant now) const
{
    return std::all_of(flows_.begin(), flows_.end(),
                       [&](TrackedFlow const& tracked) { return has_caught_up(tracked, now); });
}

bool FlowChecker::is_complete(sim::Instant now) const
{
    return expects_outputs() && std::ranges::all_of(flows_, [&](TrackedFlow const& tracked) {
               return oldest_waiting_input(tracked) == nullptr || has_caught_up(tracked, now);
           });
}

bool FlowChecker::has_stages() const
{
    return std::any_of(flows_.begin(), flows_.end(), [&](TrackedFlow const& tracked) {
        using enum FlowEndpoint::Kind;
        return (tracked.flow.input.kind() == record || tracked.flow.input.kind() == line) &&
               !programs_.topic_outside_flow(tracked.flow).empty();
    });
}

sim::Instant FlowChecker::last_output_line() const
{
    sim::Instant last{};
    for (TrackedFlow const& tracked : flows_) {
        ItemStream const& input = streams_[tracked.input];
        ItemStream const& output = streams_[tracked.output];
        if (!input.is(FlowEndpoint::Kind::line) && !(input.is_topic() && output.is_topic()) &&
            !output.items().empty())
            last = std::max(last, output.items().back().written.time);
    }
    return last;
}

std::set<std::string> FlowChecker::input_topics() const
{
    std::set<std::string> topics;
    for (TrackedFlow const& tracked : flows_)
        if (streams_[tracked.input].is_topic())
            topics.insert(tracked.flow.input.topic);
    return topics;
}

std::vector<ItemStream const*> FlowChecker::related_streams(TrackedFlow const& tracked) const
{
    auto const is_own = [&](std::size_t end) {
        return end == tracked.input || end == tracked.output;
    };
    std::set<std::size_t> ends;
    for (TrackedFlow const& other : flows_)
        if (is_own(other.input) != is_own(other.output))
            ends.insert(is_own(other.input) ? other.output : other.input);
    std::vector<ItemStream const*> related;
    related.reserve(ends.size());
    for (std::size_t const end : ends)
        related.push_back(&streams_[end]);
    return related;
}

FlowCheckContext FlowChecker::new_check_context(TrackedFlow const& tracked, Names const& names,
                                                Findings& findings) const
{
    FlowCheckContext context{tracked.flow,
                             streams_[tracked.input],
                             streams_[tracked.output],
                             {},
                             tracked.dead_letters ? &streams_[*tracked.dead_letters] : nullptr,
                             related_streams(tracked),
                             programs_,
                             names,
                             findings};
    context.found_dead_letters = finder_.find(context.input, context.output, programs_);
    context.accepts_found_dead_letters = accepts_found_dead_letters_;
    for (TrackedFlow const& other : flows_) {
        ItemStream const* const input = &streams_[other.input];
        if (other.output == tracked.output && std::ranges::count(context.sources, input) == 0)
            context.sources.push_back(input);
        if (other.output != tracked.output && other.dead_letters == tracked.dead_letters)
            context.dead_letter_sharers.emplace_back(input, &streams_[other.output]);
    }
    return context;
}

std::vector<InputHistory> FlowChecker::current_histories(Names const& names) const
{
    Findings unused;
    std::vector<InputHistory> histories;
    histories.reserve(flows_.size());
    for (TrackedFlow const& tracked : flows_)
        histories.push_back(
            new_check_context(tracked, names, unused).history(check::InputOutcome::lost));
    return histories;
}

void FlowChecker::finish(Names const& names, Findings& findings) const
{
    totals_.clear();
    histories_.clear();
    inconclusive_reason_.clear();
    decltype(FlowCheckContext::missing_inputs) missing_inputs;
    for (TrackedFlow const& tracked : flows_) {
        FlowCheckContext context = new_check_context(tracked, names, findings);
        context.missing_inputs.swap(missing_inputs);
        run_flow_checks(context);
        context.missing_inputs.swap(missing_inputs);
        InputHistory& history =
            histories_.emplace_back(context.history(check::InputOutcome::unknown));
        if (!context.inconclusive_reason.empty())
            history.discard_evidence();
        check::OutcomeCounts const counts = history.counts();
        context.totals.inputs = counts.total();
        context.totals.missing = counts[check::InputOutcome::lost];
        context.totals.duplicated = counts[check::InputOutcome::repeated];
        totals_.push_back(context.totals);
        if (inconclusive_reason_.empty())
            inconclusive_reason_ = context.inconclusive_reason;
    }
}

}  // namespace odradek::kafka::serving
