// A ZooKeeper-mode broker during a migration to KRaft. It is registered with both kinds of
// controller, and follows the sender of the last accepted control request. Source: KafkaServer
// (startup, controlledShutdown), ZkBrokerEpochManager, MetadataCacheControllerNodeProvider;
// KIP-866.
#include "model/kafka/server/kafka_server.h"

#include "model/base/switches/rules/migration.h"

namespace odradek::kafka {

void KafkaServer::follow_quorum(Env const& env, Out& out)
{
    broker_.set_kraft_epoch(kraft_->epoch());
    if (!broker_.has_kraft_controller()) {
        kraft_controller_.reset();
    } else if (kraft_controller_ != kraft_->controller()) {
        kraft_controller_ = kraft_->controller();
        broker_.set_controller(env, kraft_controller_, out);
    }
    if (phase_ == Phase::running && kraft_->may_stop())
        broker_.stop(env, out);
}

// Whether KRaft has taken over, so that a write to ZooKeeper would be lost (KAFKA-16539).
bool KafkaServer::is_taken_over() const
{
    return kraft_ && (broker_.has_kraft_controller() ||
                      (broker_.config().switches[rule::changes_refused_in_takeover] &&
                       kraft_->is_quorum(controller_.active_controller())));
}

// The lifecycle channel also carries ControlledShutdown requests to the ZooKeeper controller.
bool KafkaServer::is_for_quorum(ChannelEvent const& event) const
{
    if (!kraft_)
        return false;
    return event.kind == ChannelEvent::Kind::timer ? !shutdown_.begun()
                                                   : kraft_->is_quorum(event.peer.node);
}

}  // namespace odradek::kafka
