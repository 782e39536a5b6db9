// Parses the response to a call of an HTTP workload.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/external/setup.h"

namespace odradek::kafka::serving {

struct HttpResponse {
    enum class State : std::uint8_t { incomplete, complete, malformed };

    State state{};
    unsigned status{0};
    std::string body{};  // Without gzip encoding and a byte order mark.
    std::vector<std::pair<std::string, std::string>> headers{};
};

// Parses all bytes received so far, and skips 1xx responses. `has_ended` means that no more follow.
HttpResponse parse_http_response(std::string_view bytes, bool is_for_head, bool has_ended,
                                 ProgramRules rules = ExternalSetup{}.program_rules);

}  // namespace odradek::kafka::serving
