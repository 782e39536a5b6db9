#include "tools/import/application/secret_variables.h"

#include "model/base/config/values.h"
#include "tools/import/input/pattern.h"
#include "tools/import/input/secrets.h"
#include "tools/import/yaml/field_reader.h"

namespace odradek::importer {

// The user and password in a URL, in Go's user:password@tcp(host), or in Oracle's user/password@.
static std::optional<Captures> find_address_login(std::string_view value)
{
    static Pattern const url(R"(://([^/\s:@]*):([^/\s]+|\d*[^\d/\s,][^\s@]*)@)");
    static Pattern const go(R"(^([\w.-]+):(\S+)@(?:\w*\(|/))");
    static Pattern const other(R"((?:^|:thin:)([\w.-]+)[:/]([^\s/]+)@(?://|[\w.-]+:\d+\b))");
    for (Pattern const* const form : {&url, &go, &other})
        if (auto found = form->find(value))
            return found;
    return std::nullopt;
}

// The secrets in a connection string, a query, a list of options or JSON.
static std::vector<std::string> labelled_secrets(std::string_view value)
{
    static Pattern const labelled(
        R"re((?i)(?:passw(?:or)?d|pwd|\bpass|secret|token)re"
        R"re(|(?:api|access|account|private|secret).?key|\bsig)(?: =|["'] :) )re"
        R"re((?:"([^"]+)"|'([^']+)'|\{([^}]+)\}|([^\s;&"']+))|\bBearer\s+([^\s"']+))re");
    std::vector<std::string> secrets;
    while (auto const found = labelled.consume(value))
        for (std::size_t group = 1; group < found->size(); ++group)
            if (std::string_view const text = (*found)[group]; !text.empty()) {
                secrets.emplace_back(text);
                secrets.emplace_back(text.substr(0, text.find(',')));  // It may be a separator.
            }
    return secrets;
}

bool is_secret_variable(std::string const& name, std::string const& value)
{
    static Pattern const word(
        R"((?i)(?:^|[_.-])(?:(?:api)?keys?|tokens?|pass|pwd?|pat|salt|pepper)\d*(?:$|[_.-]))"
        R"(|(?:^|_)(?:dsn|auth|jwt|webhook(?:_url)?)$)");
    static Pattern const setting(
        R"((?i)(?:partition|routing|message|record|sort|shard).key|(?:key|token)s?.(?:.*[_.-])?)"
        R"((?:(?:de)?serializer|serde|converter|field|header|name|prefix|type|format|path|file)"
        R"(|ur[il]|endpoint|topic|ttl|expir|algorithm|size|length))");
    return is_secret_key(name) || (word.occurs_in(name) && !setting.occurs_in(name)) ||
           looks_secret(value) || find_address_login(value) || !labelled_secrets(value).empty();
}

std::vector<SecretValue> secrets_in(Environment const& values, bool are_all_secret)
{
    static Pattern const identifier("(?i)(?:user|name|db|database|host)$");
    static Pattern const setting("(?i).{0,2}|true|false|yes|off|none|null");
    std::set<std::string> names{"password"};
    std::vector<SecretValue> secrets;
    for (auto const& [name, value] : values) {
        auto const login = find_address_login(value);
        for (std::string const& address : split_at_any(value, ", "))
            if (auto const one = find_address_login(address))
                secrets.push_back({name, std::string{(*one)[2]}});
        if (login) {
            names.emplace((*login)[1]);
            secrets.push_back({name, std::string{(*login)[2]}});
        }
        for (std::string const& part : labelled_secrets(value))
            secrets.push_back({name, part});
        if (are_all_secret || (!login && is_secret_variable(name, value))) {
            for (std::string const& line : split_at_any(value, "\n"))  // Logs are read by line.
                secrets.push_back({name, line});
        } else if (identifier.occurs_in(name)) {
            names.insert(value);
        }
    }
    std::erase_if(secrets, [](SecretValue const& secret) { return setting.matches(secret.value); });
    for (SecretValue& secret : secrets)
        secret.is_common = names.contains(secret.value);
    return secrets;
}

}  // namespace odradek::importer
