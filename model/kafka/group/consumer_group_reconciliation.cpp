#include "model/kafka/group/consumer_group_reconciliation.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "model/base/switches/hits.h"
#include "model/base/switches/rules/consumer_groups.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

// Does the member still have any of it? Who does not say what it has, may.
bool still_owns(std::optional<Partitions> const& owned, Partitions const& revoking)
{
    if (!owned)
        return true;
    return std::any_of(owned->begin(), owned->end(), [&revoking](TopicPartition partition) {
        return std::binary_search(revoking.begin(), revoking.end(), partition);
    });
}

// KIP-1251: from which epoch on it has had what it has.
void note_epochs(MemberProgress const& before, MemberProgress& now)
{
    for (Partitions const* const list : {&now.assigned, &now.revoking})
        for (TopicPartition const partition : *list) {
            bool const had =
                std::binary_search(before.assigned.begin(), before.assigned.end(), partition);
            auto const known = before.given_in.find(partition);
            now.given_in[partition] = !had                             ? now.epoch
                                      : known != before.given_in.end() ? known->second
                                                                       : before.epoch;
        }
}

// updateCurrentAssignment: in the epoch in which it is it has no more than it subscribes to.
MemberProgress with_what_is_kept(MemberProgress const& has, Reconciliation const& with)
{
    if (with.kept == nullptr || *with.kept == has.assigned)
        return has;
    MemberProgress to = has;
    to.assigned = *with.kept;
    Partitions gone;
    std::set_difference(has.assigned.begin(), has.assigned.end(), to.assigned.begin(),
                        to.assigned.end(), std::back_inserter(gone));
    Partitions revoking;
    std::set_union(has.revoking.begin(), has.revoking.end(), gone.begin(), gone.end(),
                   std::back_inserter(revoking));
    if (still_owns(with.owned, revoking)) {
        to.state = MemberState::unrevoked_partitions;
        to.revoking = std::move(revoking);
    }
    return to;
}

MemberProgress next(MemberProgress const& has, std::int32_t epoch, Reconciliation const& with)
{
    MemberProgress to;
    to.previous_epoch = has.epoch;
    std::set_intersection(has.assigned.begin(), has.assigned.end(), with.target.begin(),
                          with.target.end(), std::back_inserter(to.assigned));
    Partitions revoking;
    std::set_difference(has.assigned.begin(), has.assigned.end(), to.assigned.begin(),
                        to.assigned.end(), std::back_inserter(revoking));
    if (!revoking.empty() && still_owns(with.owned, revoking)) {
        to.epoch = epoch;
        to.state = MemberState::unrevoked_partitions;
        to.revoking = std::move(revoking);
        return to;
    }
    to.epoch = with.target_epoch;
    Partitions wanted;
    std::set_difference(with.target.begin(), with.target.end(), to.assigned.begin(),
                        to.assigned.end(), std::back_inserter(wanted));
    // What it has just given back itself is free (KAFKA-19449).
    auto const free = [&](TopicPartition partition) {
        return with.group.owner_epoch(partition) == -1 ||
               (std::binary_search(has.revoking.begin(), has.revoking.end(), partition) &&
                fixed_or_hit(with.switches[rule::taken_back_at_once], "taken-back-at-once",
                             {partition, std::string{with.group.id()}}));
    };
    for (TopicPartition const partition : wanted)
        if (with.switches[rule::released_before_assigned] && !free(partition))
            to.state = MemberState::unreleased_partitions;
        else
            to.assigned.push_back(partition);
    std::sort(to.assigned.begin(), to.assigned.end());
    return to;
}

}  // namespace

MemberProgress reconcile(MemberProgress const& has, Reconciliation const& with)
{
    if (has.state == MemberState::stable && has.epoch == with.target_epoch)
        return with_what_is_kept(has, with);
    std::int32_t epoch = has.epoch;
    if (has.state == MemberState::unrevoked_partitions) {
        if (still_owns(with.owned, has.revoking))
            return with_what_is_kept(has, with);
        epoch += with.switches[rule::epoch_stays_till_all_given] ? 0 : 1;
    }
    MemberProgress to = next(has, epoch, with);
    ENSURE(std::ranges::includes(with.target, to.assigned),
           "a member is assigned only partitions of its target");
    ENSURE(to.revoking.empty() == (to.state != MemberState::unrevoked_partitions),
           "a member's state shows whether it revokes partitions");
    if (with.switches[rule::older_commit_of_owned])
        note_epochs(has, to);
    return to;
}

}  // namespace odradek::kafka
