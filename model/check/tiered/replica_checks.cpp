// Compares a replica's state with the true contents of the tiers.
#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/protocol/list_of_brokers.h"
#include "model/check/tiered/tier_checker.h"

namespace odradek::kafka::tiered {

void TierChecker::check_in_sync_replica(BrokerId broker)
{
    auto const replica = lookup(broker, id);
    if (!replica || !tiers.ever_tiered || tiers.deleted)
        return;
    check_durability(broker, {Offset{0}, replica->log.end()});
    check_remote_offset(*replica, {Offset{0}, replica->log.end()});
    check_epochs(*replica);
}

void TierChecker::check_durability(BrokerId broker, OffsetSpan span, check::Proof const& step)
{
    auto const replica = lookup(broker, id);
    if (!replica || tiers.deleted || !contains(tiers.isr, broker))
        return;
    exercised(law("tiered-durability"));
    span = {std::max({span.from, tiers.released, replica->log.start()}),
            std::min(span.to, first_on_disk(replica->log))};
    for (OffsetSpan const gap : tiers.remote_gaps(broker, span)) {
        std::int64_t const added =
            gap.to - gap.from - tiers.missing.add(gap.from.value, gap.to.value);
        if (added == 0)
            continue;
        std::vector<check::Proof> proofs = trace(broker, gap.from);
        if (!step.what.empty())
            proofs.push_back(step);
        record_loss(gap, proofs);
        report(law("tiered-durability"),
               fmt::format("in-sync replica broker-{} has {} neither on its disk nor in remote "
                           "storage, although its log start offset is {}",
                           broker.value, span_text(gap), replica->log.start().value),
               proofs, added);
    }
}

void TierChecker::check_remote_offset(ReplicaView const& replica, OffsetSpan span)
{
    Log const& log = replica.log;
    if (tiers.deleted || tiers.disabled || !replica.uploads() ||
        !contains(tiers.isr, replica.broker))
        return;
    exercised(law("remote-offset-covered"));
    if (log.local_start() < first_on_disk(log) || log.local_start() > log.end())
        report(law("remote-offset-covered"),
               fmt::format("broker-{} has local log start offset {}, but its segments start at "
                           "offset {} and end at {}",
                           replica.broker.value, log.local_start().value, first_on_disk(log).value,
                           log.end().value));
    std::vector<OffsetSpan> const gaps =
        tiers.remote_gaps(replica.broker, {std::max({span.from, tiers.released, log.start()}),
                                           std::min({span.to, log.highest_remote_offset() + 1,
                                                     tiers.history(replica.broker).end()})});
    if (!gaps.empty())
        report(law("remote-offset-covered"),
               fmt::format("broker-{} counts all offsets up to {} as uploaded, but remote storage "
                           "lacks its records at {}",
                           replica.broker.value, log.highest_remote_offset().value,
                           span_text(gaps.front())),
               trace(replica.broker, gaps.front().from));
}

void TierChecker::check_epochs(ReplicaView const& replica)
{
    Log const& log = replica.log;
    EpochHistory const& history = tiers.history(replica.broker);
    Offset const end = std::min(first_on_disk(log), history.end());
    for (Offset offset = std::max(tiers.released, log.start()); offset < end;
         offset = history.end_of_epoch_at(offset)) {
        exercised(law("tiered-replica-state"));
        Epoch const known = log.epochs().epoch_at(offset);
        Epoch const actual = history.epoch_at(offset);
        if (known != actual && actual != no_epoch)
            return report(
                law("tiered-replica-state"),
                fmt::format("offset {} was written in leader epoch {}, but the epoch cache of "
                            "in-sync replica broker-{} has {} for it",
                            offset.value, actual.value, replica.broker.value,
                            known == no_epoch ? "no entry" : fmt::format("epoch {}", known.value)),
                trace(replica.broker, offset));
    }
}

void TierChecker::check_producers(ReplicaView const& replica, ReplicaView const& leader)
{
    for (ProducerEntry const& producer : leader.log.producers().producers()) {
        BatchMetadata const* const last = producer.last();
        if (last == nullptr || last->last_offset < tiers.highest_released ||
            last->last_offset >= first_on_disk(replica.log) ||
            replica.wall - producer.last_timestamp >= replica.config.producer_id_expiration)
            continue;
        exercised(law("tiered-replica-state"));
        if (replica.log.producers().find(producer.producer_id) == nullptr)
            return report(law("tiered-replica-state"),
                          fmt::format("broker-{} joined the ISR without the state of producer {}, "
                                      "whose last record is at offset {} in remote storage",
                                      replica.broker.value, producer.producer_id.value,
                                      last->last_offset.value),
                          trace(replica.broker, last->last_offset));
    }
}

}  // namespace odradek::kafka::tiered
