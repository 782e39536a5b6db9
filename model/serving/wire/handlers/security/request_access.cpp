#include "model/serving/wire/handlers/security/request_access.h"

#include <fmt/format.h>

#include "model/serving/wire/handlers/security/error_responses.h"

namespace odradek::kafka::serving {

namespace {

struct ClusterAccess {
    ApiKey api;
    AclOperation operation;
    char const* permission{nullptr};  // If the denial's message names it.
};

constexpr std::array cluster_accesses{
    ClusterAccess{ApiKey::add_raft_voter, AclOperation::alter},
    ClusterAccess{ApiKey::alter_client_quotas, AclOperation::alter_configs},
    ClusterAccess{ApiKey::alter_partition_reassignments, AclOperation::alter, "ALTER"},
    ClusterAccess{ApiKey::alter_replica_log_dirs, AclOperation::alter},
    ClusterAccess{ApiKey::alter_user_scram_credentials, AclOperation::alter, "ALTER"},
    ClusterAccess{ApiKey::create_acls, AclOperation::alter, "ALTER"},
    ClusterAccess{ApiKey::delete_acls, AclOperation::alter, "ALTER"},
    ClusterAccess{ApiKey::describe_acls, AclOperation::describe, "DESCRIBE"},
    ClusterAccess{ApiKey::describe_client_quotas, AclOperation::describe_configs},
    ClusterAccess{ApiKey::describe_log_dirs, AclOperation::describe},
    ClusterAccess{ApiKey::describe_quorum, AclOperation::describe},
    ClusterAccess{ApiKey::describe_user_scram_credentials, AclOperation::describe},
    ClusterAccess{ApiKey::elect_leaders, AclOperation::alter, "ALTER"},
    ClusterAccess{ApiKey::list_config_resources, AclOperation::describe_configs},
    ClusterAccess{ApiKey::list_partition_reassignments, AclOperation::describe, "DESCRIBE"},
    ClusterAccess{ApiKey::remove_raft_voter, AclOperation::alter},
    ClusterAccess{ApiKey::unregister_broker, AclOperation::alter, "ALTER"},
    ClusterAccess{ApiKey::update_features, AclOperation::alter, "ALTER"},
};

// Runs the checks in order, until one fails.
class RequestAccess {
public:
    explicit RequestAccess(Call const& call) : call_(call) {}

    Error error() const { return error_; }

    template <class... Request>
    void check_transactional_id()
    {
        (visit<Request>(
             [this](auto const& request) { write_transaction(request.transactional_id); }),
         ...);
    }

    template <class... Request>
    void check_group(AclOperation operation)
    {
        (visit<Request>([&](auto const& request) {
             // The handler rejects a missing group.
             if (std::optional<std::string> const group = request.group_id)
                 check(operation, AclResource::group, *group);
         }),
         ...);
    }

    template <class... Request>
    void check_subscription()
    {
        (visit<Request>([this](auto const& request) {
             if (request.subscribed_topic_names)
                 for (std::string const& topic : *request.subscribed_topic_names)
                     check(AclOperation::describe, AclResource::topic, topic);
         }),
         ...);
    }

    void check_producer()
    {
        visit<InitProducerIdRequest>([this](auto const& request) {
            if (request.transactional_id)
                write_transaction(*request.transactional_id);
            else
                error_ = call_.authorize_idempotence();
        });
        visit<AddPartitionsToTxnRequest>([this](auto const& request) {
            if (constexpr std::int16_t for_brokers = 4; call_.version() < for_brokers)
                write_transaction(request.v3_and_below_transactional_id);
            else
                check(AclOperation::cluster_action, AclResource::cluster, cluster_resource_name);
        });
    }

private:
    template <class Request, class Check>
    void visit(Check const& check_request)
    {
        if (call_.payload().frame.api->key == Request::key_of_api)
            check_request(std::any_cast<Request const&>(call_.payload().frame.body));
    }

    void check(AclOperation operation, AclResource resource, std::string_view name)
    {
        if (error_ == Error::none)
            error_ = call_.authorize(operation, resource, name);
    }

    void write_transaction(std::string const& id)
    {
        check(AclOperation::write, AclResource::transactional_id, id);
    }

    Call const& call_;
    Error error_{Error::none};
};

}  // namespace

bool authorize_request(Call& call)
{
    if (!call.payload().authorizer.is_consulted())
        return true;
    Api const& api = *call.payload().frame.api;
    if (auto const* const row = std::ranges::find(cluster_accesses, api.key, &ClusterAccess::api);
        row != cluster_accesses.end() && call.authorize_cluster(row->operation) != Error::none) {
        std::optional<std::string> message;
        if (row->permission != nullptr)
            message = fmt::format("Request {} needs {} permission.", api.name, row->permission);
        respond_with_error(call, Error::cluster_authorization_failed, std::move(message));
        return false;
    }
    RequestAccess access(call);
    access.check_producer();
    access.check_transactional_id<AddOffsetsToTxnRequest, EndTxnRequest, TxnOffsetCommitRequest>();
    access.check_group<JoinGroupRequest, HeartbeatRequest, LeaveGroupRequest, OffsetCommitRequest,
                       AddOffsetsToTxnRequest, TxnOffsetCommitRequest,
                       ConsumerGroupHeartbeatRequest, ShareGroupHeartbeatRequest, ShareFetchRequest,
                       ShareAcknowledgeRequest, AlterShareGroupOffsetsRequest>(AclOperation::read);
    access.check_group<OffsetDeleteRequest, DeleteShareGroupOffsetsRequest>(AclOperation::remove);
    access.check_subscription<ConsumerGroupHeartbeatRequest, ShareGroupHeartbeatRequest>();
    if (access.error() != Error::none)
        respond_with_error(call, access.error());
    return access.error() == Error::none;
}

}  // namespace odradek::kafka::serving
