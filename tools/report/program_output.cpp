#include "tools/report/program_output.h"

#include <algorithm>

#include "tools/explain/program_trace.h"

namespace odradek::report {

RecordedOutput record_program_output(RunToRecord const& run, RecordedRun const& recorded,
                                     std::atomic<bool> const& interrupted)
{
    sim::Instant const end = std::min(recorded.settling, recorded.end);
    cli::DecisiveTimes times{sim::Instant{}, end};
    for (RecordedFault const& fault : recorded.faults)
        times.insert(fault.when.from);
    for (RecordedFinding const& finding : recorded.findings) {
        cli::Complaint violation;
        violation.because = finding.because;
        violation.time = finding.at;
        times.merge(cli::decisive_times(violation, end));
    }

    cli::NearestItems<RecordedOutput::Line> nearest(run.moments / 2);
    std::uint64_t printed = 0;
    kafka::Cluster cluster(run.scenario, run.seed);
    cluster.listen_to_programs([&](kafka::ProgramEvent const& event) {
        bool const is_stderr = event.kind == kafka::ProgramEvent::Kind::stderr_line;
        if (is_stderr || event.kind == kafka::ProgramEvent::Kind::stdout_line)
            nearest.offer(cli::weighted_distance(times, event.time, event.time), printed++,
                          {event.time, cluster.clients()[event.client].value, is_stderr,
                           cli::abbreviated_line(event.text)});
    });
    cli::RunRecord replay;  // The report already describes any failure of the simulator.
    cli::keep_failure(replay, [&] {
        while (!interrupted && cluster.next_event_time() <= end && cluster.step()) {
        }
    });

    RecordedOutput output;
    for (auto& [position, line] : nearest.by_position())
        output.lines.push_back(std::move(line));
    output.omitted = printed - output.lines.size();
    return output;
}

}  // namespace odradek::report
