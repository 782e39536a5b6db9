// Helpers that build a broker's ZooKeeper requests and read the responses. Source: KafkaZkClient.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zookeeper/resumable_task.h"

namespace odradek::kafka::zk {

using Request = zookeeper::ResumableTask::Request;
using zookeeper::Code;
using zookeeper::OpCode;
using zookeeper::Operation;

inline Request get_data(std::string path)
{
    return {Operation{.verb = OpCode::get_data, .path = std::move(path)}};
}
inline Request get_children(std::string path, bool watch = false)
{
    return {Operation{.verb = OpCode::get_children, .path = std::move(path), .watch = watch}};
}
inline Request exists(std::string path)
{
    return {Operation{.verb = OpCode::exists, .path = std::move(path)}};
}
inline Request create(std::string path, zookeeper::ContentsRef data = {})
{
    return {Operation{.verb = OpCode::create, .path = std::move(path), .data = std::move(data)}};
}
inline Request set_data(std::string path, zookeeper::ContentsRef data = {})
{
    return {Operation{.verb = OpCode::set_data, .path = std::move(path), .data = std::move(data)}};
}
inline Request remove(std::string path)
{
    return {Operation{.verb = OpCode::remove, .path = std::move(path)}};
}

// Thrown to abandon a task whose session has expired.
struct SessionExpired {};
inline std::vector<zookeeper::ClientResponse> const& call(zookeeper::ResumableTask& task,
                                                          std::vector<Request> requests)
{
    std::vector<zookeeper::ClientResponse> const& responses = task.call(std::move(requests));
    for (zookeeper::ClientResponse const& response : responses)
        if (response.code == Code::session_expired)
            throw SessionExpired{};
    return responses;
}
inline zookeeper::ClientResponse const& call(zookeeper::ResumableTask& task, Request request)
{
    return call(task, std::vector<Request>{std::move(request)}).front();
}

// The configuration of an entity; empty if it has none.
inline ConfigMap config_in(zookeeper::ClientResponse const& response)
{
    if (response.code != Code::ok || !response.results.front().data)
        return {};
    return read<ConfigEntityZNode>(response.results.front().data).config;
}

// Convert between ZooKeeper entities ("topics/orders", "brokers/<default>") and resources
// ("topic orders", "broker "). For quotas, see model/base/protocol/client_quota_entity.h. The
// result is empty for a type that is not simulated.
std::string resource_of(std::string_view entity);
std::string entity_of(std::string_view resource);

}  // namespace odradek::kafka::zk
