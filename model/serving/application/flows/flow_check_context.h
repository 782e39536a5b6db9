// The data for checking one flow at the end of a run, and the formatting of its violations. A flow
// requires each input to yield an output with the same ID.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/serving/application/flows/dead_letter_finder.h"
#include "model/serving/application/flows/input_history.h"
#include "model/serving/application/flows/item_stream.h"
#include "model/serving/application/flows/program_activity.h"
#include "model/serving/observer/findings.h"

namespace odradek::kafka::serving {

struct FlowCheckContext {
    using Items = std::vector<FlowItem const*>;

    Flow const& flow;
    ItemStream const& input;
    ItemStream const& output;
    std::vector<ItemStream const*> sources;  // The distinct inputs of all flows with this output.
    ItemStream const* dead_letters;          // Or null.
    // For each flow that shares an endpoint with this one, its other endpoint.
    std::vector<ItemStream const*> related;
    ProgramActivity const& programs;
    Names const& names;
    Findings& findings;
    // The input and output of each other flow that has the same dead letters.
    std::vector<std::pair<ItemStream const*, ItemStream const*>> dead_letter_sharers{};
    // By ID, for the inputs that the checks have found to be repeated, skipped or lost.
    std::map<std::string, check::InputOutcome> outcomes{};
    // The event number of the write and the ID of each input without an output, including those of
    // the flows that were checked earlier.
    std::set<std::pair<std::uint64_t, std::string>> missing_inputs{};
    FoundDeadLetters found_dead_letters{};
    bool accepts_found_dead_letters{false};
    FlowTotals totals{};
    std::uint64_t outputs_without_id{0};  // Committed outputs and dead letters.
    std::string inconclusive_reason{};

    FlowItem const* dead_letter(std::string const& id) const;  // Declared or found; or null.
    // `pending` is the outcome of an input that has no output, no dead letter and no entry in
    // `outcomes`.
    InputHistory history(check::InputOutcome pending) const;

    // Database rows are only seen when queried, so a row uses the write time of another kind of
    // item with the same ID, if there is one.
    check::Moment write_time(FlowItem const& item) const;
    bool is_message_word(FlowItem const& item) const;  // In the place of an ID.
    std::string name(FlowItem const& item) const;      // "order 412"
    std::string place(FlowItem const& item) const;     // "orders-1 offset 137", "the line `...`"
    std::string origin(FlowItem const& item) const;    // The place, the time and the writer.
    std::string list(Items const& items) const;        // "order 412, 413, 414, 415, 416 and 3 more"
    // "billed" for the output "billed {id}". Empty if the output suggests no verb.
    std::string output_verb() const;
    // A hint that the flow is declared wrongly. Empty if an output matches an input, or if no
    // mistake is apparent.
    std::string mismatch_hint() const;

    // `parts` describes the first of the items.
    check::Violation violation(Items const& items, check::Moment at, MessageParts parts) const;
    void report(LawId invariant, check::Violation found) const;
    // Reports a notice that lists the items, unless there are none.
    void notice(char const* notice_name, char const* what, Items const& items) const;
    void set_inconclusive(std::string const& reason);  // The first reason is kept.
};

std::string flow_time_text(sim::Instant time);
std::string flow_id_text(std::string const& id);

// Extends a check::Violation or its Finding. Ignores an empty clause.
void add_clause(auto& violation, std::string const& clause)
{
    if (clause.empty())
        return;
    violation.what += "; " + clause;
    violation.parts.detail += (violation.parts.detail.empty() ? "" : "; ") + clause;
}

}  // namespace odradek::kafka::serving
