#include "model/serving/observer/resend_detector.h"

#include <fmt/format.h>

namespace odradek::kafka::serving {

void ResendDetector::on_appended(Contents const& contents, Offset offset)
{
    unacknowledged_[{contents, offset}] = no_offset;
}

void ResendDetector::on_acknowledged(Contents const& contents, Offset offset)
{
    unacknowledged_.erase({contents, offset});
    // Marks this batch as the copy of the earlier, unacknowledged batches that have none yet.
    auto const first = unacknowledged_.lower_bound({contents, no_offset});
    for (auto entry = unacknowledged_.lower_bound({contents, offset});
         offset != no_offset && entry != first && (--entry)->second == no_offset;)
        entry->second = offset;
}

void ResendDetector::on_elected(TopicPartition partition, Offset log_end)
{
    auto entry = unacknowledged_.lower_bound({{partition, 0, 0}, no_offset});
    while (entry != unacknowledged_.end() &&
           std::get<TopicPartition>(entry->first.first) == partition)
        entry = entry->first.second >= log_end ? unacknowledged_.erase(entry) : std::next(entry);
}

void ResendDetector::finish(Names const& names, Findings& findings) const
{
    for (auto const& [batch, copy] : unacknowledged_) {
        auto const& [partition, client, hash] = batch.first;
        if (copy != no_offset)
            findings.notice(
                "probable-duplicates", names.client(client),
                fmt::format("{} probably wrote duplicates: its batch at {} offset {} was never "
                            "acknowledged, and it wrote the same keys and values at offset {}",
                            names.client(client), names.partition(partition), batch.second.value,
                            copy.value));
    }
}

}  // namespace odradek::kafka::serving
