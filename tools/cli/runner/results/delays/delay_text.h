// The breakdown of record latencies as text, for every command that prints it. A delay is one
// record's latency, and each of its parts is the time spent waiting for one reason.
//
// The summary ignores a completed record's startup waits of up to 12 s.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster/delays/delay_account.h"
#include "model/cluster/result.h"
#include "tools/cli/output/screen.h"

namespace odradek::cli {

// "6.3 ms", "430 ms", "8.2 s".
std::string rounded_duration(std::int64_t ns);
// "the batch waited to be sent (linger.ms=5)"
std::string reason_text(kafka::delays::Reason const& reason);
// The delay must have a part.
kafka::DelayPart const& largest_part(kafka::RecordDelay const& delay);

// Points into a result.
struct ChosenDelay {
    kafka::WorkloadDelays const* workload{nullptr};
    kafka::RecordDelay const* delay{nullptr};
};

// The reasons of the main parts of some delays. It points into their result.
class ShownReasons {
public:
    void add(ChosenDelay const& shown);
    bool contains(kafka::delays::Reason const& reason) const;

private:
    std::map<std::string_view, std::vector<kafka::delays::Reason const*>> by_key_;
};

// The delays of at least a second that an ordinary start does not explain, longest first. A delay
// is left out if a longer one has already shown its main reason.
std::vector<ChosenDelay>
notable_delays(kafka::RunResult const& result,
               std::function<bool(kafka::WorkloadDelays const&)> const& is_selected = {});
// Identifies the workload's entry in a summary.
std::string delay_key(kafka::WorkloadDelays const& workload);
// The reasons that the summary already shows, as parts of the longest notable delay.
ShownReasons reasons_in_summary(kafka::RunResult const& result);
// The first of notable_delays(), or else the longest delay. Both pointers are null without a delay.
ChosenDelay featured_delay(kafka::RunResult const& result);

// "Group billing processed records up to 43.0 s late"
std::string delay_clause(ChosenDelay const& chosen);
// The same with its largest part, as a sentence.
std::string delay_sentence(ChosenDelay const& chosen);
// The clause, and a line for each of the largest parts.
std::string delay_lines(ChosenDelay const& chosen, std::string const& prefix,
                        std::size_t max_parts);

// The notable delays, and then the waits that slow down most records. Empty for a healthy run.
// It leaves out the workloads that `is_omitted` selects.
std::vector<ScreenEntry>
delay_entries(kafka::RunResult const& result, std::string const& prefix,
              std::function<bool(kafka::WorkloadDelays const&)> const& is_omitted = {});
// The longest delay of every workload.
std::string all_delays_text(kafka::RunResult const& result);

}  // namespace odradek::cli
