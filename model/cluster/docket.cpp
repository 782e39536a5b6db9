#include "model/cluster/docket.h"

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/base/observations/replicas.h"
#include "model/cluster/process.h"

namespace odradek::kafka {

// The checkers remember batches for the whole run, but retention must be able to free their bytes.
static void drop_payloads(Observation& observation)
{
    auto const drop_all = [](auto* observed) {
        if (observed != nullptr)
            for (BatchRef& batch : observed->batches)
                batch = without_payload(batch);
    };
    if (auto* const appended = get_if<RecordsAppended>(&observation))
        appended->batch = without_payload(appended->batch);
    drop_all(get_if<LogRecovered>(&observation));
    drop_all(get_if<LogCompacted>(&observation));
    drop_all(get_if<RecordsConsumed>(&observation));
    drop_all(get_if<RecordsTransformed>(&observation));
}

void Docket::add(NodeId process, Observation const& observation, Engine const& engine,
                 Names const& names)
{
    buffer_.emplace_back(engine.now(), engine.last().event.seq, process, observation);
    if (names.has_external_clients())
        drop_payloads(buffer_.back().observation);
    if (buffer_.size() >= observations_per_flush)
        judges(engine, names);
}

check::Judges& Docket::judges(Engine const& engine, Names const& names)
{
    while (delivered_ < buffer_.size()) {
        BufferedObservation const& buffered = buffer_[delivered_++];
        judges_.see({buffered.time, buffered.event, &engine.name_of_node(buffered.process),
                     buffered.observation},
                    names);
    }
    buffer_.clear();
    delivered_ = 0;
    return judges_;
}

}  // namespace odradek::kafka
