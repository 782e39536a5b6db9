#include "model/serving/wire/handlers/groups/group_call.h"

#include <fmt/format.h>

#include "model/kafka/broker/broker.h"
#include "model/kafka/group/group_metadata.h"

namespace odradek::kafka::serving::groups {

BrokerConfig const& broker_config(Call const& call) { return *call.broker().config().broker; }

bool uses_legacy_coordinator(Call const& call)
{
    return has_legacy_coordinator(call.release(), broker_config(call));
}

bool serves_consumer_groups(Call const& call)
{
    return !call.broker().config().zookeeper &&
           has_consumer_protocol(call.release(), broker_config(call), call.image());
}

bool serves_share_groups(Call const& call)
{
    return has_share_groups(call.release(), broker_config(call), call.image());
}

bool is_share_member_id(Call const& call, std::string const& id)
{
    return call.release() < KafkaVersion{4, 2} || (!id.empty() && id.size() <= 36);
}

Group const* find_group(Call const& call, std::string const& id)
{
    for (auto const& entry : call.broker().groups().shards().entries()) {
        if (entry.shard.consumer_groups.contains(id))
            return &entry.shard.consumer_groups.at(id);
        if (entry.shard.groups.contains(id))
            return &entry.shard.groups.at(id);
        if (Group const* const group = entry.shard.share ? entry.shard.share->view(id) : nullptr)
            return group;
    }
    return nullptr;
}

std::string not_found_message(Call const& call, std::string const& id, std::string_view type)
{
    return find_group(call, id) == nullptr ? fmt::format("Group {} not found.", id)
                                           : fmt::format("Group {} is not a {} group.", id, type);
}

bool exceeds_limit(Call& call, std::size_t count, std::size_t limit, std::string_view unit)
{
    if (count > limit)
        call.reject(fmt::format("the request has {} {}; use at most {}", count, unit, limit));
    return count > limit;
}

// A member's ID and host are derived from these IDs, and must fit into a string of 32,767 bytes.
bool has_oversized_id(Call& call, std::optional<std::string> const& instance_id)
{
    return exceeds_limit(call, call.client_id().size(), 32'000, "bytes in client.id") ||
           (instance_id &&
            exceeds_limit(call, instance_id->size(), 32'000, "bytes in group.instance.id"));
}

bool needs_zookeeper_offsets(Call& call)
{
    if (call.version() != 0 || !call.broker().config().zookeeper)
        return false;
    call.reject(
        "version 0 keeps offsets in ZooKeeper, which is not simulated; use version 1 or later");
    return true;
}

std::string_view java_trim(std::string_view text)
{
    while (!text.empty() && static_cast<unsigned char>(text.front()) <= ' ')
        text.remove_prefix(1);
    while (!text.empty() && static_cast<unsigned char>(text.back()) <= ' ')
        text.remove_suffix(1);
    return text;
}

}  // namespace odradek::kafka::serving::groups
