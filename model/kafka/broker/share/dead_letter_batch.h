// Builds a batch for a dead-letter topic (KIP-1191). The headers of each record identify the
// original record.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/base/record/record.h"

namespace odradek::kafka::share {

class DeadLetterRecords final : public BatchContents {
public:
    // False if the batch would exceed `max_bytes`. The first record is always added.
    bool add(KeyAndValue record, std::vector<RecordHeader> headers, std::int64_t max_bytes);
    BatchRef to_batch(sim::Instant timestamp) const;

    std::uint64_t size() const override { return bytes_; }
    KeyAndValue record(std::int32_t offset_delta) const override;
    std::vector<RecordHeader> headers(std::int32_t offset_delta) const override;

private:
    std::vector<KeyAndValue> records_;
    std::vector<std::vector<RecordHeader>> headers_;
    std::uint64_t bytes_{0};
};

}  // namespace odradek::kafka::share
