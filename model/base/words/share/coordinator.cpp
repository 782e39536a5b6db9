#include "model/base/words/share/coordinator.h"

#include <fmt/format.h>

#include "model/base/words/listed.h"
#include "model/base/words/matter.h"

namespace odradek::kafka::words {

sim::Note words_of(ShareMembershipChanges const& event, sim::Who const& /*node_names*/)
{
    std::string const plain = fmt::format("{} {}", event.client, event.change);
    return note_on(Matter::Kind::group, event.group,
                   fmt::format("{}; the share group is in epoch {}", plain, event.group_epoch),
                   plain);
}

sim::Note words_of(ShareMemberAssigned const& event, sim::Who const& /*node_names*/)
{
    std::string const plain =
        fmt::format("{} is assigned {}", event.client,
                    event.partitions.empty() ? "no partitions" : listed(event.partitions, 6));
    return note_on(Matter::Kind::group, event.group,
                   fmt::format("{} in epoch {}", plain, event.member_epoch), plain);
}

sim::Note words_of(ShareGroupRequestFails const& event, sim::Who const& /*node_names*/)
{
    return note_on(Matter::Kind::group, event.group,
                   fmt::format("{} fails with {}", event.request, to_string(event.error)));
}

sim::Note words_of(ShareStateManaged const& event, sim::Who const& /*node_names*/)
{
    std::string const text = fmt::format("the group coordinator {} the share state of {}",
                                         event.action, listed(event.partitions, 6));
    return note_on(Matter::Kind::group, event.group, text, text);
}

sim::Note words_of(ShareStateCommitted const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = note_on(
        Matter::Kind::group, event.group,
        fmt::format("the share coordinator has {} the state of {}{}", event.action, event.partition,
                    event.state == nullptr ? "" : ": " + text_of(*event.state)));
    note.about.push_back(subject(Matter::Kind::partition, event.partition));
    return note;
}

sim::Note words_of(ShareStateRejected const& event, sim::Who const& /*node_names*/)
{
    return note_on(Matter::Kind::group, event.group,
                   fmt::format("the share coordinator rejects {} for {} with {}", event.request,
                               event.partition, to_string(event.error)));
}

std::string text_of(ShareState const& state)
{
    std::vector<std::string> parts{fmt::format("start offset {}, state epoch {}, leader epoch {}",
                                               state.start.value, state.state_epoch,
                                               state.leader_epoch.value)};
    for (ShareStateBatch const& batch : state.batches)
        parts.push_back(fmt::format("{}-{} {} (delivery count {})", batch.first.value,
                                    batch.last.value, to_string(batch.state),
                                    batch.delivery_count));
    return listed(parts, 7, ", ");
}

}  // namespace odradek::kafka::words
