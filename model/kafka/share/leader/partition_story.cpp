#include "model/kafka/share/leader/partition_story.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include <fmt/format.h>

#include "model/base/words/matter.h"

namespace odradek::kafka::share {

namespace {

std::string story_ranges(std::vector<ShareStateBatch> const& ranges)
{
    constexpr std::size_t max_listed = 6;
    std::string text;
    for (std::size_t i = 0; i < std::min(ranges.size(), max_listed); ++i) {
        ShareStateBatch const& range = ranges[i];
        text += (i == 0 ? ": " : ", ") + to_string(range.first);
        if (range.last != range.first)
            text += ".." + to_string(range.last);
        text += fmt::format(" {} (count {})", to_string(range.state), range.delivery_count);
    }
    if (ranges.size() > max_listed)
        text += fmt::format(" and {} more ranges", ranges.size() - max_listed);
    return text;
}

char const* story_template(SharePartitionChanged const& event)
{
    switch (event.change) {
    case ShareChange::loaded:
        return event.offset == no_offset
                   ? "no start offset is stored, so share.auto.offset.reset selects {start}"
                   : "loads start offset {start} in leader epoch {epoch}";
    case ShareChange::acquired:
        return "member {member} acquires records";
    case ShareChange::renewed:
        return "member {member} renews its locks";
    case ShareChange::accepted:
        return "member {member} has accepted records";
    case ShareChange::rejected:
        return "member {member} has rejected records";
    case ShareChange::gap:
        return "member {member} has reported offsets without records";
    case ShareChange::released:
        return "member {member} has released records";
    case ShareChange::session_released:
        return "has released the records of member {member}, whose share session ended";
    case ShareChange::lock_expired:
        return "the acquisition locks of member {member} expire";
    case ShareChange::aborted:
        return "skips aborted records";
    case ShareChange::log_start:
        return "moves the start offset to the log start offset, {start}";
    case ShareChange::compacted:
        return "finds that compaction has removed the batch at offset {offset}";
    case ShareChange::rolled_back:
        return "the state write for member {member} fails with {error} and is rolled back";
    case ShareChange::dead_lettered:
        return event.error == Error::none
                   ? "has written records to the dead-letter topic"
                   : "archives records although their dead-letter write failed with {error}";
    case ShareChange::writing:
        return "sends a state write for member {member}";
    case ShareChange::start_moved:
        return "moves the start offset to {start}";
    case ShareChange::session_ended:
        return "the share session of member {member} ends";
    case ShareChange::window_full:
        return "delivers no new records, because offsets {start}..{last} fill the window of "
               "{window}";
    case ShareChange::read_failed:
        return "the fetch at offset {offset} fails with {error}; the start offset is {start}";
    case ShareChange::unloaded:
        return event.error == Error::none
                   ? "unloads the state, because the group has no share session on this broker"
                   : "unloads the state after {error}";
    }
    return "";
}

}  // namespace

bool PartitionStory::is_routine() const
{
    using enum ShareChange;
    if (event.change == acquired)
        return std::all_of(event.ranges.begin(), event.ranges.end(),
                           [](ShareStateBatch const& range) { return range.delivery_count == 1; });
    return event.change == accepted || event.change == gap || event.change == writing ||
           event.change == start_moved || event.change == renewed;
}

sim::Note words_of(PartitionStory const& story, sim::Who const& /*who*/)
{
    SharePartitionChanged const& event = story.event;
    std::string const text = fmt::format(
        fmt::runtime(story_template(event)), fmt::arg("member", event.member),
        fmt::arg("start", event.start_offset.value), fmt::arg("last", event.end_offset.value - 1),
        fmt::arg("offset", event.offset.value), fmt::arg("epoch", event.leader_epoch.value),
        fmt::arg("window", event.window_limit), fmt::arg("error", to_string(event.error)));
    sim::Note note =
        note_on(Matter::Kind::partition, story.partition,
                fmt::format("share group {}: {}{}", event.group, text, story_ranges(event.ranges)));
    note.about.push_back(subject(Matter::Kind::group, event.group));
    return with_variant(event.change, std::move(note));
}

sim::Note words_of(ShareRequestRefused const& refused, sim::Who const& /*who*/)
{
    return note_on(Matter::Kind::group, refused.group,
                   fmt::format("refuses {} from member {} with {}",
                               refused.partition.empty()
                                   ? "a share request"
                                   : "the acknowledgements for " + refused.partition,
                               refused.member, to_string(refused.error)));
}

}  // namespace odradek::kafka::share
