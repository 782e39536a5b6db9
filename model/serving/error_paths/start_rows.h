// The names of the rows whose faults hit an operation while its program starts.
#pragma once

#include <string_view>

#include "model/serving/error_paths/cell.h"

namespace odradek::kafka::serving {

inline constexpr char const* start_row_suffix = " at start";

inline bool is_at_start(ErrorPathCell const& cell)
{
    return cell.operation.ends_with(start_row_suffix);
}

// A group has only one first commit. So this cell needs its own run, which selects only that cell.
inline bool is_first_commit(ErrorPathCell const& cell)
{
    return is_at_start(cell) && cell.fault == OperationFault::killed_before;
}

}  // namespace odradek::kafka::serving
