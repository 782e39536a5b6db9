#include "model/kafka/server/zk_config_manager.h"

#include <algorithm>

#include "model/base/protocol/client_quota_entity.h"
#include "model/kafka/server/zk_requests.h"

namespace odradek::kafka {

namespace {

constexpr Duration change_expiration{900'000'000'000};

}  // namespace

namespace zk {

std::string resource_of(std::string_view entity)
{
    if (ClientQuotaEntity const quota = quota_entity_in_zk(entity); !quota.empty())
        return kafka::resource_of(quota);
    std::size_t const slash = entity.find('/');
    if (slash == std::string_view::npos)
        return {};
    std::string const name(entity.substr(slash + 1));
    std::string_view const type = entity.substr(0, slash);
    if (type == "topics")
        return "topic " + name;
    return type == "brokers" ? "broker " + (name == "<default>" ? "" : name) : std::string{};
}

std::string entity_of(std::string_view resource)
{
    if (is_quota_resource(resource))
        return zk_entity_of(quota_entity_of(resource));
    std::size_t const space = resource.find(' ');
    std::string const name(resource.substr(std::min(space, resource.size() - 1) + 1));
    if (resource.starts_with("topic "))
        return "topics/" + name;
    return resource.starts_with("broker ") ? "brokers/" + (name.empty() ? "<default>" : name)
                                           : std::string{};
}

}  // namespace zk

void ZkConfigManager::start(Env const& env, zookeeper::Client& client, Out& out)
{
    task_ = {};
    reading_ = needs_read_ = false;
    process(env, client, out);
}

void ZkConfigManager::on_zookeeper(Env const& env, zookeeper::Client::Event const& event,
                                   zookeeper::Client& client, Out& out)
{
    using Kind = zookeeper::Client::Event::Kind;
    if (event.kind == Kind::watch_fired && event.watch.path == ConfigChangeZNode::parent()) {
        if (reading_)
            needs_read_ = true;
        else
            process(env, client, out);
    } else if (reading_ && task_.on_event(env, client, event, out)) {
        process(env, client, out);
    }
}

void ZkConfigManager::process(Env const& env, zookeeper::Client& client, Out& out)
{
    auto const read = [&](zookeeper::ResumableTask& task) { read_changes(env, task); };
    try {
        do
            reading_ = !task_.run(env, client, out, read);
        while (!reading_ && std::exchange(needs_read_, false));
    } catch (zk::SessionExpired const&) {
        task_ = {};
        reading_ = false;
    }
}

void ZkConfigManager::read_changes(Env const& env, zookeeper::ResumableTask& task)
{
    std::vector<std::string> const& names =
        zk::call(task, zk::get_children(ConfigChangeZNode::parent(), true))
            .results.front()
            .children;
    std::vector<zk::Request> notifications;
    for (std::string const& name : names)
        if (name > last_notification_)
            notifications.push_back(zk::get_data(ConfigChangeZNode::parent() + "/" + name));
    std::vector<std::string> entities;
    std::vector<zk::Request> configs;
    for (zookeeper::ClientResponse const& notification : zk::call(task, std::move(notifications)))
        if (notification.code == zk::Code::ok) {
            entities.push_back(read<ConfigChangeZNode>(notification.results.front().data).entity);
            configs.push_back(zk::get_data("/config/" + entities.back()));
        }
    std::vector<zookeeper::ClientResponse> const& responses = zk::call(task, std::move(configs));
    // purgeObsoleteNotifications. The results of the deletions are ignored.
    std::vector<zk::Request> obsolete;
    for (std::string const& name : names)
        if (auto const at = seen_.find(name);
            at != seen_.end() && env.wall - at->second > change_expiration)
            obsolete.push_back(zk::remove(ConfigChangeZNode::parent() + "/" + name));
    zk::call(task, std::move(obsolete));
    for (std::size_t i = 0; i < entities.size(); ++i)
        if (std::string resource = zk::resource_of(entities[i]); !resource.empty())
            changes_.push_back({std::move(resource), zk::config_in(responses[i])});
    std::map<std::string, Instant> seen;
    for (std::string const& name : names) {
        auto const at = seen_.find(name);
        seen.emplace(name, at == seen_.end() ? env.wall : at->second);
        last_notification_ = std::max(last_notification_, name);
    }
    seen_ = std::move(seen);
}

}  // namespace odradek::kafka
