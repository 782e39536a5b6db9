// Replaces the secrets in the example's requests with ${NAME}, so that the scenario has none.
#pragma once

#include <map>
#include <string>

#include "tools/import/application/curl_request.h"
#include "tools/import/input/env_reader.h"

namespace odradek::cli {

// A secret that is in no variable yet gets a new one in `variables`. Returns a description of each
// new variable, by its name.
std::map<std::string, std::string> move_secrets_to_variables(importer::CurlRequest& request,
                                                             importer::Environment& variables);

}  // namespace odradek::cli
