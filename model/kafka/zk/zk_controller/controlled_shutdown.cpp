#include "model/kafka/zk/zk_controller/controlled_shutdown.h"

#include <vector>

#include "model/base/words/zk_controller.h"
#include "model/kafka/zk/zk_controller/controller_request_batch.h"
#include "model/kafka/zk/zk_controller/partition_state_machine.h"
#include "model/kafka/zk/zk_controller/replica_state_machine.h"

namespace odradek::kafka {

namespace {

Error validate_shutdown_request(ControllerThread const& thread,
                                ControlledShutdownRequest const& request)
{
    if (!thread.is_active())
        return Error::stale_controller_epoch;
    BrokerRegistration const* const registration = thread.context.image().broker(request.broker);
    if (registration == nullptr)
        return Error::unknown_server_error;
    // A broker epoch that is newer than the known one is accepted (KAFKA-9839).
    return request.broker_epoch < registration->epoch ? Error::stale_broker_epoch : Error::none;
}

}  // namespace

void on_controlled_shutdown(ControllerThread& thread, RequestId request,
                            ControlledShutdownRequest const& message)
{
    ControlledShutdownResponse response{validate_shutdown_request(thread, message), {}};
    if (response.error != Error::none)
        return thread.reply(request, response);
    ControllerContext& context = thread.context;
    BrokerId const broker = message.broker;
    context.begin_shutdown(broker);
    // The leadership of a partition with one replica cannot move.
    std::vector<TopicPartition> led;
    std::vector<ControllerContext::Replica> followed;
    for (ControllerContext::Replica const replica : context.replicas_on(broker)) {
        PartitionRegistration const* const current = context.leadership(replica.partition);
        if (current == nullptr || current->replicas.size() < 2 ||
            context.is_to_be_deleted(replica.partition.topic))
            continue;
        if (current->leader == broker)
            led.push_back(replica.partition);
        else
            followed.push_back(replica);
    }
    PartitionStateMachine(thread).change(led, ControllerContext::PartitionState::online,
                                         ElectionStrategy::controlled_shutdown);
    ControllerRequestBatch batch(thread);
    for (ControllerContext::Replica const replica : followed)
        batch.add_stop_replica(broker, replica.partition, false);
    batch.send();
    ReplicaStateMachine(thread).change(followed, ControllerContext::ReplicaState::offline);
    response.remaining = context.led_by(broker);
    thread.note(words::ShutdownAnswered{broker, led.size(), response.remaining.size()});
    thread.reply(request, response);
}

}  // namespace odradek::kafka
