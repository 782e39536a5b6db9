// What the controller is asked, each request with what is done about it. Source:
// kafka.server.ControllerApis.
#include "model/base/messages/alter_partition.h"
#include "model/base/messages/alter_partition_reassignments.h"
#include "model/base/messages/any.h"
#include "model/base/messages/assign_replicas_to_dirs.h"
#include "model/base/messages/broker_heartbeat.h"
#include "model/base/messages/broker_registration.h"
#include "model/base/messages/create_partitions.h"
#include "model/base/messages/create_topics.h"
#include "model/base/messages/delete_topics.h"
#include "model/base/messages/elect_leaders.h"
#include "model/base/messages/incremental_alter_configs.h"
#include "model/base/messages/list_partition_reassignments.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/messages/unregister_broker.h"
#include "model/base/messages/update_features.h"
#include "model/base/switches/rules/changes.h"
#include "model/base/words/controller.h"
#include "model/kafka/controller/alter_partition.h"
#include "model/kafka/controller/configs.h"
#include "model/kafka/controller/controller.h"
#include "model/kafka/controller/directories.h"
#include "model/kafka/controller/elections.h"
#include "model/kafka/controller/features.h"
#include "model/kafka/controller/reassignment.h"
#include "model/kafka/controller/registration.h"
#include "model/kafka/controller/topics.h"
#include "model/kafka/metadata/topic_list.h"

namespace odradek::kafka {

namespace {

constexpr sim::Site placement_site("controller.placement");

// The response to a request that fails as a whole. Some APIs repeat the error for each entry.
struct ErrorResponse {
    Message& said;
    Error error;

    template <class Request>
    void operator()(Request const& /*asked*/) const
    {
        typename Request::Response response;
        response.error = error;
        said = std::move(response);
    }
    void operator()(IncrementalAlterConfigsRequest const& asked) const
    {
        IncrementalAlterConfigsResponse response;
        for (AlterConfigsResource const& resource : asked.resources)
            response.resources.push_back({resource.resource, error, {}});
        said = std::move(response);
    }
    void operator()(AlterClientQuotasRequest const& asked) const
    {
        AlterClientQuotasResponse response;
        for (AlterConfigsResource const& entity : asked.entries)
            response.entries.push_back({entity.resource, error, {}});
        said = std::move(response);
    }
    void operator()(ElectLeadersRequest const& asked) const
    {
        ElectLeadersResponse response;
        for (TopicPartition const partition : asked.partitions)
            response.partitions.push_back({partition, error});
        said = std::move(response);
    }
};

}  // namespace

struct Controller::Answers {
    Controller& controller;
    Env const& env;
    RequestId request;
    Out& out;

    // -- Brokers
    void operator()(BrokerRegistrationRequest const& asked) const
    {
        controller.on_registration(env, request, asked, out);
    }
    void operator()(BrokerHeartbeatRequest const& asked) const
    {
        controller.on_heartbeat(env, request, asked, out);
    }
    void operator()(AlterPartitionRequest const& asked) const
    {
        carry_out(decide_alter_partition(view(), asked, out));
    }
    void operator()(AllocateProducerIdsRequest const& asked) const
    {
        carry_out(decide_producer_ids(view(), asked, out));
    }
    void operator()(AssignReplicasToDirsRequest const& asked) const
    {
        carry_out(decide_assign_replicas(view(), asked, out));
    }

