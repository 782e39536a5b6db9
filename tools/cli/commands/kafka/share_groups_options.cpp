// The options of kafka-share-groups, and their valid combinations.
#include <algorithm>
#include <initializer_list>

#include <fmt/format.h>

#include "model/base/config/values.h"
#include "tools/cli/commands/kafka/consumer_groups_arguments.h"
#include "tools/cli/host/user_error.h"

namespace odradek::cli {

std::set<std::string> wanted_share_states(ConsumerGroupsArguments const& arguments)
{
    std::set<std::string> states;
    for (std::string const& list : arguments.states)
        for (std::string_view const name : kafka::split(list, ',')) {
            std::string const state = kafka::lower(name);
            if (state == "stable" || state == "empty" || state == "dead")
                states.insert(state);
            else if (!state.empty())
                throw usage_error(fmt::format("Invalid state list '{}'", list),
                                  "valid states are: Stable, Empty, Dead");
        }
    return states;
}

void check_share_arguments(ConsumerGroupsArguments const& a)
{
    auto const count_set = [](std::initializer_list<bool> flags) {
        return std::count(flags.begin(), flags.end(), true);
    };
    auto const require = [](bool condition, char const* message) {
        if (!condition)
            throw usage_error(message);
    };
    require(count_set({a.list, a.describe, a.delete_groups, a.reset_offsets, a.delete_offsets}) ==
                1,
            "kafka-share-groups needs one of --list, --describe, --delete, --reset-offsets and "
            "--delete-offsets");
    require(count_set({a.list, a.all_groups, !a.groups.empty()}) == 1,
            a.list ? "--list takes neither --group nor --all-groups"
                   : "select groups with either --group or --all-groups");
    require(count_set({a.offsets, a.members, !a.list && !a.states.empty()}) <= (a.describe ? 1 : 0),
            "--offsets, --members and --state require --describe, and are mutually exclusive");
    require(wanted_share_states(a).empty() || a.list,
            "--state with a list of states requires --list");
    auto const targets =
        count_set({a.to_earliest, a.to_latest, !a.to_datetime.empty(), !a.to_offset.empty()});
    require(
        !a.reset_offsets || targets == 1,
        "--reset-offsets needs one of --to-earliest, --to-latest, --to-datetime and --to-offset");
    require(a.reset_offsets || count_set({targets > 0, a.all_topics, a.dry_run, a.execute}) == 0,
            "--to-*, --all-topics, --dry-run and --execute require --reset-offsets");
    require(!a.dry_run || !a.execute, "--dry-run and --execute are mutually exclusive");
    if (a.reset_offsets || a.delete_offsets)
        require(a.groups.size() == 1 && a.all_topics == a.group_topics.empty(),
                "changing offsets needs one --group, and --topic (or --all-topics for a reset)");
    else
        require(a.group_topics.empty(), "--topic requires --reset-offsets or --delete-offsets");
}

void kafka_share_groups_options(Options& options, ConsumerGroupsArguments& a)
{
    options.flag("--list", a.list, "List the share groups.");
    options.flag("--describe", a.describe, "Describe the selected groups.");
    options.value("--group", a.groups, "NAME", "Select a share group. May be repeated.");
    options.flag("--all-groups", a.all_groups, "Select all share groups.");
    options.flag("--offsets", a.offsets,
                 "With --describe, show the stored start offsets and the lag (the default).");
    options.flag("--members", a.members, "With --describe, show members and assignments.");
    options.optional_value("--state", a.states, "[STATES]",
                           "With --describe, show the coordinator and state. With --list, show "
                           "each group's state, or list only groups in the given states.");
    options.flag("--verbose", a.verbose, "Also show epochs.");
    options.flag("--delete", a.delete_groups, "Simulate deleting the selected groups.");
    options.flag("--delete-offsets", a.delete_offsets,
                 "Simulate deleting a group's state for --topic.");
    options.flag("--reset-offsets", a.reset_offsets, "Simulate resetting an empty group.");
    options.value("--topic", a.group_topics, "TOPIC[:0,1]",
                  "Select a topic, and for a reset optionally its partitions.");
    options.flag("--all-topics", a.all_topics, "Reset all topics for which the group has state.");
    options.flag("--to-earliest", a.to_earliest, "Reset to the earliest offset.");
    options.flag("--to-latest", a.to_latest, "Reset to the latest offset.");
    options.value("--to-offset", a.to_offset, "N", "Reset to this offset.");
    options.value("--to-datetime", a.to_datetime, "YYYY-MM-DDTHH:mm:SS.sss",
                  "Reset to the first record at or after this time.");
    options.flag("--dry-run", a.dry_run, "Only show the new offsets (the default).");
    options.flag("--execute", a.execute, "Simulate the reset. The saved run is not modified.");
    options.value("--timeout", a.timeout, "MS", "Ignored; accepted for compatibility with Kafka.");
    add_run_folder(options, a);
}

}  // namespace odradek::cli
