// UpdateFeatures (KIP-584, KIP-778). Source: QuorumController.updateFeatures.
#include "model/base/messages/update_features.h"
#include "model/serving/wire/handlers/admin/forwarding.h"
#include "model/serving/wire/handlers/error_messages.h"

namespace odradek::kafka::serving {

namespace {

// The last entry of a repeated feature applies.
std::vector<FeatureUpdate> translate_feature_updates(Call const& call,
                                                     UpdateFeaturesRequest const& request)
{
    std::map<std::string_view, FeatureUpdate> by_name;
    for (auto const& update : request.feature_updates) {
        // A KRaft controller ignores allow_downgrade, the field of version 0.
        bool const downgrades = update.allow_downgrade && has_zookeeper_controller(call);
        by_name[update.feature] = {update.feature, update.max_version_level,
                                   downgrades ? UpgradeType::safe_downgrade
                                              : UpgradeType{update.upgrade_type}};
    }
    std::vector<FeatureUpdate> updates;
    updates.reserve(by_name.size());
    for (auto const& [name, update] : by_name)
        updates.push_back(update);
    return updates;
}

// Before 4.0, each feature succeeds or fails separately.
void update_features_separately(Call& call, kafka::UpdateFeaturesRequest const& all)
{
    UpdateFeaturesResponse response;
    std::vector<kafka::UpdateFeaturesRequest> requests;
    for (FeatureUpdate const& update : all.updates) {
        requests.push_back({{update}, all.options});
        response.results.push_back({update.feature});
    }
    call.forward_each(std::move(requests), [response](Call& resumed, auto const& outcomes) mutable {
        if (!outcomes.empty() && outcomes.front().error == Error::not_controller)
            response = {0, Error::not_controller, default_message(Error::not_controller)};
        else
            report_forwarded(response.results, outcomes);
        resumed.respond(std::move(response));
    });
}

}  // namespace

void handle(Call& call, UpdateFeaturesRequest const& request)
{
    kafka::UpdateFeaturesRequest all{translate_feature_updates(call, request),
                                     admin_options(request.validate_only)};
    if (call.release() < KafkaVersion{4, 0})
        return update_features_separately(call, all);
    call.forward(std::move(all), [&request](Call& resumed, auto const& outcome) {
        UpdateFeaturesResponse response{0, outcome.error, std::nullopt};
        if (!outcome.message.empty())
            response.error_message =
                "The update failed for all features since the following feature had an error: " +
                outcome.message;
        if (outcome.error == Error::none)
            for (auto const& update : request.feature_updates)
                response.results.push_back(
                    {update.feature, Error::none, default_message(Error::none)});
        resumed.respond(std::move(response));
    });
}

}  // namespace odradek::kafka::serving
