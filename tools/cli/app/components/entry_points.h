// Calls into optional components from outside of them. Each pointer is null in a program without
// its component, so call require_component() first.
#pragma once

#include <optional>
#include <vector>

#include "sim/time.h"
#include "tools/cli/host/exit_code.h"
#include "tools/cli/programs/program_choice.h"
#include "tools/cli/serving/recording/recording.h"

namespace odradek::cli {

struct FoundExhibit;
struct RealVisitOptions;
struct Report;
struct ReportFile;
struct RunArguments;
struct Visit;

// Component::analysis: `run --report`.
void write_run_reports(std::vector<ReportFile> const& files, Report const& report,
                       RunArguments const& arguments, std::optional<sim::Instant> until);
// Component::real: `run --real` and `museum run --real`.
ExitCode run_beside_real(RunArguments const& arguments);
std::vector<Visit> run_real_exhibits(std::vector<FoundExhibit> const& exhibits,
                                     RealVisitOptions const& options);

struct EntryPoints {
    decltype(&write_run_reports) run_reports;
    decltype(&run_beside_real) real_run;
    decltype(&run_real_exhibits) real_exhibits;
    decltype(&with_recording) recording;  // Component::serve
    // Component::test
    decltype(&cli::choose_programs) choose_programs;
    decltype(&cli::run_programs) run_programs;
    decltype(&cli::save_programs) save_programs;
    decltype(&cli::test_command) test_command;
};
extern EntryPoints const entry_points;

}  // namespace odradek::cli
