// Filters the --story trace by time range, and by partition, group, transactional ID or process.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster/cluster.h"
#include "sim/time.h"
#include "sim/trace/story.h"
#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

struct StoryChoice {
    std::optional<sim::Instant> from;
    std::optional<sim::Instant> to;  // Inclusive.
    std::string about;               // "orders-0", "billing", "broker-1"; empty: everything.

    // The event's trace lines that pass the filter; may be empty.
    std::string lines_of(sim::StoryEvent const& event) const;
};

// Parses --from, --to and --about. Throws a UserError if they are invalid.
StoryChoice read_story_choice(std::string const& from, std::string const& to,
                              std::string const& about, bool has_story_option);

// Throws a UserError if the runs end before `from`, or if no run has a subject named `about`.
void check_choice(StoryChoice const& choice, std::vector<Variant> const& variants,
                  std::optional<sim::Instant> until);

// Matches whole names: "orders-0" occurs in "leader:orders-0", but not in "orders-01".
bool mentions(std::string_view text, std::string_view name);
// Keeps the notes that `name` emitted or that mention it. If no note remains, the event is
// unrelated.
sim::StoryEvent part_about(sim::StoryEvent event, std::string_view name);

// The names that --about accepts so far: processes, partitions, groups and transactional IDs.
std::vector<std::string> names_so_far(kafka::Cluster const& cluster);

}  // namespace odradek::cli
