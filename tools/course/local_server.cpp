#include "tools/course/local_server.h"

#include <algorithm>
#include <chrono>
#include <exception>
#include <memory>
#include <string_view>
#include <utility>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <fmt/format.h>

#include "tools/text/user_error.h"

namespace odradek::lessons {

namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = boost::beast::http;
using asio::ip::tcp;

constexpr std::uint64_t most_bytes = 64 * 1024;  // Of a request's body: a few settings.
constexpr std::chrono::seconds patience{30};     // With who asks slowly.
// Browsers send the cookies of every other program on localhost.
constexpr std::uint32_t most_header_bytes = 60 * 1024;
// More than the six connections that a browser opens, so that waiting runs leave a thread free.
constexpr std::size_t handler_threads = 8;

using Answer = std::function<WebResponse(WebRequest const&)>;

std::string_view view_of(beast::string_view text) { return {text.data(), text.size()}; }

WebResponse refusal(http::status status, std::string text)
{
    return {static_cast<unsigned>(status), "text/plain; charset=utf-8", std::move(text) + "\n", {}};
}

// One request and its answer.
class Visit : public std::enable_shared_from_this<Visit> {
public:
    Visit(tcp::socket socket, std::uint16_t port, Answer const& answer, asio::thread_pool& handlers)
        : stream_(std::move(socket)), port_(port), answer_(answer), handlers_(handlers)
    {
        parser_.body_limit(most_bytes);
        parser_.header_limit(most_header_bytes);
    }

    void begin()
    {
        stream_.expires_after(patience);
        http::async_read(
            stream_, buffer_, parser_,
            [self = shared_from_this()](beast::error_code error, std::size_t) {
                if (!error)
                    self->handle();
                else if (error == http::error::body_limit)
                    self->reply(
                        refusal(http::status::payload_too_large, "the request body is too large"));
                else if (error == http::error::header_limit)
                    self->reply(refusal(
                        http::status::request_header_fields_too_large,
                        "the request headers are too large; clear the cookies for this address"));
                else if (error != http::error::end_of_stream && error != beast::error::timeout)
                    self->reply(refusal(http::status::bad_request, error.message()));
            });
    }

private:
    using Asked = http::request<http::string_body>;

    // Only the server's own thread touches the socket.
    void handle()
    {
        asio::post(handlers_, [self = shared_from_this(),
                               server = stream_.get_executor()]() mutable {
            WebResponse response = self->answer_to(self->parser_.get());
            asio::post(server, [visit = std::move(self), ready = std::move(response)]() mutable {
                visit->reply(std::move(ready));
            });
        });
    }

    bool is_ours(std::string_view host) const
    {
        return host == fmt::format("127.0.0.1:{}", port_) ||
               host == fmt::format("localhost:{}", port_);
    }

    // A page from elsewhere may know this address, or have its own name lead here.
    WebResponse answer_to(Asked const& asked) const
    {
        std::string_view const host = view_of(asked[http::field::host]);
        if (!is_ours(host))
            return refusal(
                http::status::forbidden,
                fmt::format("the Host header must be 127.0.0.1:{}, not \"{}\"", port_, host));
        std::string_view const origin = view_of(asked[http::field::origin]);
        constexpr std::string_view scheme = "http://";
        if (!origin.empty() &&
            !(origin.starts_with(scheme) && is_ours(origin.substr(scheme.size()))))
            return refusal(
                http::status::forbidden,
                fmt::format("cross-origin requests from \"{}\" are not allowed", origin));
        bool const is_post = asked.method() == http::verb::post;
        if (!is_post && asked.method() != http::verb::get)
            return refusal(http::status::method_not_allowed, "only GET and POST are supported");
        if (is_post && !view_of(asked[http::field::content_type]).starts_with("application/json"))
            return refusal(http::status::unsupported_media_type,
                           "the Content-Type must be application/json");
        std::string_view const target = view_of(asked.target());
        std::size_t const question = std::min(target.find('?'), target.size());
        WebRequest request;
        request.is_post = is_post;
        request.path = target.substr(0, question);
        request.query = target.substr(std::min(question + 1, target.size()));
        request.body = asked.body();
        try {
            return answer_(request);
        } catch (std::exception const& error) {
            return refusal(http::status::internal_server_error, error.what());
        }
    }

    void reply(WebResponse answer)
    {
        response_.result(answer.status);
        response_.set(http::field::content_type, answer.type);
        response_.set(http::field::cache_control, "no-store");
        response_.set("X-Content-Type-Options", "nosniff");
        response_.set("X-Frame-Options", "DENY");
        if (!answer.location.empty())
            response_.set(http::field::location, answer.location);
        response_.keep_alive(false);
        response_.body() = std::move(answer.body);
        response_.prepare_payload();
        stream_.expires_after(patience);
        http::async_write(stream_, response_,
                          [self = shared_from_this()](beast::error_code error, std::size_t) {
                              self->stream_.socket().shutdown(tcp::socket::shutdown_send, error);
                              self->hear_out();
                          });
    }

    // Who is still sending when the connection is closed would not get to read the answer.
    void hear_out()
    {
        buffer_.clear();
        constexpr std::size_t piece = 64 * 1024;
        stream_.async_read_some(buffer_.prepare(piece),
                                [self = shared_from_this()](beast::error_code error, std::size_t) {
                                    if (!error)
                                        self->hear_out();
                                });
    }

    beast::tcp_stream stream_;
    beast::flat_buffer buffer_;
    http::request_parser<http::string_body> parser_;
    http::response<http::string_body> response_;
    std::uint16_t port_;
    Answer const& answer_;
    asio::thread_pool& handlers_;
};

void accept_next(tcp::acceptor& acceptor, std::uint16_t port, Answer const& answer,
                 asio::thread_pool& handlers)
{
    acceptor.async_accept(
        [&acceptor, port, &answer, &handlers](beast::error_code error, tcp::socket socket) {
            if (!error)
                std::make_shared<Visit>(std::move(socket), port, answer, handlers)->begin();
            if (acceptor.is_open())
                accept_next(acceptor, port, answer, handlers);
        });
}

}  // namespace

void serve_locally(std::uint16_t port, std::function<void(std::uint16_t)> const& ready,
                   Answer const& answer, std::atomic<bool> const& stop)
{
    asio::io_context context{1};
    tcp::acceptor acceptor{context};
    tcp::endpoint const here{asio::ip::address_v4::loopback(), port};
    beast::error_code error;
    acceptor.open(here.protocol(), error);
    if (!error)
        acceptor.set_option(tcp::acceptor::reuse_address(true), error);
    if (!error)
        acceptor.bind(here, error);
    if (!error)
        acceptor.listen(tcp::acceptor::max_listen_connections, error);
    if (error)
        throw cli::UserError{cli::ExitCode::io, fmt::format("127.0.0.1:{}", port),
                             "cannot listen: " + error.message(),
                             "use --port 0 to pick a free port"};
    std::uint16_t const taken = acceptor.local_endpoint().port();
    asio::thread_pool handlers{handler_threads};
    accept_next(acceptor, taken, answer, handlers);
    ready(taken);
    while (!stop)
        context.run_for(std::chrono::milliseconds{100});
}

}  // namespace odradek::lessons
