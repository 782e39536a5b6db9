// The `security` section, and the steps that change passwords and ACLs.
#include <algorithm>
#include <array>
#include <set>

#include <fmt/format.h>

#include "model/base/text/ipv4_range.h"
#include "model/base/text/spelling.h"
#include "model/scenario/decoder.h"
#include "model/scenario/fields/served_shapes.h"
#include "model/scenario/schema.h"
#include "model/scenario/sections/details.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

// -- ACLs

constexpr std::array acl_fields{
    field<&AclSpec::principal>("principal", R"(Principal, such as "User:alice" or "User:*".)")
        .needed(R"(for example, "User:alice")"),
    field<&AclSpec::operations>("operations", "Operations that the entry allows or denies.")
        .words("- - All Read Write Create Delete Alter Describe ClusterAction DescribeConfigs "
               "AlterConfigs IdempotentWrite")
        .needed(R"(for example, ["Read"])"),
    field<&AclSpec::topic>("topic", R"(Name of a topic, or "*" for all.)"),
    field<&AclSpec::group>("group", R"(Name of a group, or "*" for all.)"),
    field<&AclSpec::transactional_id>("transactionalId", R"(A transactional ID, or "*" for all.)"),
    field<&AclSpec::cluster>("cluster", "If true, the resource is the cluster.").quiet(),
    field<&AclSpec::prefixed>("prefixed", "If true, the resource's name is a prefix.").quiet(),
    field<&AclSpec::deny>("deny", "If true, the operations are denied, not allowed.").quiet(),
    field<&AclSpec::host>("host", "IP address of the client.").quiet(),
};

bool check_acl(Decoder& decoder, Fields& fields, AclSpec& acl)
{
    if (!fields.is_sound())
        return true;
    if (!acl.principal.starts_with("User:") || acl.principal == "User:")
        decoder.error(*fields.get("principal"),
                      fmt::format("invalid principal \"{}\"", acl.principal),
                      R"(write "User:" before the name, as in "User:alice")");
    if (acl.operations.empty())
        decoder.error(*fields.get("operations"), "the ACL has no operation",
                      R"(for example, ["Read"])");
    std::array const named{acl.topic.has_value(), acl.group.has_value(),
                           acl.transactional_id.has_value(), acl.cluster};
    if (std::ranges::count(named, true) != 1)
        decoder.error(fields.node(), "an ACL needs exactly one resource",
                      R"(give "topic", "group", "transactionalId" or "cluster": true)");
    std::string const name =
        acl.topic.value_or(acl.group.value_or(acl.transactional_id.value_or("cluster")));
    if (name.empty())
        decoder.error(fields.node(), "the resource's name is empty", R"(use "*" for all)");
    else if (name != "*" && name.ends_with('*'))
        decoder.warning(fields.node(), fmt::format("Kafka takes the * in \"{}\" literally", name),
                        R"(remove it, and add "prefixed": true)");
    if (auto const range = parse_ipv4_range(acl.host);
        range ? range->prefix_bits > Ipv4Range::address_bits
              : acl.host != "*" && std::ranges::count(acl.host, ':') != 7)
        decoder.error(*fields.get("host"),
                      fmt::format("no client has the address \"{}\"", acl.host),
                      R"(use "*", or an address such as "127.0.0.1" or "0:0:0:0:0:0:0:1")");
    else if (acl.host.find('/') != std::string::npos && decoder.kafka() < KafkaVersion{4, 4})
        decoder.error(*fields.get("host"), "address ranges in ACLs need Kafka 4.4",
                      "list each address");
    if (acl.cluster && acl.prefixed)
        fields.refuse("prefixed", "the cluster has no prefix", "remove it");
    return true;
}

constexpr Shape acl_shape = shape<AclSpec, check_acl>("an ACL", acl_fields).notes();

// -- Users

constexpr FieldType password_type{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto const text = decoder.string(node);
        if (text && text->empty())
            decoder.error(node, "the password is empty", "Kafka does not accept an empty one");
        *static_cast<std::string*>(into) = text.value_or("");
        return text.has_value();
    },
    name_node, R"({"type": ["string", "number"], "minLength": 1})"};

constexpr std::array user_fields{
    field<&UserSpec::password>("password",
                               "Password. Saved scenarios have a hash instead, which also works.")
        .as(password_type)
        .needed(R"(for example, "alice": { "password": "secret" })"),
};

