#include "model/kafka/zk/zookeeper/data_tree.h"

#include <utility>

#include "sim/ensure.h"

namespace odradek::zookeeper {

namespace {

// Removes and returns the first path component: "/a/b" yields "a", then "b".
std::string_view take_name(std::string_view& path)
{
    path.remove_prefix(1);
    std::size_t const end = std::min(path.find('/'), path.size());
    std::string_view const name = path.substr(0, end);
    path.remove_prefix(end);
    return name;
}

std::uint64_t size_of(ContentsRef const& data) { return data ? data->size() : 0; }

}  // namespace

Stat Znode::client_stat() const
{
    Stat result = stat;
    result.cversion = 2 * stat.cversion - static_cast<std::int32_t>(children.size());
    return result;
}

std::string_view parent_of(std::string_view path)
{
    std::size_t const at = path.rfind('/');
    return at == 0 || at == std::string_view::npos ? "/" : path.substr(0, at);
}

std::string_view name_in_parent(std::string_view path) { return path.substr(path.rfind('/') + 1); }

DataTree::DataTree() : root_(sim::share<Znode>()) {}

Znode const* DataTree::find(std::string_view path) const
{
    Znode const* node = root_.get();
    while (path.size() > 1) {
        auto const at = node->children.find(take_name(path));
        if (at == node->children.end())
            return nullptr;
        node = at->second.get();
    }
    return node;
}

Znode* DataTree::mutable_node(std::string_view path)
{
    Znode* node = &sim::own(root_);
    while (path.size() > 1) {
        auto const at = node->children.find(take_name(path));
        ENSURE(at != node->children.end(), "a transaction changes only existing znodes");
        node = &sim::own(at->second);
    }
    return node;
}

void DataTree::create(Transaction::Is const& txn, ZnodeChange const& change)
{
    Znode* const parent = mutable_node(parent_of(change.path));
    parent->stat.cversion = change.version;
    parent->children_zxid = txn.zxid;
    sim::Ref<Znode>& node = parent->children[std::string(name_in_parent(change.path))];
    ENSURE(!node, "a new znode does not exist yet");
    Znode& created = sim::own(node);
    created.data = change.data;
    created.stat = {txn.zxid, txn.zxid, 0, 0, change.ephemeral ? txn.session : no_session};
    created.children_zxid = txn.zxid;
    if (change.ephemeral)
        sessions_[txn.session].ephemerals.insert(change.path);
    ++size_;
    bytes_ += change.path.size() + size_of(change.data);
}

void DataTree::remove(Transaction::Is const& txn, std::string_view path)
{
    Znode* const parent = mutable_node(parent_of(path));
    parent->children_zxid = txn.zxid;
    auto const at = parent->children.find(name_in_parent(path));
    ENSURE(at != parent->children.end(), "a deleted znode exists");
    if (SessionId const owner = at->second->stat.owner; owner != no_session)
        if (auto const session = sessions_.find(owner); session != sessions_.end())
            if (auto const ephemeral = session->second.ephemerals.find(path);
                ephemeral != session->second.ephemerals.end())
                session->second.ephemerals.erase(ephemeral);
    --size_;
    bytes_ -= path.size() + size_of(at->second->data);
    parent->children.erase(at);
}

void DataTree::set_data(Transaction::Is const& txn, ZnodeChange const& change)
{
    Znode* const node = mutable_node(change.path);
    bytes_ += size_of(change.data) - size_of(node->data);
    node->data = change.data;
    node->stat.version = change.version;
    node->stat.mzxid = txn.zxid;
}

void DataTree::apply(Transaction const& transaction, std::vector<WatcherEvent>& events,
                     std::vector<Result>* results)
{
    Transaction::Is const& txn = *transaction;
    last_ = txn.zxid;
    if (txn.kind == Transaction::Kind::create_session)
        sessions_[txn.session].timeout = txn.timeout;
    else if (txn.kind == Transaction::Kind::close_session)
        sessions_.erase(txn.session);
    for (ZnodeChange const& change : txn.changes) {
        Result result;
        // As in DataTree.processTxn, a change that does not fit is skipped. That happens if the
        // ensemble has lost transactions, and has reused their zxids.
        bool const exists = find(change.path) != nullptr;
        if (change.verb == OpCode::create ? exists || find(parent_of(change.path)) == nullptr
                                          : !exists) {
            if (results != nullptr)
                results->push_back({exists ? Code::node_exists : Code::no_node});
            continue;
        }
        switch (change.verb) {
        case OpCode::create:
            create(txn, change);
            events.push_back({Change::created, change.path});
            events.push_back({Change::children_changed, std::string(parent_of(change.path))});
            result.path = change.path;
            break;
        case OpCode::remove:
            remove(txn, change.path);
            events.push_back({Change::deleted, change.path});
            events.push_back({Change::children_changed, std::string(parent_of(change.path))});
            break;
        case OpCode::set_data:
            set_data(txn, change);
            events.push_back({Change::data_changed, change.path});
            break;
        default:
            break;
        }
        if (results == nullptr)
            continue;
        if (change.verb == OpCode::create || change.verb == OpCode::set_data)
            result.stat = find(change.path)->client_stat();
        results->push_back(std::move(result));
    }
    if (results != nullptr && txn.kind == Transaction::Kind::error) {
        // Operations before the failed one were rolled back, and later ones never ran.
        for (std::uint32_t i = 0; txn.multi && i < txn.failed; ++i)
            results->emplace_back();
        results->push_back({txn.code});
    }
}

}  // namespace odradek::zookeeper
