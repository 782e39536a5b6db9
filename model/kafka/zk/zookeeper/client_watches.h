// A client's active watches, which it sets again after reconnecting. Source: ZKWatchManager.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "model/base/messages/zk/zookeeper.h"

namespace odradek::zookeeper {

class ClientWatches {
public:
    bool empty() const { return data_.empty() && existence_.empty() && children_.empty(); }
    // Call with the result of an operation that requested a watch.
    void remember(Operation const& operation, Code code)
    {
        if (code == Code::ok)
            (operation.verb == OpCode::get_children ? children_ : data_).insert(operation.path);
        else if (code == Code::no_node && operation.verb == OpCode::exists)
            existence_.insert(operation.path);
    }
    void forget(WatcherEvent const& event)
    {
        if (event.change != Change::children_changed) {
            data_.erase(event.path);
            existence_.erase(event.path);
        }
        if (event.change == Change::children_changed || event.change == Change::deleted)
            children_.erase(event.path);
    }
    SetWatchesRequest request(Zxid since) const
    {
        return {since, to_vector(data_), to_vector(existence_), to_vector(children_)};
    }

private:
    static std::vector<std::string> to_vector(std::set<std::string> const& paths)
    {
        return {paths.begin(), paths.end()};
    }

    std::set<std::string> data_;
    std::set<std::string> existence_;
    std::set<std::string> children_;
};

}  // namespace odradek::zookeeper
