// A consumer's committed offsets: by the clock, by the application, before partitions go to
// somebody else, and asked for when it is given some. Source:
// org.apache.kafka.clients.consumer.internals.{ConsumerCoordinator (maybeAutoCommitOffsetsAsync,
// commitOffsetsSync, commitOffsetsAsync, OffsetCommitResponseHandler, OffsetFetchResponseHandler),
// CommitRequestManager}.
#pragma once

#include <cstdint>
#include <vector>

#include "model/client/membership/coordinator_requests.h"
#include "model/client/membership/group_turn.h"

namespace odradek::kafka {

class CommitRequestManager {
public:
    enum class Sync : std::uint8_t { none, under_way, done, failed };

    // -- By the clock
    bool maybe_auto_commit(GroupTurn const& at);  // True if it has tried to commit.
    // The clock starts again with each assignment.
    void begin_interval(GroupTurn const& at);

    // -- By the application
    // commitSync: sync() says how it stands, until it is taken.
    void commit_sync(GroupTurn const& at, std::vector<OffsetCommitPartition> offsets);
    Sync sync() const { return sync_.state; }
    void take_sync() { sync_.state = Sync::none; }
    // The loop of commitSync(), in the application's thread: nobody else tries again for it.
    void go_on_with_sync(GroupTurn const& at);
    // When it does.
    Instant sync_at() const { return sync_.state == Sync::under_way ? sync_.at : Instant::never(); }
    void commit_async(GroupTurn const& at, std::vector<OffsetCommitPartition> offsets);
    // The coordinator is found, or is not.
    void send_kept(GroupTurn const& at);
    void fail_kept(GroupTurn const& at);

    // -- Before partitions go to others: what was consumed, again and again while that may help.
    // False: it waits.
    bool commit_before_join(GroupTurn const& at);
    // The same under KIP-848, each time with the latest offsets.
    bool commit_before_moving(GroupTurn const& at);
    // What the next attempt says.
    void look_at_consumed(GroupTurn const& at);
    Instant before_join_deadline() const { return before_join_.deadline; }

    // -- Asked for
    // ConsumerInGroup::on_committed is told each. False: one such request is under way, or nobody
    // can be asked.
    bool fetch(GroupTurn const& at, std::vector<TopicPartition> const& partitions);

    // When the application, in poll(), has something to do next.
    void consider(NextOf& next) const;

    // -- Answers
    void on_commit(GroupTurn const& at, asked::OffsetCommit const& asked,
                   OffsetCommitResponse const& response);
    void commit_failed(GroupTurn const& at, asked::OffsetCommit const& asked, Error error);
    void on_fetched(GroupTurn const& at, asked::OffsetFetch const& asked,
                    OffsetFetchResponse const& response);
    void fetch_failed(GroupTurn const& at);

private:
    using Commit = asked::OffsetCommit;
    bool send(GroupTurn const& at, Commit commit);
    void refused(GroupTurn const& at, Commit const& commit, Error error);

    struct Synchronous {
        Sync state{Sync::none};
        std::vector<OffsetCommitPartition> offsets;
        Instant deadline;
        Instant at{Instant::never()};  // To be tried again.
        int failures{0};
    };
    struct BeforeJoin {
        bool under_way{false};
        bool done{false};
        Instant deadline{Instant::never()};
        std::vector<OffsetCommitPartition> offsets;  // What it says (KIP-848).
    };
    struct Fetch {
        bool under_way{false};
        Instant at;  // Not before.
        int failures{0};
    };
    Instant auto_commit_at_{Instant::never()};
    std::vector<Commit> kept_;  // Asynchronous ones that wait for the coordinator to be found.
    std::int64_t last_number_{0};
    Synchronous sync_;
    BeforeJoin before_join_;
    Fetch fetch_;
};

}  // namespace odradek::kafka
