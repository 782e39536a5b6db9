// Values that brokers report to real clients, although the simulation does not have them: the
// properties and paths of `cluster.reported`, and the addresses of group members. Copies are cheap.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>

namespace odradek::kafka {
class Broker;
struct ClusterSpec;
struct ReportedBrokerSpec;
struct ServerConfigs;
}  // namespace odradek::kafka

namespace odradek::kafka::serving {

struct RequestFrame;

// The address of a client whose transport reports none.
inline constexpr std::string_view default_client_address = "127.0.0.1";

class Reports {
public:
    Reports() = default;
    explicit Reports(ClusterSpec const& cluster);

    // Remembers the address of the group member that has sent the request, if any.
    void note_member(RequestFrame const& frame, std::string const& address);
    std::string member_host(std::string const& member_id) const;  // "/127.0.0.1"

    ServerConfigs complete(Broker const& broker, ServerConfigs configs) const;
    // These two convert between a reported path and its form in BrokerConfig::log_dirs.
    std::string log_dir_path(Broker const& broker, std::string const& directory) const;
    std::string log_dir_at(Broker const& broker, std::string_view path) const;

private:
    using Brokers = std::map<std::int32_t, std::shared_ptr<ReportedBrokerSpec const>>;
    using Addresses = std::map<std::string, std::string>;

    ReportedBrokerSpec const* find(Broker const& broker) const;

    std::shared_ptr<Brokers const> brokers_;
    std::shared_ptr<Addresses const> members_;  // Without those that have the default address.
};

}  // namespace odradek::kafka::serving
