#include "model/kafka/zk/zk_controller/controller_requests.h"
#include "model/kafka/metadata/topic_list.h"

#include "model/base/messages/alter_partition.h"
#include "model/base/messages/alter_partition_reassignments.h"
#include "model/base/messages/elect_leaders.h"
#include "model/base/messages/list_partition_reassignments.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/messages/update_features.h"
#include "model/base/messages/zk/controlled_shutdown.h"
#include "model/kafka/zk/zk_controller/cluster_wide_requests.h"
#include "model/kafka/zk/zk_controller/controlled_shutdown.h"
#include "model/kafka/zk/zk_controller/isr_changes.h"
#include "model/kafka/zk/zk_controller/leader_balance.h"
#include "model/kafka/zk/zk_controller/partition_reassignment.h"
#include "sim/ensure.h"

namespace odradek::kafka {

void on_controller_request(ControllerThread& thread, controller_event::Request const& event)
{
    RequestId const request = event.request;
    Message const& message = event.message;
    if (auto const* isr = get_if<AlterPartitionRequest>(&message))
        return on_alter_partition(thread, request, *isr);
    if (auto const* shutdown = get_if<ControlledShutdownRequest>(&message))
        return on_controlled_shutdown(thread, request, *shutdown);
    if (auto const* ids = get_if<AllocateProducerIdsRequest>(&message))
        return on_allocate_producer_ids(thread, request, *ids);
    if (auto const* leaders = get_if<ElectLeadersRequest>(&message))
        return on_elect_leaders(thread, request, *leaders);
    if (auto const* features = get_if<UpdateFeaturesRequest>(&message))
        return on_update_features(thread, request, *features);
    if (holds_alternative<FindTopicsRequest>(message))
        return thread.reply(request, thread.is_active()
                                         ? list_topics(thread.context.image())
                                         : FindTopicsResponse{Error::not_controller, {}});
    PartitionReassignment reassignment(thread);
    if (auto const* alter = get_if<AlterPartitionReassignmentsRequest>(&message))
        return thread.reply(request, thread.is_active() ? reassignment.alter(*alter)
                                                        : AlterPartitionReassignmentsResponse{
                                                              Error::not_controller, {}});
    auto const* list = get_if<ListPartitionReassignmentsRequest>(&message);
    ENSURE(list != nullptr, "the controller receives only controller requests");
    thread.reply(request, thread.is_active()
                              ? reassignment.list(*list)
                              : ListPartitionReassignmentsResponse{Error::not_controller, {}});
}

std::optional<Message> interruption_response(Message const& request, Interrupted reason)
{
    bool const was_queued = reason == Interrupted::while_queued;
    Error const error = was_queued ? Error::not_controller : Error::unknown_server_error;
    if (get_if<ControlledShutdownRequest>(&request) != nullptr)
        return ControlledShutdownResponse{reason == Interrupted::by_expiry
                                              ? Error::unknown_server_error
                                              : Error::stale_controller_epoch,
                                          {}};
    if (get_if<AlterPartitionRequest>(&request) != nullptr && !was_queued)
        return AlterPartitionResponse{Error::unknown_server_error, {}};
    if (get_if<AllocateProducerIdsRequest>(&request) != nullptr && !was_queued)
        return AllocateProducerIdsResponse{Error::unknown_server_error, {}, 0};
    if (holds_alternative<FindTopicsRequest>(request))
        return FindTopicsResponse{Error::not_controller, {}};
    if (reason == Interrupted::by_fencing)
        return std::nullopt;
    if (auto const* leaders = get_if<ElectLeadersRequest>(&request)) {
        ElectLeadersResponse response;
        for (TopicPartition const partition : leaders->partitions)
            response.partitions.push_back({partition, error});
        return response;
    }
    if (get_if<AlterPartitionReassignmentsRequest>(&request) != nullptr)
        return AlterPartitionReassignmentsResponse{error, {}};
    if (get_if<ListPartitionReassignmentsRequest>(&request) != nullptr)
        return ListPartitionReassignmentsResponse{error, {}};
    return std::nullopt;
}

}  // namespace odradek::kafka
