// The znodes, and the sessions that own some of them, after one transaction. A copy costs little:
// what neither changes is shared. Source: DataTree, DataNode, ZKDatabase.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/messages/zk/zab.h"

namespace odradek::zookeeper {

struct Znode : public sim::Shared {
    ContentsRef data;
    Stat stat;              // Its cversion counts only children that were made.
    Zxid children_zxid{0};  // That changed its children last (pzxid).
    std::map<std::string, sim::Ref<Znode>, std::less<>> children;

    // As clients see it: all changes of its children count.
    Stat shown() const;
};

// "/a/b" is in "/a"; what is in "/" too.
std::string_view parent_of(std::string_view path);
std::string_view name_in_parent(std::string_view path);

class DataTree {
public:
    struct Session {
        sim::Duration timeout;
        std::set<std::string, std::less<>> ephemerals;
    };

    DataTree();

    Zxid last() const { return last_; }
    Znode const* find(std::string_view path) const;  // Null: none.
    std::map<SessionId, Session> const& sessions() const { return sessions_; }
    std::size_t size() const { return size_; }      // Znodes, but for the root.
    std::uint64_t bytes() const { return bytes_; }  // Of their paths and contents.

    // Says what changed, in the order in which watches hear of it; and what the one who asked is
    // answered, if that is wanted.
    void apply(Transaction const& transaction, std::vector<WatcherEvent>& changed,
               std::vector<Result>* results);

private:
    Znode* own(std::string_view path);
    void create(Transaction::Is const& by, ZnodeChange const& change);
    void remove(Transaction::Is const& by, std::string_view path);
    void set_data(Transaction::Is const& by, ZnodeChange const& change);

    sim::Ref<Znode> root_;
    std::map<SessionId, Session> sessions_;
    Zxid last_{0};
    std::size_t size_{0};
    std::uint64_t bytes_{0};
};

}  // namespace odradek::zookeeper
