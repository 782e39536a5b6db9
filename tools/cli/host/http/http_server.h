// The HTTP server of the control API and of the course. It handles one request per connection. It
// checks Host, Origin and Content-Type, so that pages of other sites cannot use it through a
// browser.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "tools/cli/host/http/http_message.h"

namespace boost::asio {
class io_context;
}

namespace odradek::web {

struct ServerOptions {
    std::string address;
    std::uint16_t port{0};    // 0: a free port.
    std::string port_option;  // For error messages: "--port".
    std::function<void(Request const&, Respond)> handle;
    std::function<Response(unsigned status, std::string const& message)> error_response;
    // 127.0.0.1 and localhost are accepted with the server's own port. This optional function
    // accepts further host names, with any port.
    std::function<bool(std::string const& name)> accepts_host{};
};

class Server {
public:
    // Throws a UserError (74) if it cannot listen. The context must not run after its destruction.
    Server(boost::asio::io_context& context, ServerOptions options);
    ~Server();
    Server(Server const&) = delete;
    Server& operator=(Server const&) = delete;

    std::uint16_t port() const;
    void stop_listening();
    bool is_writing() const;  // A response has not been sent completely.

private:
    struct State;
    class Session;
    std::unique_ptr<State> state_;
};

}  // namespace odradek::web
