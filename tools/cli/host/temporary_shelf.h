// Where this program keeps what long runs put away (sim/containers/shelf.h): the first megabytes in
// memory, the rest in temporary files that have no name and are gone with the process, however it
// ends. Where no such file can be written, all stays in memory.
#pragma once

#include <string>

#include "sim/containers/ref.h"
#include "sim/containers/shelf.h"

namespace odradek::cli {

// For sim::Shelving::put. Reading them back throws UserError if the file cannot be read.
sim::Ref<sim::ShelvedBytes> put_on_temporary_shelf(std::string const& bytes);

}  // namespace odradek::cli
