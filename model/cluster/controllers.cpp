#include "model/cluster/controllers.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/cluster/process.h"
#include "model/kafka/controller/features.h"
#include "model/kafka/metadata/supported_features.h"

namespace odradek::kafka {

bool Controllers::considers_itself_active(NodeId node) const
{
    Process const& process = engine_.process(node);
    if (auto const* const controller = process.as<Controller>())
        return controller->is_active() &&
               controller->decided().zk_migration() != ZkMigrationState::pre_migration;
    auto const* const controller = process.as<KafkaController>();
    return controller != nullptr && controller->is_active();
}

Epoch Controllers::epoch_of(NodeId node) const
{
    Process const& process = engine_.process(node);
    auto const* const controller = process.as<Controller>();
    return controller != nullptr ? controller->epoch() : process.as<KafkaController>()->epoch();
}

bool Controllers::is_migrated() const
{
    if (roster_.zookeepers().empty())
        return false;
    auto const is_copied = [&](NodeId const node) {
        return engine_.process(node).as<Controller>()->image().zk_migration() >=
               ZkMigrationState::migration;
    };
    // If a broker is the controller again, the migration was rolled back.
    auto const is_controller = [&](NodeId const node) {
        auto const* const controller = engine_.process(node).as<KafkaController>();
        return engine_.running(node) && controller != nullptr && controller->is_active();
    };
    std::vector<NodeId> const& quorum = roster_.controllers();
    std::vector<NodeId> const& brokers = roster_.brokers();
    return std::any_of(quorum.begin(), quorum.end(), is_copied) &&
           std::none_of(brokers.begin(), brokers.end(), is_controller);
}

bool Controllers::is_in_dual_write() const
{
    return std::any_of(
        roster_.controllers().begin(), roster_.controllers().end(), [&](NodeId const node) {
            auto const* const driver = engine_.process(node).as<KRaftMigrationDriver>();
            return engine_.running(node) && driver != nullptr &&
                   driver->state() == MigrationDriverState::dual_write;
        });
}

std::optional<NodeId> Controllers::active() const
{
    std::optional<NodeId> active;
    for (NodeId const node : candidates())
        // An isolated controller may not know that it was replaced.
        if (engine_.running(node) && considers_itself_active(node) &&
            (!active || epoch_of(node) > epoch_of(*active)))
            active = node;
    return active;
}

bool Controllers::has_working_controller() const
{
    std::optional<NodeId> const node = active();
    if (!node || engine_.state(*node) != sim::ProcessState::running)
        return false;
    Process const& process = engine_.process(*node);
    auto const* const controller = process.as<KafkaController>();
    return controller == nullptr ||
           (controller->has_taken_over() && process.as<zookeeper::Client>()->connected());
}

MetadataImage const& Controllers::image() const
{
    if (has_zookeeper())
        return last_image_;
    if (std::optional<NodeId> const leader = active()) {
        MetadataImage const& image = engine_.process(*leader).as<Controller>()->image();
        auto const has_later_epoch = [&](NodeId const node) {
            return engine_.process(node).as<RaftClient>()->epoch() > epoch_of(*leader);
        };
        // An older image belongs to a deposed leader, or to a quorum that has lost its data.
        if (image.end_offset() >= last_image_.end_offset() ||
            std::ranges::none_of(roster_.controllers(), has_later_epoch))
            return image;
    }
    MetadataImage const* newest = &last_image_;
    for (NodeId const node : roster_.controllers()) {
        MetadataImage const& image = engine_.process(node).as<Controller>()->image();
        if (image.end_offset() >= newest->end_offset())
            newest = &image;
    }
    return *newest;
}

DescribeQuorumResponse Controllers::describe_quorum() const
{
    DescribeQuorumResponse response;
    response.error = Error::not_leader_or_follower;
    std::optional<NodeId> const leader = active();
    if (!leader)
        return response;
    Env env;
    env.self = *leader;
    env.now = engine_.clock(engine_.host_of(*leader)).monotonic(engine_.now());
    RaftClient raft = *engine_.process(*leader).as<RaftClient>();  // Only the copy changes.
    response = raft.describe(env);
    // An observer sends its directory ID in its fetches, regardless of kraft.version.
    auto const fill = [&](std::vector<NodeId> const& nodes) {
        for (NodeId const node : nodes) {
            RaftClient const& client = *engine_.process(node).as<RaftClient>();
            for (QuorumReplicaState& observer : response.observers)
                if (observer.replica == client.key() &&
                    client.key().directory == migrating_directory)
                    observer.replica.directory = client.directory();
        }
    };
    fill(roster_.controllers());
    fill(roster_.brokers());
    return response;
}

std::int16_t Controllers::kraft_version() const
{
    if (has_zookeeper())
        return 0;
    NodeId const node = active().value_or(roster_.controllers().front());
    return engine_.process(node).as<RaftClient>()->kraft_version();
}

ReplicaKey Controllers::key_of(NodeId node) const
{
    return engine_.process(node).as<RaftClient>()->key();
}

// Unlike Kafka: controllers do not register (RegisterControllerRecord, since 3.7), so the active
// one does not know which levels the others support. Checking them here, after the brokers, gives
// the same result.
std::string Controllers::unsupported_feature_error(std::string const& feature,
                                                   std::int16_t level) const
{
    if (!MetadataVersion{image().feature(metadata_version_feature)}.controller_registration())
        return {};
    auto const range = [&](std::vector<SupportedFeature> const& features) {
        for (SupportedFeature const& supported : features)
            if (supported.name == feature)
                return supported;
        return SupportedFeature{feature, 0, 0};
    };
    auto const supports = [&](SupportedFeature const& supported) {
        return supported.min <= level && level <= supported.max;
    };
    for (BrokerRegistration const& broker : image().brokers())
        if (!broker.features.empty() && !supports(range(broker.features)))
            return {};  // The active controller rejects the request itself.
    std::string error;
    for (NodeId const node : roster_.controllers()) {
        Controller const& controller = *engine_.process(node).as<Controller>();
        SupportedFeature const supported = range(supported_features(controller.version()));
        if (supports(supported))
            continue;
        if (controller.is_active())
            return {};  // It also checks its own supported range.
        if (error.empty())
            error = fmt::format("Invalid update version {} for feature {}. {}", level, feature,
                                not_supported(fmt::format("Controller {}", controller.id().value),
                                              supported.min, supported.max));
    }
    return error;
}

std::vector<BatchRef> Controllers::committed_log() const
{
    if (has_zookeeper())
        return {};
    RaftClient const* best = nullptr;
    for (std::size_t i = 0; i < engine_.node_count(); ++i) {
        auto const* const raft =
            engine_.process(NodeId{static_cast<std::uint16_t>(i)}).as<RaftClient>();
        if (raft != nullptr && (best == nullptr || raft->high_watermark() > best->high_watermark()))
            best = raft;
    }
    std::vector<BatchRef> committed;
    for (BatchRef const& batch : best->log().batches())
        if (batch->end_offset() <= best->high_watermark())
            committed.push_back(batch);
    return committed;
}

}  // namespace odradek::kafka
