#include "model/kafka/zk/zk_controller/controller_zk_client.h"

#include "model/base/switches/rules/zk_controller.h"
#include "model/kafka/metadata/zk_data.h"

namespace odradek::kafka {

namespace {

using zookeeper::ClientResponse;
using zookeeper::OpCode;
using zookeeper::Operation;
using zookeeper::Result;

constexpr std::int32_t any_version{-1};

// KafkaZkClient.unwrapResponseWithControllerEpochCheck
ControllerZkClient::Written unwrap(ClientResponse const& response)
{
    using zookeeper::Code;
    if (response.code == Code::ok)
        return {Code::ok, response.results.back().stat.version};
    Code const check = response.results.empty() ? response.code : response.results.front().code;
    if (response.results.size() == 2 && check != Code::ok && check != Code::runtime_inconsistency)
        throw ControllerMoved{};
    return {response.results.empty() ? response.code : response.results.back().code, 0};
}

}  // namespace

Result const& ControllerZkClient::read(Operation operation)
{
    return thread_.zk.call({std::move(operation)}).results.front();
}

std::vector<ClientResponse> const&
ControllerZkClient::read_all(std::size_t count, std::function<Operation(std::size_t)> const& make)
{
    std::vector<zookeeper::ResumableTask::Request> requests(count);
    if (thread_.zk.is_new())
        for (std::size_t i = 0; i < count; ++i)
            requests[i] = {make(i)};
    return thread_.zk.call(std::move(requests));
}

zookeeper::ResumableTask::Request ControllerZkClient::fenced(Operation operation) const
{
    if (!thread_.identity.switches[rule::controller_writes_fenced])
        return {std::move(operation)};
    return {Operation{.verb = OpCode::check,
                      .path = ControllerEpochZNode::path(),
                      .version = thread_.context.epoch_version},
            std::move(operation)};
}

std::vector<ControllerZkClient::Written>
ControllerZkClient::write_all(std::size_t count, std::function<Operation(std::size_t)> const& make)
{
    std::vector<zookeeper::ResumableTask::Request> requests(count);
    if (thread_.zk.is_new())
        for (std::size_t i = 0; i < count; ++i)
            requests[i] = fenced(make(i));
    std::vector<Written> written;
    for (ClientResponse const& response : thread_.zk.call(std::move(requests)))
        written.push_back(unwrap(response));
    return written;
}

ControllerZkClient::Written ControllerZkClient::write(Operation operation)
{
    return write_all(1, [&](std::size_t) { return operation; }).front();
}

std::vector<std::string> const& ControllerZkClient::children(std::string const& path)
{
    return read({.verb = OpCode::get_children, .path = path, .watch = true}).children;
}

std::string ControllerZkClient::state_path(TopicPartition partition) const
{
    return TopicPartitionStateZNode::path(thread_.context.image().topic(partition.topic)->name(),
                                          partition.partition);
}

std::vector<std::optional<ControllerZkClient::PartitionStateRead>>
ControllerZkClient::partition_states(std::vector<TopicPartition> const& partitions)
{
    std::vector<std::optional<PartitionStateRead>> states;
    states.reserve(partitions.size());
    for (ClientResponse const& response : read_all(partitions.size(), [&](std::size_t i) {
             return Operation{.verb = OpCode::get_data, .path = state_path(partitions[i])};
         })) {
        Result const& result = response.results.front();
        if (result.code != Code::ok) {
            states.emplace_back();
            continue;
        }
        auto const& state = kafka::read<TopicPartitionStateZNode>(result.data);
        states.push_back(PartitionStateRead{{state.leader, state.leader_epoch, state.isr,
                                             state.recovery, PartitionEpoch{result.stat.version}},
                                            state.controller_epoch});
    }
    return states;
}

std::vector<ControllerZkClient::Written> ControllerZkClient::set_partition_states(
    std::vector<std::pair<TopicPartition, LeaderAndIsr>> const& states)
{
    return write_all(states.size(), [&](std::size_t i) {
        auto const& [partition, leader_and_isr] = states[i];
        return Operation{.verb = OpCode::set_data,
                         .path = state_path(partition),
                         .data = znode(leader_and_isr.to_znode(thread_.context.epoch)),
                         .version = leader_and_isr.partition_epoch.value};
    });
}

std::vector<ControllerZkClient::Written> ControllerZkClient::create_partition_states(
    std::vector<std::pair<TopicPartition, LeaderAndIsr>> const& states)
{
    std::vector<std::string> topics;
    for (auto const& [partition, leader_and_isr] : states) {
        std::string const& name = thread_.context.image().topic(partition.topic)->name();
        if (topics.empty() || topics.back() != name)
            topics.push_back(name);
    }
    write_all(topics.size(), [&](std::size_t i) {
        return Operation{.verb = OpCode::create, .path = TopicZNode::partitions_path(topics[i])};
    });
    write_all(states.size(), [&](std::size_t i) {
        TopicPartition const partition = states[i].first;
        return Operation{
            .verb = OpCode::create,
            .path = TopicZNode::partition_path(
                thread_.context.image().topic(partition.topic)->name(), partition.partition)};
    });
    return write_all(states.size(), [&](std::size_t i) {
        auto const& [partition, leader_and_isr] = states[i];
        return Operation{.verb = OpCode::create,
                         .path = state_path(partition),
                         .data = znode(leader_and_isr.to_znode(thread_.context.epoch))};
    });
}

void ControllerZkClient::set_topic_assignment(TopicId topic)
{
    auto const view = thread_.context.image().topic(topic);
    TopicZNode node{topic, {}};
    for (std::int32_t i = 0; i < view->partition_count(); ++i)
        node.partitions.push_back(thread_.context.assignment({topic, i}));
    write({.verb = OpCode::set_data,
           .path = TopicZNode::path(view->name()),
           .data = znode(std::move(node)),
           .version = any_version});
}

void ControllerZkClient::delete_recursive(std::string const& path)
{
    std::vector<std::string> const& names = children(path);
    thread_.zk.complete_each(names.size(),
                             [&](std::size_t i) { delete_recursive(path + '/' + names[i]); });
    write({.verb = OpCode::remove, .path = path, .version = any_version});
}

}  // namespace odradek::kafka
