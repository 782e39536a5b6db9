// Black box: what clients were told, judged by Jepsen's rules for Kafka and in Jepsen's names
// (jepsen.tests.kafka): lost-write, unseen, duplicate, inconsistent-offsets, nonmonotonic-send;
// and phantom-read for a record that nobody sent or whose send had failed for certain.
//
// A batch is the unit: its records are written and lost together, and mostly read together; where a
// poll cut one in two it is known which records were given out. The final read of every partition,
// from the beginning and up to the high watermark, is the judge's own (Jepsen's final polls), so
// that the laws are put to the test even when the scenario has no reader.
//
// What a transaction writes counts when it is committed: before, and after an abort, an
// acknowledgement says nothing of what will be visible (version-orders in jepsen.tests.kafka). The
// final read is read_committed.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "model/check/ledger.h"
#include "model/check/verdicts.h"
#include "model/log/offset_map.h"

namespace odradek::kafka::check {

// What became of a batch.
struct BatchSend {
    enum class Outcome : std::uint8_t { unknown, acknowledged, failed };

    BatchIdentity identity;
    BatchRef batch;
    Moment sent;
    Moment settled;            // Event 0: it is not.
    Offset offset{no_offset};  // As acknowledged.
    Offset place{no_offset};   // Where it was first seen.
    std::int16_t acks{-1};
    Outcome outcome{Outcome::unknown};
};
DESCRIBE(BatchSend, identity, batch, sent, settled, offset, place, acks, outcome)

// Something was at an offset: told by an acknowledgement or by a poll.
struct Sighting {
    BatchRef batch;
    Moment at;
    Offset offset;
    bool polled{false};
};
DESCRIBE(Sighting, batch, at, offset, polled)

class ClientHistory {
public:
    void see(Fact const& fact, Ledger& ledger, Names const& names, Verdicts& verdicts);
    void finish(ClusterEnd const& end, Ledger& ledger, Names const& names, Verdicts& verdicts);

    using Send = BatchSend;
    using Outcome = Send::Outcome;
    // Calls visit(TopicPartition, Send const&, dropped) for each; dropped(place): whether the log
    // may have given up that record, because it was too old, compacted, or deleted on request.
    template <class Visit>
    void for_each_send(Visit&& visit) const
    {
        partitions_.for_each([&](TopicPartition id, Partition const& partition) {
            for (OfClient const& client : partition.clients)
                for (Send const& send : client.sends)
                    visit(id, send, [&](std::int32_t place) {
                        return may_be_dropped(id, partition, send, place);
                    });
        });
    }

    // Calls visit(TopicPartition, base offset, how many, whether the log was compacted) for what
    // was acknowledged and is to be read: its transaction is committed, its topic still there. To
    // be asked when all is judged.
    template <class Visit>
    void for_each_written(Visit&& visit) const
    {
        partitions_.for_each([&](TopicPartition id, Partition const& partition) {
            if (deleted_.contains(id.topic))
                return;
            for (OfClient const& client : partition.clients)
                for (Send const& send : client.sends.one_by_one())
                    if (Offset const base = send.place != no_offset ? send.place : send.offset;
                        send.outcome == Outcome::acknowledged && base != no_offset)
                        visit(id, base, send.batch->record_count, partition.compacted);
        });
    }

private:
    struct Hearing;

    // What one client sent to a partition, in the order sent: its identities ascend.
    struct OfClient {
        std::uint32_t client{0};
        sim::LongList<Send> sends;
        std::vector<bool> read;  // Beside them: the final read changes nothing that is packed.
        std::size_t found{0};    // The last one that was looked for; the next is mostly near it.
    };
    struct Partition {
        std::vector<OfClient> clients;  // By client.
        sim::LongList<Sighting> log;    // By base offset; what was seen first, so none overlap.
        std::size_t sighted{0};         // Where in it the last one was seen.
        std::map<BatchIdentity, Offset> strays;  // Where what nobody sent was first seen.
        // Of batches of which polls gave out a part only: which records.
        std::map<BatchIdentity, std::vector<bool>> partly_read;
        std::set<std::pair<Offset, BatchIdentity>>
            disputed;  // Found at odds with `log`, and counted.
        Offset highest_read{no_offset};
        // Compaction: records of which a later one of the same key is known need not be read.
        bool compacted{false};
        std::map<CompactionKey, Offset> latest;  // That is known, by the end.
        Offset retained_from{0};  // What lies before it is deleted: by retention, as it may,
        Offset asked_to{0};       // or on request, which went no further than this,
        bool all_asked{false};    // or than all that was committed.
    };

    static OfClient& of_client(Partition& partition, std::uint32_t client);
    // Null: nobody has sent it.
    static Send const* look_up(OfClient& known, BatchIdentity const& identity);
    // The same, to be changed.
    static Send* find(Partition& partition, BatchIdentity const& identity);
    // Nobody has a reference into its lists: see sim::LongList.
    static void let_go(Partition const& partition, std::size_t packs);
    static Send& add(Partition& partition, BatchRef const& batch, Moment at);
    // Of the one that was found last.
    static void mark_read(Partition& partition, OfClient& client, RecordBatch const& batch,
                          Offset from, Offset to);
    static void find_latest(Partition& partition);
    bool may_be_dropped(TopicPartition id, Partition const& partition, Send const& send,
                        std::int32_t place) const;
    // Had compaction reason to take that record?
    static bool compacted_away(Partition const& partition, Send const& send, std::int32_t place);

    struct Acknowledged {
        TopicPartition partition;
        BatchIdentity identity;
    };

    ByPartition<Partition> partitions_;
    std::map<std::uint32_t, std::vector<Acknowledged>> undecided_;  // In open transactions.
    std::set<TopicId> deleted_;  // Topics: what was in them is gone on purpose.
};

}  // namespace odradek::kafka::check
