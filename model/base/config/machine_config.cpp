#include "model/base/config/machine_config.h"

#include "model/base/config/fill.h"

namespace odradek::kafka {

ThreadConfig resolve_thread_config(KafkaVersion version, ConfigMap const& server)
{
    ThreadConfig config{};
    fill<Scope::broker>(config, ConfigValues{version, Scope::broker, server});
    return config;
}

ConnectionConfig resolve_connection_config(KafkaVersion version, ConfigMap const& server)
{
    ConnectionConfig config{};
    fill<Scope::broker>(config, ConfigValues{version, Scope::broker, server});
    return config;
}

SocketConfig resolve_producer_sockets(KafkaVersion version, ConfigMap const& overrides)
{
    SocketConfig config{};
    fill<Scope::producer>(config, ConfigValues{version, Scope::producer, overrides});
    return config;
}

SocketConfig resolve_consumer_sockets(KafkaVersion version, ConfigMap const& overrides)
{
    SocketConfig config{};
    fill<Scope::consumer>(config, ConfigValues{version, Scope::consumer, overrides});
    return config;
}

}  // namespace odradek::kafka
