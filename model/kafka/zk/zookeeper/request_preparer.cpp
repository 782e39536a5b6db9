#include "model/kafka/zk/zookeeper/request_preparer.h"

#include <algorithm>

#include <fmt/format.h>

namespace odradek::zookeeper {

RequestPreparer::Record RequestPreparer::record_of(DataTree const& tree,
                                                   std::string_view path) const
{
    for (Records const* records : {&staged_, &outstanding_})
        if (!records->empty())
            if (auto const at = records->find(path); at != records->end())
                return at->second;
    Znode const* const node = tree.find(path);
    if (node == nullptr)
        return {};
    return {true, node->stat.version, node->stat.cversion, node->children.size(), node->stat.owner};
}

void RequestPreparer::stage(std::string_view path, Record const& record)
{
    auto const at = staged_.find(path);
    if (at != staged_.end())
        at->second = record;
    else
        staged_.emplace(std::string(path), record);
}

Code RequestPreparer::create(DataTree const& tree, Transaction::Is& txn, Operation const& operation)
{
    std::string path = operation.path;
    std::string const parent_path(parent_of(path));
    Record parent = record_of(tree, parent_path);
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
    stage(parent_path, parent);
    Record created;
    created.exists = true;
    created.owner = operation.ephemeral ? txn.session : no_session;
    stage(path, created);
    txn.changes.push_back(
        {OpCode::create, std::move(path), operation.data, parent.cversion, operation.ephemeral});
    return Code::ok;
}

Code RequestPreparer::remove(DataTree const& tree, Transaction::Is& txn, Operation const& operation)
{
    Record const node = record_of(tree, operation.path);
    if (!node.exists || operation.path == "/")
        return Code::no_node;
    if (operation.version != -1 && operation.version != node.version)
        return Code::bad_version;
    if (node.children != 0)
        return Code::not_empty;
    std::string_view const parent_path = parent_of(operation.path);
    Record parent = record_of(tree, parent_path);
    --parent.children;
    stage(parent_path, parent);
    stage(operation.path, {});
    txn.changes.push_back({OpCode::remove, operation.path});
    return Code::ok;
}

Code RequestPreparer::prepare_operation(DataTree const& tree, Transaction::Is& txn,
                                        Operation const& operation)
{
    if (operation.verb == OpCode::create)
        return create(tree, txn, operation);
    if (operation.verb == OpCode::remove)
        return remove(tree, txn, operation);
    Record node = record_of(tree, operation.path);
    if (!node.exists)
        return Code::no_node;
    if (operation.version != -1 && operation.version != node.version)
        return Code::bad_version;
    if (operation.verb == OpCode::set_data) {
        ++node.version;
        stage(operation.path, node);
    }
    txn.changes.push_back({operation.verb, operation.path, operation.data, node.version});
    return Code::ok;
}

TransactionRef RequestPreparer::prepare(DataTree const& tree, Transaction::Is txn,
                                        std::vector<Operation> const& operations)
{
    staged_.clear();
    txn.multi = operations.size() != 1;
    for (std::uint32_t i = 0; i < operations.size(); ++i) {
        Code const code = prepare_operation(tree, txn, operations[i]);
        if (code == Code::ok)
            continue;
        txn.kind = Transaction::Kind::error;
        txn.code = code;
        txn.failed = i;
        txn.changes.clear();
        staged_.clear();
        break;
    }
    commit_staged(txn.zxid);
    return sim::share<Transaction>(std::move(txn));
}

TransactionRef RequestPreparer::close_session(DataTree const& tree, Transaction::Is txn)
{
    staged_.clear();
    std::vector<std::string> paths;
    if (auto const at = tree.sessions().find(txn.session); at != tree.sessions().end())
        for (std::string const& path : at->second.ephemerals)
            if (record_of(tree, path).owner == txn.session)
                paths.push_back(path);
    for (auto const& [path, record] : outstanding_)
        if (record.exists && record.owner == txn.session)
            paths.push_back(path);
    std::sort(paths.begin(), paths.end());
    paths.erase(std::unique(paths.begin(), paths.end()), paths.end());
    Operation operation{OpCode::remove};
    for (std::string& path : paths) {
        operation.path = std::move(path);
        remove(tree, txn, operation);
    }
    commit_staged(txn.zxid);
    return sim::share<Transaction>(std::move(txn));
}

void RequestPreparer::commit_staged(Zxid zxid)
{
    for (auto& [path, record] : staged_) {
        record.zxid = zxid;
        outstanding_.insert_or_assign(path, record);
        order_.emplace_back(zxid, path);
    }
    staged_.clear();
}

void RequestPreparer::applied(Zxid zxid)
{
    while (!order_.empty() && order_.front().first <= zxid) {
        auto const at = outstanding_.find(order_.front().second);
        if (at != outstanding_.end() && at->second.zxid <= zxid)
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
