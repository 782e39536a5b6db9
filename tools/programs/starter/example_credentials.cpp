#include "tools/programs/starter/example_credentials.h"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

#include "model/base/text/encodings.h"
#include "tools/import/application/curl_body.h"
#include "tools/import/application/secret_variables.h"
#include "tools/import/input/secrets.h"
#include "tools/programs/run/request_variables.h"
#include "tools/serve/security/env_secrets.h"
#include "tools/serve/security/passwords.h"

namespace odradek::cli {

namespace {

bool names_credential(std::string_view name)
{
    static importer::Pattern const other(
        R"((?i)(?:^|[^a-z])(?:pw|pin|otp|jwt|auth|sid|signature)\]?$)"
        R"(|authorization$|sess(?:ion)?.?key|passcode|^x-.*session)"
        R"(|(?:auth|app|subscription|functions|admin).key$)");
    return importer::is_secret_key(name) || other.occurs_in(name);
}

class CredentialMover {
public:
    explicit CredentialMover(importer::Environment& variables) : variables_(variables) {}

    std::map<std::string, std::string> move(importer::CurlRequest& request)
    {
        in_text(request.path, Escape::url);
        for (auto& [name, value] : request.headers)
            in_header(name, value);
        auto const type = request.headers.find("content-type");
        bool const is_form =
            type != request.headers.end() && type->second.find("urlencoded") != std::string::npos;
        if (request.body)
            in_text(*request.body, is_json_body(*request.body) ? Escape::json
                                   : is_form                   ? Escape::url
                                                               : Escape::none);
        for (auto& [name, description] : added_)
            description += fmt::format(" in {} {}", request.method,
                                       request.path.substr(0, request.path.find('?')));
        return added_;
    }

private:
    // The escape that fill_request_variables() applies at a place.
    enum class Escape : std::uint8_t { none, url, json };

    // The text that replaces `found`. A placeholder stays, and so does a value that cannot be
    // decoded.
    std::string reference(std::string const& label, std::string const& found, Escape escape)
    {
        static importer::Pattern const placeholder(
            R"(^(?:|\$[A-Z][A-Z_]+|\{\w+\})$|\$\{\w+\}|\{(?:id|uuid|number)\}|\{[a-z]+:)");
        std::optional<std::string> value = escape == Escape::json ? json_unescaped(found) : found;
        if (!value || placeholder.occurs_in(found))
            return found;
        if (escape == Escape::url) {
            std::ranges::replace(*value, '+', ' ');
            value = kafka::percent_decoded(*value);
        }
        std::string base = request_variable_name(label);
        for (auto const& [name, known] : variables_)
            if (known == *value && (name == base || name.starts_with(credential_prefix) ||
                                    importer::is_secret_variable(name, known)))
                return "${" + name + "}";
        std::ranges::replace_if(base, [](unsigned char c) { return std::isalnum(c) == 0; }, '_');
        std::string name = base.insert(0, credential_prefix);
        for (int number = 2; !variables_.emplace(name, *value).second; ++number)
            name = fmt::format("{}_{}", base, number);
        added_[name] = "the " + label;
        return "${" + name + "}";
    }

    // The pattern's groups are a name and its value.
    template <typename IsCredential>
    void in_fields(std::string& text, importer::Pattern const& field, Escape escape,
                   IsCredential const& is_credential)
    {
        std::string result;
        std::size_t copied = 0;
        for (std::string_view rest = text; auto const found = field.consume(rest);) {
            if (!is_credential((*found)[1], (*found)[2]))
                continue;
            auto const begin = static_cast<std::size_t>((*found)[2].data() - text.data());
            result.append(text, copied, begin - copied) +=
                reference((*found)[1].empty() ? "token" : std::string{(*found)[1]},
                          std::string{(*found)[2]}, escape);
            copied = begin + (*found)[2].size();
        }
        text = result.append(text, copied);
    }

