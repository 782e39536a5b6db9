// The startup, registration and shutdown of a broker in ZooKeeper mode. Source: KafkaServer
// (startup, shutdown), KafkaController.processRegisterBrokerAndReelect.
#include <algorithm>
#include <utility>

#include "model/base/protocol/client_quota_entity.h"
#include "model/base/switches/rules/zookeeper_brokers.h"
#include "model/base/versions/metadata_version.h"
#include "model/base/words/kafka_server.h"
#include "model/kafka/log/meta_properties.h"
#include "model/kafka/server/kafka_server.h"
#include "model/kafka/server/zk_requests.h"

namespace odradek::kafka {

// -- Startup --------------------------------------------------------------------------------------
void KafkaServer::on_start(Env const& env, Out& out)
{
    out.note(words::ServerStep::connects);
    started_ = env.now;
    client_.start(env, out);
    // inter.broker.protocol.version is the latest.
    MetadataImage image;
    image.set_features({{std::string(metadata_version_feature),
                         latest_metadata_version(broker_.config().version).level}});
    broker_.on_metadata(env, image, {}, out);
    std::optional<DirectoryId> metadata;
    if (kraft_)
        metadata = kraft_->open(env, out);
    if (broker_.start(env, metadata, out))
        start_up(env, out);
    settle(env, out);
}

void KafkaServer::start_up(Env const& env, Out& out)
{
    try {
        if (!startup_.run(env, client_, out,
                          [&](zookeeper::ResumableTask& task) { read_cluster(env, task, out); }))
            return;
    } catch (zk::SessionExpired const&) {
        return;  // Startup is retried in the next session.
    }
    LogDirs const& dirs = broker_.replicas().directories();
    for (LogDirectory const& dir : dirs.all())
        if (!dir.cluster_id.empty() && dir.cluster_id != cluster_id_) {
            out.note_exit_reason(words::ClusterIdMismatch{dir.cluster_id, cluster_id_});
            return out.exit();
        }
    dirs.write_cluster_id(env, cluster_id_, out);
    phase_ = Phase::recovering;
    out.note(words::ServerStep::recovers);
    broker_.recover(env, out);
}

void KafkaServer::check_startup(Env const& env)
{
    // zookeeper.connection.timeout.ms defaults to the session timeout.
    if (phase_ == Phase::connecting && client_.session() == zookeeper::no_session &&
        env.now - started_ > broker_.config().broker->zookeeper_session_timeout)
        startup_failure_ = "ZooKeeper was unreachable for zookeeper.connection.timeout.ms";
    else if (phase_ == Phase::registering && registration_.found_id_taken())
        startup_failure_ = "its previous ZooKeeper session still held the broker ID";
    else
        startup_failure_ = {};
}

// Adds the resources of the users and client IDs that have quotas.
static void add_quotas(zookeeper::ResumableTask& task, std::vector<std::string>& resources)
{
    auto const children = [&](std::string const& path) {
        zookeeper::ClientResponse const& response = zk::call(task, zk::get_children(path));
        return response.code == zk::Code::ok ? response.results.front().children
                                             : std::vector<std::string>{};
    };
    for (std::string const& client : children("/config/clients"))
        resources.push_back(zk::resource_of("clients/" + client));
    for (std::string const& user : children("/config/users")) {
        resources.push_back(zk::resource_of("users/" + user));
        for (std::string const& client : children("/config/users/" + user + "/clients"))
            resources.push_back(zk::resource_of("users/" + user + "/clients/" + client));
    }
}

// KafkaServer.getOrGenerateClusterId
static std::string get_or_create_cluster_id(zookeeper::ResumableTask& task, std::string proposed)
{
    std::string const path = ClusterIdZNode::path();
    for (;;) {
        if (auto const& found = zk::call(task, zk::get_data(path)); found.code == zk::Code::ok)
            return read<ClusterIdZNode>(found.results.front().data).id;
        if (zk::call(task, zk::create(path, znode(ClusterIdZNode{proposed}))).code !=
            zk::Code::node_exists)
            return proposed;
    }
}

// The configurations are read last, so they are applied only once although the task is replayed.
void KafkaServer::read_cluster(Env const& env, zookeeper::ResumableTask& task, Out& out)
{
    std::vector<zk::Request> paths;
    for (std::string const& path : persistent_zk_paths())
        paths.push_back(zk::create(path));
    zk::call(task, std::move(paths));
    // The first ID is the run's. An ensemble that has lost its data gets a new one.
    std::string const& first_id = broker_.config().cluster;
    cluster_id_ = get_or_create_cluster_id(
        task, env.incarnation == 1 ? first_id
                                   : to_string(derive_uuid(env.self.value, first_id + " replaced",
                                                           env.incarnation)));
    std::vector<std::string> resources{"broker ", "broker " + std::to_string(broker_.id().value)};
    for (std::string const& topic :
         zk::call(task, zk::get_children(TopicZNode::parent())).results.front().children)
        resources.push_back("topic " + topic);
    if (broker_.config().clients)
        add_quotas(task, resources);
    std::vector<zk::Request> configs;
    for (std::string const& resource : resources)
        configs.push_back(zk::get_data("/config/" + zk::entity_of(resource)));
    std::vector<zookeeper::ClientResponse> const& responses = zk::call(task, std::move(configs));
    for (std::size_t i = 0; i < resources.size(); ++i)
        if (ConfigMap found = zk::config_in(responses[i]);
            !found.empty() || is_quota_resource(resources[i]))
            broker_.configure(env, resources[i], std::move(found), out);
}

// -- Registration ---------------------------------------------------------------------------------
void KafkaServer::register_broker(Env const& env, Out& out)
{
    if (phase_ == Phase::running)
        out.note(words::ServerStep::registers_after_expiry);
    BrokerIdZNode node;
    node.broker = broker_.id();
    node.node = env.self;
    node.rack = broker_.config().rack;
    node.timestamp = env.wall;
    registration_.begin(env, std::move(node), client_, out);
}

void KafkaServer::on_registered(Env const& env, BrokerEpoch epoch, Out& out)
{
    broker_.set_epoch(epoch);
    if (phase_ == Phase::registering) {
        phase_ = Phase::running;
        if (kraft_) {
            kraft_->start(env, broker_.replicas().directories().online_ids(), out);
            kraft_->set_ready(env, out);
        }
    }
    update_unclean_default(env, out);
    controller_.start(env, epoch, client_, out);
    configs_.start(env, client_, out);
}

void KafkaServer::apply_configs(Env const& env, Out& out)
{
    for (ZkConfigManager::Change& change : configs_.take_changes()) {
        auto const unclean = change.configs.find("unclean.leader.election.enable");
        bool const enables_unclean = unclean != change.configs.end() && unclean->second == "true";
        bool const is_topic = change.resource.starts_with("topic ");
        std::string const name = change.resource.substr(change.resource.find(' ') + 1);
        bool const applies_here = is_topic || is_quota_resource(change.resource) || name.empty() ||
                                  name == std::to_string(broker_.id().value);
        if (!applies_here)
            continue;
        broker_.configure(env, change.resource, std::move(change.configs), out);
        if (is_topic && enables_unclean)
            controller_.on_unclean_election_enabled(env, name, client_, out);
        update_unclean_default(env, out);
    }
}

// The controller uses the current configuration of the broker that hosts it.
void KafkaServer::update_unclean_default(Env const& env, Out& out)
{
    controller_.set_unclean_default(
        env, broker_.config().broker->topic->unclean_leader_election_enable, client_, out);
}

// ReplicaManager.handleLogDirFailure: the znode makes the controller check this broker's replicas.
void KafkaServer::report_failed_directories(Env const& env, Out& out)
{
    for (Broker::FailedDirectory const& failed : broker_.take_failed_directories()) {
        ++unreported_directories_;
        if (kraft_)
            kraft_->on_log_dir_failed(failed.id, failed.place, out);
    }
    if (unreported_directories_ == 0 || phase_ >= Phase::closing)
        return;
    auto const report = [&](zookeeper::ResumableTask& task) {
        task.call(zk::Request{zk::Operation{.verb = zk::OpCode::create,
                                            .path = LogDirEventZNode::sequence_path(),
                                            .data = znode(LogDirEventZNode{broker_.id()}),
                                            .sequential = true}});
    };
    while (unreported_directories_ > 0 && directory_report_.run(env, client_, out, report))
        --unreported_directories_;
}

// -- Shutdown -------------------------------------------------------------------------------------
void KafkaServer::attempt_controlled_shutdown(Env const& env, Out& out)
{
    auto const address_of = [](BrokerRegistration const* broker) {
        return broker == nullptr ? std::nullopt : std::optional{broker->node};
    };
    if (broker_.config().switches[rule::stops_without_zookeeper])
        return shutdown_.attempt(env, address_of(broker_.image().broker(broker_.controller())),
                                 out);
    std::optional<NodeId> controller;
    auto const look_up_controller = [&](zookeeper::ResumableTask& task) {
        zookeeper::ClientResponse const& found = task.call(zk::get_data(ControllerZNode::path()));
        if (found.code != zk::Code::ok)
            return;
        BrokerId const id = read<ControllerZNode>(found.results.front().data).broker;
        zookeeper::ClientResponse const& node = task.call(zk::get_data(BrokerIdZNode::path(id)));
        if (node.code == zk::Code::ok)
            controller = read<BrokerIdZNode>(node.results.front().data).node;
    };
    if (controller_lookup_.run(env, client_, out, look_up_controller))
        shutdown_.attempt(env, controller, out);
}

// Closing the session deletes the broker's znode, and /controller if this broker owns it.
void KafkaServer::close_session(Env const& env, Out& out)
{
    phase_ = Phase::closing;
    controller_.shut_down(env, client_, out);
    client_.close(env, out);
}

}  // namespace odradek::kafka
