#include "model/check/clients/send_order.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/check/batch_words.h"

namespace odradek::kafka::check {

void SendOrder::see(ReplicaEnd const& leader, std::size_t place, RecordBatch const& batch,
                    Moment sent, Verdicts& verdicts)
{
    if (std::exchange(leader_, &leader) != &leader)
        latest_.clear();
    Sent const next{BatchIdentity(batch), place, sent};
    auto const known = std::find_if(latest_.begin(), latest_.end(), [&](Sent const& one) {
        return one.identity.client == batch.client;
    });
    if (known == latest_.end())
        return latest_.push_back(next);
    verdicts.exercised(law("nonmonotonic-send"));
    if (next.identity < known->identity)
        overtaken_.push_back({&leader, next, *known});
    else
        *known = next;
}

void SendOrder::finish(Moment now, Names const& names, Verdicts& verdicts) const
{
    for (Overtaken const& one : overtaken_) {
        TopicPartition const id = one.leader->partition;
        one.leader->batches.let_go(2);
        RecordBatch const& earlier = *one.leader->batches[one.earlier.place];
        RecordBatch const& later = *one.leader->batches[one.later.place];
        auto const sends = [&](RecordBatch const& what) {
            return fmt::format("{} sends {} to {}", names.client(what.client),
                               records_text(what, names), names.partition(id));
        };
        verdicts.violated(
            law("nonmonotonic-send"),
            violation_of(
                id, now, records_of(earlier),
                fmt::format("{} is in {} at offset {}, after {} at offset {}, which was sent later",
                            records_text(earlier, names), names.partition(id),
                            earlier.base_offset.value, records_text(later, names),
                            later.base_offset.value),
                {{one.earlier.at, sends(earlier)}, {one.later.at, sends(later)}}),
            {first_record(earlier), first_record(later)});
    }
}

}  // namespace odradek::kafka::check
