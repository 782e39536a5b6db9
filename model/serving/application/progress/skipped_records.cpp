#include "model/serving/application/progress/skipped_records.h"

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "sim/trace/one_line.h"

namespace odradek::kafka::serving {

static void report_skipped_records(std::string const& group, TopicPartition partition,
                                   ConsumingGroup::Skip const& skip, Names const& names,
                                   Findings& findings)
{
    std::string range;
    skip.offsets.for_each(0, INT64_MAX, [&](std::int64_t begin, std::int64_t end) {
        if (range.empty())
            range = check::offsets_text(begin, end);
    });
    if (range.empty())
        return;
    if (skip.precedes_start)
        return findings.notice(
            "started-at-latest", group,
            fmt::format("group {} had no committed offset and started after {} {}; set "
                        "auto.offset.reset=earliest to read earlier records",
                        group, names.partition(partition), range));
    findings.verdicts.violated(
        law("commit-past-unfetched"),
        concerning(
            {.group = group},
            check::violation_of(
                partition, {skip.time, 0},
                static_cast<std::uint64_t>(skip.offsets.count(0, INT64_MAX)),
                fmt::format("group {}: {} committed offset {} for {} at {}, but no instance ever "
                            "fetched {}",
                            group, names.client(skip.client), skip.committed.value,
                            names.partition(partition), to_string(skip.time), range))));
}

void check_skipped_records(Consumption const& consumption, Names const& names, Findings& findings)
{
    for (auto const& [name, group] : consumption.groups()) {
        if (group.has_simulated_members)
            continue;
        for (auto const& [partition, state] : group.partitions) {
            findings.verdicts.exercised(law("commit-past-unfetched"),
                                        static_cast<std::uint64_t>(state.advanced_records));
            for (ConsumingGroup::Skip skip : state.skips) {
                skip.offsets = consumption.never_sent(group, partition, std::move(skip.offsets));
                report_skipped_records(sim::one_line(name), partition, skip, names, findings);
            }
        }
    }
}

}  // namespace odradek::kafka::serving
