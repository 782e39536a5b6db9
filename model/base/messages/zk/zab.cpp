#include "model/base/messages/zk/zab.h"

#include <string_view>

#include "model/base/messages/zk/jute.h"

namespace odradek::zookeeper {

namespace {

// ZooDefs.OpCode
std::int32_t number_of(OpCode operation)
{
    switch (operation) {
    case OpCode::create:
        return 1;
    case OpCode::remove:
        return 2;
    case OpCode::set_data:
        return 5;
    case OpCode::check:
        return 13;
    default:
        return -1;
    }
}
constexpr std::int32_t multi_number = 14;

// KeeperException.Code
std::int32_t number_of(Code code)
{
    switch (code) {
    case Code::ok:
        return 0;
    case Code::runtime_inconsistency:
        return -2;
    case Code::connection_loss:
        return -4;
    case Code::no_node:
        return -101;
    case Code::bad_version:
        return -103;
    case Code::no_children_for_ephemerals:
        return -108;
    case Code::node_exists:
        return -110;
    case Code::not_empty:
        return -111;
    case Code::session_expired:
        return -112;
    }
    return -1;
}

std::uint64_t length_of(ZnodeChange const& change);

template <class Jute>
void write_change(Jute& jute, ZnodeChange const& change)
{
    jute.text(change.path);
    if (change.verb == OpCode::create) {
        jute.contents(change.data);
        jute.number(std::int32_t{1});  // One ACL: all permissions for world:anyone.
        jute.number(std::int32_t{31});
        jute.text("world");
        jute.text("anyone");
        jute.number(static_cast<std::uint8_t>(change.ephemeral));
    } else if (change.verb == OpCode::set_data)
        jute.contents(change.data);
    if (change.verb != OpCode::remove)
        jute.number(change.version);
}

std::uint64_t length_of(ZnodeChange const& change)
{
    JuteLength length;
    write_change(length, change);
    return length.bytes;
}

template <class Jute>
void write_body(Jute& jute, Transaction::Is const& fields)
{
    using Kind = Transaction::Kind;
    bool const is_single_change = fields.kind == Kind::changes && !fields.multi;
    jute.number(fields.session);
    jute.number(fields.xid);
    jute.number(fields.zxid);
    jute.number(fields.time.ns / 1'000'000);
    jute.number(fields.kind == Kind::create_session  ? std::int32_t{-10}
                : fields.kind == Kind::close_session ? std::int32_t{-11}
                : fields.kind == Kind::error         ? std::int32_t{-1}
                : is_single_change                   ? number_of(fields.changes.front().verb)
                                                     : multi_number);
    if (fields.kind == Kind::create_session)
        jute.number(static_cast<std::int32_t>(fields.timeout.ns / 1'000'000));
    else if (fields.kind == Kind::error)
        jute.number(number_of(fields.code));
    else if (is_single_change)
        write_change(jute, fields.changes.front());
    else {
        jute.number(static_cast<std::int32_t>(fields.changes.size()));
        for (ZnodeChange const& change : fields.changes) {
            if (fields.kind == Kind::close_session) {
                jute.text(change.path);
                continue;
            }
            jute.number(number_of(change.verb));
            jute.number(static_cast<std::int32_t>(length_of(change)));
            write_change(jute, change);
        }
    }
}

constexpr std::uint64_t frame = 8 + 4 + 1;  // Checksum, length and end-of-record byte.

}  // namespace

Transaction::Transaction(Is fields) : fields_(std::move(fields)), size_(frame)
{
    JuteLength length;
    write_body(length, fields_);
    size_ += length.bytes;
}

void Transaction::write_to(std::string& bytes) const
{
    std::string body;
    JuteText jute(body);
    write_body(jute, fields_);
    JuteText framed(bytes);
    framed.number(jute_checksum(body));
    framed.text(body);
    bytes += 'B';
}

char const* to_string(Transaction::Kind kind)
{
    switch (kind) {
    case Transaction::Kind::changes:
        return "changes";
    case Transaction::Kind::create_session:
        return "createSession";
    case Transaction::Kind::close_session:
        return "closeSession";
    case Transaction::Kind::error:
        return "error";
    }
    return "?";
}

char const* to_string(ServerState state)
{
    switch (state) {
    case ServerState::looking:
        return "LOOKING";
    case ServerState::following:
        return "FOLLOWING";
    case ServerState::leading:
        return "LEADING";
    }
    return "?";
}

}  // namespace odradek::zookeeper
