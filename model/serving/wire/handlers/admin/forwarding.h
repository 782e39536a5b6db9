// The parts of forwarding an admin request to the controller that all such handlers share.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/admin_options.h"
#include "model/base/messages/find_topics.h"
#include "model/kafka/controller/assignment.h"
#include "model/serving/wire/broker/call.h"

namespace odradek::kafka::serving {

// False during a migration, once a KRaft controller has taken over.
bool has_zookeeper_controller(Call const& call);

AdminOptions admin_options(bool validate_only, std::int32_t timeout_ms = 0);

// A KRaft controller discards a request whose timeout is not positive before it executes it.
bool expires_in_controller_queue(Call const& call, std::int32_t timeout_ms);

// Null for an empty message, and for the error's default message (ApiError.fromThrowable).
std::optional<std::string> specific_message(Problem const& problem);

template <class Result>
void report_problem(Result& result, Problem const& problem)
{
    result.error_code = problem.error;
    result.error_message = specific_message(problem);
}

// `outcomes` has one model response for each result that has no error yet.
template <class Result, class Outcome>
void report_forwarded(std::vector<Result>& results, std::vector<Outcome> const& outcomes)
{
    std::size_t next = 0;
    for (Result& result : results)
        if (result.error_code == Error::none) {
            Outcome const& outcome = outcomes.at(next++);
            report_problem(result, {outcome.error, outcome.message});
        }
}

// Messages that are repeated for each partition truncate longer names, which are invalid anyway.
inline constexpr std::size_t max_quoted_topic_bytes = 255;

inline Problem invalid_admin_request(std::string message)
{
    return {Error::invalid_request, std::move(message)};
}

std::vector<BrokerId> to_broker_ids(std::vector<std::int32_t> const& numbers);

struct ControllerTopics {
    Error error{Error::none};  // It applies to the whole request, and no topic is listed.
    std::map<std::string, FoundTopic> by_name;

    // Null if the topic is unknown. The partition need not exist.
    std::optional<TopicPartition> partition(std::string const& topic, std::int32_t index) const;
};
// Asks the controller for its topics. Without `timeout_ms`, the request cannot expire.
void find_controller_topics(Call& call, std::optional<std::int32_t> timeout_ms,
                            std::function<void(Call&, ControllerTopics const&)> then);

}  // namespace odradek::kafka::serving
