// The configuration of a share group, according to a broker's metadata.
#pragma once

#include <string>

#include "model/base/versions/metadata_version.h"
#include "model/kafka/broker/broker_service.h"

namespace odradek::kafka::share {

inline ShareGroupConfig group_settings(ServiceContext const& at, std::string const& group)
{
    ShareGroupConfig config =
        resolve_share_group_config(at.image.configs("group " + group), at.config);
    if (at.image.feature(share_version_feature) < 2)
        config.errors_deadletterqueue_topic_name.clear();
    return config;
}

}  // namespace odradek::kafka::share
