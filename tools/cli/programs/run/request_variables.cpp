#include "tools/cli/programs/run/request_variables.h"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

#include "tools/cli/importer/input/pattern.h"
#include "tools/cli/serving/security/env_secrets.h"
#include "tools/cli/serving/security/passwords.h"

namespace odradek::cli {

namespace {

template <typename Escape>
std::string with_request_variables(std::string_view text, importer::Environment const& values,
                                   Escape const& escape)
{
    static importer::Pattern const reference(R"((?s)^(.*?)\$(?:\{|%7B)([A-Z_][\w.-]*)(?:\}|%7D))");
    std::string filled;
    while (auto const found = reference.consume(text))
        if (auto const value = values.find(std::string{(*found)[2]}); value != values.end())
            filled.append((*found)[1]).append(escape(value->second));
        else
            filled += (*found)[0];
    return filled.append(text);
}

// Applies the change to the user and password of Basic authentication.
template <typename Change>
std::string with_basic_credentials(std::string const& text, Change const& change)
{
    static importer::Pattern const basic(R"((?is)((?:.*\nauthorization: )?Basic\s)([\w+/=]+)(.*))");
    auto const parts = basic.match(text);
    auto const credentials = parts ? from_base64((*parts)[2]) : std::nullopt;
    if (!parts || !credentials)
        return text;
    return fmt::format("{}{}{}", (*parts)[1], to_base64(change(*credentials)), (*parts)[3]);
}

// Replaces the secrets in `text` with ${NAME}. `label` is the text before it. A partial or encoded
// value cannot be replaced.
std::string with_secret_references(std::string const& label, std::string text,
                                   importer::Environment const& values)
{
    text.insert(0, label);
    for (auto places = find_env_secrets(text); !places.empty(); places.pop_back()) {
        SecretPlace const& place = places.back();
        std::string const found = text.substr(place.begin, place.size);
        auto const variable = std::ranges::find_if(values, [&](auto const& entry) {
            return importer::is_secret_variable(entry.first, entry.second) &&
                   (found == entry.second || found == url_escaped(entry.second) ||
                    found == json_escaped(entry.second));
        });
        if (variable != values.end() && place.begin >= label.size())
            text.replace(place.begin, place.size, "${" + variable->first + "}");
    }
    return text.substr(label.size());
}

}  // namespace

std::string request_variable_name(std::string name)
{
    for (char& c : name)
        c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
    return name;
}

std::string fill_request_variables(std::string const& request, importer::Environment const& values)
{
    static importer::Pattern const syntax(R"((?s)([^\r]*)(.*?\r\n\r\n)(.*))");
    static importer::Pattern const length(R"((?is)(.*\ncontent-length: )\d+(.*))");
    static importer::Pattern const form(R"((?i)\ncontent-type:[^\r]*urlencoded)");
    auto const parts = values.empty() ? std::nullopt : syntax.match(request);
    if (!parts)
        return request;
    auto const fill_header = [&](std::string_view text) {
        return with_request_variables(text, values, [](std::string const& value) {
            return value.substr(0, value.find_first_of("\r\n"));
        });
    };
    std::string headers = with_basic_credentials(fill_header((*parts)[2]), fill_header);
    std::string body{(*parts)[3]};
    if (auto const around = length.match(headers)) {
        bool const is_json = body.starts_with('{') || body.starts_with('[');
        body = with_request_variables(body, values, [&](std::string const& value) {
            return is_json                   ? json_escaped(value)
                   : form.occurs_in(headers) ? url_escaped(value)
                                             : value;
        });
        if (body != (*parts)[3])
            headers = fmt::format("{}{}{}", (*around)[1], body.size(), (*around)[2]);
    }
    return with_request_variables((*parts)[1], values, url_escaped) + headers + body;
}

void replace_secrets_with_variables(importer::CurlRequest& request,
                                    importer::Environment const& values)
{
    auto const in_credentials = [&](std::string const& text) {
        std::size_t const password = text.find(':') + 1;
        return with_secret_references("", text.substr(0, password), values) +
               with_secret_references("password=", text.substr(password), values);
    };
    request.path = with_secret_references("", request.path, values);
    for (auto& [name, value] : request.headers)
        value = with_secret_references(name + ": ", with_basic_credentials(value, in_credentials),
                                       values);
    if (request.body)
        request.body = with_secret_references("", *request.body, values);
}

}  // namespace odradek::cli
