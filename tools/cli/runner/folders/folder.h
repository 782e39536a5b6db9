// The folder that one run leaves behind: DIR/<name>/<variant or ->/<seed>/ with scenario.json
// (nothing left to defaults), result.json, history.ndjson, story.txt and run.json. It alone repeats
// the run, and two runs of one build leave equal folders: no wall time, no host, no path is in it.
// A served run also has a recording, which does contain its date and addresses.
#pragma once

#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/scenario/diagnostics.h"
#include "model/scenario/scenario.h"
#include "sim/time.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::kafka::history {
class History;
}

namespace odradek::cli {

inline constexpr char const* recording_setup_file = "recording.json";
inline constexpr char const* recording_inputs_file = "inputs.bin";
inline constexpr char const* recording_state_file = "initial.state";  // Of a restored run.
inline constexpr char const* recording_schemas_file = "schemas.json";  // The same.
inline constexpr char const* program_settings_file = "programs.json";
inline constexpr char const* program_output_directory = "programs";

// Of a run on a real Kafka: what its folder has beside that of a simulated one. The files of its
// servers are below `servers/`.
struct RealOrigin {
    std::string release;               // "4.4.0"
    std::vector<std::string> servers;  // "broker-1"
    std::int64_t zero_ms{0};           // When time 0 was, since 1970.
    std::int64_t metadata_end{0};      // Of the metadata log at the end, before servers stopped.
    bool virtual_time{false};
};

// DIR/<name>/<variant or ->/<seed>; of a real run `real-4.4.0` in place of the seed, or in
// virtual time `real-4.4.0-seed-7`.
std::string run_folder_path(std::string const& out, kafka::Scenario const& scenario,
                            std::uint64_t seed, RealOrigin const* real = nullptr);

class RunFolder {
public:
    // Makes it, or empties the one of an earlier run. If that run has finished, this one is written
    // in SEED.unfinished until commit(). Throws a UserError for a folder with other contents (74),
    // or one whose scenario is an input and would change (64).
    RunFolder(std::string const& out, kafka::Scenario const& scenario, std::uint64_t seed,
              std::optional<RealOrigin> real = {});

    void add_story(std::string_view lines);
    // What goes wrong is said by finish().
    void write_history(kafka::history::History const& history);
    // Replaces the earlier finished run, unless this one was interrupted. That changes path().
    void commit(RunRecord const& record);
    // Writes the result, and commits.
    void finish(std::string const& result_json, RunRecord const& record);
    void discard() const;  // Removes the files in path().
    std::string const& path() const { return path_; }

    // Points DIR/<name>/latest to path(), for a run that is in progress.
    void mark_latest() const;
    // The same for a run that has ended. After an interrupt, it keeps a link to a finished run.
    static void point_latest(std::string const& out, kafka::Scenario const& scenario,
                             std::uint64_t seed, RealOrigin const* real = nullptr);

private:
    struct Close {
        void operator()(std::FILE* file) const { std::fclose(file); }
    };

    void write_run_json(RunRecord const* record);

    kafka::Scenario const& scenario_;
    std::uint64_t seed_;
    std::optional<RealOrigin> real_;
    std::string final_path_;
    std::string path_;
    std::unique_ptr<std::FILE, Close> story_;
    std::string history_failure_;
};

// Removes only the files of a run, also from SEED.unfinished. It keeps a run whose scenario is an
// input, and after an interrupt one that has finished.
void remove_run_folder(std::string const& path);

// What a folder says of its run.
struct SavedRun {
    std::string scenario_text;
    std::string scenario_path;
    std::uint64_t seed{0};
    bool complete{false};  // It ran to its end, and `digest` is its digest there.
    std::string digest;    // After `events` events. Empty: it was killed before it could say so.
    std::string outcome;
    std::uint64_t events{0};
    std::optional<sim::Instant> end;  // Where it was stopped, if it was.
    std::string build;
    std::optional<RealOrigin> real;
    bool served{false};
    // Its recording has all inputs before this time. Zero: unknown.
    sim::Instant recorded_until{};
};

// UserError (74) that names what is missing or cut off.
SavedRun read_run_folder(std::string const& path);
// Of the runs that `--out` has left below that folder: the one that was written last.
std::optional<std::string> newest_run(std::string const& out);
// Throws a UserError (64) if it is a real run, which cannot be repeated: `given` is its folder.
void refuse_real_run(SavedRun const& saved, std::string const& given);
// Returns the scenario, with the recording if the run was served. If the recording is incomplete,
// warns on stderr and clears the outcome in `saved`, which a replay cannot reach.
std::shared_ptr<kafka::Scenario const> scenario_to_replay(kafka::Scenario scenario, SavedRun& saved,
                                                          std::string const& folder);
// Throws a UserError (64) that explains why `change` is impossible for a served run.
[[noreturn]] void refuse_change_of_served_run(std::string_view change);
bool is_of_this_build(SavedRun const& saved);
// Who is to blame when a run does not repeat.
std::string cause_of_difference(SavedRun const& saved);
// On stderr, if another build has written the folder `given`: what follows is worked out anew from
// its scenario, by the rules of this one.
void warn_of_todays_rules(SavedRun const& saved, std::string const& given);
// What this build cannot take from the scenario of a saved run, as warnings.
std::string text_of_left_out(std::vector<kafka::Diagnostic> const& diagnostics);

}  // namespace odradek::cli
