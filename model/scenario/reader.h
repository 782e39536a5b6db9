// Reads a scenario file: text in, a Scenario per sweep variant out, or everything that is wrong
// with it. Never throws for what a user wrote. The only JSON reader of the project.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/scenario/diagnostics.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

struct ReadOptions {
    // Each "/json/pointer=value" is put into the file before it is decoded. The value is read as
    // JSON, or else as a string.
    std::vector<std::string> set;
    // Known Kafka keys that are not simulated are warnings instead of errors.
    bool lenient_config{false};
    // The exhibit of the file whose flaw is put in; its sweep is then left out, and the one variant
    // bears the exhibit's name. Empty: the file as it is.
    std::string exhibit;
    bool with_fix{false};  // Leaves the flaw of `exhibit` out, as is compared with.
    // The file was written by a run, perhaps of another release: what this one does not know is
    // left out, each with a warning.
    bool of_saved_run{false};
    // Gives the text of a file named in `extends`, or nothing. Without it, `extends` is refused.
    // The path is relative to the folder of the file that says it, already joined with it.
    std::function<std::optional<std::string>(std::string const& path)> read_file;
    // For `serve`: adds an external workload if there is none. By default the run has no time or
    // event limit.
    bool served{false};
    // For `odradek test`: adds the program workload `app` if the file declares none, or turns
    // its external workloads into programs. A file that refers to programs always gets `app`.
    bool with_programs{false};
    // The workloads will run on Kafka's own clients, which send more APIs than simulated ones.
    bool real_clients{false};
    unsigned instances{0};  // If not 0, replaces the count of every program workload.
};

struct ReadResult {
    std::vector<Scenario>
        variants;  // One per sweep variant, one without a sweep; empty if there are errors.
    std::vector<Diagnostic> diagnostics;  // Errors and warnings, by file and line.
    bool names_kafka{true};               // Without run.kafka it is `default_version`.

    bool has_errors() const;
};

ReadResult read_scenario(std::string_view text, std::string_view file_name,
                         ReadOptions const& options = {});

// The scenario as JSON with every default filled in and every range expanded. Reading it back gives
// an equal Scenario.
std::string resolved_json(Scenario const& scenario);

// The JSON schema (draft-07) of scenario files: for editors, and checked against the decoder by a
// test.
std::string scenario_schema();

}  // namespace odradek::kafka
