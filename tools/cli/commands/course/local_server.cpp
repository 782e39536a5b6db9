#include "tools/cli/commands/course/local_server.h"

#include <chrono>
#include <exception>
#include <utility>

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>

#include "tools/cli/host/http/http_server.h"

namespace odradek::lessons {

static WebResponse plain_text_error(unsigned status, std::string const& message)
{
    return {status, "text/plain; charset=utf-8", message + "\n"};
}

void serve_locally(std::uint16_t port, std::function<void(std::uint16_t)> const& ready,
                   std::function<WebResponse(WebRequest const&)> const& handler,
                   std::atomic<bool> const& stop)
{
    // More than the six connections that a browser opens, so that waiting runs leave a thread free.
    constexpr std::size_t handler_threads = 8;
    boost::asio::io_context context{1};
    auto const work = [&](WebRequest const& request, web::Respond& respond) {
        WebResponse response;
        try {
            response = handler(request);
        } catch (std::exception const& error) {
            response = plain_text_error(500, error.what());
        }
        // Only the server's own thread touches the socket.
        boost::asio::post(context, std::bind_front(std::move(respond), std::move(response)));
    };
    boost::asio::thread_pool handlers{handler_threads};
    auto const handle = [&](WebRequest const& request, web::Respond respond) {
        boost::asio::post(handlers, [&work, request, reply = std::move(respond)]() mutable {
            work(request, reply);
        });
    };
    web::Server const server(context, {"127.0.0.1", port, "--port", handle, plain_text_error});
    ready(server.port());
    while (!stop)
        context.run_for(std::chrono::milliseconds{100});
}

}  // namespace odradek::lessons
