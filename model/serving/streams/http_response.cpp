#include "model/serving/streams/http_response.h"

#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include "model/base/record_bytes/compression.h"

namespace odradek::kafka::serving {

constexpr std::size_t max_http_body_bytes = 16 << 20;

static HttpResponse
decode_http_response(boost::beast::http::response<boost::beast::http::string_body> message)
{
    constexpr std::string_view byte_order_mark = "\xef\xbb\xbf";
    HttpResponse response{HttpResponse::State::complete, message.result_int(),
                          std::move(message.body())};
    for (auto const& header : message)
        response.headers.emplace_back(header.name_string(), header.value());
    if (boost::beast::iequals(message["Content-Encoding"], "gzip"))
        response.body = gunzip(response.body, max_http_body_bytes).bytes;
    if (response.body.starts_with(byte_order_mark))
        response.body.erase(0, byte_order_mark.size());
    return response;
}

HttpResponse parse_http_response(std::string_view bytes, bool is_for_head, bool has_ended,
                                 ProgramRules rules)
{
    namespace http = boost::beast::http;
    constexpr std::uint32_t max_header_bytes = 64 << 10;
    // Without a declared length, a caller reads no further: the response may be endless.
    constexpr std::size_t max_response_bytes = 1 << 20;
    bool const is_cut = bytes.size() >= max_response_bytes;
    // An older recording must see the same responses at the same times.
    bool const is_legacy = rules < ProgramRules::with_failure_shares;
    std::size_t const max_length = is_legacy ? max_response_bytes : max_http_body_bytes;
    for (;;) {
        http::response_parser<http::string_body> parser;
        parser.header_limit(max_header_bytes);
        parser.body_limit(UINT32_MAX);
        boost::system::error_code error;
        parser.skip(is_for_head);
        while (!error && !parser.is_done() && !bytes.empty()) {
            // Skips an oversized body, because the parser would allocate its whole declared length.
            if (parser.is_header_done() && parser.content_length().value_or(0) > max_length)
                return {HttpResponse::State::complete, parser.get().result_int()};
            bytes.remove_prefix(parser.put(boost::asio::buffer(bytes.data(), bytes.size()), error));
        }
        if (error && error != http::error::need_more)
            return {HttpResponse::State::malformed};
        // An unfinished body counts as complete if it was cut at the size limit, or if the close of
        // the connection delimits it.
        if (!parser.is_done() &&
            !(parser.is_header_done() && ((is_cut && (is_legacy || !parser.content_length())) ||
                                          (has_ended && parser.need_eof()))))
            return {};
        if (unsigned const status = parser.get().result_int(); status >= 200)
            return is_legacy
                       ? HttpResponse{HttpResponse::State::complete, status, parser.get().body()}
                       : decode_http_response(parser.release());
    }
}

}  // namespace odradek::kafka::serving
