#include "model/serving/streams/http_response.h"

#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

namespace odradek::kafka::wire {

HttpResponse parse_http_response(std::string_view bytes, bool is_for_head, bool has_ended)
{
    namespace http = boost::beast::http;
    constexpr std::uint32_t max_header_bytes = 64 << 10;
    // A caller reads no further, so that an endless response still has an outcome.
    constexpr std::size_t max_response_bytes = 1 << 20;
    bool const is_cut = bytes.size() >= max_response_bytes;
    for (;;) {
        http::response_parser<http::string_body> parser;
        parser.header_limit(max_header_bytes);
        parser.body_limit(UINT32_MAX);
        boost::system::error_code error;
        parser.skip(is_for_head);
        while (!error && !parser.is_done() && !bytes.empty()) {
            // The body would reserve its declared length.
            if (parser.is_header_done() && parser.content_length().value_or(0) > max_response_bytes)
                return {HttpResponse::State::complete, parser.get().result_int()};
            bytes.remove_prefix(parser.put(boost::asio::buffer(bytes.data(), bytes.size()), error));
        }
        if (error && error != http::error::need_more)
            return {HttpResponse::State::malformed};
        if (!parser.is_done() &&
            !(parser.is_header_done() && (is_cut || (has_ended && parser.need_eof()))))
            return {};
        if (unsigned const status = parser.get().result_int(); status >= 200)
            return {HttpResponse::State::complete, status, std::move(parser.get().body())};
    }
}

}  // namespace odradek::kafka::wire
