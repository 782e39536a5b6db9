#include "model/kafka/zk/migration/migration_zk_client.h"

#include <charconv>
#include <map>
#include <utility>

#include "model/base/switches/rules/migration.h"
#include "model/base/switches/rules/open.h"

namespace odradek::kafka {

namespace {

using zookeeper::ClientResponse;
using zookeeper::Code;
using zookeeper::OpCode;
using zookeeper::Operation;
using zookeeper::Result;
using Request = zookeeper::ResumableTask::Request;

Operation version_check(std::string path, std::int32_t version)
{
    return {.verb = OpCode::check, .path = std::move(path), .version = version};
}

// The state of a partition that has never had a leader: all replicas count as in sync.
TopicPartitionStateZNode state_of_new(ReplicaAssignment const& assignment)
{
    return {assignment.replicas.front(), Epoch{0}, assignment.replicas};
}

PartitionRecord copied_partition(TopicPartition partition, ReplicaAssignment const& assignment,
                                 Result const& state)
{
    TopicPartitionStateZNode const stored = state.code == Code::ok
                                                ? read<TopicPartitionStateZNode>(state.data)
                                                : state_of_new(assignment);
    PartitionRecord record;
    record.partition = partition;
    record.replicas = assignment.replicas;
    record.adding_replicas = assignment.adding;
    record.removing_replicas = assignment.removing;
    record.isr = stored.isr;
    record.leader = stored.leader;
    record.leader_epoch = stored.leader_epoch;
    record.recovery = stored.recovery;
    record.partition_epoch = PartitionEpoch{state.stat.version};
    return record;
}

}  // namespace

std::vector<ClientResponse> const& MigrationZkClient::call(std::vector<Request> requests)
{
    std::vector<ClientResponse> const& responses = task_.call(std::move(requests));
    for (ClientResponse const& response : responses)
        if (response.code == Code::session_expired)
            throw MigrationSessionExpired{};
    return responses;
}

// -- /migration and /controller -------------------------------------------------------------------

MigrationZNode MigrationZkClient::node() const
{
    return {leadership_.controller, leadership_.kraft_epoch, leadership_.metadata_offset,
            leadership_.metadata_epoch};
}

void MigrationZkClient::recover()
{
    call({{Operation{
        .verb = OpCode::create, .path = MigrationZNode::path(), .data = znode(MigrationZNode{})}}});
    Result const& found = read(MigrationZNode::path());
    auto const& stored = kafka::read<MigrationZNode>(found.data);
    leadership_.metadata_offset = stored.metadata_offset;
    leadership_.metadata_epoch = stored.metadata_epoch;
    leadership_.migration_version = found.stat.version;
}

BrokerId MigrationZkClient::claim(Instant wall)
{
    Result const controller = read(ControllerZNode::path());
    Result epoch = read(ControllerEpochZNode::path());
    bool is_own_claim = false;  // An earlier claim succeeded, but its response was lost.
    if (controller.code == Code::ok) {
        auto const& stored = kafka::read<ControllerZNode>(controller.data);
        is_own_claim = stored.broker == leadership_.controller &&
                       stored.kraft_controller_epoch == leadership_.kraft_epoch;
        if (!is_own_claim && stored.kraft_controller_epoch >= leadership_.kraft_epoch)
            return stored.broker;
    }
    if (!is_own_claim) {
        Epoch const next = kafka::read<ControllerEpochZNode>(epoch.data).epoch.next();
        Request request{Operation{.verb = OpCode::set_data,
                                  .path = ControllerEpochZNode::path(),
                                  .data = znode(ControllerEpochZNode{next}),
                                  .version = epoch.stat.version}};
        if (controller.code == Code::ok)
            request.push_back({.verb = OpCode::remove,
                               .path = ControllerZNode::path(),
                               .version = controller.stat.version});
        request.push_back({.verb = OpCode::create,
                           .path = ControllerZNode::path(),
                           .data = znode(ControllerZNode{leadership_.controller, wall,
                                                         leadership_.kraft_epoch})});
        if (call({std::move(request)}).front().code != Code::ok)
            throw MigrationFenced{};  // Another controller was elected; the claim is retried.
        epoch = read(ControllerEpochZNode::path());
    }
    leadership_.controller_epoch = kafka::read<ControllerEpochZNode>(epoch.data).epoch;
    leadership_.controller_epoch_version = epoch.stat.version;
    if (!switches_[rule::new_driver_writes_first])
        return no_broker;
    call({{Operation{
        .verb = OpCode::create, .path = MigrationZNode::path(), .data = znode(MigrationZNode{})}}});
    // Only an unconditional write establishes the znode's version for certain (KAFKA-16667).
    ClientResponse const& written =
        call({{Operation{
                 .verb = OpCode::set_data, .path = MigrationZNode::path(), .data = znode(node())}}})
            .front();
    leadership_.migration_version = written.results.front().stat.version;
    return no_broker;
}

void MigrationZkClient::set_metadata_offset(Offset offset, Epoch epoch)
{
    leadership_.metadata_offset = offset;
    leadership_.metadata_epoch = epoch;
    ClientResponse const& written =
        call({{version_check(ControllerEpochZNode::path(), leadership_.controller_epoch_version),
               Operation{.verb = OpCode::set_data,
                         .path = MigrationZNode::path(),
                         .data = znode(node()),
                         .version = leadership_.migration_version}}})
            .front();
    if (written.code != Code::ok)
        throw MigrationFenced{};
    leadership_.migration_version = written.results.back().stat.version;
}

// -- Reading --------------------------------------------------------------------------------------

Result const& MigrationZkClient::read(std::string path)
{
    return call({{Operation{.verb = OpCode::get_data, .path = std::move(path)}}})
        .front()
        .results.front();
}

std::vector<Result> MigrationZkClient::read_all(std::vector<std::string> const& paths)
{
    std::vector<Request> requests;
    for (std::string const& path : paths)
        requests.push_back({Operation{.verb = OpCode::get_data, .path = path}});
    std::vector<Result> results;
    for (ClientResponse const& response : call(std::move(requests)))
        results.push_back(response.results.front());
    return results;
}

std::vector<std::string> MigrationZkClient::children(std::string path)
{
    return call({{Operation{.verb = OpCode::get_children, .path = std::move(path)}}})
        .front()
        .results.front()
        .children;
}

std::set<BrokerId> MigrationZkClient::brokers()
{
    std::set<BrokerId> brokers;
    for (std::string const& id : children(BrokerIdZNode::parent())) {
        std::int32_t number = 0;
        std::from_chars(id.data(), id.data() + id.size(), number);
        brokers.insert(BrokerId{number});
    }
    std::vector<std::string> paths;
    for (std::string const& topic : children(TopicZNode::parent()))
        paths.push_back(TopicZNode::path(topic));
    for (Result const& topic : read_all(paths))
        if (topic.code == Code::ok)
            for (ReplicaAssignment const& partition :
                 kafka::read<TopicZNode>(topic.data).partitions)
                brokers.insert(partition.replicas.begin(), partition.replicas.end());
    return brokers;
}

MigrationZkClient::Metadata MigrationZkClient::metadata()
{
    Metadata result;
    std::vector<std::string> const deleted = children(DeleteTopicZNode::parent());
    std::set<std::string> skipped(deleted.begin(), deleted.end());
    if (!switches_[rule::deleted_topics_not_copied])
        skipped.clear();
    auto const add_configs = [](std::string const& resource, Result const& found,
                                std::vector<MetadataRecord>& records) {
        if (found.code == Code::ok && found.data)
            for (auto const& [key, value] : kafka::read<ConfigEntityZNode>(found.data).config)
                records.emplace_back(ConfigRecord{resource, key, value});
    };
    // -- Topics, in the order of their IDs, as the metadata log requires
    std::map<TopicId, std::string> names;
    std::vector<std::string> topics;
    std::vector<std::string> paths;
    for (std::string const& topic : children(TopicZNode::parent()))
        if (skipped.count(topic) == 0) {
            topics.push_back(topic);
            paths.push_back(TopicZNode::path(topic));
        }
    std::map<std::string, TopicZNode> nodes;
    std::vector<Result> const found = read_all(paths);
    for (std::size_t i = 0; i < topics.size(); ++i)
        if (found[i].code == Code::ok) {
            auto const& node = kafka::read<TopicZNode>(found[i].data);
            names.emplace(node.topic, topics[i]);
            nodes.emplace(topics[i], node);
        }
    paths.clear();
    for (auto const& [id, name] : names) {
        paths.push_back(ConfigEntityZNode::path("topics", name));
        for (std::size_t i = 0; i < nodes.at(name).partitions.size(); ++i)
            paths.push_back(TopicPartitionStateZNode::path(name, static_cast<std::int32_t>(i)));
    }
    std::vector<Result> const contents = read_all(paths);
    auto next = contents.begin();
    for (auto const& [id, name] : names) {
        std::vector<MetadataRecord>& records = result.groups.emplace_back();
        records.emplace_back(TopicRecord{name, id});
        add_configs("topic " + name, *next++, records);
        std::int32_t number = 0;
        for (ReplicaAssignment const& assignment : nodes.at(name).partitions)
            records.emplace_back(copied_partition({id, number++}, assignment, *next++));
    }
    // -- Brokers' configurations
    std::vector<std::string> const entities = children(ConfigEntityZNode::parent("brokers"));
    paths.clear();
    for (std::string const& entity : entities)
        paths.push_back(ConfigEntityZNode::path("brokers", entity));
    std::vector<Result> const configs = read_all(paths);
    for (std::size_t i = 0; i < entities.size(); ++i)
        add_configs("broker " + (entities[i] == "<default>" ? std::string{} : entities[i]),
                    configs[i], result.groups.emplace_back());
    // The last allocated block must not be allocated again (KAFKA-15552).
    if (Result const& block = read(ProducerIdBlockZNode::path());
        block.code == Code::ok && block.data &&
        (switches_[rule::next_producer_ids_copied] ||
         kafka::read<ProducerIdBlockZNode>(block.data).first != ProducerId{0})) {
        auto const& stored = kafka::read<ProducerIdBlockZNode>(block.data);
        ProducerId const first = switches_[rule::next_producer_ids_copied]
                                     ? ProducerId{stored.last.value + 1}
                                     : stored.first;
        result.groups.push_back({ProducerIdsRecord{stored.broker, no_broker_epoch, first}});
    }
    auto const assigned_ids = static_cast<std::uint32_t>(read(TopicZNode::parent()).stat.version);
    result.next_topic = TopicId{assigned_ids + 1};
    return result;
}

// -- Writing --------------------------------------------------------------------------------------

std::vector<Code> MigrationZkClient::write(std::vector<Operation> operations)
{
    if (operations.empty())
        return {};
    std::size_t const count = operations.size();
    std::vector<Request> requests;
    for (std::size_t i = 0; i < count; ++i) {
        Operation migration = version_check(MigrationZNode::path(), leadership_.migration_version);
        if (i + 1 == count) {
            migration.verb = OpCode::set_data;
            migration.data = znode(node());
        }
        requests.push_back(
            {version_check(ControllerEpochZNode::path(), leadership_.controller_epoch_version),
             std::move(migration), std::move(operations[i])});
    }
    std::vector<Code> codes;
    for (ClientResponse const& response : call(std::move(requests))) {
        if (response.code == Code::ok) {
            codes.push_back(Code::ok);
            ++written_;
            if (codes.size() == count)
                leadership_.migration_version = response.results[1].stat.version;
            continue;
        }
        for (std::size_t fence = 0; fence < 2 && fence < response.results.size(); ++fence)
            if (response.results[fence].code == Code::bad_version ||
                response.results[fence].code == Code::no_node)
                throw MigrationFenced{};
        codes.push_back(response.results.empty() ? response.code : response.results.back().code);
    }
    return codes;
}

void MigrationZkClient::advance_topic_id(TopicId id)
{
    while (static_cast<std::uint32_t>(read(TopicZNode::parent()).stat.version) < id.value)
        write({Operation{.verb = OpCode::set_data, .path = TopicZNode::parent()}});
}

Epoch MigrationZkClient::partition_state_controller_epoch() const
{
    return leadership_.kraft_epoch == leadership_.controller_epoch ||
                   fixed_or_hit(proposed_fix(switches_[rule::states_in_zookeepers_epoch]),
                                "states-in-zookeepers-epoch")
               ? leadership_.controller_epoch
               : leadership_.kraft_epoch;
}

}  // namespace odradek::kafka
