#include "model/kafka/zk/zk_controller/cluster_wide_requests.h"

#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/base/words/controller.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zk_controller/controller_zk_client.h"

namespace odradek::kafka {

namespace {

using zookeeper::Code;
using zookeeper::OpCode;
using zookeeper::Operation;

constexpr std::int32_t producer_ids_in_block = 1000;

Error validate_requesting_broker(ControllerThread const& thread, BrokerId broker, BrokerEpoch epoch)
{
    if (!thread.is_active())
        return Error::not_controller;
    BrokerRegistration const* const registration = thread.context.image().broker(broker);
    if (registration == nullptr)
        return Error::broker_id_not_registered;
    return registration->epoch != epoch ? Error::stale_broker_epoch : Error::none;
}

// KafkaController.validateFeatureUpdate, with the same messages. Brokers in ZooKeeper mode support
// no feature, so none is ever finalized.
std::string feature_update_error(FeatureUpdate const& update)
{
    if (update.feature.empty())
        return "Feature name can not be empty.";
    if (update.max_version_level >= 1)
        return "Could not apply finalized feature update because the provided feature is not "
               "supported.";
    if (update.type != UpgradeType::upgrade)
        return "Can not delete non-existing finalized feature.";
    return fmt::format("Can not provide versionLevel: {} less than 1 without setting the SAFE "
                       "downgradeType in the request.",
                       update.max_version_level);
}

}  // namespace

// The write is conditional on the block's version, not on the controller epoch, because brokers may
// allocate blocks themselves during an upgrade.
void on_allocate_producer_ids(ControllerThread& thread, RequestId request,
                              AllocateProducerIdsRequest const& message)
{
    AllocateProducerIdsResponse response{
        validate_requesting_broker(thread, message.broker, message.broker_epoch), {}, 0};
    ControllerZkClient zk(thread);
    while (response.error == Error::none && response.count == 0) {
        zookeeper::Result const& latest =
            zk.read({.verb = OpCode::get_data, .path = ProducerIdBlockZNode::path()});
        ProducerId const first =
            latest.data ? read<ProducerIdBlockZNode>(latest.data).last.next() : ProducerId{0};
        ProducerId const last{first.value + producer_ids_in_block - 1};
        if (zk.read({.verb = OpCode::set_data,
                     .path = ProducerIdBlockZNode::path(),
                     .data = znode(ProducerIdBlockZNode{message.broker, first, last}),
                     .version = latest.stat.version})
                .code != Code::ok)
            continue;
        response.first = first;
        response.count = producer_ids_in_block;
        thread.note(words::ProducerIdsGiven{message.broker, first, last});
    }
    thread.reply(request, response);
}

void on_update_features(ControllerThread& thread, RequestId request,
                        UpdateFeaturesRequest const& message)
{
    UpdateFeaturesResponse response;
    if (!thread.is_active())
        response.error = Error::not_controller;
    else if (!message.updates.empty())
        response = {Error::invalid_request, feature_update_error(message.updates.front())};
    thread.reply(request, std::move(response));
}

}  // namespace odradek::kafka
