// Hides secrets in the inputs that the simulation both records and reads: printed lines, rows, and
// responses to HTTP callers. A mask must not change the run. So a secret stays where a flow reads
// it, and a caller gets a numbered stand-in, which becomes the secret again in its later requests.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/base/external/input.h"
#include "model/scenario/scenario.h"
#include "model/serving/application/flows/line_pattern.h"
#include "model/serving/streams/http_response.h"
#include "tools/import/input/env_reader.h"

namespace odradek::cli {

class InputMasks {
public:
    struct Input {
        kafka::ExternalInput input;
        bool is_masked{false};  // Otherwise StreamSecrets must still see it.
    };

    InputMasks(kafka::Scenario const& scenario, importer::Environment request_variables);

    std::string mask_line(std::string line);
    // The inputs to submit instead. It withholds a response that may have a secret until its end.
    std::vector<Input> mask(kafka::ExternalInput input);
    // Fills in the variables and stand-ins, if the output is a caller's request.
    void restore(kafka::ExternalOutput& output);

    // The request variables by name, and the secrets by stand-in.
    importer::Environment const& caller_values() const { return caller_values_; }
    // The variables whose secrets could not be hidden.
    std::set<std::string> const& kept_variables() const { return kept_variables_; }

private:
    using Response = kafka::serving::HttpResponse;
    using Readings = std::vector<std::string>;

    struct AwaitedResponse {
        bool is_for_head{false};
        std::string bytes{};
        std::vector<Input> writes{};
    };

    // Replaces each secret in `text`, unless that changes the result of `read`.
    void mask_unless_read(std::string& text, std::function<Readings()> const& read,
                          std::function<std::string(std::string const&)> const& mask_of);
    Readings read_response(Response const& response) const;
    Response mask_response(Response response);
    std::string stand_in(std::string const& secret);

    std::vector<kafka::serving::LinePattern> line_patterns_;
    std::vector<std::string> ready_texts_;
    std::set<std::string> read_locations_;  // In responses, in the syntax of `capture`.
    importer::Environment caller_values_;
    std::map<std::string, std::string> stand_ins_;  // By secret.
    std::set<std::string> kept_variables_;
    std::map<kafka::ConnectionId, AwaitedResponse> responses_;
};

}  // namespace odradek::cli
