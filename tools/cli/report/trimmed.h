// A run as a page can take it: of a cluster with very many partitions those to which most happened,
// of a group whose partitions change hands very often not every change.
#pragma once

#include <cstddef>

#include "tools/cli/report/recorded_run.h"

namespace odradek::report {

// What points at a partition that is left out goes with it. The summary says so.
void keep_partitions(RecordedRun& run, std::size_t most);

// Of owners of partitions, which are told whole at each change, so many altogether.
void thin_out_owners(RecordedGroup& group, std::size_t most);

}  // namespace odradek::report
