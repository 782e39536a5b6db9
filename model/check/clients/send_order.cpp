#include "model/check/clients/send_order.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/check/batch_words.h"

namespace odradek::kafka::check {

void SendOrder::see(ReplicaEnd const& leader, std::size_t index, RecordBatch const& batch,
                    Moment sent, Verdicts& verdicts)
{
    if (std::exchange(leader_, &leader) != &leader)
        latest_.clear();
    Sent const next{BatchIdentity(batch), index, sent};
    auto const latest = std::find_if(latest_.begin(), latest_.end(), [&](Sent const& entry) {
        return entry.identity.client == batch.client;
    });
    if (latest == latest_.end())
        return latest_.push_back(next);
    verdicts.exercised(law("nonmonotonic-send"));
    if (next.identity < latest->identity)
        overtaken_.push_back({&leader, next, *latest});
    else
        *latest = next;
}

void SendOrder::finish(Moment now, Names const& names, Verdicts& verdicts) const
{
    for (Overtaken const& inversion : overtaken_) {
        TopicPartition const id = inversion.leader->partition;
        inversion.leader->batches.let_go(2);
        RecordBatch const& earlier = *inversion.leader->batches[inversion.earlier.index];
        RecordBatch const& later = *inversion.leader->batches[inversion.later.index];
        auto const send_text = [&](RecordBatch const& batch) {
            return fmt::format("{} sends {} to {}", names.client(batch.client),
                               records_text(batch, names), names.partition(id));
        };
        verdicts.violated(
            law("nonmonotonic-send"),
            violation_of(
                id, now, records_of(earlier),
                fmt::format("{} is in {} at offset {}, after {} at offset {}, which was sent later",
                            records_text(earlier, names), names.partition(id),
                            earlier.base_offset.value, records_text(later, names),
                            later.base_offset.value),
                {{inversion.earlier.at, send_text(earlier)},
                 {inversion.later.at, send_text(later)}}),
            {first_record(earlier), first_record(later)});
    }
}

}  // namespace odradek::kafka::check
