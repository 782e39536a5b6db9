#include "model/serving/application/flows/missing_outputs.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/serving/error_paths/operation.h"
#include "model/serving/formats/program_text.h"

namespace odradek::kafka::serving {

namespace {

// Longer than the default session timeout and the rebalance that follows it.
constexpr sim::Duration flow_stall_time{60'000'000'000};

enum class InputFate : std::uint8_t {
    missing,      // The output was due: a violation, unless delivery is at-most-once.
    compacted,    // Compaction removed the input before it had to be processed.
    deleted,      // Kafka deleted the input before it had to be processed. Inconclusive.
    late,         // The input came too close to the final shutdown to need an output.
    unreadable,   // The last stable offset stayed below the input for too long. Inconclusive.
    behind,       // The programs were still working through their backlog. Inconclusive.
    dead_letter,  // The input has a dead letter instead of an output.
};

// Decides why an input has no output.
class InputClassifier {
public:
    explicit InputClassifier(FlowCheckContext const& context) : context_(context)
    {
        ProgramActivity const& programs = context.programs;
        late_after_ =
            programs.drain_end -
            std::min(flow_in_flight_time, (programs.drain_end - programs.drain_start) / 2);
        // True if an output came long after the commit of its input's offset. The program then
        // commits first and works from a queue of its own, such as a file.
        bool has_own_queue = false;
        sim::Instant last_progress = programs.drain_start;
        for (auto const& [id, indexes] : context.input.by_id()) {
            FlowItem const* const input = context.input.first_committed(id);
            FlowItem const* const output = context.output.first_committed(id);
            if (input == nullptr || output == nullptr)
                continue;
            has_resumed_ |= input->written.time >= programs.recovery_start;
            instances_share_work_ |= indexes.size() == 1 && input->client != output->client;
            if (auto const* const commit = programs.commits.commit_past(*input).commit)
                has_own_queue |=
                    std::max(commit->at.time, programs.drain_start) + flow_in_flight_time <
                    output->written.time;
            // Keeping up with new inputs is no progress on the old ones.
            if (input->written.time <= programs.drain_start ||
                !context.names.is_external(input->client) ||
                input->written.time + flow_in_flight_time < output->written.time)
                last_progress = std::max(last_progress, output->written.time);
        }
        was_progressing_at_shutdown_ =
            programs.were_stopped && last_progress + flow_stall_time > programs.drain_end;
        may_follow_commit_ = (has_own_queue && was_progressing_at_shutdown_) ||
                             !programs.topic_outside_flow(context.flow).empty();
    }

    InputFate fate_of(FlowItem const& input) const
    {
        ProgramActivity const& programs = context_.programs;
        auto const offset_commit = programs.commits.commit_past(input);
        bool const have_all_groups_committed =
            offset_commit.commit != nullptr && offset_commit.by_all_groups;
        if (input.removed_at <=
            (have_all_groups_committed ? offset_commit.commit->at.time : programs.drain_end))
            return input.was_compacted ? InputFate::compacted : InputFate::deleted;
        // A process printed that it accepted this input, and no other instance, service, database
        // or topic can have a copy. Nothing would deliver the input again, so the process must
        // write the output before it exits, even during the final shutdown.
        bool const only_its_process_has_input =
            input.is_line() && !instances_share_work_ && !programs.has_services &&
            !context_.output.is_query() && !programs.consumers.contains(input.client) &&
            programs.topic_outside_flow(context_.flow, input.client).empty();
        if (only_its_process_has_input || (have_all_groups_committed && !may_follow_commit_))
            return InputFate::missing;
        if (!programs.were_stopped)
            return input.readable_at > programs.drain_end ? InputFate::late : InputFate::missing;
        if (input.written.time > late_after_)
            return InputFate::late;
        if (input.readable_at > late_after_)
            return InputFate::unreadable;
        // One processed recovery input shows that the programs work again; the rest may wait.
        if (was_progressing_at_shutdown_ && has_resumed_ &&
            input.written.time >= programs.recovery_start)
            return InputFate::late;
        return was_progressing_at_shutdown_ ? InputFate::behind : InputFate::missing;
    }

private:
    FlowCheckContext const& context_;
    sim::Instant late_after_;        // Later inputs may still be in flight at the final shutdown.
    bool may_follow_commit_{false};  // An output may still come after its input was committed.
    bool instances_share_work_{false};  // Some output came from another process than its input.
    bool has_resumed_{false};  // A recovery input (one sent after the faults) has its output.
    bool was_progressing_at_shutdown_{false};
};

// Explains why the output is absent. The time is unset if no program tried to write the output.
check::Proof describe_absent_output(FlowCheckContext const& context, std::string const& id)
{
    using State = FlowItem::State;
    if (std::string const& query = context.flow.output.query; !query.empty())
        return {{},
                fmt::format("`{}` in {} {} this ID", printable_line(query, 400),
                            context.output.query_name(),
                            context.output.had_row(id) ? "no longer returns" : "does not return")};
    if (context.output.is_query())
        return {{}, fmt::format("{} has no row with this ID", context.output.query_name())};
    if (!context.output.is_topic())
        return {{},
                fmt::format("no program printed `{}` with this ID",
                            flow_id_text(context.flow.output.line))};
    ItemStream::Send const* const send = context.output.last_send(id);
    if (auto const written = context.output.with_id(id); !written.empty()) {
        FlowItem const& last = *written.back();
        if (last.state == State::lost && send != nullptr && send->response != Error::none)
            return {last.written,
                    fmt::format("its output, {}, was never acknowledged, and a new leader does not "
                                "have it; the program did not wait for an acknowledgement",
                                context.origin(last))};
        char const* const fate =
            last.state == State::aborted          ? "is in an aborted transaction"
            : last.state == State::in_transaction ? "is in a transaction that is still open"
            : last.state == State::lost           ? "was lost by Kafka when the log was truncated"
                                                  : "is still above the high watermark";
        return {last.written, fmt::format("its output, {}, {}", context.origin(last), fate)};
    }
    std::string const& topic = context.flow.output.topic;
    if (send == nullptr)
        return {{}, fmt::format("{} has no record with this ID", topic)};
    std::string fate = "was sent without reaching the log";
    if (send->response == Error::none)
        fate = "was acknowledged without being written";
    else if (send->response)
        fate = fmt::format("was refused with {}", to_string(*send->response));
    return {send->at,
            fmt::format("its output to {} {} at {} ({}) and was not sent again", topic, fate,
                        flow_time_text(send->at.time), context.names.client(send->client))};
}

// "got HTTP 201 at 3.200 s (app[0]) and is in db", from the calls and rows with this ID.
std::string describe_call_and_rows(FlowCheckContext const& context, std::string const& id)
{
    std::vector<ItemStream const*> streams = context.related;
    streams.insert(streams.begin(), &context.input);
    std::string call;
    std::string rows;
    for (ItemStream const* const stream : streams) {
        if (!stream->by_id().contains(id))
            continue;
        FlowItem const* const committed = stream->first_committed(id);
        FlowItem const& item = committed != nullptr ? *committed : *stream->with_id(id).front();
        if (item.is_call() && call.empty())
            call = fmt::format("{} at {} ({})", item.sample, flow_time_text(item.written.time),
                               context.names.client(item.client));
        else if (item.is_row() && rows.empty())
            rows = "is in " + stream->query_name();
    }
    return call + (call.empty() || rows.empty() ? "" : " and ") + rows;
}

// The last thing that happened to the input, and the message without its subject.
std::pair<check::Moment, MessageParts>
describe_input_without_output(FlowCheckContext const& context, FlowItem const& input)
{
    if (input.is_call() || input.is_row())
        return {context.write_time(input), {describe_call_and_rows(context, input.id)}};
    std::string const verb = context.output_verb();
    if (auto const* const commit = context.programs.commits.commit_past(input).commit)
        return {commit->at,
                {"was committed " + (verb.empty() ? "without an output" : "and never " + verb),
                 fmt::format("group {} committed {} offset {} at {}{}", flow_id_text(commit->group),
                             context.names.partition(input.partition), commit->offset.value,
                             flow_time_text(commit->at.time),
                             commit->client ? " (" + context.names.client(*commit->client) + ")"
                                            : "")}};
    std::string const lacks = verb.empty() ? "has no output" : "was never " + verb;
    if (input.is_line())
        return {input.written, {lacks, "its input is " + context.origin(input)}};
    return {input.written,
            {input.was_fetched ? lacks : "was never reached",
             fmt::format("{} was readable from {} and {} when {} at {}", context.place(input),
                         flow_time_text(input.readable_at),
                         input.was_fetched ? "fetched, though not committed," : "still unfetched",
                         context.programs.were_stopped ? "the drain phase ended"
                                                       : "the last program exited",
                         flow_time_text(context.programs.drain_end))}};
}

// Names a way in which a correct program may differ from the declared flow, if one is apparent.
std::string missing_output_hint(FlowCheckContext const& context,
                                FlowCheckContext::Items const& inputs)
{
    // If 1 input in 5 is missing, suspect a filter.
    constexpr std::uint64_t filter_hint_one_in_n = 5;
    if (!inputs.front()->was_fetched)
        return "hint: no program fetched it, so check auto.offset.reset and any seek";
    std::set<std::string> letter_topics;
    for (auto const& [id, letter] : context.found_dead_letters)
        letter_topics.insert(context.names.topic(letter.partition.topic));
    for (std::string const& topic : letter_topics)
        if (context.programs.trail.last_with(
                IdSearch(inputs.front()->id), {}, [&](auto const& entry) {
                    return entry.operation == produce_operation_name(topic);
                }) != nullptr)
            return fmt::format("hint: its send to {} left no dead letter; commit an input only "
                               "after that send has succeeded",
                               flow_id_text(topic));
    // Only the consumer can have moved the input to another topic. The topics of related flows need
    // no hint.
    std::string const topic = context.programs.topic_outside_flow(
        context.flow, context.programs.commits.commit_past(*inputs.front()).commit->client);
    if (!topic.empty() && !letter_topics.contains(topic) &&
        std::ranges::none_of(context.related, [&](ItemStream const* stage) {
            return stage->endpoint().topic == topic;
        }))
        return fmt::format("hint: if inputs wait in {}, increase application.drain; if it is a "
                           "dead-letter topic, declare it as the flow's \"deadLetter\"",
                           flow_id_text(topic));
    if (inputs.size() * filter_hint_one_in_n >= context.totals.inputs)
        return "hint: if the program filters on purpose, give the flow's input a \"filter\"";
    return {};
}

// Says which instance last sent or printed the ID, and quotes its error from that time.
std::string describe_last_trace(FlowCheckContext const& context, std::string const& id)
{
    constexpr sim::Duration error_delay{5'000'000'000};
    IdTrail const& trail = context.programs.trail;
    IdTrail::Entry const* const last =
        trail.last_with(IdSearch(id), {}, [](auto const&) { return true; });
    if (last == nullptr)
        return {};
    std::string const start =
        fmt::format("the ID was last seen at {}, when {}", flow_time_text(last->time),
                    context.names.client(last->client));
    if (last->operation.empty())
        return fmt::format("{} printed `{}`", start, printable_line(last->text, 240));
    std::string const error = trail.last_error(last->client, last->time, last->time + error_delay);
    return fmt::format("{} sent `{}`{}", start, last->operation,
                       error.empty() ? "" : " and then printed `" + error + "`");
}

void report_missing_outputs(FlowCheckContext& context, FlowCheckContext::Items const& inputs)
{
    FlowItem const& first = *inputs.front();
    auto [last_seen, parts] = describe_input_without_output(context, first);
    check::Proof const output = describe_absent_output(context, first.id);
    bool const has_any_group_committed =
        context.programs.commits.commit_past(first).commit != nullptr;
    parts.title.insert(0, context.name(first) + " ");
    (parts.detail.empty() ? parts.title : parts.detail) += fmt::format(
        ", {} {}", has_any_group_committed || !first.is_record() ? "but" : "and", output.what);
    // An input that misses several outputs is counted and listed once.
    std::size_t const known = context.missing_inputs.size();
    for (FlowItem const* const input : inputs)
        context.missing_inputs.emplace(input->written.event, input->id);
    bool const is_merged =
        context.findings.verdicts.find(law("output-missing"), first.partition) != nullptr;
    std::size_t const count = is_merged ? context.missing_inputs.size() - known : inputs.size();
    check::Violation violation =
        context.violation(count == 0 ? FlowCheckContext::Items{&first} : inputs,
                          output.at.time != sim::Instant{} ? output.at : last_seen, parts);
    violation.count = count;
    if (!context.is_message_word(first))
        add_clause(violation, describe_last_trace(context, first.id));
    if (auto const letter = context.found_dead_letters.find(first.id);
        letter != context.found_dead_letters.end())
        add_clause(violation, fmt::format(R"(hint: it is in {}, which only failed inputs reach; )"
                                          R"(to accept that, set application.findDeadLetters, )"
                                          R"(or declare the flow's "deadLetter")",
                                          context.names.topic(letter->second.partition.topic)));
    else if (has_any_group_committed && output.at.time == sim::Instant{} &&
             context.mismatch_hint().empty())
        add_clause(violation, missing_output_hint(context, inputs));
    if (context.outputs_without_id != 0)
        add_clause(violation, fmt::format("outputs without an ID can explain at most {} of them",
                                          context.outputs_without_id));
    if (first.is_record() && count != 0)
        violation.missing.push_back(
            {context.name(first), first.offset,
             first.key ? std::optional{flow_id_text(*first.key)} : std::nullopt});
    context.report(law("output-missing"), std::move(violation));
}

}  // namespace

void check_missing_outputs(FlowCheckContext& context)
{
    if (context.programs.drain_end == sim::Instant::never())
        return;
    InputClassifier const classifier(context);
    std::map<InputFate, FlowCheckContext::Items> inputs;
    std::set<std::pair<InputFate, std::string_view>> listed;
    for (FlowItem const& input : context.input.items()) {
        if (!input.is_committed() || input.id.empty() ||
            context.output.first_committed(input.id) != nullptr)
            continue;
        bool const is_dead = context.dead_letter(input.id) != nullptr;
        if (InputFate const fate = is_dead ? InputFate::dead_letter : classifier.fate_of(input);
            listed.emplace(fate, input.id).second)
            inputs[fate].push_back(&input);
    }
    // An output without an ID may belong to any input. The flow is inconclusive already.
    if (inputs[InputFate::missing].size() <= context.outputs_without_id)
        inputs[InputFate::missing].clear();
    for (FlowItem const* const input : inputs[InputFate::compacted])
        context.outcomes[input->id] = check::InputOutcome::skipped;
    for (FlowItem const* const input : inputs[InputFate::missing])
        context.outcomes[input->id] = check::InputOutcome::lost;
    if (FlowCheckContext::Items const& dead = inputs[InputFate::dead_letter]; !dead.empty()) {
        FlowItem const& letter = *context.dead_letter(dead.front()->id);
        std::string const text = fmt::format(
            "inputs have a dead letter{} instead of an output",
            letter.is_record() ? " in " + context.names.topic(letter.partition.topic) : "");
        context.notice("flow-dead-letters", text.c_str(), dead);
    }
    if (context.flow.delivery == Flow::Delivery::at_most_once)
        return context.notice("flow-inputs-dropped",
                              "inputs have no output, which at-most-once allows",
                              inputs[InputFate::missing]);
    context.findings.verdicts.exercised(law("output-missing"), context.totals.inputs);
    if (!inputs[InputFate::missing].empty())
        report_missing_outputs(context, inputs[InputFate::missing]);
    context.notice("flow-inputs-late",
                   "inputs that appeared around the final shutdown need no output",
                   inputs[InputFate::late]);
    context.notice("flow-inputs-compacted", "inputs that compaction removed need no output",
                   inputs[InputFate::compacted]);
    auto const undecided = [&](InputFate fate, char const* problem, char const* remedy) {
        if (inputs[fate].empty())
            return;
        std::string const hint = context.mismatch_hint();
        context.set_inconclusive(fmt::format("{} ({}); {}{}", problem, context.list(inputs[fate]),
                                             remedy, hint.empty() ? "" : "; hint: " + hint));
    };
    undecided(InputFate::behind,
              "was still behind at the end of the drain phase, and had not stalled for 60 s",
              "increase application.drain or lower the input rate");
    undecided(InputFate::unreadable,
              "has inputs that an open transaction or slow replication kept unreadable",
              "increase application.drain");
    undecided(InputFate::deleted, "has inputs that Kafka deleted before they were processed",
              "retain the input records for longer");
}

}  // namespace odradek::kafka::serving
