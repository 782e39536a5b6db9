// Settings that affect only a process with a machine model (simulated CPU time and heap): threads,
// queues, socket buffers and connection limits.
#pragma once

#include <cstdint>

#include "model/base/config/config_map.h"
#include "model/base/config/keyed.h"
#include "model/base/versions/version.h"

namespace odradek::kafka {

struct ThreadConfig {
    std::int32_t num_network_threads;
    std::int32_t num_io_threads;
    std::int32_t queued_max_requests;
    std::int64_t queued_max_request_bytes;  // 0 or less: no limit.
    std::int32_t num_replica_fetchers;
    std::int32_t socket_send_buffer_bytes;  // -1: the kernel's default.
    std::int32_t socket_receive_buffer_bytes;
    std::int32_t replica_socket_receive_buffer_bytes;
};
KEYED(ThreadConfig, num_network_threads, num_io_threads, queued_max_requests,
      queued_max_request_bytes, num_replica_fetchers, socket_send_buffer_bytes,
      socket_receive_buffer_bytes, replica_socket_receive_buffer_bytes)

struct ConnectionConfig {
    std::int32_t max_connections;
    std::int32_t max_connections_per_ip;
    std::int32_t socket_listen_backlog_size;
};
KEYED(ConnectionConfig, max_connections, max_connections_per_ip, socket_listen_backlog_size)

// For producers and consumers.
struct SocketConfig {
    std::int32_t send_buffer_bytes;
    std::int32_t receive_buffer_bytes;
};
KEYED(SocketConfig, send_buffer_bytes, receive_buffer_bytes)

ThreadConfig resolve_thread_config(KafkaVersion version, ConfigMap const& server);
ConnectionConfig resolve_connection_config(KafkaVersion version, ConfigMap const& server);
SocketConfig resolve_producer_sockets(KafkaVersion version, ConfigMap const& overrides);
SocketConfig resolve_consumer_sockets(KafkaVersion version, ConfigMap const& overrides);

}  // namespace odradek::kafka
