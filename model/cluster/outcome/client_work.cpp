// Finds the simulated clients that have not recovered or finished yet.
#include <algorithm>

#include "model/cluster/outcome/consumer_status.h"
#include "model/cluster/outcome/pending_work.h"
#include "model/cluster/outcome/traffic.h"
#include "model/cluster/process.h"
#include "model/scenario/named_subject.h"

namespace odradek::kafka {

static Producer const* open_producer(Roster::Client const& client, Situation const& cluster)
{
    Producer const* const producer = cluster.engine.process(client.node).as<Producer>();
    return producer != nullptr && cluster.engine.running(client.node) && !producer->finished()
               ? producer
               : nullptr;
}

static bool is_active_producer(Roster::Client const& client, Situation const& cluster)
{
    return sends_after(cluster.workload(client), cluster.now()) &&
           open_producer(client, cluster) != nullptr;
}

// A client cannot finish its work while records keep reaching it.
static bool is_fed(Workload const& workload, Situation const& cluster)
{
    return std::ranges::any_of(cluster.roster.plans(), [&](Roster::Client const& client) {
        return is_active_producer(client, cluster) &&
               feeds(cluster.workload(client), workload, cluster.scenario);
    });
}

static bool is_consumer_fed(std::string const& name, Situation const& cluster)
{
    NamedSubject const subject = subject_of_owner(name, cluster.scenario);
    return std::ranges::any_of(cluster.scenario.workloads, [&](Workload const& workload) {
        return belongs_to_subject(workload, subject) && is_fed(workload, cluster);
    });
}

static void add_producer_work(Situation const& cluster, std::vector<PendingWork>& work)
{
    for (Roster::Client const& client : cluster.roster.plans()) {
        Producer const* const producer = open_producer(client, cluster);
        if (producer == nullptr)
            continue;
        ProducerStatistics const& counts = producer->statistics();
        if (counts.records_without_callback() == counts.records_abandoned &&
            !producer->in_transaction() && !producer->busy())
            continue;
        if (is_fed(cluster.workload(client), cluster))
            continue;
        ProducerConfig const& config = producer->config();
        std::string const text = producer->name() + " has unfinished sends";
        work.push_back({PendingWork::Kind::backlog, text, text,
                        std::min(config.max_block, open_ended_duration) + config.delivery_timeout +
                            config.request_timeout,
                        static_cast<std::int64_t>(counts.records_acknowledged)});
    }
}

bool has_active_producer(Situation const& cluster)
{
    return std::ranges::any_of(cluster.roster.plans(), [&](Roster::Client const& client) {
        return is_active_producer(client, cluster);
    });
}

void add_client_work(Situation const& cluster, std::vector<PendingWork>& work)
{
    using Kind = PendingWork::Kind;
    bool const has_traffic = has_active_producer(cluster);
    for (auto const& [name, status] : consumer_statuses(cluster)) {
        bool const can_drain = !has_traffic || !is_consumer_fed(name, cluster);
        PendingWork entry{Kind::outage,   "consumer " + name, {},
                          status.timeout, status.positions,   {{}, name}};
        if (status.is_running && status.instability) {
            entry.description = status.instability->what;
        } else if (status.backlog && can_drain) {
            entry.kind = Kind::backlog;
            entry.description = status.backlog->what;
            entry.place.partition = status.backlog->partition;
        } else if (status.is_processing && can_drain) {
            entry.kind = Kind::background;
            entry.description = name + " is processing its last records";
        } else if (status.is_rebalancing) {
            entry.kind = Kind::background;
            entry.description = "group " + name + " is waiting for members that have stopped";
        } else {
            continue;
        }
        work.push_back(std::move(entry));
    }
    add_producer_work(cluster, work);
}

}  // namespace odradek::kafka
