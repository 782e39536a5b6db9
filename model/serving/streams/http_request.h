// Parses a request to the built-in schema registry.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace odradek::kafka::serving {

struct HttpRequest {
    enum class State : std::uint8_t { incomplete, complete, malformed, too_large };

    State state{};
    std::size_t size_bytes{0};  // Of a complete request.
    std::string method{};
    std::string target{};
    std::string body{};
    bool keeps_alive{false};
    bool has_origin{false};        // A browser sent it for a web page.
    bool expects_continue{false};  // The client waits for a 100 response before it sends the body.
};

// Parses the first request in the bytes received so far.
HttpRequest parse_http_request(std::string_view bytes, std::size_t max_body_bytes);

}  // namespace odradek::kafka::serving
