#include "tools/cli/host/http/http_client.h"

#include <charconv>
#include <cstdint>
#include <utility>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>

#include "tools/cli/host/user_error.h"

namespace odradek::web {

namespace beast = boost::beast;
namespace http = boost::beast::http;

namespace {

struct UrlAuthority {
    std::string text;  // "[::1]:9089"
    std::string host;  // "::1"
    std::string port;
};

UrlAuthority parse_server_url(std::string const& url)
{
    std::string const scheme = "http://";
    std::string text = url.starts_with(scheme) ? url.substr(scheme.size()) : url;
    if (text.ends_with('/'))
        text.pop_back();
    std::size_t const colon = text.rfind(':');
    std::string const host = text.substr(0, colon);
    std::string const port = colon == std::string::npos ? "" : text.substr(colon + 1);
    std::uint16_t number = 0;
    auto const parsed = std::from_chars(port.data(), port.data() + port.size(), number);
    if (number == 0 || parsed.ptr != port.data() + port.size() || host.empty() ||
        host.find_first_of("/@ \r\n") != std::string::npos)
        throw cli::usage_error("\"" + url + "\" is not a valid control URL",
                               "use http://HOST:PORT, as printed by `odradek serve`");
    return {text, host.starts_with('[') ? host.substr(1, host.size() - 2) : host, port};
}

}  // namespace

Response send_request(std::string const& url, Request const& request, std::chrono::seconds timeout)
{
    UrlAuthority const server = parse_server_url(url);
    http::request<http::string_body> message{request.is_post ? http::verb::post : http::verb::get,
                                             request.path, 11, request.body};
    message.set(http::field::host, server.text);
    message.set(http::field::content_type, "application/json");
    message.prepare_payload();

    // Beast applies timeouts only to asynchronous operations.
    boost::asio::io_context context{1};
    beast::error_code error;
    auto const keep_error = [&error](beast::error_code result, auto const&) { error = result; };
    auto const await = [&](std::string const& problem) {
        context.restart();
        context.run();
        if (error)
            throw cli::UserError{cli::ExitCode::io, url, problem + ": " + error.message(),
                                 "check that `odradek serve` is running, and pass its control URL "
                                 "with --url or ODRADEK_CONTROL_URL"};
    };
    auto const endpoints =
        boost::asio::ip::tcp::resolver{context}.resolve(server.host, server.port, error);
    await("cannot resolve the host");
    beast::tcp_stream stream{context};
    stream.expires_after(timeout);
    stream.async_connect(endpoints, keep_error);
    await("cannot connect");
    http::async_write(stream, message, keep_error);
    await("cannot send the request");
    beast::flat_buffer buffer;
    http::response_parser<http::string_body> parser;
    parser.body_limit(std::uint64_t{1} << 30);
    http::async_read(stream, buffer, parser, keep_error);
    await("no HTTP response");
    auto& response = parser.get();
    return {response.result_int(), std::string(response[http::field::content_type]),
            std::move(response.body())};
}

}  // namespace odradek::web
