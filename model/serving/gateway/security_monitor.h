// The gateway's part of security: it keeps the users and ACLs, admits requests, and reports failed
// logins and denials.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster/faults/security_steps.h"
#include "model/scenario/scenario.h"
#include "model/serving/observer/findings.h"
#include "model/serving/observer/observer_context.h"
#include "model/serving/security/access_log.h"
#include "model/serving/security/authentication_checker.h"
#include "model/serving/wire/payloads.h"

namespace odradek::kafka::serving {

struct ConnectionSecurity {
    std::string client_name;  // "app[0]"
    std::string user;
    SaslSession sasl{};
    std::string host{default_client_address};
    bool is_active{false};         // From its first request until it is closed.
    bool is_java{false};           // Set only for an abandoned TLS handshake.
    bool is_alerting_java{false};  // A Java client that sends an alert if it rejects a certificate.
};

class SecurityMonitor {
public:
    using Context = ObserverContext;

    explicit SecurityMonitor(Scenario const& scenario);

    std::shared_ptr<SecurityState const> const& state() const { return state_; }

    void apply(SecuritySteps::Change const& change);
    void on_transport_input(Context const& context, ConnectionSecurity& connection,
                            ExternalInput const& input);
    void on_client_close(Context const& context, ConnectionSecurity const& connection);
    // Decodes the frame, and sets the request's admission and authorizer.
    void admit(Context const& context, ConnectionSecurity& connection, RequestPayload& request,
               std::string_view bytes, KafkaVersion release);
    // The broker has finished a request. `client_name` is as in ConnectionSecurity.
    void on_result(Context const& context, std::string const& client_name,
                   ResponsePayload const& response);
    // For the server's log: the first failure and denial of each kind.
    std::vector<std::string> take_warnings() { return std::exchange(warnings_, {}); }
    std::uint64_t failure_count() const { return failures_; }
    bool has_definite_failure() const { return logins_.has_definite_failure(); }

    void check_end(check::Verdicts& verdicts) const;
    void describe(ExternalResult& external, kafka::Findings& notices) const;

private:
    using StateChange = std::function<void(SecurityState&)>;
    using BenignCause = AuthenticationChecker::BenignCause;
    struct AclChange {
        bool grants{false};
        std::set<Acl> listed{};              // All ACLs that the step names.
        std::map<Acl, CreatedBy> changed{};  // The ACLs to revert when the step ends.
    };
    struct TemporaryPassword {
        std::string user;
        std::shared_ptr<SecurityState const> before;
    };

    void change_state(StateChange const& change);
    void change_acls(std::uint32_t number, Action const& action);
    void set_acls(std::map<Acl, CreatedBy> const& acls, bool are_present);
    void restore_acls(AclChange ended);
    void restore_password(std::uint32_t number);
    // Returns the message if it is new.
    std::string fail(Context const& context, ConnectionSecurity const& connection,
                     std::string const& problem, BenignCause benign_cause,
                     std::string const& user = {});

    std::shared_ptr<Expect const> expect_;
    bool is_secured_;  // With SASL or TLS, on any listener.
    std::shared_ptr<SecurityState const> state_;
    // These two are keyed by the number of the timeline step's change.
    std::map<std::uint32_t, AclChange> temporary_acls_;
    std::map<std::uint32_t, TemporaryPassword> temporary_passwords_;
    std::set<std::string> changed_users_;
    AuthenticationChecker logins_;
    std::uint64_t failures_{0};
    AccessLog accesses_;
    Findings findings_;
    kafka::Findings ineffective_steps_;
    std::vector<std::string> warnings_;
};

}  // namespace odradek::kafka::serving
