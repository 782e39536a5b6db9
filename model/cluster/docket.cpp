#include "model/cluster/docket.h"

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/base/observations/replicas.h"
#include "model/cluster/process.h"

namespace odradek::kafka {

// The checkers remember batches for the whole run, but retention must be able to free their bytes.
static void drop_payloads(Observation& fact)
{
    auto const drop_all = [](auto* observed) {
        if (observed != nullptr)
            for (BatchRef& batch : observed->batches)
                batch = without_payload(batch);
    };
    if (auto* const appended = get_if<RecordsAppended>(&fact))
        appended->batch = without_payload(appended->batch);
    drop_all(get_if<LogRecovered>(&fact));
    drop_all(get_if<LogCompacted>(&fact));
    drop_all(get_if<RecordsConsumed>(&fact));
    drop_all(get_if<RecordsTransformed>(&fact));
}

void Docket::add(NodeId process, Observation const& fact, Engine const& engine, Names const& names)
{
    waiting_.emplace_back(engine.now(), engine.last().event.seq, process, fact);
    if (names.has_external_clients())
        drop_payloads(waiting_.back().fact);
    if (waiting_.size() >= observations_per_flush)
        judges(engine, names);
}

check::Judges& Docket::judges(Engine const& engine, Names const& names)
{
    while (seen_ < waiting_.size()) {
        BufferedObservation const& one = waiting_[seen_++];
        judges_.see({one.time, one.event, &engine.name_of_node(one.process), one.fact}, names);
    }
    waiting_.clear();
    seen_ = 0;
    return judges_;
}

}  // namespace odradek::kafka
