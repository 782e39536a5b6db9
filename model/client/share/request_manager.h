// A share consumer's fetches and acknowledgements. It has one share session, and at most one
// pending request, per broker. Acknowledgements go only to the session that acquired the records.
// Source: org.apache.kafka.clients.consumer.internals.{ShareConsumeRequestManager,
// ShareSessionHandler}; KAFKA-20330, KAFKA-20736.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "model/base/messages/share_fetch.h"
#include "model/client/share/context.h"
#include "model/client/share/fetch_buffer.h"
#include "model/client/under_way.h"

namespace odradek::kafka::share_client {

enum class CommitKind : std::uint8_t { asynchronous, synchronous, close };

class RequestManager {
public:
    RequestManager(ShareConsumer::Setup const& setup, std::string member_id);

    // The background thread's step. Returns the time of its next one.
    Instant advance(Context const& context, std::vector<TopicPartition> const& assigned);
    void on_channel(Context const& context, ChannelEvent const& event);

    // Fetches until records arrive. The next ShareFetch requests carry the acknowledgements.
    void fetch(RecordRanges const& acknowledged);
    void commit(Context const& context, CommitKind kind, RecordRanges acknowledged);
    void disconnect(Out& out) { network_.close_all(out); }

    NetworkClient const& network() const { return network_; }
    bool is_fetching() const { return fetching_; }
    bool is_committing(CommitKind kind) const;
    FetchBuffer& buffer() { return buffer_; }
    RecordRanges take_failed_renewals() { return std::exchange(failed_renewals_, {}); }

private:
    struct Commit {
        CommitKind kind;
        Instant deadline;
        RecordRanges ranges{};
        int attempts{0};
        Instant retry_at{};
    };
    enum class Pending : std::uint8_t { nothing, fetch, commit };
    struct Session {
        std::int32_t epoch{0};
        std::vector<TopicPartition> partitions;
        RecordRanges for_next_fetch;  // Acknowledgements for the next ShareFetch.
        RecordRanges in_fetch;        // Acknowledgements in the pending ShareFetch.
        std::vector<Commit> commits;  // Only the first can be pending.
        Pending pending{Pending::nothing};
        int fruitless_fetches{0};  // Consecutive fetches without records; they delay `next_fetch`.
        Instant next_fetch;
        // The pending request, while it waits for a connection.
        std::variant<std::monostate, ShareFetchRequest, ShareAcknowledgeRequest> unsent;

        bool can_fetch(Instant now) const
        {
            return pending == Pending::nothing && (now >= next_fetch || !for_next_fetch.empty());
        }
    };
    struct Fetch {
        using Request = ShareFetchRequest;
        NodeId node;
    };
    struct Acknowledge {
        using Request = ShareAcknowledgeRequest;
        NodeId node;
    };
    struct Responses;

    // request_manager.cpp
    bool can_commit(Context const& context, CommitKind kind, RecordRange const& range);
    void prepare_commit(Context const& context, NodeId node, Session& session);
    void prepare_fetches(Context const& context, std::vector<TopicPartition> const& assigned);
    void prepare_fetch(Context const& context, NodeId node, Session& session,
                       std::vector<TopicPartition> wanted);
    ShareFetchRequest empty_fetch(Context const& context, NodeId node) const;
    void send(Context const& context, NodeId node, Session& session);
    bool in_backoff(Context const& context, NodeId node) const;
    std::optional<NodeId> leader_of(Context const& context, TopicPartition id);
    bool leader_changed(Context const& context, RecordRange const& range);
    // Fails acknowledgements whose session is gone. `before_fix` is the error before KAFKA-20330.
    void fail_unsent(Context const& context, RecordRanges const& ranges, Error before_fix);
    // responses.cpp
    void on_fetch(Context const& context, NodeId node, ShareFetchResponse const& response);
    void on_acknowledge(Context const& context, NodeId node,
                        ShareAcknowledgeResponse const& response);
    void on_failure(Context const& context, NodeId node);
    Session& end_request(NodeId node, Error error);
    // If `error` means that the broker is not the leader, updates `leaders_` and returns true.
    bool follow_leader(Context const& context, TopicPartition id, Error error,
                       std::optional<LeaderHint> hint);
    void complete(Context const& context, RecordRanges const& ranges, Error error);

    std::string member_id_;
    // True since 4.4: leaders are cached, so a partition stays in its session until that broker
    // rejects it or disappears from the metadata, and an empty session is closed.
    bool caches_leaders_;
    NetworkClient network_;
    UnderWay<Metadata::Asked, Fetch, Acknowledge> requests_;
    std::map<NodeId, Session> sessions_;
    std::map<TopicPartition, ClusterView::Partition> leaders_;
    FetchBuffer buffer_;
    RecordRanges failed_renewals_;
    bool fetching_{false};
    // With share.acquire.mode=record_limit, the brokers take turns.
    std::optional<NodeId> acquiring_node_;
    TopicPartition last_turn_{};  // The partition whose leader had the last turn.
};

}  // namespace odradek::kafka::share_client
