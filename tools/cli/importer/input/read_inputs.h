// Detects the format of each input and passes it to its reader.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/importer/facts.h"
#include "tools/cli/importer/input/input_file.h"

namespace odradek::importer {

// "-" is stdin. Throws a UserError: 65 for an invalid or unsupported input, 74 if it is unreadable.
Facts read_inputs(std::vector<std::string> const& paths, ReadOptions const& given);

}  // namespace odradek::importer
