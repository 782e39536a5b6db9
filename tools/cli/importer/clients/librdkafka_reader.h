// Translates the configuration of a librdkafka client into that of the simulated Java client.
#pragma once

#include "tools/cli/importer/clients/client_settings.h"

namespace odradek::importer::clients {

// Adds the settings that apply to the role of `client`, and librdkafka's defaults.
void read_librdkafka(Settings const& settings, VariableLookup const& lookup, ClientFacts& client,
                     Facts& facts);

}  // namespace odradek::importer::clients
