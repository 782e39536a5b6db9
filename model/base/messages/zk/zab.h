// What the servers of a ZooKeeper ensemble say to one another: who is to lead (FastLeaderElection),
// and how everybody comes to have the same history (Zab: QuorumPacket of ZooKeeper 3.8).
//
// A follower connects to its leader. It sends requests, which the leader finishes at once; what the
// leader has to say it tells whenever it likes (out.tell).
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

// Its number in the ensemble: `myid`.
using ServerId = std::int32_t;
inline constexpr ServerId no_server{-1};

// What a transaction does to one znode, as the leader has decided it: the same on every server.
struct ZnodeChange {
    Verb verb{};  // create, remove, set_data; check changes nothing.
    std::string path;
    ContentsRef data{};
    std::int32_t version{0};  // set_data: the new one. create: changes of its parent's children.
    bool ephemeral{false};

    bool operator==(ZnodeChange const&) const = default;
};
DESCRIBE(ZnodeChange, verb, path, data, version, ephemeral)

// One step of the history. Requests that were refused are steps too: all servers learn of them.
class Transaction : public sim::Blob {
public:
    enum class Kind : std::uint8_t { changes, create_session, close_session, error };
    struct Is {
        Zxid zxid{0};
        SessionId session{no_session};
        std::int32_t xid{0};  // Of the request, in its session.
        sim::Instant time;
        Kind kind{};
        bool multi{false};
        Code code{Code::ok};               // error
        std::uint32_t failed{0};           // error, of a multi: which operation.
        sim::Duration timeout;             // create_session
        std::vector<ZnodeChange> changes;  // Of a session that ends: its ephemeral nodes.
    };

    explicit Transaction(Is is);
    Is const* operator->() const { return &is_; }
    Is const& operator*() const { return is_; }
    // As ZooKeeper's log has it, checksum included (FileTxnLog).
    std::uint64_t size() const final { return size_; }
    void write_to(std::string& bytes) const final;

private:
    Is is_;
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

// -- Who is to lead

struct Vote {
    ServerId leader{no_server};
    Zxid last{0};  // Of its history.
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

// -- A follower to its leader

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

// All up to here is on its disk. Of a new leader's history: the first zxid of its epoch.
struct ProposalAcknowledgement {
    Zxid zxid{0};
};
DESCRIBE(ProposalAcknowledgement, zxid)

// What one of its clients wants to be written, or a session that begins or ends.
struct ForwardedRequest {
    Transaction::Kind kind{};  // changes, create_session, close_session
    SessionId session{no_session};
    sim::Duration timeout;  // create_session
    ClientRequest request;
};
DESCRIBE(ForwardedRequest, kind, session, timeout, request)

// A client has come with its session: is it still one?
struct SessionRevalidation {
    SessionId session{no_session};
    sim::Duration timeout;
};
DESCRIBE(SessionRevalidation, session, timeout)

// Sessions that were heard from since the last time.
struct SessionsTouched {
    std::vector<SessionId> sessions;
};
DESCRIBE(SessionsTouched, sessions)

// The two hear from one another in any case: answered after half a tick.
struct LeaderPing {
    ServerId from{no_server};
};
DESCRIBE(LeaderPing, from)

// -- A leader to its followers

struct LeaderInfo {
    std::int32_t epoch{0};
};
DESCRIBE(LeaderInfo, epoch)

// What a follower lacks; or, after a cut, what is to be there instead. Then its leader's epoch
// begins (NEWLEADER).
struct Synchronization {
    std::int32_t epoch{0};
    Zxid common{0};                  // What is behind it goes.
    sim::Ref<sim::Blob> snapshot{};  // Instead of all: the tree at `common`.
    std::vector<TransactionRef> transactions;
};
template <class Visit>
void describe_fields(Synchronization const& is, Visit&& visit)
{
    visit("epoch", is.epoch);
    visit("common", is.common);
    visit("snapshot", is.snapshot ? is.snapshot->size() : 0);
    visit("transactions", is.transactions);
}
constexpr char const* describe_name(Synchronization const*) { return "Synchronization"; }
inline std::uint64_t wire_size_of(Synchronization const& is)
{
    std::uint64_t bytes = 40 + (is.snapshot ? is.snapshot->size() : 0);
    for (TransactionRef const& transaction : is.transactions)
        bytes += transaction->size();
    return bytes;
}

// A majority has the leader's history: clients may come.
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
    bool follows{true};  // False: nobody here knows of it.
};
DESCRIBE(FollowerPing, follows)

}  // namespace odradek::zookeeper
