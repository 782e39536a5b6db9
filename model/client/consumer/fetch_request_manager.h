// Sends a consumer's fetches and buffers the records for poll(), which returns them in arrival
// order. Each broker has one fetch session (KIP-227) and at most one fetch in flight. The consumer
// may read from a follower in its own rack (KIP-392).
// Source: org.apache.kafka.clients.consumer.internals.{AbstractFetch, FetchRequestManager, Fetcher,
// FetchCollector, CompletedFetch}.
#pragma once

#include <cstdint>
#include <deque>
#include <utility>
#include <vector>

#include "model/base/messages/fetch.h"
#include "model/base/network/fetch_session_handler.h"
#include "model/client/consumer/positions.h"
#include "model/client/consumer/read_replicas.h"
#include "sim/containers/fifo.h"

namespace odradek::kafka {

// The records that one poll() returned from one partition.
struct GivenOut {
    TopicPartition partition;
    Offset from;
    Offset to;
    Epoch epoch{no_epoch};            // The last record's leader epoch.
    Offset behind_record{no_offset};  // The last record's offset + 1, if there was a record.
    std::vector<BatchRef> batches{};  // Filled only if the caller needs individual records.
};

class FetchRequestManager {
public:
    // With `awaits_buffered`, a broker gets no fetch while its records are still buffered
    // (KAFKA-17182).
    explicit FetchRequestManager(bool awaits_buffered) : awaits_buffered_(awaits_buffered) {}

    // Drops the buffered records and the fetch sessions, for a restart of the consumer.
    void forget();

    enum class Polled : std::uint8_t { nothing, records, throws };
    // Returns up to max.poll.records. The position advances when records are returned, not when
    // they arrive. Also sends the next fetch, so that it overlaps with processing. Unless null,
    // `given` receives each partition's range, including its batches if `with_batches` is set.
    Polled poll(ReaderTurn const& at, std::vector<GivenOut>* given, bool with_batches);
    void send_fetches(ReaderTurn const& context);
    bool has_buffered() const { return !buffer_.empty(); }
    bool is_stuck() const { return stuck_at_ && has_buffered(); }    // At a corrupt batch.
    bool is_requested(NodeId node, TopicPartition partition) const;  // By the last fetch.

    // Drops the buffered data of partitions that no longer have a position.
    void drop_lost(Positions const& positions);
    void drop_all() { buffer_.clear(); }
    void forget_corrupt() { stuck_at_ = {}; }  // seek() skips the corrupt batch.

    // Closes the fetch sessions. Returns false while a closing request is unsent or in flight.
    bool end_sessions(ReaderTurn const& context);

    void on_response(ReaderTurn const& context, NodeId node, FetchResponse const& response);
    void on_lost(NodeId node) { session_of(node).on_lost(); }

    // -- Parked fetches (model/README.md)
    void on_unparked(ReaderTurn const& context, NodeId node, sim::ParkedRound const& round);
    void unpark(ReaderTurn const& context, NodeId node);
    // Unparks each fetch that would not be repeated unchanged; all of them unless `is_polling`.
    void unpark_changed(ReaderTurn const& context, bool is_polling);

private:
    // One partition's response, which poll() has not yet fully consumed.
    struct Fetched {
        TopicPartition partition;
        Offset next;  // Initially the fetch offset, then the next offset to return.
        Offset high_watermark;
        sim::Fifo<BatchRef> batches;
        BrokerId broker{no_broker};                 // The broker that responded.
        std::vector<AbortedTransaction> aborted{};  // Not yet reached; sorted by first offset.
        std::vector<ProducerId> aborting{};  // Their records are skipped until the abort marker.
        Error error{Error::none};
        BrokerId preferred{no_broker};

        // Whether it changes the source or the offset of the next fetch.
        bool has_instruction() const { return error != Error::none || preferred != no_broker; }
    };
    // Scratch space for send_fetches(), reused to avoid allocation.
    struct Round {
        std::uint64_t number{0};
        std::vector<std::uint64_t> busy_in;  // By node: the last round in which it was busy.
        // The partitions that are not fetched because of their buffered data, sorted.
        std::vector<Positions::Place> buffered;
        // By place: the end of the buffered data. Empty unless librdkafka has such data.
        std::vector<Offset> prefetch_offsets;
        // The idle replicas to fetch from, as pairs of a sort key and an index into
        // replicas_.all(). The key is the distance from `fetch_from_` to the replica's first
        // unbuffered partition.
        std::vector<std::pair<std::size_t, std::size_t>> targets;
        std::vector<TopicPartition> wanted;
    };
    // -- fetch_request_manager.cpp
    void find_buffered(ReaderTurn const& context);
    void find_prefetch_offsets(ReaderTurn const& context);
    bool is_buffered(Positions::Place place) const;
    void find_targets(ReaderTurn const& context, Positions::Place first);
    void send_fetch(ReaderTurn const& context, ReadReplicas::Replica& replica,
                    Positions::Place first);
    FetchSessionHandler& session_of(NodeId node);
    // -- fetch_collector.cpp
    // Whether poll() returns records from the response at the front of the buffer, discards that
    // response, or throws.
    enum class Next : std::uint8_t { gives, dropped, throws };
    // `mine` is null if the partition is no longer assigned.
    Next look_at(ReaderTurn const& at, AssignedPartition const* mine, Fetched& fetched);
    Next on_fetch_error(ReaderTurn const& at, AssignedPartition& mine, Fetched const& fetched);
    // Passes up to `room` records to the application, and returns their number.
    std::int64_t give_out(ReaderTurn const& at, AssignedPartition const& mine, Fetched& fetched,
                          std::int64_t room, std::vector<GivenOut>* given, bool with_batches);

    bool awaits_buffered_;
    std::deque<Fetched> buffer_;  // In arrival order.
    BatchRef stuck_at_;           // The corrupt batch at the buffer's front, once reported.
    std::vector<std::pair<NodeId, FetchSessionHandler>> sessions_;
    ReadReplicas replicas_;
    std::size_t fetch_from_{0};  // Rotates the first partition of each fetch.
    Round round_;
};

}  // namespace odradek::kafka
