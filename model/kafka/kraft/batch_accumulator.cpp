#include "model/kafka/kraft/batch_accumulator.h"

#include <algorithm>
#include <variant>

namespace odradek::kafka {

bool BatchAccumulator::any_voters() const
{
    return std::any_of(batches_.begin(), batches_.end(), [](BatchRef const& batch) {
        auto const& records = metadata_records_of(*batch);
        return std::any_of(records.begin(), records.end(), [](MetadataRecord const& record) {
            return std::holds_alternative<VotersRecord>(record);
        });
    });
}

}  // namespace odradek::kafka
