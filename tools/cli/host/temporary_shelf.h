// The spill store for long runs (sim/containers/shelf.h). The first few megabytes stay in memory.
// The rest goes to unlinked temporary files, which disappear however the process ends. If no such
// file can be written, everything stays in memory.
#pragma once

#include <string>

#include "sim/containers/ref.h"
#include "sim/containers/shelf.h"

namespace odradek::cli {

// Implements sim::Shelving::put. Reading the bytes back throws UserError on an I/O error.
sim::Ref<sim::ShelvedBytes> put_on_temporary_shelf(std::string const& bytes);

}  // namespace odradek::cli
