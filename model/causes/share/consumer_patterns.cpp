// The patterns of share groups that arise in the consumer.
#include <fmt/format.h>

#include "model/causes/share/detector.h"

namespace odradek::kafka::explain {

void ShareDetector::on_consumer(ShareConsumerEvent const& event)
{
    using Kind = ShareConsumerEvent::Kind;
    Consumer& consumer = consumers_[event.client];
    if (event.kind == Kind::started)
        consumer = {event.group, now_, {}, {}, {}};
    else if (event.kind == Kind::delivered)
        consumer.sources[event.partition] = partitions_[{event.group, event.partition}].last_source;
    else if (event.kind == Kind::acknowledged)
        consumer.pending[{event.partition, event.first}] = consumer.sources[event.partition];
    else if (event.kind == Kind::completed)
        consumer.pending.erase({event.partition, event.first});
}

void ShareDetector::on_fatal_error(ClientError const& error)
{
    if (error.name == to_string(Error::group_id_not_found))
        consumers_[error.client].lost_group = now_;
}

void ShareDetector::explain_lost_group(std::uint32_t client, Consumer const& consumer)
{
    if (!consumer.lost_group || consumer.group.empty())
        return;
    Incident failure{.cause = named_cause("missing-group-is-fatal"),
                     .evidence =
                         fmt::format("{} failed with GROUP_ID_NOT_FOUND at {}",
                                     names_.client(client), to_string(*consumer.lost_group)),
                     .time = *consumer.lost_group,
                     .invariants = "share-group-drains",
                     .group = consumer.group};
    evidence_.blame_setting("__consumer_offsets", failure);
    evidence_.incidents.push_back(std::move(failure));
}

void ShareDetector::explain_pending(std::uint32_t client, Consumer const& consumer)
{
    for (auto const& [range, broker] : consumer.pending) {
        if (unfenced_at_[broker] <= consumer.metadata_at)
            continue;
        Incident& added =
            add({consumer.group, range.first}, "share-acknowledgement-awaits-broker",
                "share-acknowledgement-completes",
                fmt::format("the metadata of {} was older than the return of broker-{}",
                            names_.client(client), broker.value));
        added.until = sim::Instant::never();
        added.suspects = "share-unsent-acknowledgements-fail";
    }
}

}  // namespace odradek::kafka::explain
