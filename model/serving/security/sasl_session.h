// The SASL state of one connection. Source: SaslServerAuthenticator, KafkaChannel; KIP-152,
// KIP-368.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/scenario/sections/security.h"
#include "model/serving/wire/codec/frame.h"

namespace odradek::kafka::serving {

// The transport (tools/serve) verifies each token of a client, and replaces it with this
// result. Recordings contain its encoding: the outcome (1 byte, in the order below, from 0), the
// size of the user's name (4 bytes), that name, and the reply.
struct SaslStep {
    enum class Outcome : std::uint8_t {
        malformed,
        challenge,
        accepted,
        unknown_user,
        wrong_password,
        repeated_nonce,
        wrong_proof_size,
    };

    Outcome outcome{};
    std::string user{};
    std::string
        reply{};  // The broker's token. After a failure, its message if it has a special one.
};
std::string encode_sasl_step(SaslStep const& step);

// The SASL settings of a listener, with the defaults of the `security` section.
struct SaslListener {
    std::string name{};  // Of its workload.
    SecurityProtocol protocol{};
    std::vector<std::string> mechanisms{};
    std::optional<sim::Duration> session_lifetime{};
};
SaslListener sasl_listener_of(SecuritySpec const& security, std::string name,
                              ListenerSpec const& listener);

// The broker's reaction to a request.
struct Admission {
    enum class Kind : std::uint8_t {
        serve,       // The handler responds. The SASL handlers use the fields below.
        refuse,      // The response reports `error` for the whole request.
        raw_token,   // The response is `token`, without a header.
        disconnect,  // There is no response.
    };

    Kind kind{};
    bool closes{false};  // After the response.
    bool precedes_login{false};
    Error error{Error::none};
    std::string message{};
    std::string token{};
    sim::Duration session_lifetime{};
    std::vector<std::string> mechanisms{};  // For SaslHandshake.
};

class SaslSession {
public:
    struct Result {
        Admission admission{};
        std::string problem{};  // A phrase that follows the client's name; empty if all is well.
        std::string user{};     // The user whose password was accepted or rejected.
        bool has_expired{false};
    };

    explicit SaslSession(SaslListener listener = {}) : listener_(std::move(listener)) {}

    // After a handshake of version 0, tokens have no header. Their steps go to on_step().
    std::optional<SaslStep> raw_step(std::string_view bytes) const;
    Result on_request(RequestFrame const& frame, sim::Instant now);
    Result on_step(SaslStep const& step, sim::Instant now);

    bool needs_login() const
    {
        return uses_sasl(listener_.protocol) && state_ != State::authenticated;
    }
    bool expects_token() const { return state_ == State::exchange; }
    bool expects_raw_token() const { return expects_token() && is_raw_; }
    SaslMechanism mechanism() const { return mechanism_; }
    std::string const& listener() const { return listener_.name; }

private:
    enum class State : std::uint8_t {
        versions,
        handshake,
        exchange,
        other_mechanism,
        authenticated
    };

    Result before_handshake(RequestFrame const& frame);
    Result on_handshake(RequestFrame const& frame);
    Result after_login(RequestFrame const& frame, sim::Instant now);
    Result fail(SaslStep const& step) const;

    SaslListener listener_;
    State state_{State::versions};
    SaslMechanism mechanism_{};
    bool is_raw_{false};
    std::optional<std::string> user_;  // From the first login.
    sim::Instant expiry_{sim::Instant::never()};
    sim::Instant next_renewal_;
};

// For a connection that needs no login, or has completed it.
Admission admit_without_login(RequestFrame const& frame);

}  // namespace odradek::kafka::serving
