#include "model/cluster/figures/external_figures.h"

#include "model/base/observations/clients.h"
#include "model/check/batch_words.h"

namespace odradek::kafka {

bool ExternalFigures::observe(sim::Instant now, Observation const& observation, Names const& names)
{
    Client* client = nullptr;
    auto const select = [&](auto const* observed) {
        if (observed == nullptr || !names.is_external(observed->client))
            return false;
        client = &clients_[names.client(observed->client)];
        client->index = observed->client;
        return true;
    };
    if (auto const* sent = get_if<RecordsSent>(&observation); select(sent)) {
        if (client->pending.try_emplace(sent->batch->first_number, now).second)
            client->counts.records_sent += check::records_of(*sent->batch);
    } else if (auto const* acknowledged = get_if<RecordsAcknowledged>(&observation);
               select(acknowledged)) {
        // Count the batch for the client that sent it. That can be another program, which began the
        // transaction.
        select(acknowledged->batch.get());
        if (auto const since = client->pending.extract(acknowledged->batch->first_number)) {
            std::uint64_t const records = check::records_of(*acknowledged->batch);
            client->counts.records_acknowledged += records;
            client->latency.record(now - since.mapped(), {}, records);
        }
    } else if (auto const* failed = get_if<RecordsFailed>(&observation); select(failed)) {
        if (client->pending.erase(failed->batch->first_number) != 0)
            (failed->definite ? client->counts.records_failed : client->counts.records_unknown) +=
                check::records_of(*failed->batch);
    } else if (auto const* fetched = get_if<RecordsConsumed>(&observation); select(fetched)) {
        for (BatchRef const& batch : fetched->batches)
            client->counts.records_consumed += check::records_of(*batch);
    }
    return client != nullptr;
}

}  // namespace odradek::kafka
