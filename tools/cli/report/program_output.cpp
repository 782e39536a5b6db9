#include "tools/cli/report/program_output.h"

#include <algorithm>

#include "model/base/catalog/causes/invariant_sets.h"
#include "tools/cli/report/explanation/decoded_records.h"
#include "tools/cli/report/explanation/program_trace.h"

namespace odradek::report {

void attach_nearest_faults(RecordedRun& recorded)
{
    constexpr std::size_t max_faults = 4;
    std::map<sim::Instant, sim::Instant> end_by_start;
    for (RecordedFault const& fault : recorded.faults)
        end_by_start[fault.when.from] =
            std::max(end_by_start[fault.when.from], fault.when.to.value_or(recorded.end));
    for (RecordedFinding& finding : recorded.findings) {
        if (!kafka::is_application_invariant(finding.law))
            continue;
        cli::DecisiveTimes const times = cli::decisive_times(finding.times, recorded.settling);
        cli::NearestItems<Place> nearest(max_faults);
        for (Place place = 0; place < recorded.steps.size(); ++place) {
            RecordedStep const& step = recorded.steps[place];
            if (!step.process && end_by_start.contains(step.at))
                nearest.offer(cli::weighted_distance(times, step.at, end_by_start[step.at]), place,
                              place);
        }
        finding.steps.clear();
        for (auto const& [position, place] : nearest.by_position())
            finding.steps.push_back(place);
    }
}

RecordedOutput record_program_output(RunToRecord const& run, RecordedRun const& recorded,
                                     std::atomic<bool> const& interrupted)
{
    sim::Instant const end = std::min(recorded.settling, recorded.end);
    cli::DecisiveTimes times{sim::Instant{}, end};
    for (RecordedFault const& fault : recorded.faults)
        times.insert(fault.when.from);
    for (RecordedFinding const& finding : recorded.findings)
        times.merge(cli::decisive_times(finding.times, end));

    cli::NearestItems<RecordedOutput::Line> nearest(run.max_log_samples / 2);
    std::uint64_t printed = 0;
    kafka::Cluster cluster(run.scenario, run.seed);
    cluster.listen_to_programs([&](kafka::ProgramEvent const& event) {
        bool const is_stderr = event.kind == kafka::ProgramEvent::Kind::stderr_line;
        if (is_stderr || event.kind == kafka::ProgramEvent::Kind::stdout_line ||
            event.kind == kafka::ProgramEvent::Kind::http_call)
            nearest.offer(cli::weighted_distance(times, event.time, event.time), printed++,
                          {event.time, cluster.clients()[event.client].value, is_stderr,
                           cli::abbreviated_line(event.text)});
    });
    cli::DecodedRecords records(cluster);
    if (cli::may_have_schemas(*run.scenario))
        cluster.listen_to_facts([&](kafka::check::Fact const& observed) {
            for (cli::DecodedRecords::Line const& line : records.appended(observed.is))
                if (sim::Instant const now = cluster.now(); line.writer < cluster.clients().size())
                    nearest.offer(cli::weighted_distance(times, now, now), printed++,
                                  {now, cluster.clients()[line.writer].value, false,
                                   cli::abbreviated_line(line.text())});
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
