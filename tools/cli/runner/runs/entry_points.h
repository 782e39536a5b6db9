// A checkout first builds a small base program, and builds the complete program on demand. Shared
// code calls the complete program's functions through the pointers in `entry_points`, which
// tools/cli/app defines for each program. Call the matching require function before using one.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/time.h"
#include "tools/cli/host/exit_code.h"

namespace odradek::kafka {
class Decoder;
class Diagnostics;
struct Finding;
struct Node;
struct Scenario;
}  // namespace odradek::kafka

namespace odradek::cli {

struct FoundExhibit;
struct RealVisitOptions;
struct Report;
struct ReportFile;
struct RunArguments;
struct RunRequest;
struct ScenarioArguments;
struct ShrinkArguments;
struct SweepArguments;
struct Visit;

// `run --report`.
void write_run_reports(std::vector<ReportFile> const& files, Report const& report,
                       RunArguments const& arguments, std::optional<sim::Instant> until);
// `run --client-events`. Repeats the run to its end.
std::string client_events(RunRequest const& request);
// The commands with --real.
ExitCode sweep_on_real_kafka(SweepArguments const& arguments);
ExitCode shrink_on_real_kafka(ShrinkArguments const& arguments);
ExitCode run_beside_real(RunArguments const& arguments);
std::vector<Visit> run_real_exhibits(std::vector<FoundExhibit> const& exhibits,
                                     RealVisitOptions const& options);
// " --real 4.4.0 --virtual-time", or empty if real servers cannot run the scenario.
std::string real_confirmation_options(kafka::Scenario const& scenario);
// The reason why a real run of the scenario cannot confirm the finding; empty if it can.
std::string real_confirmation_obstacle(kafka::Scenario const& scenario,
                                       kafka::Finding const& finding);

struct EntryPoints {
    decltype(&write_run_reports) run_reports;
    decltype(&client_events) run_client_events;
    decltype(&run_beside_real) real_run;
    decltype(&sweep_on_real_kafka) real_sweep;
    decltype(&shrink_on_real_kafka) real_shrink;
    decltype(&real_confirmation_options) real_confirmation;  // Null in a build without --real.
    decltype(&real_confirmation_obstacle) real_obstacle;     // Likewise.
    decltype(&run_real_exhibits) real_exhibits;
    // with_recording(): returns a scenario that replays the real clients recorded in `folder`.
    std::shared_ptr<kafka::Scenario const> (*recording)(kafka::Scenario const& scenario,
                                                        std::string const& folder,
                                                        sim::Instant settle_at);
    // This one needs no require call first.
    void (*compile_schemas)(kafka::Decoder&);
};
extern EntryPoints const entry_points;

// Stores main()'s arguments for require_complete_program(), and sets the complete program's hooks.
void initialize_program(char** argv);

// In the base program, the launcher replaces this process, builds the complete program and repeats
// the command. So call this before reading stdin or writing anything.
void require_complete_program();
// Returns whether --real is given, and if so calls require_complete_program(). Throws UserError in
// a build without --real.
bool require_real_support(ScenarioArguments const& arguments);

}  // namespace odradek::cli
