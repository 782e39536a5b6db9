#include "tools/cli/importer/application/curl_request.h"

#include "model/base/config/values.h"
#include "model/base/record_bytes/schema_reader.h"
#include "tools/cli/importer/application/shell_words.h"
#include "tools/cli/importer/input/input_error.h"
#include "tools/cli/importer/input/pattern.h"
#include "tools/cli/importer/input/secrets.h"
#include "tools/cli/importer/yaml/field_reader.h"

namespace odradek::importer {

namespace {

[[noreturn]] void refuse_curl(std::string const& problem, std::string const& remedy)
{
    refuse({"--request"}, problem, remedy);
}

void read_curl_url(std::string const& url, CurlRequest& request)
{
    static Pattern const syntax(R"((?:http://)?([\w.-]+)(?::(\d+))?(?:/|(\?)|$)([^\s#]*)(?:#.*)?)");
    auto const parts = syntax.match(url);
    if (!parts || !request.host.empty())
        refuse_curl("it needs exactly one URL, without TLS or a user",
                    "write it like localhost:8080/orders, and quote values that have spaces");
    request.host = (*parts)[1];
    if (!(*parts)[2].empty())
        request.port = static_cast<std::uint16_t>(
            parse_int32((*parts)[2], {"--request"}, "the port", 1, UINT16_MAX));
    request.path.append("/").append((*parts)[3]).append((*parts)[4]);
}

void read_curl_option(std::string const& option, std::string const& value, CurlRequest& request)
{
    if (equals_one_of(option, {"-X", "--request"})) {
        request.method = value;
    } else if (option == "--url") {
        read_curl_url(value, request);
    } else if (equals_one_of(option, {"-H", "--header"})) {
        std::size_t const colon = value.find(':');
        if (colon == std::string::npos)
            refuse_curl("a header has no colon", "write -H 'NAME: VALUE'");
        request.headers[kafka::lower(trim(value.substr(0, colon)))] = trim(value.substr(colon + 1));
    } else if (equals_one_of(option, {"-d", "--data", "--data-raw", "--data-binary", "--json"})) {
        request.body = (request.body ? *request.body + (option == "--json" ? "" : "&") : "") +
                       (option == "--data-raw" ? value : text_or_file(value));
        if (option == "--json")
            request.headers.emplace("content-type", "application/json");
    } else if (equals_one_of(option, {"-u", "--user"})) {
        request.headers["authorization"] = "Basic " + kafka::base64(value);
    } else if (equals_one_of(option, {"-A", "--user-agent"})) {
        request.headers["user-agent"] = value;
    } else if (equals_one_of(option, {"-b", "--cookie"})) {
        // A value without "=" names a cookie file. It is not needed, because the cookies of a login
        // are passed on automatically.
        if (contains_one_of(value, {"="}))
            request.headers["cookie"] = value;
    } else if (!equals_one_of(option, {"-c", "--cookie-jar", "-o", "--output", "-w", "--write-out",
                                       "-m", "--max-time", "--connect-timeout"})) {
        refuse_curl("curl's option " + printable_key(option) + " is not supported",
                    "use -X, -H, -d, --json, -u and -b");
    }
}

}  // namespace

CurlRequest parse_curl_request(std::string_view command)
{
    static Pattern const without_effect(
        "-[sSvifkLg]+|--(?:silent|show-error|verbose|include|fail|fail-with-body|insecure|location|"
        "globoff|compressed|http1.1)");
    static Pattern const short_option(R"((?s)-[sSvifkLg]*([^-])(.*))");
    auto const [words, needs_shell] = split_command_line(command, {"--request"});
    if (needs_shell)
        refuse_curl("no shell reads it, so it cannot have | & ; < > ` or $(...)",
                    "give one curl command, quote its URL, and write {uuid} for a new ID");
    CurlRequest request;
    for (std::size_t i = !words.empty() && words[0] == "curl" ? 1 : 0; i < words.size(); ++i) {
        if (!words[i].starts_with('-')) {
            read_curl_url(words[i], request);
        } else if (!without_effect.matches(words[i])) {
            auto const parts = short_option.match(words[i]);
            std::string const option = parts ? "-" + std::string{(*parts)[1]} : words[i];
            bool const is_attached = parts && !(*parts)[2].empty();
            if (!is_attached && ++i == words.size())
                refuse_curl(printable_key(option) + " has no value, or is not supported",
                            "add its value, or remove it");
            read_curl_option(option, is_attached ? std::string{(*parts)[2]} : words[i], request);
        }
    }
    if (request.host.empty())
        refuse_curl("it has no URL",
                    "write it like `curl localhost:8080/orders --json @order.json`");
    if (request.method.empty())
        request.method = request.body ? "POST" : "GET";
    if (request.body)
        request.headers.emplace("content-type", "application/x-www-form-urlencoded");
    for (char const* const name : {"accept-encoding", "connection", "content-length"})
        request.headers.erase(name);  // These depend on how the request is sent.
    return request;
}

std::string text_or_file(std::string const& text)
{
    return text.starts_with('@') ? std::string{trim(load_input(text.substr(1)).text)} : text;
}

}  // namespace odradek::importer
