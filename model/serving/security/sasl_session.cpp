#include "model/serving/security/sasl_session.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/record_bytes/big_endian.h"
#include "model/serving/wire/messages.h"

namespace odradek::kafka::serving {

namespace {

using SaslResult = SaslSession::Result;

SaslStep decode_sasl_step(std::string_view bytes)
{
    ByteReader in(bytes);
    SaslStep step{static_cast<SaslStep::Outcome>(in.i8()),
                  std::string{in.take(in.u32(), "a user")}};
    step.reply = in.take(in.left(), "a reply");
    return in.good() ? step : SaslStep{};
}

SaslResult sasl_disconnect(std::string problem)
{
    return {{.kind = Admission::Kind::disconnect}, std::move(problem)};
}

// "CREATE_TOPICS"
std::string api_constant_name(std::string_view name)
{
    std::string constant;
    for (char const c : name) {
        if (c < 'a' && !constant.empty())
            constant += '_';
        constant += c < 'a' ? c : static_cast<char>(c - 'a' + 'A');
    }
    return constant;
}

std::string describe_sasl_failure(SaslStep const& step, std::string_view mechanism)
{
    switch (step.outcome) {
    case SaslStep::Outcome::unknown_user:
        return fmt::format("logs in as \"{}\", but no such user has {} credentials; add the user "
                           "with --user",
                           step.user, mechanism);
    case SaslStep::Outcome::wrong_password:
        return fmt::format("has a wrong password for the user \"{}\" ({})", step.user, mechanism);
    case SaslStep::Outcome::repeated_nonce:
        return "repeats its SCRAM nonce, which Kafka 4 rejects; upgrade librdkafka to 2.6.1";
    default:
        return fmt::format("sent an invalid {} message{}{}", mechanism,
                           step.reply.empty() ? "" : ": ", step.reply);
    }
}

}  // namespace

std::string encode_sasl_step(SaslStep const& step)
{
    std::string bytes(1, static_cast<char>(step.outcome));
    put_u32(bytes, static_cast<std::uint32_t>(step.user.size()));
    return bytes + step.user + step.reply;
}

SaslListener sasl_listener_of(SecuritySpec const& security, std::string name,
                              ListenerSpec const& listener)
{
    SaslListener result{std::move(name),
                        listener.protocol.value_or(security.default_protocol()),
                        {},
                        listener.sasl ? listener.sasl->session_lifetime
                                      : security.session_lifetime};
    auto const& listed = listener.sasl ? listener.sasl->mechanisms : security.mechanisms;
    for (std::size_t i = 0; i < sasl_mechanism_names.size(); ++i)
        if ((listed.empty() && !listener.sasl) ||
            std::ranges::count(listed, static_cast<SaslMechanism>(i)) != 0)
            result.mechanisms.emplace_back(sasl_mechanism_names.at(i));
    return result;
}

Admission admit_without_login(RequestFrame const& frame)
{
    if (!frame.body.has_value() ||
        (frame.api->key != ApiKey::sasl_handshake && frame.api->key != ApiKey::sasl_authenticate))
        return {};
    return {.kind = Admission::Kind::refuse,
            .error = Error::illegal_sasl_state,
            .message = "SaslAuthenticate request received after successful authentication"};
}

std::optional<SaslStep> SaslSession::raw_step(std::string_view bytes) const
{
    return expects_raw_token() ? std::optional{decode_sasl_step(bytes)} : std::nullopt;
}

SaslResult SaslSession::on_request(RequestFrame const& frame, sim::Instant now)
{
    if (!frame.problem.empty() && user_)
        return {};  // The broker closes the connection.
    if (!frame.problem.empty())
        return {{},
                "sent an invalid request before it logged in; a login begins with SaslHandshake"};
    if (state_ == State::authenticated)
        return after_login(frame, now);
    if (state_ == State::other_mechanism)
        return sasl_disconnect({});
    if (state_ != State::exchange)
        return before_handshake(frame);
    if (auto const* const login = std::any_cast<SaslAuthenticateRequest>(&frame.body))
        return on_step(decode_sasl_step(login->auth_bytes.data), now);
    return {
        {.kind = frame.body.has_value() ? Admission::Kind::refuse : Admission::Kind::disconnect,
         .closes = true,
         .error = Error::illegal_sasl_state,
         .message = fmt::format("Unexpected Kafka request of type {} during SASL authentication.",
                                api_constant_name(frame.api->name))},
        fmt::format("sent {} in the middle of its SASL exchange", frame.api->name)};
}

SaslResult SaslSession::before_handshake(RequestFrame const& frame)
{
    if (frame.api->key == ApiKey::sasl_handshake)
        return on_handshake(frame);
    if (frame.api->key != ApiKey::api_versions || state_ != State::versions)
        return sasl_disconnect(fmt::format("sent {} without logging in; set its security.protocol "
                                           "to {}, with a user and a password",
                                           frame.api->name, name_of(listener_.protocol)));
    if (auto const* const request = std::any_cast<ApiVersionsRequest>(&frame.body);
        request != nullptr && is_valid(*request, frame.version))
        state_ = State::handshake;
    return {{.precedes_login = true}};
}

SaslResult SaslSession::on_handshake(RequestFrame const& frame)
{
    std::string const& name = std::any_cast<SaslHandshakeRequest const&>(frame.body).mechanism;
    std::vector<std::string> const& enabled = listener_.mechanisms;
    if (std::ranges::count(enabled, name) == 0)
        return {{.kind = user_ ? Admission::Kind::disconnect : Admission::Kind::serve,
                 .closes = true,
                 .error = Error::unsupported_sasl_mechanism,
                 .mechanisms = enabled},
                fmt::format("uses the SASL mechanism \"{}\", but the brokers offer {}; change its "
                            "sasl.mechanism",
                            name.substr(0, 64),
                            enabled.empty() ? "none on this listener"
                                            : fmt::to_string(fmt::join(enabled, ", ")))};
    auto const mechanism = static_cast<SaslMechanism>(
        std::ranges::find(sasl_mechanism_names, name) - sasl_mechanism_names.begin());
    if (user_ && mechanism != mechanism_) {
        state_ = State::other_mechanism;
        return {{.mechanisms = enabled}, "changed its SASL mechanism when it logged in again"};
    }
    state_ = State::exchange;
    mechanism_ = mechanism;
    is_raw_ = frame.version == 0;
    return {{.mechanisms = enabled}};
}

SaslResult SaslSession::after_login(RequestFrame const& frame, sim::Instant now)
{
    if (frame.api->key == ApiKey::sasl_handshake && listener_.session_lifetime &&
        now >= next_renewal_) {
        next_renewal_ = now + sim::Duration{1'000'000'000};
        return on_handshake(frame);
    }
    if (now > expiry_)
        return {.admission = {.kind = Admission::Kind::disconnect}, .has_expired = true};
    return {admit_without_login(frame)};
}

SaslResult SaslSession::on_step(SaslStep const& step, sim::Instant now)
{
    Admission admission{.kind = is_raw_ ? Admission::Kind::raw_token : Admission::Kind::serve,
                        .token = step.reply};
    if (step.outcome == SaslStep::Outcome::challenge)
        return {admission};
    if (step.outcome != SaslStep::Outcome::accepted)
        return fail(step);
    if (user_.value_or(step.user) != step.user)
        return fail({.reply = fmt::format("Cannot change principals during re-authentication from "
                                          "User.{}: User.{}",
                                          user_.value_or(""), step.user)});
    state_ = State::authenticated;
    user_ = step.user;
    if (listener_.session_lifetime) {
        admission.session_lifetime = *listener_.session_lifetime;
        expiry_ = now + *listener_.session_lifetime;
    }
    return {admission, {}, step.user};
}

SaslResult SaslSession::fail(SaslStep const& step) const
{
    std::string_view const mechanism =
        sasl_mechanism_names.at(static_cast<std::size_t>(mechanism_));
    bool const is_silent = is_raw_ || step.outcome == SaslStep::Outcome::wrong_proof_size;
    return {{.kind = is_silent ? Admission::Kind::disconnect : Admission::Kind::serve,
             .closes = true,
             .error = Error::sasl_authentication_failed,
             .message = !step.reply.empty()
                            ? step.reply
                            : fmt::format("Authentication failed during {}authentication due to "
                                          "invalid credentials with SASL mechanism {}",
                                          user_ ? "re-" : "", mechanism)},
            describe_sasl_failure(step, mechanism),
            step.user};
}

}  // namespace odradek::kafka::serving
