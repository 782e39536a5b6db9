#include "model/serving/wire/reports.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/config/describe/descriptions.h"
#include "model/base/config/log_dir_path.h"
#include "model/kafka/broker/broker.h"
#include "model/scenario/scenario.h"
#include "model/serving/wire/codec/frame.h"
#include "model/serving/wire/messages.h"

namespace odradek::kafka::serving {

// Null if the frame is none of these requests.
template <class Request, class... Others>
static std::string const* member_id_in(RequestFrame const& frame)
{
    if (auto const* const request = std::any_cast<Request>(&frame.body))
        return &request->member_id;
    if constexpr (sizeof...(Others) != 0)
        return member_id_in<Others...>(frame);
    return nullptr;
}

Reports::Reports(ClusterSpec const& cluster)
{
    Brokers brokers;
    std::int32_t id = cluster.brokers.first_id;
    for (ReportedBrokerSpec const& broker : cluster.reported)
        brokers[id++] = std::make_shared<ReportedBrokerSpec const>(broker);
    if (!brokers.empty())
        brokers_ = std::make_shared<Brokers const>(std::move(brokers));
}

void Reports::note_member(RequestFrame const& frame, std::string const& address)
{
    constexpr std::size_t max_members = 2'000;
    if (address == default_client_address)
        return;
    std::string const* const id =
        member_id_in<JoinGroupRequest, SyncGroupRequest, HeartbeatRequest,
                     ConsumerGroupHeartbeatRequest, ShareGroupHeartbeatRequest>(frame);
    if (id == nullptr || id->empty() || (members_ && members_->contains(*id)))
        return;
    // After the limit, the next heartbeats bring back the members that still exist.
    Addresses members = members_ && members_->size() < max_members ? *members_ : Addresses{};
    members[*id] = address;
    members_ = std::make_shared<Addresses const>(std::move(members));
}

std::string Reports::member_host(std::string const& member_id) const
{
    return fmt::format("/{}", members_ && members_->contains(member_id)
                                  ? std::string_view{members_->at(member_id)}
                                  : default_client_address);
}

ReportedBrokerSpec const* Reports::find(Broker const& broker) const
{
    std::int32_t const id = broker.id().value;
    return brokers_ && brokers_->contains(id) ? brokers_->at(id).get() : nullptr;
}

ServerConfigs Reports::complete(Broker const& broker, ServerConfigs configs) const
{
    ReportedBrokerSpec const* const reported = find(broker);
    if (reported == nullptr)
        return configs;
    for (char const* const generated : {"listeners", "advertised.listeners", "log.dirs"})
        configs.properties.erase(generated);
    configs.properties.insert(reported->config.begin(), reported->config.end());
    return configs;
}

std::string Reports::log_dir_path(Broker const& broker, std::string const& directory) const
{
    auto const& simulated = broker.config().broker->log_dirs;
    auto const index =
        static_cast<std::size_t>(std::ranges::find(simulated, directory) - simulated.begin());
    if (ReportedBrokerSpec const* const reported = find(broker);
        reported != nullptr && index < std::min(simulated.size(), reported->log_dirs.size()))
        return reported->log_dirs[index];
    return fmt::format("/sim/broker-{}{}{}", broker.id().value, directory.empty() ? "" : "/",
                       directory);
}

std::string Reports::log_dir_at(Broker const& broker, std::string_view path) const
{
    for (std::string const& directory : broker.config().broker->log_dirs)
        if (normalized_log_dir(log_dir_path(broker, directory)) == normalized_log_dir(path))
            return directory;
    return log_dir_of_path(broker.id(), path);
}

}  // namespace odradek::kafka::serving
