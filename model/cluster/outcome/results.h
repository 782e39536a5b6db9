// How a run came out for its clients and partitions.
#pragma once

#include <string>
#include <vector>

#include "model/check/judges.h"
#include "model/cluster/figures/external_figures.h"
#include "model/cluster/figures/reading_figures.h"
#include "model/cluster/figures/receipts.h"
#include "model/cluster/result.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

// `reading`: null where it was not measured.
std::vector<ClientResult> client_results(Situation const& cluster, ReadingFigures const* reading);
// Appends a row for each external client.id.
void add_external_clients(ExternalFigures const& figures, Situation const& cluster,
                          std::vector<ClientResult>& results);
// The checkers' account, and as unknown the records that never left a producer's buffer. Only
// records without a callback can be such, so a larger shortfall stays visible in the total.
check::RecordAccount record_account(check::Judges const& judges,
                                    std::vector<ClientResult> const& clients);
std::vector<PartitionResult> partition_results(check::ClusterEnd const& end, Names const& names);
// Of each that reads: what of its topics was written, was deleted or compacted away meanwhile, or
// is there.
std::vector<ReceiptResult> receipt_results(Receipts const& receipts, check::Judges const& judges,
                                           check::ClusterEnd const& end, Situation const& cluster);
// The same of any cluster, for the clients that were started.
struct StartedClient {
    std::uint32_t number{0};
    Workload const* workload{nullptr};
    std::string name;  // "audit[0]"
};
std::vector<ReceiptResult> receipt_results(Receipts const& receipts, check::Judges const& judges,
                                           check::ClusterEnd const& end,
                                           std::vector<StartedClient> const& clients,
                                           MetadataImage const& image);

// The consumer group of those that read; empty: none.
std::string group_of(Workload const& workload);
std::string offset_reset_of(Workload const& workload);
// By name, those that match its pattern too.
std::vector<std::string> topics_read(Workload const& workload, MetadataImage const& image);

}  // namespace odradek::kafka
