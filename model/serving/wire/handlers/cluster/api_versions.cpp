// ApiVersions (KIP-35, KIP-511, KIP-584). Source: KafkaApis.handleApiVersionsRequest,
// DefaultApiVersionManager.
#include <algorithm>
#include <string_view>
#include <utility>

#include "model/kafka/broker/broker.h"
#include "model/kafka/metadata/supported_features.h"
#include "model/serving/wire/broker/call.h"

namespace odradek::kafka::serving {

namespace {

Error check_api_versions_request(Call const& call, ApiVersionsRequest const& request)
{
    if (!is_valid(request, call.version()))
        return Error::invalid_request;
    if (request.cluster_id && !call.payload().admission.precedes_login &&
        (*request.cluster_id != call.broker().config().cluster ||
         BrokerId{request.node_id} != call.broker().id()))
        return Error::rebootstrap_required;
    return Error::none;
}

bool is_kraft_only_api(ApiKey key)
{
    return key == ApiKey::describe_quorum || key == ApiKey::unregister_broker ||
           key == ApiKey::describe_topic_partitions || key == ApiKey::add_raft_voter ||
           key == ApiKey::remove_raft_voter;
}

// The metadata log has this feature as in Kafka, but its APIs are not served.
bool is_advertised_feature(std::string_view name) { return name != "streams.version"; }

void advertise_features(Call const& call, ApiVersionsResponse& response)
{
    // Clients before v4 cannot parse a minimum of 0 (KAFKA-17011).
    for (SupportedFeature const& feature : supported_features(call.release()))
        if (is_advertised_feature(feature.name) && (feature.min > 0 || call.version() >= 4))
            response.supported_features.push_back({feature.name, feature.min, feature.max});
    FeatureLevels levels = call.image().features();
    levels[std::string(kraft_version_feature)] = call.kraft_version();
    for (auto const& [name, level] : levels)
        if (is_advertised_feature(name) && level > 0)
            response.finalized_features.push_back({name, level, level});
    response.finalized_features_epoch = call.image().end_offset().value - 1;
}

}  // namespace

void handle(Call& call, ApiVersionsRequest const& request)
{
    ApiVersionsResponse response{check_api_versions_request(call, request)};
    if (response.error_code != Error::none)
        return call.respond(std::move(response));
    bool const zookeeper = call.broker().config().zookeeper;
    for (Api const& api : served_apis()) {
        VersionRange const* const range = api.versions(call.release());
        if (range == nullptr || (zookeeper && is_kraft_only_api(api.key)))
            continue;
        // librdkafka disables compression unless Produce v0 is advertised (KAFKA-18659).
        std::int16_t const min = api.key == ApiKey::produce ? std::int16_t{0} : range->min;
        response.api_keys.push_back({static_cast<std::int16_t>(api.key), min, range->max});
    }
    std::sort(response.api_keys.begin(), response.api_keys.end(),
              [](auto const& a, auto const& b) { return a.api_key < b.api_key; });
    if (zookeeper)
        response.finalized_features_epoch = 0;  // The version of the empty /feature znode.
    else
        advertise_features(call, response);
    call.respond(std::move(response));
}

}  // namespace odradek::kafka::serving
