// A list of the clients' operations that only grows. It stores batches, and expands them into
// records only when a test reads them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "model/base/process/names.h"
#include "model/base/protocol/errors.h"
#include "model/base/record/record.h"
#include "tools/library/odradek/view.h"

namespace odradek {

enum class OperationKind : std::uint8_t {
    sent,
    acknowledged,
    failed,
    unknown,
    consumed,
    processed,
    offset_sent,
    offset_committed,
    offset_aborted,
    offset_unknown,
    transaction_begun,
    transaction_committed,
    transaction_aborted,
    transaction_unknown,
};

// One operation, or one for each of some consecutive records in a batch.
struct OperationRun {
    sim::Instant time;
    OperationKind kind{};
    std::uint32_t client{0};
    kafka::TopicPartition partition{};
    kafka::BatchRef batch{};
    kafka::Offset offset{kafka::no_offset};  // The committed offset, or the batch's base offset.
    kafka::Error error{kafka::Error::none};
    std::int32_t first_place{0};
    std::int32_t count{1};
    std::string group{};

    // A copy for the batch's records from `from` on and before `to`. It can be empty.
    OperationRun with_records(kafka::BatchRef const& records, kafka::Offset from,
                              kafka::Offset to) const;
    View::Operation operation(std::size_t index, kafka::Names const& names) const;
};

class OperationList {
public:
    void add(OperationRun run);

    std::size_t size() const { return ends_.empty() ? 0 : ends_.back(); }
    std::vector<View::Operation> operations(std::size_t start, kafka::Names const& names) const;

private:
    std::vector<OperationRun> runs_;
    std::vector<std::size_t> ends_;  // The size of the list, up to and including each run.
};

}  // namespace odradek
