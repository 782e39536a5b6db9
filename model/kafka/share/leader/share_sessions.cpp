#include "model/kafka/share/leader/share_sessions.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "model/base/messages/fetch.h"

namespace odradek::kafka::share {

Error ShareSessions::on_fetch(RequestId request, ShareFetchRequest const& fetch,
                              std::size_t max_sessions)
{
    Key const key{fetch.group, fetch.member_id};
    bool const opens = fetch.session_epoch == initial_session_epoch;
    if (opens) {
        for (ShareRequestPartition const& requested : fetch.partitions)
            if (!requested.acknowledgements.empty())
                return Error::invalid_request;
        sessions_.erase(key);  // The member keeps its records.
        if (sessions_.size() >= max_sessions)
            return Error::share_session_limit_reached;
        request.correlation = 0;
        sessions_[key].connection = request;
        connections_[request] = key;
    } else if (Error const error = advance(key, fetch.session_epoch);
               error != Error::none || fetch.session_epoch == final_session_epoch) {
        return error;
    }
    std::vector<TopicPartition>& partitions = sessions_.at(key).partitions;
    std::set<TopicPartition> members(partitions.begin(), partitions.end());
    for (ShareRequestPartition const& requested : fetch.partitions)
        if (members.insert(requested.partition).second)
            partitions.push_back(requested.partition);
    if (!opens)
        for (TopicPartition const id : fetch.forgotten)
            members.erase(id);
    std::erase_if(partitions, [&](TopicPartition id) { return !members.contains(id); });
    return Error::none;
}

Error ShareSessions::advance(Key const& key, std::int32_t epoch)
{
    if (epoch == initial_session_epoch)
        return Error::invalid_share_session_epoch;
    auto const found = sessions_.find(key);
    if (found == sessions_.end())
        return Error::share_session_not_found;
    if (epoch == final_session_epoch)
        return Error::none;
    if (epoch != found->second.epoch)
        return Error::invalid_share_session_epoch;
    found->second.epoch = next_session_epoch(epoch);
    return Error::none;
}

std::vector<TopicPartition> ShareSessions::fetch_order(Key const& key, std::int32_t epoch) const
{
    std::vector<TopicPartition> order = sessions_.at(key).partitions;
    if (!order.empty())
        std::rotate(order.begin(), order.begin() + epoch % std::ssize(order), order.end());
    return order;
}

void ShareSessions::on_delivered(Key const& key, TopicPartition partition)
{
    auto const found = sessions_.find(key);
    if (found != sessions_.end() && std::erase(found->second.partitions, partition) != 0)
        found->second.partitions.push_back(partition);
}

std::vector<TopicPartition> ShareSessions::close(Key const& key)
{
    auto session = sessions_.extract(key);
    return session ? std::move(session.mapped().partitions) : std::vector<TopicPartition>{};
}

std::vector<ShareSessions::Disconnected> ShareSessions::take_disconnected(Env const& env)
{
    std::vector<Disconnected> ended;
    for (auto it = connections_.begin(); it != connections_.end();) {
        if (env.is_open(it->first)) {
            ++it;
            continue;
        }
        Disconnected& client = ended.emplace_back();
        client.key = it->second;
        auto const session = sessions_.find(client.key);
        if (session != sessions_.end() && session->second.connection == it->first)
            client.partitions = close(client.key);
        auto const other = sessions_.lower_bound({client.key.group, {}});
        client.was_last_of_group =
            other == sessions_.end() || other->first.group != client.key.group;
        it = connections_.erase(it);
    }
    return ended;
}

}  // namespace odradek::kafka::share
