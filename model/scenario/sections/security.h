// The `security` section: TLS, SASL users and ACLs. It applies only to real clients.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/time.h"

namespace odradek::kafka {

// The values of these two are those of the wire protocol.
enum class AclOperation : std::uint8_t {
    unknown,
    any,
    all,
    read,
    write,
    create,
    remove,  // Delete
    alter,
    describe,
    cluster_action,
    describe_configs,
    alter_configs,
    idempotent_write,
    create_tokens,
    describe_tokens,
    two_phase_commit,
};

enum class AclResource : std::uint8_t {
    unknown,
    any,
    topic,
    group,
    cluster,
    transactional_id,
    delegation_token,
    user,
};

// An entry with the options of kafka-acls. It names exactly one resource.
struct AclSpec {
    std::string principal;  // "User:alice"
    std::vector<AclOperation> operations;
    std::optional<std::string> topic;
    std::optional<std::string> group;
    std::optional<std::string> transactional_id;
    bool cluster{false};
    bool prefixed{false};
    bool deny{false};
    std::string host{"*"};

    bool operator==(AclSpec const&) const = default;
};

// The SCRAM values are those of the wire protocol.
enum class SaslMechanism : std::uint8_t { plain, scram_sha_256, scram_sha_512 };
inline constexpr std::array<std::string_view, 3> sasl_mechanism_names{"PLAIN", "SCRAM-SHA-256",
                                                                      "SCRAM-SHA-512"};

struct UserSpec {
    std::string password;  // A hash: see model/scenario/input/passwords.h.

    bool operator==(UserSpec const&) const = default;
};

// A password for one SCRAM mechanism, as `kafka-configs` and `kafka-storage format` create it.
struct ScramCredentialSpec {
    std::string user;
    SaslMechanism mechanism{SaslMechanism::scram_sha_256};
    std::string password;  // A hash.

    bool operator==(ScramCredentialSpec const&) const = default;
};

struct ChangePasswordDetails {
    std::string user;
    std::string password;

    bool operator==(ChangePasswordDetails const&) const = default;
};

struct TlsSpec {
    enum class ClientAuth : std::uint8_t { none, requested, required };

    bool enabled{true};
    std::string certificate;  // Paths of PEM files. Empty: they are generated.
    std::string key;
    std::string ca;
    ClientAuth client_auth{ClientAuth::none};
    std::vector<std::string> clients;  // The common names of further generated certificates.

    bool operator==(TlsSpec const&) const = default;
};

enum class SecurityProtocol : std::uint8_t { plaintext, ssl, sasl_plaintext, sasl_ssl };
inline constexpr std::array<std::string_view, 4> security_protocol_names{
    "PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"};

constexpr std::string_view name_of(SecurityProtocol protocol)
{
    return security_protocol_names.at(static_cast<std::size_t>(protocol));
}
constexpr bool uses_tls(SecurityProtocol protocol)
{
    return protocol == SecurityProtocol::ssl || protocol == SecurityProtocol::sasl_ssl;
}
constexpr bool uses_sasl(SecurityProtocol protocol)
{
    return protocol >= SecurityProtocol::sasl_plaintext;
}

// Replaces the mechanisms and the session lifetime of the `security` section.
struct ListenerSaslSpec {
    std::vector<SaslMechanism> mechanisms;  // Empty: no login succeeds.
    std::map<std::string, UserSpec> users;  // For PLAIN only, like those of a JAAS entry.
    std::optional<sim::Duration> session_lifetime;

    bool operator==(ListenerSaslSpec const&) const = default;
};

// An empty field has the value of SecuritySpec::tls.
struct ListenerTlsSpec {
    std::string certificate;  // A PEM file with the chain and its key.
    std::string ca;
    std::optional<TlsSpec::ClientAuth> client_auth;

    bool operator==(ListenerTlsSpec const&) const = default;
};

// The listener through which the clients of an external workload reach the brokers.
struct ListenerSpec {
    std::optional<SecurityProtocol> protocol;    // Nothing: SecuritySpec::default_protocol().
    std::string host;                            // Advertised. Empty: the server's address.
    std::vector<std::int32_t> ports;             // By broker. Empty: the server chooses them.
    std::vector<std::int32_t> advertised_ports;  // Empty: `ports`.
    std::optional<ListenerSaslSpec> sasl{};
    std::optional<ListenerTlsSpec> tls{};

    bool operator==(ListenerSpec const&) const = default;
};

struct SecuritySpec {
    std::map<std::string, UserSpec> users;  // For all mechanisms and listeners.
    std::vector<ScramCredentialSpec> scram_credentials;
    std::vector<SaslMechanism> mechanisms;          // Empty: all.
    std::optional<sim::Duration> session_lifetime;  // connections.max.reauth.ms
    std::optional<TlsSpec> tls;
    bool has_authorizer{false};  // The file has "acls".
    std::vector<AclSpec> acls;
    std::vector<std::string> super_users;  // Without "User:".
    bool allow_everyone_if_no_acl{false};
    bool print_acls{false};

    bool operator==(SecuritySpec const&) const = default;

    SecurityProtocol default_protocol() const
    {
        using enum SecurityProtocol;
        bool const has_tls = tls && tls->enabled;
        if (users.empty() && scram_credentials.empty())
            return has_tls ? ssl : plaintext;
        return has_tls ? sasl_ssl : sasl_plaintext;
    }
};

}  // namespace odradek::kafka
