// Checks the offsets that external clients commit against OffsetFetch responses and the final
// __consumer_offsets log.
//
// A client may commit any offset, also a lower one. The current value must therefore come from the
// last confirmed commit, from a concurrent one or from a later one, and not from an aborted
// transaction. A commit is confirmed by its response, or by the commit of its transaction.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/groups/offset_fetch.h"
#include "model/base/observations/groups.h"
#include "model/check/verdicts.h"
#include "model/serving/observer/findings.h"
#include "model/serving/observer/known_partitions.h"
#include "model/serving/observer/offsets_topic.h"
#include "model/serving/observer/transaction_observer.h"

namespace odradek::kafka::serving {

class CommitChecker {
public:
    struct Context {
        KnownPartitions const& partitions;
        OffsetsTopic const& log;
        Names const& names;
        Findings& findings;
        sim::Instant now;
    };

    void observe(Observation const& observation);
    // `transaction` is empty for OffsetCommit. Each call is followed by on_response() or
    // on_closed().
    void on_dispatched(ObserverContext const& context, std::string const& group,
                       std::vector<OffsetCommitPartition> const& partitions,
                       KnownPartitions const& known, std::optional<TransactionSerial> transaction);
    // Returns the accepted offsets.
    std::vector<CommitOffset> on_response(ObserverContext const& context, std::uint32_t client,
                                          std::vector<CommittedPartition> const& results);
    void on_closed(ConnectionId connection);
    void on_transaction_end(TransactionSerial transaction, bool committed);

    void on_fetch_dispatched(Origin const& origin, kafka::OffsetFetchRequest const& request,
                             OffsetsTopic const& log);
    void on_fetch_response(Context const& context, Origin const& origin, std::string const& group,
                           kafka::OffsetFetchResponse const& response);
    void finish(Context const& context, check::ClusterEnd const& end) const;

private:
    using Key = std::pair<std::string, TopicPartition>;
    struct Commit {
        Offset offset;
        bool transactional{false};
        // The latest `clock_` value at which the commit can have entered the log.
        std::uint64_t ordered_by{UINT64_MAX};
        std::uint32_t client{0};
        sim::Instant acknowledged{};
    };
    // The commits of one group for one partition. `candidates` are those that may be the current
    // one.
    struct History {
        std::multimap<std::uint64_t, Commit> candidates;  // By the clock value at dispatch.
        std::optional<Commit> confirmed;
        std::optional<Commit> aborted;
        std::uint64_t confirmed_at{0};  // The clock value at its dispatch.
        std::uint64_t deleted_at{0};

        bool allows(Offset offset) const;
        void decide(std::uint64_t dispatched, bool committed);
    };
    struct Request {
        std::uint64_t dispatched{0};
        std::string group;
        std::set<TopicPartition> partitions;
        std::optional<TransactionSerial> transaction;
    };

    struct Fetch {
        std::map<TopicPartition, History> histories;  // At dispatch.
        char const* stale_reason{nullptr};            // Why the response may be stale.
    };

    void allow_deletion(Key const& key);
    void report(Context const& context, Key const& key, Commit const& commit,
                std::string const& outcome, char const* stale_reason) const;
    static LawId invariant_of(Commit const& commit);

    std::uint64_t clock_{0};  // Counts requests.
    std::map<Key, History> histories_;
    std::multimap<ConnectionId, Request> in_flight_;
    // By connection and group.
    std::multimap<std::pair<ConnectionId, std::string>, Fetch> fetches_;
    std::map<TransactionSerial, std::vector<Request>> undecided_;
    std::set<std::string> simulated_groups_;
    std::set<std::string> deleted_topics_;
};

}  // namespace odradek::kafka::serving
