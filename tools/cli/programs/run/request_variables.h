// Fills in ${NAME} in the request of an HTTP workload. This happens after the request has left the
// simulation, so no scenario, recording or report has the value.
#pragma once

#include <string>

#include "tools/cli/importer/application/curl_request.h"
#include "tools/cli/importer/application/dotenv.h"

namespace odradek::cli {

std::string request_variable_name(std::string name);  // In upper case.

// Escapes each value as its position requires, and corrects Content-Length. An unknown name stays.
std::string fill_request_variables(std::string const& request, importer::Environment const& values);

// The inverse: replaces each secret value with its ${NAME}.
void replace_secrets_with_variables(importer::CurlRequest& request,
                                    importer::Environment const& values);

}  // namespace odradek::cli
