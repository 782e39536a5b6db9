#include "model/base/words/share/coordinator.h"

#include <fmt/format.h>

#include "model/base/words/listed.h"
#include "model/base/words/matter.h"

namespace odradek::kafka::words {

sim::Note words_of(ShareMembershipChanges const& is, sim::Who const& /*who*/)
{
    std::string const plain = fmt::format("{} {}", is.client, is.change);
    return note_on(Matter::Kind::group, is.group,
                   fmt::format("{}; the share group is in epoch {}", plain, is.group_epoch), plain);
}

sim::Note words_of(ShareMemberAssigned const& is, sim::Who const& /*who*/)
{
    std::string const plain =
        fmt::format("{} is assigned {}", is.client,
                    is.partitions.empty() ? "no partitions" : listed(is.partitions, 6));
    return note_on(Matter::Kind::group, is.group,
                   fmt::format("{} in epoch {}", plain, is.member_epoch), plain);
}

sim::Note words_of(ShareGroupRequestFails const& is, sim::Who const& /*who*/)
{
    return note_on(Matter::Kind::group, is.group,
                   fmt::format("{} fails with {}", is.request, to_string(is.error)));
}

sim::Note words_of(ShareStateManaged const& is, sim::Who const& /*who*/)
{
    std::string const text = fmt::format("the group coordinator {} the share state of {}",
                                         is.action, listed(is.partitions, 6));
    return note_on(Matter::Kind::group, is.group, text, text);
}

sim::Note words_of(ShareStateCommitted const& is, sim::Who const& /*who*/)
{
    sim::Note note =
        note_on(Matter::Kind::group, is.group,
                fmt::format("the share coordinator has {} the state of {}{}", is.action,
                            is.partition, is.state == nullptr ? "" : ": " + text_of(*is.state)));
    note.about.push_back(subject(Matter::Kind::partition, is.partition));
    return note;
}

sim::Note words_of(ShareStateRejected const& is, sim::Who const& /*who*/)
{
    return note_on(Matter::Kind::group, is.group,
                   fmt::format("the share coordinator rejects {} for {} with {}", is.request,
                               is.partition, to_string(is.error)));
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
