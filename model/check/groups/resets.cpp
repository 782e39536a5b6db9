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
    if (auto const* given = get_if<RecordsConsumed>(&fact.is)) {
        verdicts.exercised(law("reset-skips-nothing"));
        Progress& progress = readers_.of_client(given->client);
        progress.begun = progress.begun.value_or(now);
        std::optional<Position>& position = progress.positions[given->partition];
        if (!position || given->to.value > position->next)
            position = {given->to.value, now};
    } else if (auto const* assigned = get_if<PartitionsAssigned>(&fact.is)) {
        readers_.join(assigned->client, assigned->group);
    } else if (auto const* change = get_if<PartitionChanged>(&fact.is)) {
        std::optional<Moment>& created = created_[change->partition];
        created = created.value_or(now);
    } else if (auto const* moved = get_if<PositionMoved>(&fact.is)) {
        // A seek by the application is intentional.
        readers_.of_client(moved->client).positions[moved->partition] = {moved->to.value, now};
    } else if (auto const* committed = get_if<PositionFromCommitted>(&fact.is)) {
        auto& position = readers_.of_client(committed->client).positions[committed->partition];
        position = position.value_or(Position{});
        position->next = std::max(position->next, committed->offset.value);
    } else if (auto const* at = get_if<OffsetReset>(&fact.is)) {
        reset(fact, *at, names, verdicts);
    }
}

void ResetLaws::reset(Fact const& fact, OffsetReset const& now, Names const& names,
                      Verdicts& verdicts)
{
    auto& [begun, positions] = readers_.of_client(now.client);
    std::optional<Position> const known = positions[now.partition];
    std::optional<Moment> const created = created_[now.partition];
    bool const is_new = begun && created && created->time > begun->time;
    if (!known && !is_new)
        return;  // The initial reset.
    Position const before = known ? *known : Position{0, *created};
    verdicts.exercised(law("reset-skips-nothing"));
    positions[now.partition] = {now.to.value, {fact.time, fact.event}};
    if (now.to.value <= before.next)
        return;
    ReaderName const& reader = readers_.name_of(now.client);
    std::string const who =
        reader.group.empty() ? names.client(reader.client) : "group " + reader.group;
    std::string const where = names.partition(now.partition);
    verdicts.violated(
        law("reset-skips-nothing"),
        violation_of(
            now.partition, {fact.time, fact.event},
            static_cast<std::uint64_t>(now.to.value - before.next),
            fmt::format(
                "{} never received {} of {}: auto.offset.reset skipped ahead to offset {} ({})",
                who, offsets_text(before.next, now.to.value), where, now.to.value,
                to_string(now.reason)),
            {{before.at,
              !known ? fmt::format("{} is created", where)
                     : fmt::format("{} has read {} up to offset {}", who, where, before.next)},
             {{fact.time, fact.event},
              fmt::format("{} resumes at offset {}", names.client(now.client), now.to.value)}}));
}

}  // namespace odradek::kafka::check
