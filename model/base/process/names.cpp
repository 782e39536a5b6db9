#include "model/base/process/names.h"

#include <algorithm>

#include <fmt/format.h>

namespace odradek::kafka {

void Names::add_topic(TopicId id, std::string name)
{
    if (topics_.size() <= id.value)
        topics_.resize(id.value + 1);
    topics_[id.value] = std::move(name);
}

std::uint32_t Names::add_external_client(std::string name, std::uint32_t endpoint)
{
    endpoints_[client_count()] = endpoint;
    add_client(std::move(name));
    return client_count() - 1;
}

std::uint32_t Names::process_of(std::uint32_t client) const
{
    return is_external(client) ? endpoints_.at(client) : client;
}

bool Names::has_client(std::string const& name) const
{
    return std::find(clients_.begin(), clients_.end(), name) != clients_.end();
}

std::string Names::topic(TopicId id) const
{
    if (id.value < topics_.size() && !topics_[id.value].empty())
        return topics_[id.value];
    return fmt::format("topic#{}", id.value);
}

std::string Names::partition(TopicPartition partition) const
{
    return fmt::format("{}-{}", topic(partition.topic), partition.partition);
}

std::string Names::client(std::uint32_t client) const
{
    return client < clients_.size() ? clients_[client] : fmt::format("client#{}", client);
}

std::string Names::record(RecordId record) const
{
    return fmt::format("{}#{}", client(record.client), record.number);
}

TopicId Names::topic_id(std::string const& name) const
{
    for (std::size_t id = 1; id < topics_.size(); ++id)
        if (topics_[id] == name)
            return TopicId{static_cast<std::uint32_t>(id)};
    return metadata_topic;
}

}  // namespace odradek::kafka
