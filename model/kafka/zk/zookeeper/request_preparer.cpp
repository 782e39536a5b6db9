#include "model/kafka/zk/zookeeper/request_preparer.h"

#include <algorithm>

#include <fmt/format.h>

namespace odradek::zookeeper {

RequestPreparer::Record RequestPreparer::record_of(DataTree const& tree,
                                                   std::string_view path) const
{
    for (Records const* records : {&now_, &outstanding_})
        if (!records->empty())
            if (auto const at = records->find(path); at != records->end())
                return at->second;
    Znode const* const node = tree.find(path);
    if (node == nullptr)
        return {};
    return {true, node->stat.version, node->stat.cversion, node->children.size(), node->stat.owner};
}

void RequestPreparer::change(std::string_view path, Record const& record)
{
    auto const at = now_.find(path);
    if (at != now_.end())
        at->second = record;
    else
        now_.emplace(std::string(path), record);
}

Code RequestPreparer::create(DataTree const& tree, Transaction::Is& is, Operation const& operation)
{
    std::string path = operation.path;
    std::string const above(parent_of(path));
    Record parent = record_of(tree, above);
    if (!parent.exists)
        return Code::no_node;
    if (operation.sequential)
        path += fmt::format("{:010}", parent.cversion);
    if (path == "/" || record_of(tree, path).exists)
        return Code::node_exists;
    if (parent.owner != no_session)
        return Code::no_children_for_ephemerals;
    ++parent.cversion;
    ++parent.children;
    change(above, parent);
    Record made;
    made.exists = true;
    made.owner = operation.ephemeral ? is.session : no_session;
    change(path, made);
    is.changes.push_back(
        {OpCode::create, std::move(path), operation.data, parent.cversion, operation.ephemeral});
    return Code::ok;
}

Code RequestPreparer::remove(DataTree const& tree, Transaction::Is& is, Operation const& operation)
{
    Record const node = record_of(tree, operation.path);
    if (!node.exists || operation.path == "/")
        return Code::no_node;
    if (operation.version != -1 && operation.version != node.version)
        return Code::bad_version;
    if (node.children != 0)
        return Code::not_empty;
    std::string_view const above = parent_of(operation.path);
    Record parent = record_of(tree, above);
    --parent.children;
    change(above, parent);
    change(operation.path, {});
    is.changes.push_back({OpCode::remove, operation.path});
    return Code::ok;
}

Code RequestPreparer::prepare_one(DataTree const& tree, Transaction::Is& is,
                                  Operation const& operation)
{
    if (operation.verb == OpCode::create)
        return create(tree, is, operation);
    if (operation.verb == OpCode::remove)
        return remove(tree, is, operation);
    Record node = record_of(tree, operation.path);
    if (!node.exists)
        return Code::no_node;
    if (operation.version != -1 && operation.version != node.version)
        return Code::bad_version;
    if (operation.verb == OpCode::set_data) {
        ++node.version;
        change(operation.path, node);
    }
    is.changes.push_back({operation.verb, operation.path, operation.data, node.version});
    return Code::ok;
}

TransactionRef RequestPreparer::prepare(DataTree const& tree, Transaction::Is is,
                                        std::vector<Operation> const& operations)
{
    now_.clear();
    is.multi = operations.size() != 1;
    for (std::uint32_t i = 0; i < operations.size(); ++i) {
        Code const code = prepare_one(tree, is, operations[i]);
        if (code == Code::ok)
            continue;
        is.kind = Transaction::Kind::error;
        is.code = code;
        is.failed = i;
        is.changes.clear();
        now_.clear();
        break;
    }
    keep(is.zxid);
    return sim::share<Transaction>(std::move(is));
}

TransactionRef RequestPreparer::close_session(DataTree const& tree, Transaction::Is is)
{
    now_.clear();
    std::vector<std::string> paths;
    if (auto const at = tree.sessions().find(is.session); at != tree.sessions().end())
        for (std::string const& path : at->second.ephemerals)
            if (record_of(tree, path).owner == is.session)
                paths.push_back(path);
    for (auto const& [path, record] : outstanding_)
        if (record.exists && record.owner == is.session)
            paths.push_back(path);
    std::sort(paths.begin(), paths.end());
    paths.erase(std::unique(paths.begin(), paths.end()), paths.end());
    Operation operation{OpCode::remove};
    for (std::string& path : paths) {
        operation.path = std::move(path);
        remove(tree, is, operation);
    }
    keep(is.zxid);
    return sim::share<Transaction>(std::move(is));
}

void RequestPreparer::keep(Zxid zxid)
{
    for (auto& [path, record] : now_) {
        record.by = zxid;
        outstanding_.insert_or_assign(path, record);
        order_.emplace_back(zxid, path);
    }
    now_.clear();
}

void RequestPreparer::applied(Zxid zxid)
{
    while (!order_.empty() && order_.front().first <= zxid) {
        auto const at = outstanding_.find(order_.front().second);
        if (at != outstanding_.end() && at->second.by <= zxid)
            outstanding_.erase(at);
        order_.pop_front();
    }
}

void RequestPreparer::clear()
{
    outstanding_.clear();
    order_.clear();
}

}  // namespace odradek::zookeeper
