#include "tools/cli/host/http/http_server.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>
#include <vector>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <fmt/format.h>

#include "tools/cli/host/user_error.h"

namespace odradek::web {

namespace beast = boost::beast;
namespace http = boost::beast::http;
using boost::asio::ip::tcp;

namespace {

constexpr std::size_t max_body_bytes = std::size_t{64} << 10;
// Browsers send the cookies of every other program on localhost.
constexpr std::uint32_t max_header_bytes = 60 * 1024;
constexpr std::size_t max_http_sessions = 256;
constexpr std::chrono::seconds transfer_timeout{30};

std::string host_without_port(std::string const& host)
{
    return host.starts_with('[') ? host.substr(1, host.find(']') - 1)
                                 : host.substr(0, host.find(':'));
}

}  // namespace

struct Server::State {
    ServerOptions options;
    tcp::acceptor acceptor;
    boost::asio::steady_timer retry_timer;
    std::vector<std::weak_ptr<Session>> sessions{};
    std::size_t writing{0};

    void accept();
    void accept_later();
    std::optional<Response> refusal(http::request<http::string_body> const& request) const;
};

class Server::Session : public std::enable_shared_from_this<Session> {
public:
    Session(tcp::socket socket, State& server) : stream_(std::move(socket)), server_(server)
    {
        parser_.body_limit(max_body_bytes);
        parser_.header_limit(max_header_bytes);
    }

    // Reads the header first, so that an excessive Content-Length is refused before the body.
    void read()
    {
        stream_.expires_after(transfer_timeout);
        auto on_read = [self = shared_from_this()](beast::error_code error, std::size_t) {
            if (error)
                self->fail(error);
            else if (self->parser_.is_done())
                self->handle();
            else
                self->read();
        };
        if (parser_.is_header_done())
            http::async_read(stream_, buffer_, parser_, std::move(on_read));
        else
            http::async_read_header(stream_, buffer_, parser_, std::move(on_read));
    }

private:
    void fail(beast::error_code error)
    {
        auto const& response = server_.options.error_response;
        if (error == http::error::body_limit)
            write(response(413, "the request body is too large; the limit is 64 KiB"));
        else if (error == http::error::header_limit)
            write(response(
                431, "the request headers are too large; clear the cookies for this address"));
        else if (error != http::error::end_of_stream && error != beast::error::timeout)
            write(response(400, error.message()));
    }

    void handle()
    {
        auto const& request = parser_.get();
        if (auto refusal = server_.refusal(request))
            return write(std::move(*refusal));
        std::string const target(request.target());
        std::size_t const query_at = std::min(target.find('?'), target.size());
        server_.options.handle(
            {request.method() == http::verb::post, target.substr(0, query_at),
             target.substr(std::min(query_at + 1, target.size())), request.body()},
            [self = shared_from_this()](Response response) { self->write(std::move(response)); });
    }

    void write(Response response)
    {
        response_.result(response.status);
        response_.set(http::field::content_type, response.type);
        response_.set(http::field::cache_control, "no-store");
        response_.set("X-Content-Type-Options", "nosniff");
        response_.set("X-Frame-Options", "DENY");
        if (!response.location.empty())
            response_.set(http::field::location, response.location);
        response_.keep_alive(false);
        response_.body() = std::move(response.body);
        response_.prepare_payload();
        stream_.expires_after(transfer_timeout);
        ++server_.writing;
        http::async_write(stream_, response_,
                          [self = shared_from_this()](beast::error_code error, std::size_t) {
                              --self->server_.writing;
                              self->stream_.socket().shutdown(tcp::socket::shutdown_send, error);
                              self->drain();
                          });
    }

    // Discards input until the client closes. If we closed first, a client that is still sending
    // would get a reset instead of the response.
    void drain()
    {
        buffer_.clear();
        stream_.async_read_some(buffer_.prepare(max_body_bytes),
                                [self = shared_from_this()](beast::error_code error, std::size_t) {
                                    if (!error)
                                        self->drain();
                                });
    }

    beast::tcp_stream stream_;
    beast::flat_buffer buffer_{max_header_bytes + max_body_bytes};
    http::request_parser<http::string_body> parser_;
    http::response<http::string_body> response_;
    State& server_;
};

// The error response, if the request is not allowed. A page of another site may know this address,
// or make its own name resolve to it.
std::optional<Response>
Server::State::refusal(http::request<http::string_body> const& request) const
{
    auto const is_local = [&](std::string const& text, char const* scheme) {
        return text == fmt::format("{}127.0.0.1:{}", scheme, options.port) ||
               text == fmt::format("{}localhost:{}", scheme, options.port);
    };
    std::string const host(request[http::field::host]);
    if (!is_local(host, "") &&
        !(options.accepts_host && options.accepts_host(host_without_port(host))))
        return options.error_response(
            403,
            fmt::format("the Host header must be 127.0.0.1:{}, not \"{}\"", options.port, host));
    std::string const origin(request[http::field::origin]);
    if (!origin.empty() && origin != "http://" + host && !is_local(origin, "http://"))
        return options.error_response(
            403, fmt::format("cross-origin requests from \"{}\" are not allowed", origin));
    bool const is_post = request.method() == http::verb::post;
    if (!is_post && request.method() != http::verb::get)
        return options.error_response(405, "only GET and POST are supported");
    auto const type = request[http::field::content_type];
    if (is_post && !beast::iequals(type.substr(0, type.find_first_of("; ")), "application/json"))
        return options.error_response(415, "the Content-Type must be application/json");
    return std::nullopt;
}

void Server::State::accept()
{
    if (!acceptor.is_open())
        return;
    std::erase_if(sessions, [](auto const& session) { return session.expired(); });
    if (sessions.size() >= max_http_sessions)
        return accept_later();
    acceptor.async_accept([this](beast::error_code error, tcp::socket socket) {
        if (error)
            return accept_later();
        auto const session = std::make_shared<Session>(std::move(socket), *this);
        sessions.push_back(session);
        session->read();
        accept();
    });
}

// New connections wait in the backlog until a session or a file descriptor is free.
void Server::State::accept_later()
{
    retry_timer.expires_after(std::chrono::milliseconds{100});
    retry_timer.async_wait([this](beast::error_code) { accept(); });
}

Server::Server(boost::asio::io_context& context, ServerOptions options)
    : state_(
          new State{std::move(options), tcp::acceptor{context}, boost::asio::steady_timer{context}})
{
    ServerOptions& settings = state_->options;
    try {
        state_->acceptor = tcp::acceptor{
            context, tcp::endpoint{boost::asio::ip::make_address(settings.address), settings.port}};
    } catch (boost::system::system_error const& error) {
        throw cli::UserError{cli::ExitCode::io,
                             fmt::format("{}:{}", settings.address, settings.port),
                             "cannot listen: " + error.code().message(),
                             fmt::format("use {} 0 to pick a free port", settings.port_option)};
    }
    settings.port = state_->acceptor.local_endpoint().port();
    state_->accept();
}

Server::~Server() = default;

std::uint16_t Server::port() const { return state_->options.port; }
void Server::stop_listening() { state_->acceptor.close(); }
bool Server::is_writing() const { return state_->writing != 0; }

}  // namespace odradek::web
