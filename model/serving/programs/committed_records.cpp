#include "model/serving/programs/committed_records.h"

#include <map>
#include <vector>

#include "model/base/record_bytes/batch_writer.h"
#include "model/base/record_bytes/control_record.h"
#include "model/cluster/situation.h"
#include "model/kafka/log/log.h"
#include "model/serving/application/flows/id_location.h"

namespace odradek::kafka::serving {

static std::map<Offset, BatchRef> committed_batches(Log const& log)
{
    std::map<Offset, BatchRef> batches;
    std::map<ProducerId, std::map<Offset, BatchRef>> open;
    log.for_each_batch([&](BatchRef const& batch) {
        if (auto const* const marker = end_marker_of(*batch)) {
            if (marker->committed())
                batches.merge(open[batch->producer_id]);
            open.erase(batch->producer_id);
        } else if (batch->from_producer() && !batch->control) {
            (batch->transactional ? open[batch->producer_id] : batches)[batch->base_offset] = batch;
        }
    });
    return batches;
}

void visit_committed_records(Cluster const& cluster, std::string const& topic,
                             RecordVisitor const& visit)
{
    auto const image = cluster.image().topic(topic);
    for (std::int32_t number = 0; image && number < image->partition_count(); ++number) {
        PartitionRegistration const& partition = image->partition(number);
        Log const* const log = cluster.situation().log(
            partition.leader != no_broker ? partition.leader : partition.replicas.front(),
            {image->id(), number});
        if (log == nullptr)
            continue;
        for (auto const& [offset, batch] : committed_batches(*log))
            for (RecordInFile const& record : producer_records(*batch))
                if (record.offset >= log->start().value)
                    visit(number, record);
    }
}

}  // namespace odradek::kafka::serving
