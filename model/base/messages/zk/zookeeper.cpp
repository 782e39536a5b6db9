#include "model/base/messages/zk/zookeeper.h"

namespace odradek::zookeeper {

// KeeperException.Code
char const* to_string(Code code)
{
    switch (code) {
    case Code::ok:
        return "OK";
    case Code::connection_loss:
        return "CONNECTIONLOSS";
    case Code::session_expired:
        return "SESSIONEXPIRED";
    case Code::no_node:
        return "NONODE";
    case Code::bad_version:
        return "BADVERSION";
    case Code::node_exists:
        return "NODEEXISTS";
    case Code::not_empty:
        return "NOTEMPTY";
    case Code::no_children_for_ephemerals:
        return "NOCHILDRENFOREPHEMERALS";
    case Code::runtime_inconsistency:
        return "RUNTIMEINCONSISTENCY";
    }
    return "?";
}

char const* to_string(OpCode operation)
{
    switch (operation) {
    case OpCode::create:
        return "create";
    case OpCode::remove:
        return "delete";
    case OpCode::set_data:
        return "setData";
    case OpCode::check:
        return "check";
    case OpCode::get_data:
        return "getData";
    case OpCode::exists:
        return "exists";
    case OpCode::get_children:
        return "getChildren";
    }
    return "?";
}

// Watcher.Event.EventType
char const* to_string(Change change)
{
    switch (change) {
    case Change::created:
        return "NodeCreated";
    case Change::deleted:
        return "NodeDeleted";
    case Change::data_changed:
        return "NodeDataChanged";
    case Change::children_changed:
        return "NodeChildrenChanged";
    }
    return "?";
}

}  // namespace odradek::zookeeper
