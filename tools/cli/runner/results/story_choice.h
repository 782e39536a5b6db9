// What of a story somebody wants to read: a stretch of it, and only what is about one partition,
// group, transactional id or process.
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
    std::optional<sim::Instant> to;  // With all that happens in this moment.
    std::string about;               // "orders-0", "billing", "broker-1"; empty: everything.

    // Of one event, as a story has it; empty: nothing of it was chosen.
    std::string lines_of(sim::StoryEvent const& event) const;
};

// --from, --to and --about as typed; UserError for what makes no sense.
StoryChoice read_story_choice(std::string const& from, std::string const& to,
                              std::string const& about, bool tells_story);

// UserError when the runs are over before it begins, or when none of them has anything of the name.
void check_choice(StoryChoice const& choice, std::vector<Variant> const& variants,
                  std::optional<sim::Instant> until);

// Does a text name it? "orders-0" stands in "leader:orders-0", and not in "orders-01".
bool mentions(std::string_view text, std::string_view name);
// Of an event, what is about it: what it does, and what others say of it. Notes of something else
// are gone; without any left, it is about something else.
sim::StoryEvent part_about(sim::StoryEvent event, std::string_view name);

// What can be asked for by name, as far as it is there: processes, partitions, groups and
// transactional ids.
std::vector<std::string> names_so_far(kafka::Cluster const& cluster);

}  // namespace odradek::cli
