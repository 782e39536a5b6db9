#include "tools/cli/commands/kafka/cluster_view.h"

#include "model/base/protocol/client_quota_entity.h"
#include "model/cluster/process.h"
#include "model/cluster/situation.h"
#include "model/kafka/metadata/zk_data.h"
#include "tools/cli/commands/kafka/words.h"
#include "tools/cli/real/logs/saved_real.h"

namespace odradek::cli {

// Of the client ids there, or the users and their client ids.
static void add_quotas(zookeeper::DataTree const& tree, std::string const& entities,
                       kafka::MetadataImage& image)
{
    zookeeper::Znode const* const found = tree.find("/config/" + entities);
    if (found == nullptr)
        return;
    for (auto const& [name, entity] : found->children) {
        std::string const path = entities + "/" + name;
        if (entity->data)
            image.set_configs(kafka::resource_of(kafka::quota_entity_in_zk(path)),
                              kafka::read<kafka::ConfigEntityZNode>(entity->data).config);
        if (entities == "users")
            add_quotas(tree, path + "/clients", image);
    }
}

// What the controller has in its memory, and beside it what only ZooKeeper has.
static kafka::MetadataImage image_with_configs(kafka::Cluster const& cluster)
{
    kafka::MetadataImage image = cluster.image();
    zookeeper::DataTree const* newest = nullptr;
    for (kafka::NodeId const node : cluster.situation().roster.zookeepers()) {
        zookeeper::DataTree const& tree =
            cluster.engine().process(node).as<zookeeper::Server>()->tree();
        if (newest == nullptr || tree.last() > newest->last())
            newest = &tree;
    }
    for (std::string const type : {"topic", "broker"}) {
        zookeeper::Znode const* const entities =
            newest->find(kafka::ConfigEntityZNode::parent(type + "s"));
        if (entities == nullptr)
            continue;
        for (auto const& [name, entity] : entities->children)
            image.set_configs(type + " " + (name == "<default>" ? "" : name),
                              kafka::read<kafka::ConfigEntityZNode>(entity->data).config);
    }
    add_quotas(*newest, "clients", image);
    add_quotas(*newest, "users", image);
    return image;
}

ClusterView::ClusterView(kafka::Cluster const& cluster) : cluster_(&cluster)
{
    if (cluster.scenario().cluster.zookeeper)
        image_ = image_with_configs(cluster);
}

kafka::Scenario const& ClusterView::scenario() const
{
    return real_ != nullptr ? real_->scenario() : cluster_->scenario();
}

kafka::MetadataImage const& ClusterView::image() const
{
    return real_ != nullptr ? real_->image() : image_ ? *image_ : cluster_->image();
}

std::string ClusterView::topic_id(kafka::TopicId topic) const
{
    return real_ != nullptr ? real_->topic_id(topic) : topic_id_text(topic);
}

std::int16_t ClusterView::kraft_version() const
{
    return real_ != nullptr ? real_->kraft_version()
                            : cluster_->situation().controllers().kraft_version();
}

std::optional<std::int64_t> ClusterView::end_of(kafka::TopicPartition id) const
{
    kafka::PartitionRegistration const* const partition = image().partition(id);
    if (partition == nullptr)
        return std::nullopt;
    if (real_ != nullptr) {
        kafka::check::ReplicaEnd const* const leader = real_->leader_of(id);
        return leader == nullptr ? std::nullopt : std::optional(leader->high_watermark.value);
    }
    auto const node = cluster_->broker_node(partition->leader);
    if (!node || !cluster_->engine().running(*node))
        return std::nullopt;
    kafka::Partition const* const replica =
        cluster_->broker(partition->leader).replicas().partition(id);
    return replica == nullptr ? std::nullopt : std::optional(replica->log().high_watermark().value);
}

}  // namespace odradek::cli
