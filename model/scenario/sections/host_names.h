// The host names and ports that programs can use in virtual time without declaring them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace odradek::kafka {

inline constexpr std::uint16_t first_broker_port = 9092;

// All programs share this host, so only a port tells its servers apart.
inline bool is_shared_host(std::string_view host)
{
    return host == "localhost" || host == "127.0.0.1" || host == "host.docker.internal";
}

// "app-0". Linux limits a host name to 64 bytes.
inline std::string instance_host_name(std::string const& workload, int number)
{
    return workload.substr(0, 59) + "-" + std::to_string(number);
}

}  // namespace odradek::kafka
