#include "model/check/groups/resets.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/controller.h"
#include "model/base/observations/groups.h"

namespace odradek::kafka::check {

void ResetLaws::see(Fact const& fact, Names const& names, Verdicts& verdicts)
{
    Moment const now{fact.time, fact.event};
    if (auto const* consumed = get_if<RecordsConsumed>(&fact.is)) {
        verdicts.exercised(law("reset-skips-nothing"));
        Progress& progress = readers_.of_client(consumed->client);
        progress.first_poll = progress.first_poll.value_or(now);
        std::optional<Position>& position = progress.positions[consumed->partition];
        if (!position || consumed->to.value > position->next)
            position = {consumed->to.value, now};
    } else if (auto const* assigned = get_if<PartitionsAssigned>(&fact.is)) {
        readers_.join(assigned->client, assigned->group);
    } else if (auto const* change = get_if<PartitionChanged>(&fact.is)) {
        std::optional<Moment>& created = created_[change->partition];
        created = created.value_or(now);
    } else if (auto const* moved = get_if<PositionMoved>(&fact.is)) {
        // A seek is intentional. One to the beginning or the end gets its offset from a reset.
        if (moved->to >= Offset{0})
            readers_.of_client(moved->client).positions[moved->partition] = {moved->to.value, now};
    } else if (auto const* committed = get_if<PositionFromCommitted>(&fact.is)) {
        auto& position = readers_.of_client(committed->client).positions[committed->partition];
        position = position.value_or(Position{});
        position->next = std::max(position->next, committed->offset.value);
    } else if (auto const* offset_reset = get_if<OffsetReset>(&fact.is)) {
        reset(fact, *offset_reset, names, verdicts);
    }
}

void ResetLaws::reset(Fact const& fact, OffsetReset const& event, Names const& names,
                      Verdicts& verdicts)
{
    auto& [first_poll, positions] = readers_.of_client(event.client);
    if (event.reason == words::ResetReason::seeks_there) {
        positions[event.partition] = {event.to.value, {fact.time, fact.event}};
        return;
    }
    std::optional<Position> const position_before = positions[event.partition];
    std::optional<Moment> const created = created_[event.partition];
    bool const is_new = first_poll && created && created->time > first_poll->time;
    if (!position_before && !is_new)
        return;  // The initial reset.
    Position const before = position_before ? *position_before : Position{0, *created};
    verdicts.exercised(law("reset-skips-nothing"));
    positions[event.partition] = {event.to.value, {fact.time, fact.event}};
    if (event.to.value <= before.next)
        return;
    ReaderName const& reader = readers_.name_of(event.client);
    std::string const reader_name =
        reader.group.empty() ? names.client(reader.client) : "group " + reader.group;
    std::string const partition_name = names.partition(event.partition);
    verdicts.violated(
        law("reset-skips-nothing"),
        violation_of(
            event.partition, {fact.time, fact.event},
            static_cast<std::uint64_t>(event.to.value - before.next),
            fmt::format(
                "{} never received {} of {}: auto.offset.reset skipped ahead to offset {} ({})",
                reader_name, offsets_text(before.next, event.to.value), partition_name,
                event.to.value, to_string(event.reason)),
            {{before.at, !position_before ? fmt::format("{} is created", partition_name)
                                          : fmt::format("{} has read {} up to offset {}",
                                                        reader_name, partition_name, before.next)},
             {{fact.time, fact.event},
              fmt::format("{} resumes at offset {}", names.client(event.client),
                          event.to.value)}}));
}

}  // namespace odradek::kafka::check
