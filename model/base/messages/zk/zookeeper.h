// The messages between a ZooKeeper client and a server.
// Source: zookeeper.jute of ZooKeeper 3.8.
//
// A client can have many requests in flight. The server accepts each at once and responds later
// (out.tell), in request order. A watch event precedes any response that reflects newer state.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/containers/ref.h"
#include "sim/disk/extent.h"
#include "sim/time.h"
#include "sim/trace/describe.h"

namespace odradek::zookeeper {

// A transaction id: the leader's epoch in the upper 32 bits, and a counter in the lower 32.
using Zxid = std::int64_t;
using SessionId = std::int64_t;
inline constexpr SessionId no_session{0};

// A znode's data. ZooKeeper sees only bytes; a derived type can also carry the decoded value.
class Contents : public sim::Blob {
public:
    explicit Contents(std::string text) : text_(std::move(text)) {}
    std::string const& text() const { return text_; }
    std::uint64_t size() const final { return text_.size(); }
    void write_to(std::string& bytes) const final { bytes += text_; }

private:
    std::string text_;
};
template <class Visit>
void describe_fields(Contents const& contents, Visit&& visit)
{
    visit("text", contents.text());
}
constexpr char const* describe_name(Contents const*) { return "Contents"; }
using ContentsRef = sim::Ref<Contents>;

struct Stat {
    Zxid czxid{0};  // The transaction that created the znode.
    Zxid mzxid{0};  // The transaction that last changed its data.
    std::int32_t version{0};
    std::int32_t cversion{0};     // The number of changes to its children.
    SessionId owner{no_session};  // The session that owns an ephemeral znode.

    bool operator==(Stat const&) const = default;
};
DESCRIBE(Stat, czxid, mzxid, version, cversion, owner)

// KeeperException.Code
enum class Code : std::int8_t {
    ok,
    connection_loss,  // Raised by the client. The outcome is unknown.
    session_expired,
    no_node,
    bad_version,
    node_exists,
    not_empty,
    no_children_for_ephemerals,
    runtime_inconsistency,  // Another operation of the multi failed.
};
char const* to_string(Code code);

enum class OpCode : std::uint8_t {
    create,
    remove,
    set_data,
    check,  // Checks the version, in a multi.
    get_data,
    exists,
    get_children,
};
char const* to_string(OpCode operation);

struct Operation {
    OpCode verb{};
    std::string path;
    ContentsRef data{};
    std::int32_t version{-1};  // -1: any.
    bool ephemeral{false};
    bool sequential{false};  // The server appends ten digits to the path.
    bool watch{false};

    bool operator==(Operation const&) const = default;
};
DESCRIBE(Operation, verb, path, data, version, ephemeral, sequential, watch)

struct Result {
    Code code{Code::ok};
    std::string path{};  // The path of a created znode.
    ContentsRef data{};
    Stat stat{};
    std::vector<std::string> children{};  // Names, ascending.

    bool operator==(Result const&) const = default;
};
DESCRIBE(Result, code, path, data, stat, children)

// For a single operation, or for an atomic list of operations (multi).
struct ClientResponse {
    std::int32_t xid{0};
    Zxid zxid{0};
    Code code{Code::ok};  // For a multi, an error means that nothing was applied.
    std::vector<Result> results;

    bool operator==(ClientResponse const&) const = default;
};
DESCRIBE(ClientResponse, xid, zxid, code, results)

struct ClientRequest {
    using Response = ClientResponse;
    std::int32_t xid{0};
    std::vector<Operation> operations;

    bool operator==(ClientRequest const&) const = default;
};
DESCRIBE(ClientRequest, xid, operations)

struct ConnectResponse {
    SessionId session{no_session};  // no_session if the requested session has expired.
    sim::Duration timeout;          // The negotiated timeout.

    bool operator==(ConnectResponse const&) const = default;
};
DESCRIBE(ConnectResponse, session, timeout)

struct ConnectRequest {
    using Response = ConnectResponse;
    Zxid last_seen{0};  // A server that is behind this zxid closes the connection.
    SessionId session{no_session};
    sim::Duration timeout;

    bool operator==(ConnectRequest const&) const = default;
};
DESCRIBE(ConnectRequest, last_seen, session, timeout)

struct PingResponse {
    Zxid zxid{0};

    bool operator==(PingResponse const&) const = default;
};
DESCRIBE(PingResponse, zxid)

struct PingRequest {
    using Response = PingResponse;

    bool operator==(PingRequest const&) const = default;
};
DESCRIBE_EMPTY(PingRequest)

struct CloseSessionResponse {
    bool operator==(CloseSessionResponse const&) const = default;
};
DESCRIBE_EMPTY(CloseSessionResponse)

struct CloseSessionRequest {
    using Response = CloseSessionResponse;

    bool operator==(CloseSessionRequest const&) const = default;
};
DESCRIBE_EMPTY(CloseSessionRequest)

// Restores a client's watches after it reconnects. Watches on znodes that have changed in the
// meantime fire at once.
struct SetWatchesResponse {
    bool operator==(SetWatchesResponse const&) const = default;
};
DESCRIBE_EMPTY(SetWatchesResponse)

struct SetWatchesRequest {
    using Response = SetWatchesResponse;
    Zxid since{0};
    std::vector<std::string> data;
    std::vector<std::string> existence;
    std::vector<std::string> children;

    bool operator==(SetWatchesRequest const&) const = default;
};
DESCRIBE(SetWatchesRequest, since, data, existence, children)

enum class Change : std::uint8_t { created, deleted, data_changed, children_changed };
char const* to_string(Change change);

// Pushed by the server when a watch fires, which also removes the watch.
struct WatcherEvent {
    Change change{};
    std::string path;

    bool operator==(WatcherEvent const&) const = default;
};
DESCRIBE(WatcherEvent, change, path)

}  // namespace odradek::zookeeper
