// Queries about the events and metrics of a condition.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "model/scenario/scenario.h"

namespace odradek::kafka {

// Empty for an event or a metric.
std::vector<Condition> const& condition_operands(Condition const& condition);

// The event and metric conditions, in the order of the file.
std::vector<Condition const*> condition_leaves(Condition const& condition);

// The `labels` of its metrics and the `where` of its events.
std::vector<std::pair<std::string, std::string>> condition_labels(Condition const& condition);

// A condition with all events and metrics of the property: `when` and its follow-up.
Condition whole_condition(Sometimes const& property);
// The fields of `match`, with the topic of a partition and the client of a transaction.
std::vector<std::string> match_key_fields(std::vector<std::string> match);

// Also removes the entries of `expect` that allow or require them.
void remove_properties(Expect& expect, std::function<bool(Sometimes const&)> const& is_removed);

// Whether an event or metric concerns only leaders and ISRs, so that no traffic changes it.
bool is_about_leadership(Condition const* leaf);

bool compare_metric(std::int64_t value, MetricCondition const& comparison);  // Ignores `holds`.
bool uses_metric(Condition const& condition, std::string_view prefix);

// "partition.isr{topic=orders} < 3 for 60 s and not LeaderElected"
std::string condition_text(Condition const& condition);

// "partition.isr{topic=orders}"
std::string labelled_name(std::string const& name, Labels const& labels);
std::string quantity_words(Quantity quantity);

}  // namespace odradek::kafka
