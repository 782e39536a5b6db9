// Finds the keys of a partition for which a consumer has a value, and whose deletion it has missed.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "model/check/records/consumption.h"
#include "model/kafka/log/offset_map.h"

namespace odradek::kafka::check {

class StaleKeys {
public:
    void add(RecordBatch const& batch, std::int32_t index, std::int64_t offset,
             std::optional<MissReason> missed)
    {
        std::optional<CompactionKey> const key = compaction_key(batch, index);
        if (!key)
            return;
        History& history = keys_[*key];
        bool const tombstone = batch.tombstone(index);
        history.deletion_missed =
            std::max(history.deletion_missed,
                     {offset, tombstone && missed && missed != MissReason::not_yet});
        if (!missed)
            history.has_value = std::max(history.has_value, {offset, !tombstone});
    }
    std::uint64_t count() const
    {
        return static_cast<std::uint64_t>(
            std::count_if(keys_.begin(), keys_.end(), [](auto const& key) {
                return key.second.has_value.second && key.second.deletion_missed.second;
            }));
    }

private:
    struct History {  // Each as of an offset.
        std::pair<std::int64_t, bool> has_value{-1, false};
        std::pair<std::int64_t, bool> deletion_missed{-1, false};
    };
    std::map<CompactionKey, History> keys_;
};

}  // namespace odradek::kafka::check
