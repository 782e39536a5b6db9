// What a history shows of its messages before anything is judged: who sent them and who was given
// them, and in which order each key's log has them.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "model/check/history/operations.h"

namespace odradek::kafka::history {

// A message at an offset of its key's log: told by a poll, whatever became of its operation, or by
// a send that must have happened.
struct Place {
    Offset offset;
    MessageId message;
    // Offsets without a message (markers, aborted batches, what compaction took) count for nothing:
    // so many offsets of the log before this one have one.
    std::int32_t index{0};
};

class Evidence {
public:
    explicit Evidence(History const& history);

    // Who tried last to send it, whatever came of it; no_operation: nobody.
    OperationId writer(MessageId message) const { return of(message).writer; }
    // The first operation that was given it; no_operation: none.
    OperationId reader(MessageId message) const { return of(message).reader; }
    // By an operation that is ok.
    bool is_acknowledged(MessageId message) const { return of(message).acknowledged; }
    bool is_read(MessageId message) const { return of(message).read; }
    // Whose send of it has failed for certain; no_operation: nobody's.
    OperationId failed_writer(MessageId message) const { return of(message).failed; }
    // It is ok, or nobody knows, but something of it was read.
    bool must_have_happened(OperationId operation) const { return happened_[operation.value]; }

    // By offset, then message. Where an offset has several, they have the same index.
    std::span<Place const> log(KeyId key) const
    {
        std::uint32_t const begin = logs_[key.value];
        return {places_.data() + begin, logs_[key.value + 1] - begin};
    }
    // The order of a log needs one message an index: of several one that was read, or the first.
    // -1: its offset is not known.
    std::int32_t index(MessageId message) const { return of(message).index; }
    // Where its log has it for the first and for the last time.
    std::int32_t first_index(MessageId message) const { return of(message).first; }
    std::int32_t last_index(MessageId message) const { return of(message).last; }
    // How many messages it is from one to another of the same key: 1 if the other is the next one
    // that its log still has. Where one is not known, it is taken to be right.
    std::int32_t distance(KeyId key, MessageId from, MessageId to) const;
    MessageId at(KeyId key, std::int32_t index) const
    {
        return order_[orders_[key.value] + static_cast<std::uint32_t>(index)];
    }

private:
    struct Known {
        OperationId writer{no_operation};
        OperationId reader{no_operation};
        OperationId failed{no_operation};
        std::int32_t index{-1};
        std::int32_t first{-1};
        std::int32_t last{-1};
        bool acknowledged{false};
        bool read{false};
    };

    Known const& of(MessageId message) const { return known_[message.value]; }
    void find_who(History const& history);
    void find_places(History const& history);
    void order_logs(History const& history);

    std::vector<Known> known_;    // By message.
    std::vector<bool> happened_;  // By operation.
    std::vector<Place> places_;
    std::vector<std::uint32_t> logs_;  // By key: where its places begin.
    std::vector<MessageId> order_;
    std::vector<std::uint32_t> orders_;  // By key: where its order begins.
    // Beside the order: how many before it were dropped. Empty: none was.
    std::vector<std::int32_t> dropped_;
};

}  // namespace odradek::kafka::history
