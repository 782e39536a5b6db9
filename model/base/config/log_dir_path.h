// The paths by which clients and tools refer to a broker's log directories.
#pragma once

#include <string>
#include <string_view>

#include "model/base/config/server_config.h"
#include "model/base/protocol/types.h"

namespace odradek::kafka {

// Accepts a path as in log.dirs, or as DescribeLogDirs shows it: "/sim/broker-1/data/a". Returns
// its form in BrokerConfig::log_dirs.
inline std::string log_dir_of_path(BrokerId broker, std::string_view path)
{
    std::string const root = "/sim/broker-" + std::to_string(broker.value);
    if (path == root || path.starts_with(root + '/'))
        path.remove_prefix(root.size());
    return normalized_log_dir(path);
}

}  // namespace odradek::kafka
