// SaslHandshake and SaslAuthenticate. The gateway's SaslSession has decided their outcome.
#include "model/serving/wire/broker/call.h"

namespace odradek::kafka::serving {

void handle(Call& call, SaslHandshakeRequest const&)
{
    Admission const& outcome = call.payload().admission;
    call.respond(SaslHandshakeResponse{outcome.error, outcome.mechanisms});
}

void handle(Call& call, SaslAuthenticateRequest const&)
{
    Admission const& outcome = call.payload().admission;
    call.respond(SaslAuthenticateResponse{
        outcome.error, outcome.message, {outcome.token}, outcome.session_lifetime.ms()});
}

}  // namespace odradek::kafka::serving