    // A secret stays if it is part of the request's structure, such as the name of a field.
    void in_known_secrets(std::string& text, Escape escape)
    {
        static importer::Pattern const name_end(R"(\w*(?:" :|=[^=&"]|\}))");
        for (auto places = find_env_secrets(text); !places.empty(); places.pop_back()) {
            auto const& [begin, size, variable] = places.back();
            std::string const found = text.substr(begin, size);
            bool const is_in_path = text.starts_with('/') && begin < text.find('?');
            if (!name_end.starts(std::string_view{text}.substr(begin + size)) &&
                (escape != Escape::url || found.find(is_in_path ? '/' : '&') == found.npos))
                text.replace(begin, size, reference(variable, found, escape));
        }
    }

    void in_text(std::string& text, Escape escape)
    {
        static importer::Pattern const parameter(R"((?:^|[?&])([\w.%\[\]-]+)=([^&]+))");
        static std::vector<importer::Pattern> const fields{
            importer::Pattern(R"re(([\w.-]+)"? : "((?:[^"\\]|\\.)+)")re"),  // JSON
            importer::Pattern(R"re("([\w.-]+)" : (\d{4,}) [,}])re"),
            importer::Pattern(R"re((\w+)(?:\\")? : \\"([^"\\]+)\\")re"),      // GraphQL in JSON
            importer::Pattern(R"re(;\x20name="([^"]+)"\r\n\r\n([^\r]+))re"),  // Multipart
            importer::Pattern(R"(<([\w:]+)[^<>]*>([^<\s][^<]*)</)"),          // XML
            importer::Pattern(R"(()(eyJ[\w-]+\.[\w-]+\.[\w-]+))")};           // JWT
        auto const by_name = [](std::string_view name, std::string_view) {
            return name.empty() || names_credential(name);
        };
        in_known_secrets(text, escape);
        if (escape != Escape::json)
            in_fields(text, parameter, escape, by_name);
        for (importer::Pattern const& field : fields)
            in_fields(text, field, escape, by_name);
    }

    void in_header(std::string const& name, std::string& value)
    {
        static importer::Pattern const scheme(R"(([A-Za-z]+\x20)(.+))");
        static importer::Pattern const cookie(R"(([^\s;=]+)=([^;]+))");
        static importer::Pattern const session("(?i)sess|auth|login|remember");
        if (name == "authorization" && value.starts_with("Basic "))
            if (std::string login = kafka::base64_decoded(value.substr(6)).value_or("");
                login.find(':') != login.npos) {
                in_known_secrets(login, Escape::none);
                std::string const user = login.substr(0, login.find(':'));
                std::string const password = login.substr(user.size() + 1);
                // Without a password, the user is an API key.
                value = fmt::format("Basic {}:{}",
                                    password.empty() ? reference("user", user, Escape::none) : user,
                                    reference("password", password, Escape::none));
                return;
            }
        if (name == "cookie") {
            in_known_secrets(value, Escape::none);
            in_fields(value, cookie, Escape::none, [](std::string_view key, std::string_view text) {
                constexpr std::size_t shortest_token = 16;
                return names_credential(key) || session.occurs_in(key) ||
                       text.size() >= shortest_token;
            });
        } else if (!names_credential(name)) {
            in_text(value, Escape::none);
        } else {
            in_known_secrets(value, Escape::none);
            auto const parts = name.ends_with("authorization") ? scheme.match(value) : std::nullopt;
            value = parts ? std::string{(*parts)[1]} +
                                reference("token", std::string{(*parts)[2]}, Escape::none)
                          : reference(name, value, Escape::none);
        }
    }

    importer::Environment& variables_;
    std::map<std::string, std::string> added_;
};

}  // namespace

std::map<std::string, std::string> move_secrets_to_variables(importer::CurlRequest& request,
                                                             importer::Environment& variables)
{
    return CredentialMover(variables).move(request);
}

}  // namespace odradek::cli
