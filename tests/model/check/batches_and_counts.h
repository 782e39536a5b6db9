// Transactional batches for the tests of checkers, and the count of one invariant's violations.
#pragma once

#include <cstdint>
#include <string_view>

#include "model/base/record_bytes/control_record.h"
#include "tests/model/check/court.h"

namespace odradek::tests::check_helpers {

inline kafka::BatchRef in_transaction(kafka::BatchRef const& batch, std::int16_t producer_epoch = 0)
{
    kafka::RecordBatch copy = *batch;
    copy.transactional = true;
    copy.producer_id = kafka::check::test::pid;
    copy.producer_epoch = producer_epoch;
    return sim::share<kafka::RecordBatch>(copy);
}

// It commits the transaction of producer epoch 0.
inline kafka::BatchRef end_marker(std::int64_t offset)
{
    return kafka::make_end_transaction_batch(kafka::check::test::pid, 0, true, 0, {})
        ->stamped(kafka::Offset{offset}, kafka::Epoch{0});
}

inline std::uint64_t violations(kafka::check::test::Court const& court, std::string_view invariant)
{
    std::uint64_t count = 0;
    for (auto const& violation : court.judges.violations())
        if (violation.name == invariant)
            count += violation.count;
    return count;
}

}  // namespace odradek::tests::check_helpers
