#include "model/serving/wire/handlers/admin/forwarding.h"

#include <algorithm>

#include "model/kafka/broker/broker.h"
#include "model/serving/wire/handlers/error_messages.h"

namespace odradek::kafka::serving {

bool has_zookeeper_controller(Call const& call)
{
    return call.broker().config().zookeeper && !call.broker().has_kraft_controller();
}

AdminOptions admin_options(bool validate_only, std::int32_t timeout_ms)
{
    return {validate_only, Duration{1'000'000} * std::max(timeout_ms, 0)};
}

bool expires_in_controller_queue(Call const& call, std::int32_t timeout_ms)
{
    return timeout_ms <= 0 && !has_zookeeper_controller(call);
}

std::optional<std::string> specific_message(Problem const& problem)
{
    if (problem.message.empty() || problem.message == default_message(problem.error))
        return std::nullopt;
    return problem.message;
}

std::vector<BrokerId> to_broker_ids(std::vector<std::int32_t> const& numbers)
{
    return {numbers.begin(), numbers.end()};
}

std::optional<TopicPartition> ControllerTopics::partition(std::string const& topic,
                                                          std::int32_t index) const
{
    auto const found = by_name.find(topic);
    if (found == by_name.end())
        return std::nullopt;
    return TopicPartition{found->second.id, index};
}

void find_controller_topics(Call& call, std::optional<std::int32_t> timeout_ms,
                            std::function<void(Call&, ControllerTopics const&)> then)
{
    if (timeout_ms && expires_in_controller_queue(call, *timeout_ms))
        return then(call, {Error::request_timed_out, {}});
    call.forward(FindTopicsRequest{},
                 [next = std::move(then)](Call& resumed, FindTopicsResponse const& found) {
                     ControllerTopics topics{found.error, {}};
                     for (FoundTopic const& topic : found.topics)
                         topics.by_name.emplace(topic.name, topic);
                     next(resumed, topics);
                 });
}

}  // namespace odradek::kafka::serving
