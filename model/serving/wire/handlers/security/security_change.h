// Completes a request that changes users or ACLs.
#pragma once

#include <utility>

#include "model/serving/wire/handlers/admin/forwarding.h"
#include "model/serving/wire/handlers/security/error_responses.h"

namespace odradek::kafka::serving {

// The gateway has that state, but as in Kafka, a change needs a controller that responds.
template <class Response>
void commit_security_change(Call& call, Response response,
                            std::function<void(SecurityState&)> change)
{
    find_controller_topics(call, std::nullopt,
                           [ready = std::move(response), apply = std::move(change)](
                               Call& resumed, ControllerTopics const& topics) {
                               if (topics.error != Error::none)
                                   return respond_with_error(resumed, topics.error);
                               resumed.change_security(apply);
                               resumed.respond(ready);
                           });
}

}  // namespace odradek::kafka::serving
