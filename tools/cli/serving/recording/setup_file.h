// recording.json: the format version of a recording, and its ExternalSetup.
#pragma once

#include <string>

#include "model/base/external/setup.h"

namespace odradek::cli {

// Both throw a UserError (74) on failure.
void write_setup_file(std::string const& path, kafka::ExternalSetup const& setup);
kafka::ExternalSetup read_setup_file(std::string const& path, kafka::Scenario const& scenario);

}  // namespace odradek::cli
