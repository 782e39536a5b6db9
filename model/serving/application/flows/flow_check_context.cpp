#include "model/serving/application/flows/flow_check_context.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/serving/formats/program_text.h"

namespace odradek::kafka::serving {

constexpr char const* missing_id_text = "(no ID)";

std::string flow_time_text(sim::Instant time) { return check::to_ms(time - sim::Instant{}); }
std::string flow_id_text(std::string const& id) { return printable_line(id, 64); }

FlowItem const* FlowCheckContext::dead_letter(std::string const& id) const
{
    if (accepts_found_dead_letters && found_dead_letters.contains(id))
        return &found_dead_letters.at(id);
    return dead_letters != nullptr ? dead_letters->first_committed(id) : nullptr;
}

InputHistory FlowCheckContext::history(check::InputOutcome pending) const
{
    using check::InputOutcome;
    InputHistory found{check::Account::Kind::flow, flow.name};
    for (FlowItem const& item : input.items()) {
        if (!item.is_committed() || item.id.empty())
            continue;
        FlowItem const* result = output.first_committed(item.id);
        InputOutcome outcome = InputOutcome::done;
        if (result == nullptr) {
            result = dead_letter(item.id);
            outcome = result != nullptr ? InputOutcome::dead_lettered : pending;
        }
        if (input.first_committed(item.id) != &item)
            outcome = InputOutcome::skipped;  // An ID needs only one output.
        else if (auto const checked = outcomes.find(item.id); checked != outcomes.end())
            outcome = checked->second;
        found.inputs.push_back(
            {.outcome = outcome,
             .is_evidence = outcome == InputOutcome::lost
                                ? flow.delivery == Flow::Delivery::at_most_once
                                : result != nullptr && outcome != InputOutcome::skipped,
             .begin = item.written.time,
             .end = result != nullptr ? std::max(item.written.time, result->written.time)
                                      : programs.drain_end,
             .route = item.is_record() ? names.partition(item.partition)
                      : item.is_call() ? names.client(item.client)
                                       : "",
             .sender = item.is_record() ? item.client : 0,
             .key = item.key});
    }
    // A failed call requires no output, but counts as an input if it has too many.
    for (auto const& [id, outcome] : outcomes)
        if (input.first_committed(id) == nullptr)
            found.inputs.push_back({.outcome = outcome, .is_evidence = false});
    return found;
}

check::Moment FlowCheckContext::write_time(FlowItem const& item) const
{
    std::vector<ItemStream const*> streams{&input, &output};
    streams.insert(streams.end(), related.begin(), related.end());
    for (ItemStream const* const stream : streams)
        if (item.is_row() && !stream->is_query() && stream->by_id().contains(item.id))
            return stream->with_id(item.id).front()->written;
    return item.written;
}

// A program may respond with 2xx and an error message, one of whose words then stands for the ID.
bool FlowCheckContext::is_message_word(FlowItem const& item) const
{
    auto const has_digit = [](std::string const& id) {
        return id.find_first_of("0123456789") != std::string::npos;
    };
    return item.is_call() && flow.input.id.starts_with("response:value") && !has_digit(item.id) &&
           !output.by_id().empty() && std::ranges::all_of(output.by_id(), [&](auto const& one) {
               return has_digit(one.first);
           });
}

std::string FlowCheckContext::name(FlowItem const& item) const
{
    return flow_id_text(flow.name) + " " +
           (is_message_word(item) ? missing_id_text : flow_id_text(item.id));
}

std::string FlowCheckContext::place(FlowItem const& item) const
{
    if (item.is_row())
        return "a row";
    if (item.is_call())
        return "an HTTP call";
    return item.is_line()
               ? fmt::format("the line `{}`", item.sample)
               : fmt::format("{} offset {}", names.partition(item.partition), item.offset.value);
}

std::string FlowCheckContext::origin(FlowItem const& item) const
{
    if (item.is_row())
        return place(item);
    return fmt::format("{} at {} ({})", place(item), flow_time_text(item.written.time),
                       names.client(item.client));
}

std::string FlowCheckContext::list(Items const& items) const
{
    constexpr std::size_t shown = 5;
    std::string text = name(*items.front());
    std::set<std::string_view> ids{items.front()->id};
    for (FlowItem const* const item : items)
        if (ids.insert(item->id).second && ids.size() <= shown)
            text += ", " + (is_message_word(*item) ? missing_id_text : flow_id_text(item->id));
    return ids.size() <= shown ? text : fmt::format("{} and {} more", text, ids.size() - shown);
}

std::string FlowCheckContext::output_verb() const
{
    std::string const& line = flow.output.line;
    std::string const word = line.substr(0, line.find_first_not_of("abcdefghijklmnopqrstuvwxyz"));
    return word.ends_with("ed") && line.starts_with(word + " {id}") ? word : "";
}

std::string FlowCheckContext::mismatch_hint() const
{
    if (output.by_id().empty())
        return output.why_empty();
    if (input.by_id().empty())
        return input.why_empty();
    for (auto const& [id, indexes] : output.by_id())
        if (input.by_id().contains(id))
            return {};
    return fmt::format("no ID occurs at both ends of the flow; input IDs look like `{}`, and "
                       "output IDs like `{}`",
                       flow_id_text(input.by_id().begin()->first),
                       flow_id_text(output.by_id().begin()->first));
}

check::Violation FlowCheckContext::violation(Items const& items, check::Moment at,
                                             MessageParts parts) const
{
    FlowItem const& first = *items.front();
    check::Violation found =
        check::violation_of(first.partition, at, items.size(),
                            parts.title + (parts.detail.empty() ? "" : ": ") + parts.detail);
    found.parts = std::move(parts);
    found.item_id = first.id;
    if (items.size() > 1)
        add_clause(found, fmt::format("{} IDs are affected: {}", items.size(), list(items)));
    if (!first.decoded.empty())
        add_clause(found, fmt::format("{} has {}", place(first), first.decoded));
    if (std::string const hint = mismatch_hint(); !hint.empty())
        add_clause(found, "hint: " + hint);
    return found;
}

// Verdicts keeps one violation per invariant and partition, which must name every failed flow.
void FlowCheckContext::report(LawId invariant, check::Violation found) const
{
    found.signature = flow.name;
    if (check::Violation* const earlier = findings.verdicts.find(invariant, found.partition)) {
        bool const is_listed = found.item_id == earlier->item_id;
        earlier->what += "; in another flow, " + found.what;
        // With a count of 0, the same inputs miss a later output.
        if (found.count != 0 && !is_listed && found.parts.title != earlier->parts.title)
            earlier->parts.quoted_lines.push_back("also " + found.parts.title);
        earlier->missing.insert(earlier->missing.end(), found.missing.begin(), found.missing.end());
    }
    findings.verdicts.violated(invariant, std::move(found));
}

void FlowCheckContext::notice(char const* notice_name, char const* what, Items const& items) const
{
    if (!items.empty())
        findings.notice(notice_name, flow_id_text(flow.name),
                        fmt::format("{}: {}", what, list(items)));
}

void FlowCheckContext::set_inconclusive(std::string const& reason)
{
    if (inconclusive_reason.empty())
        inconclusive_reason = fmt::format("the flow \"{}\" {}", flow_id_text(flow.name), reason);
}

}  // namespace odradek::kafka::serving
