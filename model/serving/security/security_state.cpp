#include "model/serving/security/security_state.h"

#include "model/base/record_bytes/big_endian.h"
#include "model/base/record_bytes/byte_reader.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::serving {

namespace {

enum class SavedSecurityKind : std::int8_t { acl, credential };

void put_security_fields(std::string& bytes, std::initializer_list<int> codes,
                         std::initializer_list<std::string_view> texts)
{
    for (int const code : codes)
        bytes += static_cast<char>(code);
    for (std::string_view const text : texts) {
        put_u32(bytes, static_cast<std::uint32_t>(text.size()));
        bytes += text;
    }
}

std::string read_security_text(ByteReader& in)
{
    return std::string{in.take(in.u32(), "a string")};
}

template <class Code>
Code read_security_code(ByteReader& in, Code first, Code last)
{
    auto const code = static_cast<Code>(in.i8());
    if (code < first || code > last)
        in.fail("invalid code");
    return code;
}

}  // namespace

void SecurityState::configure(Scenario const& scenario)
{
    spec = scenario.security;
    has_host_ranges = scenario.run.kafka >= KafkaVersion{4, 4};
    for (Workload const& workload : scenario.workloads)
        if (auto const* const client = std::get_if<ExternalWorkload>(&workload.is);
            client != nullptr && client->listener.sasl)
            for (auto const& [name, user] : client->listener.sasl->users)
                credentials[{name, SaslMechanism::plain, workload.name}] = {.keys = user.password};
    for (auto const& [name, user] : spec.users)
        set_password(name, user.password);
    for (ScramCredentialSpec const& one : spec.scram_credentials)
        if (!spec.users.contains(one.user))
            credentials[{one.user, one.mechanism}] = {.keys = one.password};
    for (AclSpec const& entry : std::exchange(spec.acls, {}))
        for (Acl& acl : acls_of(entry))
            acls.emplace(std::move(acl), CreatedBy::scenario);
}

void SecurityState::set_password(std::string const& user, std::string const& hash)
{
    using enum SaslMechanism;
    if (spec.users.contains(user))
        for (SaslMechanism const mechanism : {plain, scram_sha_256, scram_sha_512})
            credentials.try_emplace({user, mechanism});
    for (auto entry = credentials.lower_bound({user, plain});
         entry != credentials.end() && entry->first.user == user; ++entry)
        entry->second = {.creator = CreatedBy::scenario, .keys = hash};
}

std::string encode_saved_security(SecurityState const& state)
{
    auto const code = [](auto value) { return static_cast<int>(value); };
    std::string bytes;
    for (auto const& [acl, creator] : state.acls)
        if (creator == CreatedBy::client)
            put_security_fields(bytes,
                                {code(SavedSecurityKind::acl), code(acl.resource),
                                 code(acl.pattern), code(acl.operation), code(acl.permission)},
                                {acl.name, acl.principal, acl.host});
    for (auto const& [key, credential] : state.credentials)
        if (credential.creator == CreatedBy::client) {
            put_security_fields(bytes, {code(SavedSecurityKind::credential), code(key.mechanism)},
                                {key.user, credential.salt, credential.keys});
            put_i32(bytes, credential.iterations);
        }
    return bytes;
}

std::optional<SecurityState> decode_saved_security(std::string_view bytes)
{
    SecurityState state;
    ByteReader in(bytes);
    while (in.good() && in.left() != 0) {
        if (read_security_code(in, SavedSecurityKind::acl, SavedSecurityKind::credential) ==
            SavedSecurityKind::acl) {
            Acl acl;
            acl.resource = read_security_code(in, AclResource::topic, AclResource::user);
            acl.pattern = read_security_code(in, AclPattern::literal, AclPattern::prefixed);
            acl.operation =
                read_security_code(in, AclOperation::all, AclOperation::two_phase_commit);
            acl.permission = read_security_code(in, AclPermission::deny, AclPermission::allow);
            for (std::string* const text : {&acl.name, &acl.principal, &acl.host})
                *text = read_security_text(in);
            state.acls.emplace(std::move(acl), CreatedBy::client);
            continue;
        }
        auto const mechanism =
            read_security_code(in, SaslMechanism::scram_sha_256, SaslMechanism::scram_sha_512);
        Credential& credential = state.credentials[{read_security_text(in), mechanism}];
        credential.creator = CreatedBy::client;
        credential.salt = read_security_text(in);
        credential.keys = read_security_text(in);
        credential.iterations = in.i32();
    }
    return in.good() ? std::optional{state} : std::nullopt;
}

}  // namespace odradek::kafka::serving
