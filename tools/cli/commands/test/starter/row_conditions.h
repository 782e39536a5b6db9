// The conditions that select the rows of a flow. A consumer may only update a row that the receiver
// of the input has inserted, so the row alone does not show its work.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/commands/test/starter/probe.h"

namespace odradek::cli {

struct RowCondition {
    std::string text;  // For the user: "becomes PAID".
    std::string sql;
    DraftJson filter;  // For MongoDB.
};

// Filters and queries copy values into the scenario.
bool contains_env_secret(std::string const& value);

// The states in which the rows of `count` inputs ended, or one that reports a failure.
std::optional<RowCondition> final_row_state(ProbedStore const& table, std::size_t count,
                                            Probe const& probe);
// A state of the inputs or their records that all their rows have left.
std::optional<RowCondition>
left_row_state(ProbedStore const& table, std::vector<ItemFields> const& inputs, Probe const& probe);
// A difference from `before`, which is the same table in a probe whose consumers got no records.
std::optional<RowCondition> changed_row_value(ProbedStore const& table, ProbedStore const& before,
                                              std::size_t count);
// Excludes the rows whose state reports a failure.
std::optional<RowCondition> unfailed_row_state(ProbedStore const& table);

// If `ids` is not empty, an SQL query excludes the table's other rows, as far as it can.
DraftJson table_endpoint(ProbedStore const& table, std::string const& column,
                         FieldValues const& ids, std::optional<RowCondition> const& condition);

}  // namespace odradek::cli
