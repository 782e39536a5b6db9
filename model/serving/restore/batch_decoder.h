// Turns saved batches back into the model's types: client records, markers and coordinator records.
// Groups keep their type, epoch and offsets, but not their members.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "model/base/record_bytes/batch_reader.h"
#include "model/kafka/coordinator/coordinator_record.h"
#include "model/serving/restore/saved_state.h"

namespace odradek::kafka::restore {

class BatchDecoder {
public:
    // Groups that had members count as empty since `now`.
    BatchDecoder(SavedMetadata const& metadata, sim::Instant now);

    // Empty if the bytes are invalid.
    BatchRef decode(std::string const& topic, std::string bytes) const;

private:
    BatchRef decode_coordinator_batch(std::string const& topic, BatchInFile const& header) const;
    sim::Ref<CoordinatorValue> decode_transaction(ByteReader& in) const;

    std::map<std::string, TopicId> topics_;
    sim::Instant now_;
};

}  // namespace odradek::kafka::restore
