// Fills in ${NAME} and the stand-ins for secrets in the request of an HTTP workload. This happens
// after the request has left the simulation, so no scenario, recording or report has the value.
#pragma once

#include <string>
#include <string_view>

#include "tools/import/input/env_reader.h"

namespace odradek::cli {

// Begins the names of the variables for credentials that the starter took from a curl command.
inline constexpr std::string_view credential_prefix = "ODRADEK_CURL_";

std::string request_variable_name(std::string name);  // In upper case.

// "********7*", which needs no escape in a URL, a header or JSON.
std::string secret_stand_in(std::size_t number);

// An unknown name stays.
std::string fill_text_variables(std::string_view text, importer::Environment const& values);

// Escapes each value as its position requires, corrects the body's length, and encodes
// `Basic USER:PASSWORD`.
std::string fill_request_variables(std::string const& request, importer::Environment const& values);

bool is_json_body(std::string_view body);  // By its first character.

}  // namespace odradek::cli
