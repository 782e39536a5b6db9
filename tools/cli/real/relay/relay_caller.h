// Identifies the caller of a connection from the client id in its first request.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace odradek::cli {

// An unsigned number of up to four bytes in a request header.
std::uint32_t big_endian(std::string_view bytes);

// The client id in the header of the request that `bytes` begin with; nothing: not all of it is
// there yet. One that is no request of Kafka's has none: "".
std::optional<std::string> client_id_of(std::string_view bytes);

// The node.id of the server that calls by this client id; nothing: it is no server's. Clients of a
// scenario are called "shop[0]" and never taken for one.
std::optional<std::int32_t> calling_server(std::string_view client_id);

}  // namespace odradek::cli
