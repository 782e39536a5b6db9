#include "model/serving/streams/http_request.h"

#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

namespace odradek::kafka::serving {

HttpRequest parse_http_request(std::string_view bytes, std::size_t max_body_bytes)
{
    namespace http = boost::beast::http;
    constexpr std::uint32_t max_header_bytes = 64 << 10;
    http::request_parser<http::string_body> parser;
    parser.header_limit(max_header_bytes);
    parser.body_limit(max_body_bytes);
    boost::system::error_code error;
    std::size_t used = 0;
    while (!error && !parser.is_done() && used < bytes.size())
        used += parser.put(boost::asio::buffer(bytes.data() + used, bytes.size() - used), error);
    if (error == http::error::body_limit || error == http::error::header_limit ||
        (!parser.is_done() && bytes.size() > 2 * max_body_bytes + max_header_bytes))
        return {HttpRequest::State::too_large};
    if (error && error != http::error::need_more)
        return {HttpRequest::State::malformed};
    auto& request = parser.get();
    if (!parser.is_done())
        return {.expects_continue =
                    parser.is_header_done() && request[http::field::expect] == "100-continue"};
    return {HttpRequest::State::complete,
            used,
            std::string(request.method_string()),
            std::string(request.target()),
            std::move(request.body()),
            request.keep_alive(),
            request.count(http::field::origin) != 0};
}

}  // namespace odradek::kafka::serving