    // -- Administrators; brokers create internal topics, too
    void operator()(CreateTopicsRequest const& asked) const
    {
        decide(asked.options,
               [&](Out& notes) { return decide_create_topics(view(), asked, draw(), notes); });
    }
    void operator()(FindTopicsRequest const& /*asked*/) const
    {
        carry_out(Decision<FindTopicsResponse>{{}, list_topics(controller.image_)});
    }
    void operator()(DeleteTopicsRequest const& asked) const
    {
        carry_out(decide_delete_topics(view(), asked, out));
    }
    void operator()(CreatePartitionsRequest const& asked) const
    {
        decide(asked.options,
               [&](Out& notes) { return decide_create_partitions(view(), asked, draw(), notes); });
    }
    void operator()(TopicBatchRequest const& batch) const
    {
        TopicBatchResponse response;
        for (CreateTopicsRequest const& one : batch.creations)
            response.creations.push_back(apply(decided(one.options, [&](Out& notes) {
                return decide_create_topics(view(), one, draw(), notes);
            })));
        for (CreatePartitionsRequest const& one : batch.additions)
            response.additions.push_back(apply(decided(one.options, [&](Out& notes) {
                return decide_create_partitions(view(), one, draw(), notes);
            })));
        for (DeleteTopicsRequest const& one : batch.deletions)
            response.deletions.push_back(apply(decide_delete_topics(view(), one, out)));
        carry_out(Decision<TopicBatchResponse>{{}, std::move(response)});
    }
    void operator()(IncrementalAlterConfigsRequest const& asked) const
    {
        decide(asked.options,
               [&](Out& notes) { return decide_alter_configs(view(), asked, notes); });
    }
    void operator()(AlterClientQuotasRequest const& asked) const
    {
        decide(asked.options,
               [&](Out& notes) { return decide_alter_client_quotas(view(), asked, notes); });
    }
    void operator()(ElectLeadersRequest const& asked) const
    {
        carry_out(decide_elect_leaders(view(), asked, out));
    }
    void operator()(AlterPartitionReassignmentsRequest const& asked) const
    {
        carry_out(decide_alter_reassignments(view(), asked, out));
    }
    void operator()(ListPartitionReassignmentsRequest const& asked) const
    {
        out.reply(request, list_reassignments(controller.committed_, asked));
    }
    void operator()(UpdateFeaturesRequest const& asked) const
    {
        decide(asked.options, [&](Out& notes) {
            return decide_update_features(view(), controller.id_, asked, notes);
        });
    }
    void operator()(UnregisterBrokerRequest const& asked) const
    {
        Decision<UnregisterBrokerResponse> decision = decide_unregister_broker(view(), asked, out);
        if (decision.response.error == Error::none)
            controller.sessions_.remove(asked.broker);
        carry_out(std::move(decision));
    }

private:
    ControllerView view() const { return controller.view(); }
    Draw draw() const
    {
        return [this](std::uint64_t n) { return env.below(placement_site, n); };
    }
    // A validate-only request leaves neither records nor trace events.
    template <class Decide>
    auto decided(AdminOptions const& options, Decide const& make_decision) const
        -> std::invoke_result_t<Decide, Out&>
    {
        Out discarded;
        auto decision = make_decision(options.validate_only ? discarded : out);
        if (options.validate_only)
            decision.records.clear();
        return decision;
    }
    template <class Decide>
    void decide(AdminOptions const& options, Decide const& make_decision) const
    {
        carry_out(decided(options, make_decision));
    }
    template <class Response>
    Response apply(Decision<Response> decision) const
    {
        if (!decision.records.empty())
            controller.append(env, std::move(decision.records), out);
        return std::move(decision.response);
    }
    template <class Response>
    void carry_out(Decision<Response> decision) const
    {
        controller.carry_out(env, request, std::move(decision), out);
    }
};

void Controller::on_request(Env const& env, RequestId request, Message const& message, Out& out)
{
    ControllerRequests::answer(message, ErrorResponse{refusal_, Error::not_controller});
    bool const is_of_broker = holds_alternative<BrokerRegistrationRequest>(message) ||
                              holds_alternative<BrokerHeartbeatRequest>(message) ||
                              holds_alternative<UnregisterBrokerRequest>(message);
    if (!active_ || (is_pre_migration() && !is_of_broker)) {
        out.note(words::NotActive{request.client, name_of(message)});
        return out.reply(request, std::exchange(refusal_, {}));
    }
    try {
        ControllerRequests::answer(message, Answers{*this, env, request, out});
    } catch (CandidateIsNoReplica const& failure) {
        out.note(words::ElectionThrows{named(image_, failure.partition), failure.candidate,
                                       name_of(message)});
        ControllerRequests::answer(message, ErrorResponse{refusal_, Error::unknown_server_error});
        out.reply(request, std::exchange(refusal_, {}));
        has_failed_ = true;
    }
}

// Without records the answer still waits for what is not committed: it was read from there.
template <class Response>
Offset Controller::carry_out(Env const& env, RequestId request, Decision<Response> decision,
                             Out& out)
{
    Offset const end = decision.records.empty() ? image_.end_offset()
                                                : append(env, std::move(decision.records), out);
    reply_when_committed(request, end, std::move(decision.response), out);
    return end;
}

void Controller::on_registration(Env const& env, RequestId request,
                                 BrokerRegistrationRequest const& message, Out& out)
{
    Decision<BrokerRegistrationResponse> decision =
        decide_registration(view(), sessions_, message, image_.end_offset(), env.now, out);
    bool const accepted = decision.response.error == Error::none;
    carry_out(env, request, std::move(decision), out);
    if (!accepted)
        return;
    BrokerRegistration const& broker = *image_.broker(message.broker);
    sessions_.touch(broker.id, broker.epoch, broker.fenced, no_offset, env.now);
    arm_session_check(env, out);
}

void Controller::on_heartbeat(Env const& env, RequestId request,
                              BrokerHeartbeatRequest const& message, Out& out)
{
    if (switches_[rule::session_of_each_life]) {
        sessions_.heard_from(message.broker, message.broker_epoch, env.now);
        arm_session_check(env, out);
    }
    if (check_broker_epoch(image_, message.broker, message.broker_epoch) != Error::none) {
        BrokerRegistration const* known = image_.broker(message.broker);
        out.note(words::HeartbeatStale{message.broker, message.broker_epoch,
                                       known != nullptr ? known->epoch : no_broker_epoch});
        BrokerHeartbeatResponse response;
        response.error = Error::stale_broker_epoch;
        return reply_when_committed(request, image_.end_offset(), response, out);
    }
    HeartbeatDecision decision = decide_heartbeat(view(), sessions_, message, out);
    BrokerControlState const next = decision.next;
    bool const fenced = decision.response.is_fenced;
    Offset const end =
        carry_out(env, request, static_cast<Decision<BrokerHeartbeatResponse>&&>(decision), out);
    sessions_.touch(message.broker, message.broker_epoch, fenced, message.current_metadata_offset,
                    env.now);
    if (next == BrokerControlState::controlled_shutdown)
        sessions_.begin_controlled_shutdown(message.broker, end - 1);
    arm_session_check(env, out);
}

}  // namespace odradek::kafka
