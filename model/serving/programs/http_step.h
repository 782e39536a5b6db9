// Renders the request for one step of an HTTP call (see HttpCaller), and captures values from its
// response.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "model/base/record_bytes/batch_reader.h"
#include "model/scenario/sections/services.h"
#include "model/serving/streams/http_response.h"

namespace odradek::kafka::serving {

using CapturedValues = std::map<std::string, std::string>;

struct StepRequest {
    std::string method;
    std::string path;
    RecordInFile content;  // The key is the call's {id}, and the value its body.

    void encode_path();
    std::string bytes(std::uint16_t port, ProgramRules rules) const;
};

// Escapes each captured value as its place in the request requires. A missing value is empty.
StepRequest render_step(HttpStep const& step, TextTemplate::Facts const& facts,
                        CapturedValues const& captured);
// The value at a capture location, or an empty string.
std::string read_response_value(std::string const& location, HttpResponse const& response);
// Returns the first capture location that has no value in the response, or an empty string.
std::string capture_values(HttpStep const& step, HttpResponse const& response,
                           CapturedValues& into);

}  // namespace odradek::kafka::serving
