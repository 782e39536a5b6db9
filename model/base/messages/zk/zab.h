// The messages between ZooKeeper servers: leader election (FastLeaderElection) and replication
// (Zab: QuorumPacket of ZooKeeper 3.8).
//
// A follower connects to its leader and sends requests, which the leader completes at once. The
// leader pushes its own messages at any time (out.tell).
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/zk/zookeeper.h"
#include "sim/containers/ref.h"
#include "sim/disk/extent.h"
#include "sim/time.h"
#include "sim/trace/describe.h"

namespace odradek::zookeeper {

// A server's `myid`.
using ServerId = std::int32_t;
inline constexpr ServerId no_server{-1};

// A transaction's effect on one znode. The leader determines it, and every server applies it.
struct ZnodeChange {
    OpCode verb{};  // create, remove, set_data; check changes nothing.
    std::string path;
    ContentsRef data{};
    std::int32_t version{0};  // set_data: the new version. create: the parent's cversion.
    bool ephemeral{false};

    bool operator==(ZnodeChange const&) const = default;
};
DESCRIBE(ZnodeChange, verb, path, data, version, ephemeral)

// An entry of the transaction log. Rejected requests are also logged and replicated.
class Transaction : public sim::Blob {
public:
    enum class Kind : std::uint8_t { changes, create_session, close_session, error };
    struct Is {
        Zxid zxid{0};
        SessionId session{no_session};
        std::int32_t xid{0};  // The request's number within its session.
        sim::Instant time;
        Kind kind{};
        bool multi{false};
        Code code{Code::ok};               // error
        std::uint32_t failed{0};           // error: the index of the failed operation in a multi.
        sim::Duration timeout;             // create_session
        std::vector<ZnodeChange> changes;  // For close_session, the ephemeral nodes to delete.
    };

    explicit Transaction(Is fields);
    Is const* operator->() const { return &fields_; }
    Is const& operator*() const { return fields_; }
    // In the format of ZooKeeper's log, including the checksum (FileTxnLog).
    std::uint64_t size() const final { return size_; }
    void write_to(std::string& bytes) const final;

private:
    Is fields_;
    std::uint64_t size_;
};
char const* to_string(Transaction::Kind kind);
template <class Visit>
void describe_fields(Transaction const& transaction, Visit&& visit)
{
    visit("zxid", transaction->zxid);
    visit("session", transaction->session);
    visit("xid", transaction->xid);
    visit("kind", transaction->kind);
    visit("code", transaction->code);
    visit("changes", transaction->changes);
}
constexpr char const* describe_name(Transaction const*) { return "Transaction"; }
inline std::uint64_t wire_size_of(Transaction const& transaction) { return transaction.size(); }
using TransactionRef = sim::Ref<Transaction>;

// -- Leader election

struct Vote {
    ServerId leader{no_server};
    Zxid last{0};  // The candidate's last zxid.
    std::int32_t epoch{0};

    bool operator==(Vote const&) const = default;
};
DESCRIBE(Vote, leader, last, epoch)

enum class ServerState : std::uint8_t { looking, following, leading };
char const* to_string(ServerState state);

struct ElectionNotification {
    ServerId from{no_server};
    ServerState state{};
    std::int64_t round{0};
    Vote vote;

    bool operator==(ElectionNotification const&) const = default;
};
DESCRIBE(ElectionNotification, from, state, round, vote)

// -- From follower to leader

struct FollowerInfo {
    ServerId from{no_server};
    std::int32_t accepted_epoch{0};
};
DESCRIBE(FollowerInfo, from, accepted_epoch)

struct EpochAcknowledgement {
    std::int32_t current_epoch{0};
    Zxid last{0};
};
DESCRIBE(EpochAcknowledgement, current_epoch, last)

// The follower's log is durable up to `zxid`. NEWLEADER is acknowledged with the first zxid of the
// new epoch.
struct ProposalAcknowledgement {
    Zxid zxid{0};
};
DESCRIBE(ProposalAcknowledgement, zxid)

// A client's write, or the creation or closing of a session.
struct ForwardedRequest {
    Transaction::Kind kind{};  // changes, create_session, close_session
    SessionId session{no_session};
    sim::Duration timeout;  // create_session
    ClientRequest request;
};
DESCRIBE(ForwardedRequest, kind, session, timeout, request)

// Asks whether the session of a reconnecting client is still valid.
struct SessionRevalidation {
    SessionId session{no_session};
    sim::Duration timeout;
};
DESCRIBE(SessionRevalidation, session, timeout)

// The sessions that were active since the last report.
struct SessionsTouched {
    std::vector<SessionId> sessions;
};
DESCRIBE(SessionsTouched, sessions)

// A heartbeat between follower and leader. The leader responds after half a tick.
struct LeaderPing {
    ServerId from{no_server};
};
DESCRIBE(LeaderPing, from)

// -- From leader to follower

struct LeaderInfo {
    std::int32_t epoch{0};
};
DESCRIBE(LeaderInfo, epoch)

// The transactions that a follower lacks, possibly after a truncation. The leader's epoch begins
// after them (NEWLEADER).
struct Synchronization {
    std::int32_t epoch{0};
    Zxid common{0};                  // The follower truncates all later transactions.
    sim::Ref<sim::Blob> snapshot{};  // If set, the tree at `common`; replaces all state.
    std::vector<TransactionRef> transactions;
};
template <class Visit>
void describe_fields(Synchronization const& synchronization, Visit&& visit)
{
    visit("epoch", synchronization.epoch);
    visit("common", synchronization.common);
    visit("snapshot", synchronization.snapshot ? synchronization.snapshot->size() : 0);
    visit("transactions", synchronization.transactions);
}
constexpr char const* describe_name(Synchronization const*) { return "Synchronization"; }
inline std::uint64_t wire_size_of(Synchronization const& synchronization)
{
    std::uint64_t bytes = 40 + (synchronization.snapshot ? synchronization.snapshot->size() : 0);
    for (TransactionRef const& transaction : synchronization.transactions)
        bytes += transaction->size();
    return bytes;
}

// A majority has synchronized with the leader, so the follower may serve clients.
struct UpToDate {
    Zxid zxid{0};  // Committed so far.
};
DESCRIBE(UpToDate, zxid)

struct Proposal {
    TransactionRef transaction;
};
DESCRIBE(Proposal, transaction)

struct Commit {
    Zxid zxid{0};
};
DESCRIBE(Commit, zxid)

struct SessionRevalidated {
    SessionId session{no_session};
    bool valid{false};
};
DESCRIBE(SessionRevalidated, session, valid)

struct FollowerPing {
    bool follows{true};  // False if the server does not know this follower.
};
DESCRIBE(FollowerPing, follows)

}  // namespace odradek::zookeeper
