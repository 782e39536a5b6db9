#include "model/cluster/figures/client_errors.h"

#include <algorithm>

#include "model/base/observations/clients.h"
#include "model/base/observations/transactions.h"

namespace odradek::kafka {

void ClientErrors::observe(Observation const& observation)
{
    if (auto const* failed = get_if<RecordsFailed>(&observation);
        failed != nullptr && failed->error != Error::producer_closed)
        counts_[{failed->client, "send", to_string(failed->error), false}] +=
            static_cast<std::uint64_t>(failed->batch->record_count);
    else if (auto const* response = get_if<ProduceError>(&observation))
        ++counts_[{response->client, "attempt", to_string(response->error), false}];
    else if (auto const* error = get_if<ClientError>(&observation))
        ++counts_[{error->client, error->call, error->name, error->fatal}];
    else if (auto const* ended = get_if<TransactionEnded>(&observation);
             ended != nullptr && ended->error != Error::none)
        ++counts_[{ended->client, "transaction", to_string(ended->error), false}];
}

std::vector<ClientErrorResult> ClientErrors::results(std::vector<ClientResult> const& clients,
                                                     Names const& names) const
{
    std::map<std::tuple<std::string, std::string, std::string, bool>, std::uint64_t> sums;
    for (auto const& [key, count] : counts_)
        if (auto const& [client, call, error, fatal] = key;
            names.process_of(client) < clients.size())
            sums[{clients[names.process_of(client)].workload, call, error, fatal}] += count;
    std::vector<ClientErrorResult> all;
    for (auto const& [key, count] : sums) {
        auto const& [workload, call, error, fatal] = key;
        all.push_back({workload, call, error, fatal, count});
    }
    std::stable_sort(all.begin(), all.end(),
                     [](auto const& a, auto const& b) { return a.count > b.count; });
    return all;
}

}  // namespace odradek::kafka
