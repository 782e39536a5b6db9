// Derives the cells of the table from the operations that the programs have shown.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "model/serving/error_paths/operation_faults.h"

namespace odradek::kafka::serving {

// The inputs that are sent at a time to make an operation occur. Our choice: more than one, so that
// later inputs can move a commit past a failed one, but few, because a program may spend all its
// retries on each. OperationNames::learn_paths() needs three values to recognize an ID in a path.
inline constexpr std::uint64_t inputs_per_fault = 3;

// How many rows an operation gets: one for each of its occurrences for an input, or none.
using RowCounter = std::function<std::uint64_t(OperationKey const&, OperationFaults::Usage const&)>;

// By program, and in the order of the operations' first use.
std::vector<ErrorPathCell> plan_cells(OperationFaults const& faults, bool has_failover,
                                      RowCounter const& occurrences);

OperationKey key_of(ErrorPathCell const& cell);

bool commits_input(ProgramOperation const& operation);  // With offsets, or in a transaction.

// Whether the fault can be injected again, to reach an operation of its error handling.
bool can_be_repeated(OperationFault fault);

}  // namespace odradek::kafka::serving
