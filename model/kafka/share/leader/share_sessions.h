// The share sessions of a broker: one per group and member, bound to the connection that opened it.
// Source: ShareSessionCache, SharePartitionManager.newContext.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "model/base/messages/share_fetch.h"
#include "model/base/process/out.h"

namespace odradek::kafka::share {

class ShareSessions {
public:
    struct Key {
        std::string group;
        std::string member;

        auto operator<=>(Key const&) const = default;
    };
    struct Disconnected {
        Key key;
        std::vector<TopicPartition> partitions;  // Empty if the session had already ended.
        bool was_last_of_group{false};
    };

    // Opens or continues the session. The caller ends it after a request with the final epoch.
    Error on_fetch(RequestId request, ShareFetchRequest const& fetch, std::size_t max_sessions);
    Error advance(Key const& key, std::int32_t epoch);
    // The order in which the fetch with that epoch reads the partitions.
    std::vector<TopicPartition> fetch_order(Key const& key, std::int32_t epoch) const;
    // Moves a partition that has returned records to the end of the session's list.
    void on_delivered(Key const& key, TopicPartition partition);
    // Returns the partitions of the session, if it exists.
    std::vector<TopicPartition> close(Key const& key);
    // Ends the sessions whose connections are closed.
    std::vector<Disconnected> take_disconnected(Env const& env);

private:
    struct Session {
        RequestId connection;
        std::int32_t epoch{1};
        std::vector<TopicPartition> partitions{};
    };

    std::map<Key, Session> sessions_;
    std::map<RequestId, Key> connections_;  // The correlation ID is 0. Entries outlive sessions.
};

}  // namespace odradek::kafka::share
