// The broker's support for all coordinator types: it handles FindCoordinator, creates the internal
// topics, and passes leadership changes and append results to the coordinators. Source:
// kafka.server.KafkaApis (handleFindCoordinatorRequest), BrokerMetadataPublisher.updateCoordinator.
#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/process/owners.h"
#include "model/kafka/broker/coordinator_room.h"
#include "model/kafka/coordinator/internal_topic.h"

namespace odradek::kafka {

std::vector<Coordinator*> Broker::coordinators()
{
    std::vector<Coordinator*> all{&transactions_, &groups_};
    for (auto& service : services_)
        if (Coordinator* const coordinator = service->coordinator();
            coordinator != nullptr && life_ != Life::unregistered)
            all.push_back(coordinator);
    return all;
}

void Broker::find_coordinator(Env const& env, RequestId request,
                              FindCoordinatorRequest const& message, Out& out)
{
    FindCoordinatorResponse response;
    response.error = Error::coordinator_not_available;
    for (Coordinator const* const coordinator : coordinators()) {
        if (coordinator->kind().type != message.type)
            continue;
        auto const partition =
            internal_partition_in(image_, coordinator->kind().topic, message.key);
        if (!partition)
            auto_topics_.create(env, coordinator->kind().topic, *config_.broker, out);
        else if (BrokerRegistration const* const leader = live_leader(image_, *partition))
            response = {Error::none, leader->id, leader->node};
    }
    out.reply(request, std::move(response));
}

void Broker::publish_coordinators(Env const& env, std::vector<TopicPartition> const& changed,
                                  Out& out)
{
    if (!may_lead())
        return;
    for (Coordinator* const coordinator : coordinators())
        coordinator->on_metadata(CoordinatorRoom(*this, *coordinator, env, out).at, changed);
}

void Broker::publish_coordinators(Env const& env, Out& out)
{
    for (Coordinator const* const coordinator : coordinators())
        if (auto const topic = image_.topic(coordinator->kind().topic)) {
            std::vector<TopicPartition> all;
            for (std::int32_t i = 0; i < topic->partition_count(); ++i)
                all.push_back({topic->id(), i});
            publish_coordinators(env, all, out);
        }
}

void Broker::ask(Coordinator& coordinator, Env const& env, RequestId request,
                 Message const& message, Out& out)
{
    coordinator.on_request(CoordinatorRoom(*this, coordinator, env, out).at, request, message);
}

void Broker::forget_topics(Env const& env, std::vector<std::string> const& deleted, Out& out)
{
    for (Coordinator* const coordinator : coordinators())
        for (std::string const& topic : deleted)
            coordinator->on_topic_deleted(CoordinatorRoom(*this, *coordinator, env, out).at, topic);
}

void Broker::on_coordinator_timer(Env const& env, Timer which, Out& out)
{
    for (Coordinator* const coordinator : coordinators())
        if (coordinator->kind().timers == owner_of(which))
            coordinator->on_timer(CoordinatorRoom(*this, *coordinator, env, out).at, which);
}

void Broker::on_coordinator_appended(Env const& env, AppendResult const& result, Out& out)
{
    for (Coordinator* const coordinator : coordinators())
        if (coordinator->on_appended(CoordinatorRoom(*this, *coordinator, env, out).at,
                                     result.ticket, result.error))
            return;
}

}  // namespace odradek::kafka
