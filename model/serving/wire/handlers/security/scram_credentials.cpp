// DescribeUserScramCredentials and AlterUserScramCredentials (KIP-554). The transport has replaced
// each salted password with its keys. Source: ScramImage, ScramControlManager.
#include <fmt/format.h>

#include "model/serving/wire/handlers/security/security_change.h"

namespace odradek::kafka::serving {

namespace {

constexpr std::array scram_mechanisms{SaslMechanism::scram_sha_256, SaslMechanism::scram_sha_512};

// An upsertion if it has a credential, and otherwise a deletion.
struct CredentialChange {
    SaslMechanism mechanism{};
    std::optional<Credential> credential;
    bool is_repeated{false};
};

Problem check_credential_change(SecurityState const& state, std::string const& user,
                                CredentialChange const& change)
{
    constexpr std::int32_t max_iterations = 16'384;
    constexpr std::size_t max_credential_bytes = 4'096;
    if (change.is_repeated)
        return {Error::duplicate_resource,
                "A user credential cannot be altered twice in the same request"};
    if (user.empty())
        return {Error::unacceptable_credential, "Username must not be empty"};
    if (std::ranges::count(scram_mechanisms, change.mechanism) == 0)
        return {Error::unsupported_sasl_mechanism, "Unknown SCRAM mechanism"};
    if (!change.credential)
        return state.credentials.contains({user, change.mechanism})
                   ? Problem{}
                   : Problem{Error::resource_not_found,
                             "Attempt to delete a user credential that does not exist"};
    if (change.credential->iterations < min_scram_iterations)
        return {Error::unacceptable_credential, "Too few iterations"};
    if (change.credential->iterations > max_iterations)
        return {Error::unacceptable_credential, "Too many iterations"};
    if (user.size() + change.credential->salt.size() > max_credential_bytes)
        return {Error::policy_violation,
                fmt::format("Odradek limits a name and a salt to {} bytes.", max_credential_bytes)};
    return {change.credential->keys.empty() ? Error::unknown_server_error : Error::none, {}};
}

}  // namespace

void handle(Call& call, DescribeUserScramCredentialsRequest const& request)
{
    auto const& credentials = call.security().credentials;
    std::map<std::string, int> mentions;
    if (request.users && !request.users->empty())
        for (auto const& user : *request.users)
            ++mentions[user.name];
    else
        for (auto const& [key, credential] : credentials)
            if (key.mechanism != SaslMechanism::plain)
                mentions[key.user] = 1;
    DescribeUserScramCredentialsResponse response;
    for (auto const& [user, count] : mentions) {
        auto& result = response.results.emplace_back();
        result.user = user;
        for (SaslMechanism const mechanism : scram_mechanisms)
            if (auto const found = credentials.find({user, mechanism});
                found != credentials.end() && count == 1)
                result.credential_infos.push_back(
                    {static_cast<std::int8_t>(mechanism), found->second.iterations});
        std::string const name = user.substr(0, max_quoted_topic_bytes);
        if (count > 1)
            report_problem(result, {Error::duplicate_resource,
                                    "Cannot describe SCRAM credentials for the same user twice in "
                                    "a single request: " +
                                        name});
        else if (result.credential_infos.empty())
            report_problem(result,
                           {Error::resource_not_found,
                            "Attempt to describe a user credential that does not exist: " + name});
    }
    call.respond(std::move(response));
}

void handle(Call& call, AlterUserScramCredentialsRequest const& request)
{
    std::map<std::string, CredentialChange> changes;
    auto const add = [&](auto const& alteration, std::optional<Credential> credential) {
        auto const [known, is_new] = changes.try_emplace(
            alteration.name, CredentialChange{static_cast<SaslMechanism>(alteration.mechanism),
                                              std::move(credential)});
        known->second.is_repeated = !is_new;
    };
    for (auto const& deletion : request.deletions)
        add(deletion, std::nullopt);
    for (auto const& upsertion : request.upsertions)
        add(upsertion, Credential{CreatedBy::client, upsertion.iterations, upsertion.salt.data,
                                  upsertion.salted_password.data});
    if (call.security().credentials.size() + request.upsertions.size() >
            SecurityState::max_credentials &&
        !request.upsertions.empty())
        return respond_with_error(
            call, Error::policy_violation,
            fmt::format("Odradek keeps at most {} credentials.", SecurityState::max_credentials));
    AlterUserScramCredentialsResponse response;
    std::erase_if(changes, [&](auto const& entry) {
        Problem const problem = check_credential_change(call.security(), entry.first, entry.second);
        response.results.push_back({entry.first, problem.error, specific_message(problem)});
        return problem.error != Error::none;
    });
    commit_security_change(call, std::move(response), [changes](SecurityState& state) {
        for (auto const& [user, change] : changes)
            if (change.credential)
                state.credentials[{user, change.mechanism}] = *change.credential;
            else
                state.credentials.erase({user, change.mechanism});
    });
}

}  // namespace odradek::kafka::serving
