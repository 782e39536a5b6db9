// Commits a consumer's offsets periodically, on the application's request and before revocation.
// Also fetches the committed offsets of newly assigned partitions.
// Source: org.apache.kafka.clients.consumer.internals.{ConsumerCoordinator
// (maybeAutoCommitOffsetsAsync, commitOffsetsSync, commitOffsetsAsync, OffsetCommitResponseHandler,
// OffsetFetchResponseHandler), CommitRequestManager}.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "model/client/membership/coordinator_requests.h"
#include "model/client/membership/group_turn.h"

namespace odradek::kafka {

class CommitRequestManager {
public:
    enum class Sync : std::uint8_t { none, under_way, done, failed };

    // -- Auto-commit
    bool maybe_auto_commit(GroupTurn const& context);  // True if it has tried to commit.
    // Restarts the auto-commit interval, as each new assignment does.
    void begin_interval(GroupTurn const& context);
    // librdkafka commits on a timer in its own thread, whatever the application is doing.
    void commit_in_background(GroupTurn const& context, NextOf& next);
    // librdkafka neither rejoins nor fetches committed offsets until such a commit has ended.
    bool awaits_background_commit(GroupTurn const& context) const;

    // -- Commits by the application
    // commitSync(). sync() reports its state until take_sync() is called.
    void commit_sync(GroupTurn const& context, std::vector<OffsetCommitPartition> offsets);
    Sync sync() const { return sync_.state; }
    Error sync_error() const { return sync_.error; }  // If it has failed.
    void take_sync() { sync_.state = Sync::none; }
    // The retry loop of commitSync(). Only the application thread retries it.
    void go_on_with_sync(GroupTurn const& context);
    // The time of the next retry.
    Instant sync_at() const { return sync_.state == Sync::under_way ? sync_.at : Instant::never(); }
    // With `call`, take_results() later has the outcome.
    void commit_async(GroupTurn const& context, std::vector<OffsetCommitPartition> offsets,
                      std::optional<std::uint64_t> call);
    using AsyncResults = std::vector<std::pair<std::uint64_t, Error>>;
    AsyncResults take_results() { return std::exchange(results_, {}); }
    // Asynchronous commits are queued until the coordinator is connected, or found unreachable.
    void send_queued_commits(GroupTurn const& context);
    void fail_queued_commits(GroupTurn const& context);

    // -- Commits before revocation
    // Commits the consumed offsets, and retries after retriable errors. Returns false while
    // waiting.
    bool commit_before_join(GroupTurn const& context);
    // The KIP-848 equivalent, which uses the latest offsets for each attempt.
    bool commit_before_reconciliation(GroupTurn const& context);
    // Captures the offsets for the next attempt.
    void capture_consumed_offsets(GroupTurn const& context);
    Instant before_join_deadline() const { return before_join_.deadline; }

    // -- Fetching committed offsets
    // Passes each result to ConsumerInGroup::on_committed. Returns false if the request cannot be
    // sent yet, for example because one is in flight or the coordinator is unavailable.
    // With `is_lookup`, the results go to take_lookup() instead.
    bool fetch(GroupTurn const& context, std::vector<TopicPartition> const& partitions,
               bool is_lookup);
    // The error of the latest attempt, if its retry is not due before `time`.
    Error fetch_error_until(Instant time) const
    {
        return fetch_.at >= time ? fetch_.error : Error::none;
    }
    bool has_lookup() const { return lookup_.has_value(); }
    std::optional<std::vector<FetchedOffset>> take_lookup() { return std::exchange(lookup_, {}); }

    // Adds the times at which poll() must wake up.
    void consider(NextOf& next) const;

    // -- Responses
    void on_commit(GroupTurn const& context, asked::OffsetCommit const& pending,
                   OffsetCommitResponse const& response);
    void commit_failed(GroupTurn const& context, asked::OffsetCommit const& pending, Error error);
    void on_fetched(GroupTurn const& context, asked::OffsetFetch const& pending,
                    OffsetFetchResponse const& response);
    void fetch_failed(GroupTurn const& context);

private:
    using Commit = asked::OffsetCommit;
    bool send(GroupTurn const& context, Commit commit);
    void transmit(GroupTurn const& context, Commit commit);
    void send_retry(GroupTurn const& context, NextOf& next);
    void on_commit_error(GroupTurn const& context, Commit const& commit, Error error);

    struct Synchronous {
        Sync state{Sync::none};
        std::vector<OffsetCommitPartition> offsets;
        Instant deadline;
        Instant at{Instant::never()};  // The time of the next retry.
        int failures{0};
        Error error{Error::none};
    };
    struct BeforeJoin {
        bool in_flight{false};
        bool done{false};
        Instant deadline{Instant::never()};
        std::vector<OffsetCommitPartition> offsets;  // The offsets to commit (KIP-848).
    };
    struct Fetch {
        bool in_flight{false};
        Instant at;  // The end of the retry backoff.
        int failures{0};
        Error error{Error::none};  // Of the latest failure.
    };
    Instant auto_commit_at_{Instant::never()};
    Instant background_commit_at_{Instant::never()};
    std::vector<OffsetCommitPartition> acknowledged_;  // librdkafka does not commit them again.
    std::vector<Commit>
        queued_commits_;           // Asynchronous commits that wait for the coordinator lookup.
    std::int64_t last_number_{0};  // Of the latest commit that was sent.
    std::optional<Commit> retry_;  // A failed background commit of librdkafka.
    Instant retry_at_;
    Synchronous sync_;
    BeforeJoin before_join_;
    Fetch fetch_;
    AsyncResults results_;
    std::optional<std::vector<FetchedOffset>> lookup_;
};

}  // namespace odradek::kafka
