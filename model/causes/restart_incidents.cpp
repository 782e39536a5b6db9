#include "model/causes/restart_incidents.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "model/check/batch_words.h"
#include "model/cluster/cluster.h"

namespace odradek::kafka::explain {

void RestartIncidents::see(check::Fact const& fact)
{
    if (auto const* const sent = get_if<RecordsSent>(&fact.is)) {
        if (sent->batch->synthetic())
            senders_.emplace(check::first_record(*sent->batch),
                             cluster_.incarnation(cluster_.clients().at(sent->client)));
    } else if (auto const* const append = get_if<RecordsAppended>(&fact.is)) {
        if (append->as_leader && append->batch->synthetic())
            on_append(fact.time, *append);
    }
}

void RestartIncidents::on_append(sim::Instant time, RecordsAppended const& append)
{
    RecordBatch const& batch = *append.batch;
    auto const sender = senders_.find(check::first_record(batch));
    if (sender == senders_.end())
        return;
    std::uint32_t& latest = latest_writers_[{batch.client, append.partition}];
    latest = std::max(latest, sender->second);
    if (sender->second == latest)
        return;
    std::vector<RecordId> late;
    late.reserve(static_cast<std::size_t>(batch.record_count));
    for (std::int32_t index = 0; index < batch.record_count; ++index)
        late.push_back(batch.record(index));
    Names const& names = cluster_.names();
    evidence_.incidents.push_back(
        {.cause = named_cause("request-outlives-producer"),
         .evidence = fmt::format("{} was appended to {} at {}, after records of the instance that "
                                 "had replaced its sender",
                                 check::records_text(batch, names),
                                 names.partition(append.partition), to_string(time)),
         .time = time,
         .invariants = "key-order",
         .partition = append.partition,
         .affects = [late](CoordinatorScope const&, check::Violation const& violation) {
             return std::ranges::find_first_of(violation.records, late) != violation.records.end();
         }});
}

}  // namespace odradek::kafka::explain
