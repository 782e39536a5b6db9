#include "model/serving/gateway/security_monitor.h"

#include <fmt/format.h>

#include "model/cluster/outcome/notices.h"
#include "model/serving/wire/messages.h"
#include "sim/trace/one_line.h"

namespace odradek::kafka::serving {

// In `serve`, many applications share one simulated client, so only the ID tells them apart.
static std::string describe_secure_client(std::string const& name, std::string const& client_id)
{
    constexpr std::size_t max_id_bytes = 100;
    return client_id.empty()
               ? name
               : fmt::format("{} (client.id {})", name, client_id.substr(0, max_id_bytes));
}

// Before 3.2, the Java client rejects a certificate without an alert. Confluent's builds, such as
// 7.2.0-ccs, have other numbers.
static bool is_alerting_java(ApiVersionsRequest const& software)
{
    std::string const& text = software.client_software_version;
    std::optional<KafkaVersion> const version =
        parse_kafka_version(text.substr(0, text.find('.', text.find('.') + 1)));
    bool const is_confluent = text.ends_with("-ccs") || text.ends_with("-ce");
    return software.client_software_name == "apache-kafka-java" && version &&
           *version >= (is_confluent ? KafkaVersion{7, 2} : KafkaVersion{3, 2});
}

SecurityMonitor::SecurityMonitor(Scenario const& scenario)
    : expect_(std::make_shared<Expect const>(scenario.expect)),
      is_secured_(scenario.has_sasl() || scenario.has_tls())
{
    SecurityState state =
        decode_saved_security(scenario.external->saved_security).value_or(SecurityState{});
    state.configure(scenario);
    state_ = std::make_shared<SecurityState const>(std::move(state));
}

// -- Changes

void SecurityMonitor::change_state(StateChange const& change)
{
    SecurityState next = *state_;
    change(next);
    for (auto const& [key, credential] : state_->credentials)
        if (auto const found = next.credentials.find(key);
            found == next.credentials.end() || found->second != credential)
            changed_users_.insert(key.user);
    state_ = std::make_shared<SecurityState const>(std::move(next));
}

void SecurityMonitor::apply(SecuritySteps::Change const& change)
{
    if (!change.action) {
        if (auto ended = temporary_acls_.extract(change.number))
            restore_acls(std::move(ended.mapped()));
        else
            restore_password(change.number);
    } else if (auto const* const password =
                   std::get_if<ChangePasswordDetails>(&change.action->with)) {
        if (change.action->lasts)
            temporary_passwords_[change.number] = {password->user, state_};
        else
            std::erase_if(temporary_passwords_,
                          [&](auto const& entry) { return entry.second.user == password->user; });
        change_state(
            [&](SecurityState& state) { state.set_password(password->user, password->password); });
    } else {
        change_acls(change.number, *change.action);
    }
}

// Ends a temporary password. The user's newest change that has not ended determines the password.
void SecurityMonitor::restore_password(std::uint32_t number)
{
    auto const ended = temporary_passwords_.extract(number);
    if (!ended)
        return;
    TemporaryPassword const& change = ended.mapped();
    for (auto& [other, later] : temporary_passwords_)
        if (other > number && later.user == change.user) {
            later.before = change.before;
            return;
        }
    change_state([&](SecurityState& state) {
        for (auto const& [key, credential] : change.before->credentials)
            if (key.user == change.user)
                state.credentials[key] = credential;
    });
}

void SecurityMonitor::change_acls(std::uint32_t number, Action const& action)
{
    bool const grants = action.verb == Verb::grant_acl;
    AclChange change{grants};
    for (Acl const& acl : acls_of(std::get<AclSpec>(action.with))) {
        change.listed.insert(acl);
        bool is_in_use = false;
        for (auto& [other, earlier] : temporary_acls_) {
            is_in_use = is_in_use || earlier.listed.contains(acl);
            if (!action.lasts)
                earlier.changed.erase(acl);
        }
        auto const found = state_->acls.find(acl);
        if (grants == (found == state_->acls.end()))
            change.changed.emplace(acl, grants ? CreatedBy::scenario : found->second);
        else if (!grants && !is_in_use && ineffective_steps_.empty())
            ineffective_steps_.push_back(kafka::Finding::doubt(
                "step-met-nobody", "",
                sim::one_line(fmt::format(
                    "the revoke-acl step found no ACL of {} for {}; it must "
                    "repeat an entry exactly",
                    acl.principal, describe_access(acl.operation, acl.resource, acl.name)))));
    }
    set_acls(change.changed, grants);
    if (action.lasts)
        temporary_acls_[number] = std::move(change);
}

// Overlapping steps of one kind last until the last of them ends.
void SecurityMonitor::restore_acls(AclChange ended)
{
    for (auto& [number, other] : temporary_acls_)
        for (Acl const& acl : other.listed)
            if (other.grants == ended.grants)
                other.changed.insert(ended.changed.extract(acl));
    set_acls(ended.changed, !ended.grants);
}

void SecurityMonitor::set_acls(std::map<Acl, CreatedBy> const& acls, bool are_present)
{
    change_state([&](SecurityState& state) {
        for (auto const& entry : acls)
            if (are_present)
                state.acls.insert(entry);
            else
                state.acls.erase(entry.first);
    });
}

// -- Connections

std::string SecurityMonitor::fail(Context const& context, ConnectionSecurity const& connection,
                                  std::string const& problem, BenignCause benign_cause,
                                  std::string const& user)
{
    std::string const message = sim::one_line(
        describe_secure_client(connection.client_name, context.origin.client_id) + " " + problem);
    ++failures_;
    bool const is_new =
        logins_.on_failure({context.origin.client, context.origin.client_id, user, message,
                            benign_cause, context.now, context.event, connection.is_java});
    return is_new ? message : "";
}

void SecurityMonitor::on_transport_input(Context const& context, ConnectionSecurity& connection,
                                         ExternalInput const& input)
{
    bool const is_abandoned = input.kind == ExternalInput::Kind::tls_abandoned;
    connection.is_java = is_abandoned && input.bytes == java_tls_library;
    if (input.kind == ExternalInput::Kind::peer_address)
        connection.host = input.bytes;
    else if (input.kind == ExternalInput::Kind::peer_certificate)
        connection.user = input.bytes;
    else if (!is_abandoned && !input.bytes.empty())
        fail(context, connection, input.bytes, BenignCause::none);
    else if (std::string message =
                 fail(context, connection,
                      "began TLS, but never sent a request; let it trust ca.pem or truststore.p12, "
                      "and connect to a host that the certificate names; a probe must end its "
                      "TLS session with a close notice",
                      is_abandoned ? BenignCause::shutdown : BenignCause::possible_probe);
             !message.empty())
        findings_.notice("tls-abandoned", connection.client_name, std::move(message));
}

void SecurityMonitor::on_client_close(Context const& context, ConnectionSecurity const& connection)
{
    if (connection.is_active)
        logins_.on_close_by_client(context.origin.client, context.now, connection.is_alerting_java);
}

void SecurityMonitor::admit(Context const& context, ConnectionSecurity& connection,
                            RequestPayload& request, std::string_view bytes, KafkaVersion release)
{
    SaslSession::Result result;
    if (std::optional<SaslStep> const step = connection.sasl.raw_step(bytes)) {
        request.frame.api =
            &*std::ranges::find(served_apis(), ApiKey::sasl_authenticate, &Api::key);
        result = connection.sasl.on_step(*step, context.now);
    } else {
        request.frame = decode_request(bytes, release);
        request.origin.client_id = request.frame.client_id;
        if (auto const* const software = std::any_cast<ApiVersionsRequest>(&request.frame.body))
            connection.is_alerting_java = is_alerting_java(*software);
        if (uses_sasl(request.origin.protocol))
            result = connection.sasl.on_request(request.frame, context.now);
        else
            result.admission = admit_without_login(request.frame);
    }
    if (!uses_sasl(request.origin.protocol) && result.admission.error != Error::none)
        result.problem =
            "uses SASL, but its listener does not; change its security.protocol or port, or enable "
            "SASL there (--user NAME:PASSWORD for the default listener)";
    if (!result.problem.empty()) {
        BenignCause const benign_cause = changed_users_.contains(result.user)
                                             ? BenignCause::password_changed
                                             : BenignCause::none;
        if (std::string message =
                fail(context, connection, result.problem, benign_cause, result.user);
            !message.empty())
            warnings_.push_back(std::move(message));
    } else if (!result.user.empty()) {
        connection.user = result.user;
        logins_.on_login(context.origin.client, context.origin.client_id, result.user);
    } else if (result.has_expired) {
        findings_.notice("session-expired", connection.client_name,
                         connection.client_name + " did not renew its SASL session in time, so a "
                                                  "broker closed its connection");
    }
    if (!std::exchange(connection.is_active, true))
        logins_.on_first_request(context.origin.client);
    request.admission = std::move(result.admission);
    request.authorizer = {state_, connection.user, connection.host};
}

void SecurityMonitor::on_result(Context const& context, std::string const& client_name,
                                ResponsePayload const& response)
{
    RequestPayload const& request = *response.request;
    for (AccessCheck const& check : response.access_checks)
        if (std::string denial = accesses_.record(
                request.authorizer.principal(), check,
                fmt::format("{} from {}", request.frame.api->name,
                            describe_secure_client(client_name, request.frame.client_id)),
                context.now);
            !denial.empty())
            warnings_.push_back(std::move(denial));
    if (response.security_change)
        change_state(response.security_change);
}

// -- The end of the run

void SecurityMonitor::check_end(check::Verdicts& verdicts) const
{
    if (is_secured_)
        verdicts.enable(Law::Judged::with_security);
    logins_.finish(verdicts);
}

void SecurityMonitor::describe(ExternalResult& external, kafka::Findings& notices) const
{
    notices.insert(notices.end(), ineffective_steps_.begin(), ineffective_steps_.end());
    std::string const ambiguous = logins_.ambiguous_failure();
    if (!ambiguous.empty())
        notices.push_back(kafka::Finding::doubt(
            "tls-unconfirmed", "",
            "a connection ended while others were closing, so either a client shut "
            "down or it rejected the certificate: " +
                ambiguous));
    if (!ineffective_steps_.empty() || !ambiguous.empty())
        weigh(notices, *expect_);
    accesses_.add_notices(notices);
    findings_.add_to(notices);
    if (state_->spec.print_acls)
        external.required_acls = accesses_.required_acls();
}

}  // namespace odradek::kafka::serving
