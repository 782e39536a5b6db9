// The batches that producers sent to one partition, each with the result that its producer got and
// with the evidence of where its records ended up.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/check/replication/ledger.h"

namespace odradek::kafka::check {

struct BatchSend {
    enum class Outcome : std::uint8_t { unknown, acknowledged, failed };

    BatchIdentity identity;
    BatchRef batch;
    Moment sent;
    Moment settled;            // When the producer got its result. Event 0: no result yet.
    Offset offset{no_offset};  // As acknowledged.
    Offset place{no_offset};   // The base offset at which a log first had it.
    std::int16_t acks{-1};
    Error error{Error::none};  // As in Attempt.
    Outcome outcome{Outcome::unknown};

    Offset base() const { return place != no_offset ? place : offset; }
};
DESCRIBE(BatchSend, identity, batch, sent, settled, offset, place, acks, error, outcome)

// A set of bits for each record: a record that was written twice can have several.
using Marks = std::uint8_t;
namespace marks {
inline constexpr Marks readable = 1;      // The final read returned it.
inline constexpr Marks stored = 2;        // In a final log, but the final read could not reach it.
inline constexpr Marks undecided = 4;     // In a final log, in a transaction that is still open.
inline constexpr Marks aborted = 8;       // By its producer, or by a marker in the final log.
inline constexpr Marks expired = 16;      // Retention deleted it.
inline constexpr Marks deleted = 32;      // An operator deleted it.
inline constexpr Marks cleaned = 64;      // The log cleaner dropped it.
inline constexpr Marks duplicated = 128;  // It was seen at two offsets.
}  // namespace marks

// The marks of the records of one batch.
struct BatchMarks {
    Marks common{0};
    std::vector<Marks> const* by_record{nullptr};  // Null: no record has more than `common`.

    Marks of(std::int32_t index) const
    {
        return by_record == nullptr ? common
                                    : common | (*by_record)[static_cast<std::size_t>(index)];
    }
};

class SentBatches {
public:
    // Replaces a batch that starts with the same record: that one was split.
    BatchSend& add(BatchRef const& batch, Moment at);
    // Null if no producer sent it.
    BatchSend const* find(BatchIdentity const& identity);
    BatchSend* change(BatchIdentity const& identity);

    // Marks the records that a batch of a log has in [from, to). Compaction may have thinned it.
    void mark(RecordBatch const& copy, Offset from, Offset to, Marks added);
    void mark(BatchIdentity const& identity, Marks added);

    // Calls visit(BatchSend const&, BatchMarks), by client and then in the order sent.
    template <class Visit>
    void for_each(Visit&& visit) const
    {
        for (Client const& client : clients_) {
            auto sends = client.sends.one_by_one();
            for (std::size_t i = 0; i < sends.size(); ++i) {
                BatchSend const& send = sends[i];
                auto const partial = partial_marks_.find(send.identity);
                visit(send,
                      BatchMarks{client.marks[i],
                                 partial == partial_marks_.end() ? nullptr : &partial->second});
            }
        }
    }
    // Frees memory: each client's sim::LongList keeps only `packs` blocks decoded. Invalidates
    // pointers to sends.
    void let_go(std::size_t packs) const;

private:
    struct Client {
        std::uint32_t client{0};
        sim::LongList<BatchSend> sends;  // By identity.
        std::vector<Marks> marks;        // Stored separately, so that marking repacks nothing.
        std::size_t cursor{0};           // The last match; the next one is usually near it.
    };

    Client& of_client(std::uint32_t client);
    static BatchSend const* seek(Client& client, BatchIdentity const& identity);

    std::vector<Client> clients_;  // By client.
    std::map<BatchIdentity, std::vector<Marks>> partial_marks_;
};

}  // namespace odradek::kafka::check
