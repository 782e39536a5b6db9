// What a coordinator looks at beside its own state, while handlers run.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "model/base/config/server_config.h"
#include "model/base/process/out.h"
#include "model/base/protocol/types.h"
#include "model/base/switches/switches.h"
#include "model/base/versions/version.h"
#include "model/kafka/coordinator/coordinator_broker.h"
#include "model/kafka/metadata/image.h"

namespace odradek::kafka {

// Lives as long as one handler.
struct CoordinatorContext {
    BrokerId self;
    KafkaVersion version;
    BrokerConfig const& config;
    ProtocolSwitches const& switches;
    MetadataImage const& image;  // As far as the broker has it.
    CoordinatorBroker& broker;
    Env const& env;
    Out& out;

    // Empty: there is no such topic.
    std::string topic_name(TopicId id) const
    {
        auto const topic = image.topic(id);
        return topic ? topic->name() : std::string{};
    }
    std::optional<TopicId> topic_id(std::string_view name) const
    {
        auto const topic = image.topic(name);
        return topic ? std::optional(topic->id()) : std::nullopt;
    }
};

}  // namespace odradek::kafka
