// Dispatches a broker's inputs to its optional services.
#include <algorithm>
#include <utility>

#include "model/kafka/broker/broker.h"

namespace odradek::kafka {

BrokerService const* Broker::service(Owner owner) const
{
    for (auto const& service : services_)
        if (service->owner() == owner)
            return service.get();
    return nullptr;
}

BrokerService* Broker::service(Owner owner)
{
    return const_cast<BrokerService*>(std::as_const(*this).service(owner));
}

ServiceContext Broker::service_context(Env const& env, Out& out)
{
    return {.env = env,
            .out = out,
            .self = config_.id,
            .version = config_.version,
            .config = *config_.broker,
            .switches = config_.switches,
            .image = image_,
            .replicas = replicas_,
            .groups = groups_,
            .auto_topics = auto_topics_,
            .broker = *this};
}

void Broker::start_services(Env const& env, Out& out)
{
    for (auto& service : services_)
        service->on_start(service_context(env, out));
}

bool Broker::offer_to_services(Env const& env, RequestId request, Message const& message, Out& out)
{
    return std::any_of(services_.begin(), services_.end(), [&](auto& service) {
        return service->on_request(service_context(env, out), request, message);
    });
}

void Broker::settle_services(Env const& env, Out& out)
{
    for (bool busy = !services_.empty(); busy && serves();) {
        busy = false;
        for (auto& service : services_)
            busy = service->after_input(service_context(env, out)) || busy;
        settle_roles(env, out);
    }
}

}  // namespace odradek::kafka
