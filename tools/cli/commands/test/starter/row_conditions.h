// Derives the conditions under which a table's row counts as a flow's output (see flow_proposal.h).
// A consumer may only update a row that another program inserted, so the row's existence does not
// show the consumer's work.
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

// True if the value must stay out of filters and queries, which are saved in the scenario.
bool contains_env_secret(std::string const& value);

// Requires a state in which the rows of `count` inputs ended, or a state that reports a failure.
std::optional<RowCondition> final_row_state(ProbedStore const& table, std::size_t count,
                                            Probe const& probe);
// Requires a row to leave an unfinished state that the inputs or their records have.
std::optional<RowCondition>
left_row_state(ProbedStore const& table, std::vector<ItemFields> const& inputs, Probe const& probe);
// Requires a change from `before`, the same table in a probe whose consumers got no records.
std::optional<RowCondition> changed_row_value(ProbedStore const& table, ProbedStore const& before,
                                              std::size_t count);
// Excludes the rows whose state reports a failure.
std::optional<RowCondition> unfailed_row_state(ProbedStore const& table);

// A flow's input or output in a table. If `ids` is not empty, an SQL query excludes the table's
// other rows, as far as it can.
DraftJson table_endpoint(ProbedStore const& table, std::string const& column,
                         FieldValues const& ids, std::optional<RowCondition> const& condition);

}  // namespace odradek::cli