constexpr Shape user_shape = shape<UserSpec>("a user", user_fields).notes();

bool read_users(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    if (!decoder.is_object(node, "users"))
        return false;
    for (Member const& member : node.members) {
        if (member.name.empty() || member.name.find('\0') != std::string::npos)
            decoder.key_error(member, "invalid user name", R"(for example, "alice")");
        UserSpec& user = (*static_cast<decltype(SecuritySpec::users)*>(into))[member.name];
        if (member.value.kind == Node::Kind::object)
            decoder.read(member.value, user_shape, &user);
        else  // At the key, so that the excerpt can hide the value.
            decoder.key_error(member, "a user must be an object",
                              R"(for example, "alice": { "password": "secret" })");
    }
    return true;
}

Node write_users(FieldRow const&, void const* from)
{
    Node json;
    for (auto const& [name, user] : *static_cast<decltype(SecuritySpec::users) const*>(from))
        member_named(json, name) = write(user_shape, &user);
    return json;
}

constexpr FieldType users_type{
    read_users, write_users,
    R"({"type": "object", "additionalProperties": {"$ref": "#/definitions/user"}})"};

constexpr std::array scram_credential_fields{
    field<&ScramCredentialSpec::user>("user", "Name of the user.")
        .needed(R"(for example, "alice")"),
    field<&ScramCredentialSpec::mechanism>("mechanism", "The mechanism that accepts the password.")
        .words("- SCRAM-SHA-256 SCRAM-SHA-512")
        .needed(R"(for example, "SCRAM-SHA-512")"),
    field<&ScramCredentialSpec::password>("password", "Password, or its hash.")
        .as(password_type)
        .needed("give the password"),
};

constexpr Shape scram_credential_shape =
    shape<ScramCredentialSpec>("a SCRAM credential", scram_credential_fields).notes();

void check_session_lifetime(Decoder& decoder, Fields& fields, std::optional<sim::Duration> lifetime)
{
    if (lifetime && lifetime->ms() < 1)
        decoder.error(*fields.get("sessionLifetime"), "the session lifetime must be at least 1ms",
                      "omit it if sessions do not expire");
}

constexpr std::array listener_sasl_fields{
    field<&ListenerSaslSpec::mechanisms>("mechanisms", "Enabled SASL mechanisms.")
        .words("PLAIN SCRAM-SHA-256 SCRAM-SHA-512")
        .needed(R"(for example, ["PLAIN"])"),
    field<&ListenerSaslSpec::users>("users", "Users by name that can log in only on this listener, "
                                             "and only with PLAIN, as in a JAAS entry.")
        .whole(users_type),
    field<&ListenerSaslSpec::session_lifetime>(
        "sessionLifetime", "Time after which a client must authenticate again. Default: never."),
};

bool check_listener_sasl(Decoder& decoder, Fields& fields, ListenerSaslSpec& sasl)
{
    if (!fields.is_sound())
        return true;
    check_session_lifetime(decoder, fields, sasl.session_lifetime);
    if (std::ranges::count(sasl.mechanisms, SaslMechanism::plain) == 0)
        fields.refuse("users", "the users of a listener need the mechanism PLAIN",
                      "enable it, or move them to security.scramCredentials");
    return true;
}

// -- TLS

void check_pem_path(Decoder& decoder, Fields& fields, char const* name, std::string const& path)
{
    if (path.find("-----BEGIN") != std::string::npos)
        decoder.error(*fields.get(name), fmt::format("\"{}\" must be the path of a file", name),
                      "save the PEM text in a file");
}

constexpr std::array listener_tls_fields{
    field<&ListenerTlsSpec::certificate>(
        "certificate", "PEM file with the listener's certificate chain and its unencrypted key.")
        .quiet(),
    field<&ListenerTlsSpec::ca>("ca", "PEM file with the CAs of the clients' certificates.")
        .quiet(),
    field<&ListenerTlsSpec::client_auth>("clientAuth", "The listener's ssl.client.auth.")
        .words("none requested required"),
};

bool check_listener_tls(Decoder& decoder, Fields& fields, ListenerTlsSpec& tls)
{
    check_pem_path(decoder, fields, "certificate", tls.certificate);
    check_pem_path(decoder, fields, "ca", tls.ca);
    return true;
}

constexpr std::array tls_fields{
    field<&TlsSpec::enabled>("enabled", "If false, the brokers do not use TLS.").quiet(),
    field<&TlsSpec::certificate>(
        "certificate", "PEM file with the brokers' certificate chain. Default: a generated one.")
        .quiet(),
    field<&TlsSpec::key>("key", "PEM file with the unencrypted private key of `certificate`. "
                                "Default: that file.")
        .quiet(),
    field<&TlsSpec::ca>("ca", "PEM file with the CAs that the brokers and the programs trust, "
                              "in addition to a generated one.")
        .quiet(),
    field<&TlsSpec::client_auth>("clientAuth", "The brokers' ssl.client.auth.")
        .words("none requested required"),
    field<&TlsSpec::clients>("clients", "Common names of client certificates to generate, in "
                                        "addition to \"client\".")
        .quiet(),
};

bool check_tls(Decoder& decoder, Fields& fields, TlsSpec& tls)
{
    if (tls.certificate.empty())
        fields.refuse("key", R"("key" needs "certificate")", "give both, or neither");
    check_pem_path(decoder, fields, "certificate", tls.certificate);
    check_pem_path(decoder, fields, "key", tls.key);
    check_pem_path(decoder, fields, "ca", tls.ca);
    constexpr std::size_t longest_common_name = 64;
    for (std::string const& name : tls.clients)
        if (name.empty() || name.size() > longest_common_name || name == "ca" ||
            !std::ranges::all_of(name, [](char c) {
                return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                       c == '.' || c == '_' || c == '-';
            }))
            decoder.error(*fields.get("clients"), fmt::format("invalid client name \"{}\"", name),
                          R"(use up to 64 letters, digits, '.', '_' and '-', but not "ca")");
    return true;
}

constexpr Shape tls_shape = shape<TlsSpec, check_tls>("tls", tls_fields).notes();

// -- The section

constexpr std::array security_fields{
    field<&SecuritySpec::users>("users", "SASL users by name. If there are any, clients must "
                                         "authenticate, unless their workload has a `protocol`.")
        .whole(users_type),
    field<&SecuritySpec::scram_credentials>(
        "scramCredentials", "Passwords that are valid for only one SCRAM mechanism, like those "
                            "that `kafka-configs` creates.")
        .as(scram_credential_shape)
        .quiet(),
    field<&SecuritySpec::mechanisms>("mechanisms", "Enabled SASL mechanisms. Default: all.")
        .words("PLAIN SCRAM-SHA-256 SCRAM-SHA-512")
        .quiet(),
    field<&SecuritySpec::session_lifetime>(
        "sessionLifetime",
        "Time after which a client must authenticate again (connections.max.reauth.ms)."),
    field<&SecuritySpec::tls>("tls", "Requires TLS. With {}, certificates are generated.")
        .as(tls_shape),
    field<&SecuritySpec::acls>("acls", "Initial ACLs. Even an empty list enables the authorizer.")
        .as(acl_shape)
        .varies(),
    field<&SecuritySpec::super_users>(
        "superUsers", "Users that may do everything (super.users), such as \"admin\".")
        .quiet(),
    field<&SecuritySpec::allow_everyone_if_no_acl>(
        "allowEveryoneIfNoAcl",
        "If true, a resource without an ACL is open to all (allow.everyone.if.no.acl.found).")
        .quiet(),
    field<&SecuritySpec::print_acls>("printAcls",
                                     "If true, the result lists the ACLs that the clients needed.")
        .quiet(),
};

bool check_security(Decoder& decoder, Fields& fields, SecuritySpec& security)
{
    security.has_authorizer = fields.get("acls") != nullptr;
    if (!fields.is_sound())
        return true;
    if (!uses_sasl(security.default_protocol()) && !decoder.scenario().has_sasl())
        for (char const* const name : {"mechanisms", "sessionLifetime"})
            fields.refuse(name, fmt::format("\"{}\" needs a user", name),
                          R"(add "users", or --user NAME:PASSWORD)");
    if (!security.has_authorizer)
        for (char const* const name : {"superUsers", "allowEveryoneIfNoAcl"})
            fields.refuse(name, fmt::format("\"{}\" needs the authorizer", name),
                          R"(add "acls": [] to enable it)");
    if (Node const* const given = fields.get("mechanisms");
        given != nullptr && security.mechanisms.empty())
        decoder.error(*given, "no mechanism is enabled", "omit the list to enable all");
    check_session_lifetime(decoder, fields, security.session_lifetime);
    if (security.has_authorizer && decoder.scenario().cluster.zookeeper)
        decoder.not_simulated(*fields.get("acls"), "ZooKeeper's AclAuthorizer is not simulated",
                              "use KRaft mode, which has StandardAuthorizer");
    for (std::string& name : security.super_users)
        if (name.starts_with("User:"))
            name.erase(0, name.find(':') + 1);
    if (security != SecuritySpec{} && !decoder.scenario().has_external_workload())
        decoder.doubt(fields.node(), "\"security\" has no effect on simulated clients",
                      "use it with `odradek serve` or `odradek test`");
    return true;
}

void tidy_security(SecuritySpec const& security, Node& json)
{
    if (!security.has_authorizer)
        leave_out(json, "acls");
}

// -- Steps

constexpr std::array password_change_fields{
    field<&ChangePasswordDetails::user>("user", "A user that the scenario declares.")
        .needed(R"(for example, "alice")"),
    field<&ChangePasswordDetails::password>("password", "New password, for all mechanisms.")
        .as(password_type)
        .needed("give the new password"),
};

std::set<std::string_view> declared_user_names(Scenario const& scenario)
{
    std::set<std::string_view> names;
    for (auto const& [name, user] : scenario.security.users)
        names.insert(name);
    for (ScramCredentialSpec const& credential : scenario.security.scram_credentials)
        names.insert(credential.user);
    for (Workload const& workload : scenario.workloads)
        if (auto const* const client = std::get_if<ExternalWorkload>(&workload.is);
            client != nullptr && client->listener.sasl)
            for (auto const& [name, user] : client->listener.sasl->users)
                names.insert(name);
    return names;
}

bool check_password_change(Decoder& decoder, Fields& fields, ChangePasswordDetails& change)
{
    std::set<std::string_view> const users = declared_user_names(decoder.scenario());
    if (!fields.is_sound("user") || users.contains(change.user))
        return true;
    std::vector<std::string_view> const names(users.begin(), users.end());
    decoder.error(*fields.get("user"), fmt::format("there is no user \"{}\"", change.user),
                  names.empty() ? "add it to security.users, or with --user NAME:PASSWORD"
                                : listed("users", names));
    return true;
}

bool check_acl_change(Decoder& decoder, Fields& fields, AclSpec& acl)
{
    if (!decoder.scenario().security.has_authorizer)
        decoder.error(fields.node(), "the cluster has no authorizer",
                      R"(add "security": { "acls": [] } to enable it)");
    return check_acl(decoder, fields, acl);
}

constexpr Shape password_change_shape = shape<ChangePasswordDetails, check_password_change>(
    "a password change", password_change_fields);
constexpr Shape acl_change_shape = shape<AclSpec, check_acl_change>("an ACL", acl_fields);
constexpr char const* acl_change_hint =
    R"(for example, "with": { "principal": "User:app", "operations": ["Read"], "topic": "a" })";

constexpr std::array security_rows{
    DetailsRow{Verb::change_password,
               alternative<Details, ChangePasswordDetails>(password_change_shape),
               R"(for example, "with": { "user": "alice", "password": "new-secret" })"},
    DetailsRow{Verb::grant_acl, alternative<Details, AclSpec>(acl_change_shape), acl_change_hint},
    DetailsRow{Verb::revoke_acl, alternative<Details, AclSpec>(acl_change_shape), acl_change_hint},
};

}  // namespace

Shape const security_shape = shape<SecuritySpec, check_security>("security", security_fields)
                                 .notes()
                                 .tidied<SecuritySpec, tidy_security>();

Shape const listener_sasl_shape =
    shape<ListenerSaslSpec, check_listener_sasl>("sasl", listener_sasl_fields).notes();
Shape const listener_tls_shape =
    shape<ListenerTlsSpec, check_listener_tls>("tls", listener_tls_fields).notes();

std::span<DetailsRow const> details_of_security() { return security_rows; }
Node schema_of_user() { return schema_of({&user_shape}); }

}  // namespace odradek::kafka
