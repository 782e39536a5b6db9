// FindCoordinator, for groups, transactions and share state. Source: KafkaApis; KIP-699.
#include "model/base/messages/groups/find_coordinator.h"

#include <algorithm>

#include "model/serving/wire/broker/call.h"
#include "model/serving/wire/handlers/error_messages.h"
#include "model/serving/wire/handlers/security/error_responses.h"

namespace odradek::kafka::serving {

namespace {

constexpr std::int8_t share_coordinator_type = 2;

std::vector<std::string> coordinator_keys_of(Call const& call,
                                             FindCoordinatorRequest const& request)
{
    return call.version() < 4 ? std::vector{request.key} : request.coordinator_keys;
}

void respond_with_coordinators(Call& call, FindCoordinatorRequest const& request,
                               std::vector<kafka::FindCoordinatorResponse> const& results)
{
    FindCoordinatorResponse response;
    std::vector<std::string> const keys = coordinator_keys_of(call, request);
    for (std::size_t i = 0; i < keys.size(); ++i) {
        FindCoordinatorResponse::Coordinator found{keys[i], -1, "", -1, results[i].error};
        BrokerId const broker = results[i].coordinator;
        if (found.error_code == Error::none && call.port(broker) < 0)
            found.error_code = Error::coordinator_not_available;
        if (found.error_code == Error::none)
            found = {keys[i], broker.value, call.host(), call.port(broker)};
        if (call.version() < 4 || request.key_type < 0 || request.key_type > share_coordinator_type)
            found.error_message =
                found.error_code == Error::none ? "NONE" : default_message(found.error_code);
        if (call.version() < 4)
            response = {0,          found.error_code, found.error_message, found.node_id,
                        found.host, found.port};
        response.coordinators.push_back(std::move(found));
    }
    call.respond(std::move(response));
}

}  // namespace

void handle(Call& call, FindCoordinatorRequest const& request)
{
    std::vector<std::string> const keys = coordinator_keys_of(call, request);
    if (request.key_type == share_coordinator_type && call.version() >= 6 &&
        call.release() < KafkaVersion{4, 0}) {
        kafka::FindCoordinatorResponse absent;  // 3.9 has the key type, but no share coordinator.
        absent.error = Error::coordinator_not_available;
        return respond_with_coordinators(call, request, std::vector(keys.size(), absent));
    }
    if (request.key_type == share_coordinator_type && call.version() >= 6 &&
        call.authorize_cluster(AclOperation::cluster_action) != Error::none)
        return respond_with_error(call, Error::cluster_authorization_failed);
    // A share key has the form group:topic:partition.
    bool const has_share_keys = request.key_type == share_coordinator_type && call.version() >= 6 &&
                                std::all_of(keys.begin(), keys.end(), [](std::string const& key) {
                                    return std::count(key.begin(), key.end(), ':') >= 2;
                                });
    if (request.key_type < 0 || (request.key_type >= share_coordinator_type && !has_share_keys)) {
        kafka::FindCoordinatorResponse invalid;
        invalid.error = Error::invalid_request;
        return respond_with_coordinators(call, request, std::vector(keys.size(), invalid));
    }
    std::vector<kafka::FindCoordinatorRequest> lookups;
    std::vector<kafka::FindCoordinatorResponse> outcomes(keys.size());
    auto const type = static_cast<CoordinatorType>(request.key_type);
    for (std::size_t i = 0; i < keys.size(); ++i) {
        if (!has_share_keys)
            outcomes[i].error = call.authorize(
                AclOperation::describe,
                type == CoordinatorType::group ? AclResource::group : AclResource::transactional_id,
                keys[i]);
        if (outcomes[i].error == Error::none)
            lookups.push_back({type, keys[i]});
    }
    call.ask_each(std::move(lookups),
                  [&request, outcomes](Call& resumed, auto const& results) mutable {
                      auto next = results.begin();
                      for (kafka::FindCoordinatorResponse& outcome : outcomes)
                          if (outcome.error == Error::none)
                              outcome = *next++;
                      respond_with_coordinators(resumed, request, outcomes);
                  });
}

}  // namespace odradek::kafka::serving
