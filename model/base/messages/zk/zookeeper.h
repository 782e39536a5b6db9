// What a client and a server of a ZooKeeper ensemble say to one another. Source: zookeeper.jute of
// ZooKeeper 3.8.
//
// A client has many requests under way. The server takes each at once and answers later (out.tell),
// in the order in which it was asked; what it tells of watches comes in between, before anything
// that is newer.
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

// The number of a change: the leader's epoch in the upper half, its count of changes in the lower.
using Zxid = std::int64_t;
using SessionId = std::int64_t;
inline constexpr SessionId no_session{0};

// What a znode holds: bytes for ZooKeeper, and for whoever wrote it, what he made them from (a type
// that derives from this one).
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
    Zxid czxid{0};  // That made it.
    Zxid mzxid{0};  // That changed its contents last.
    std::int32_t version{0};
    std::int32_t cversion{0};     // Changes of its children.
    SessionId owner{no_session};  // Whose end is its end, too.

    bool operator==(Stat const&) const = default;
};
DESCRIBE(Stat, czxid, mzxid, version, cversion, owner)

// KeeperException.Code
enum class Code : std::int8_t {
    ok,
    connection_loss,  // Nobody knows whether it was done. Said by the client itself.
    session_expired,
    no_node,
    bad_version,
    node_exists,
    not_empty,
    no_children_for_ephemerals,
    runtime_inconsistency,  // Of a multi: another part of it failed.
};
char const* to_string(Code code);

enum class Verb : std::uint8_t {
    create,
    remove,
    set_data,
    check,  // Of the version, in a multi.
    get_data,
    exists,
    get_children,
};
char const* to_string(Verb verb);

struct Operation {
    Verb verb{};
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
    std::string path{};  // Of a node that was made.
    ContentsRef data{};
    Stat stat{};
    std::vector<std::string> children{};  // Names, ascending.

    bool operator==(Result const&) const = default;
};
DESCRIBE(Result, code, path, data, stat, children)

// One operation; or several (multi), all of which are done or none.
struct ClientResponse {
    std::int32_t xid{0};
    Zxid zxid{0};
    Code code{Code::ok};  // Of a multi: not ok if nothing was done.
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
    SessionId session{no_session};  // None: the one that was named is over.
    sim::Duration timeout;          // As it was granted.

    bool operator==(ConnectResponse const&) const = default;
};
DESCRIBE(ConnectResponse, session, timeout)

struct ConnectRequest {
    using Response = ConnectResponse;
    Zxid last_seen{0};  // A server that is behind it hangs up.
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

// What a client watched on the server before, to be watched here. What has happened since is told
// at once.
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

// A watch has come true, and is none any more. Nobody asked: it is told.
struct WatcherEvent {
    Change change{};
    std::string path;

    bool operator==(WatcherEvent const&) const = default;
};
DESCRIBE(WatcherEvent, change, path)

}  // namespace odradek::zookeeper
