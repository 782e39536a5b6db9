#include "model/client/admin/admin_brokers.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/clients.h"
#include "model/base/words/admin.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

constexpr sim::Site broker_retry_site("admin.broker-retry-backoff");

}  // namespace

std::string describe(BrokerOrder const& order)
{
    if (auto const* deletion = std::get_if<DeleteRecordsOrder>(&order))
        return fmt::format("delete records of {} partitions", deletion->partitions.size());
    if (auto const* listing = std::get_if<ListOffsetsOrder>(&order))
        return fmt::format("list offsets of {} partitions", listing->partitions.size());
    if (auto const* groups = std::get_if<ListGroupsOrder>(&order))
        return fmt::format("list groups of {} brokers", groups->brokers.size());
    if (auto const* moving = std::get_if<AlterReplicaLogDirsOrder>(&order))
        return fmt::format("alter the log directories of {} replicas", moving->replicas.size());
    return fmt::format("describe log directories of {} brokers",
                       std::get<DescribeLogDirsOrder>(order).brokers.size());
}

BrokerCall::BrokerCall(std::uint32_t client, BrokerOrder const& order,
                       std::vector<NodeId> bootstrap, Duration timeout)
    : client_(client),
      kind_(static_cast<Kind>(order.index())),
      bootstrap_(std::move(bootstrap)),
      timeout_(timeout),
      view_(bootstrap_)
{
    ENSURE(!bootstrap_.empty(), "an admin client that calls brokers has a bootstrap server");
    BrokerAnswer answer;
    if (auto const* deletion = std::get_if<DeleteRecordsOrder>(&order)) {
        for (DeleteRecordsOrder::Partition const& one : deletion->partitions) {
            answer.topic = one.topic;
            answer.partition = one.partition;
            add(answer, one.before.value);
        }
    } else if (auto const* listing = std::get_if<ListOffsetsOrder>(&order)) {
        read_committed_ = listing->read_committed;
        for (ListOffsetsOrder::Partition const& one : listing->partitions) {
            answer.topic = one.topic;
            answer.partition = one.partition;
            add(answer, one.timestamp);
        }
    } else if (auto const* moving = std::get_if<AlterReplicaLogDirsOrder>(&order)) {
        moves_ = *moving;
        for (AlterReplicaLogDirsOrder::Replica const& one : moves_.replicas) {
            answer.broker = one.broker;
            answer.topic = one.move.topic;
            answer.partition = one.move.partition;
            add(answer, 0);
        }
    } else {
        auto const* groups = std::get_if<ListGroupsOrder>(&order);
        for (BrokerId const broker :
             groups != nullptr ? groups->brokers : std::get<DescribeLogDirsOrder>(order).brokers) {
            answer.broker = broker;
            add(answer, 0);
        }
    }
}

void BrokerCall::add(BrokerAnswer answer, std::int64_t wanted)
{
    Key key;
    key.target = answer.broker;
    key.wanted = wanted;
    keys_.push_back(key);
    answers_.push_back(std::move(answer));
}

bool BrokerCall::done() const
{
    return std::all_of(keys_.begin(), keys_.end(),
                       [](Key const& key) { return key.stage == Stage::done; });
}

void BrokerCall::give_up()
{
    for (std::size_t i = 0; i < keys_.size(); ++i)
        if (std::exchange(keys_[i].stage, Stage::done) != Stage::done)
            answers_[i].error = Error::request_timed_out;
}

std::string BrokerCall::name_of(std::size_t key) const
{
    BrokerAnswer const& answer = answers_[key];
    return of_brokers() ? fmt::format("broker {}", answer.broker.value)
                        : fmt::format("{}-{}", answer.topic, answer.partition);
}

// -- Asking -------------------------------------------------------------------------------------

Instant BrokerCall::run(AdminTurn const& at)
{
    if (at.env.now < retry_at_)
        return retry_at_;
    look_up(at);
    ask(at);
    return Instant::never();
}

// One request for all that has to be looked up, to the first node that may be reached.
void BrokerCall::look_up(AdminTurn const& at)
{
    bool const wanted = std::any_of(keys_.begin(), keys_.end(),
                                    [](Key const& key) { return key.stage == Stage::lookup; });
    if (!wanted || lookup_ == Lookup::under_way)
        return;
    NetworkClient& network = at.network;
    std::vector<NodeId> const& nodes = view_.nodes().empty() ? bootstrap_ : view_.nodes();
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        NodeId const node = nodes[(asked_ + i) % nodes.size()];
        if (!network.open(node) && !network.connecting(node) && !network.can_connect(at.env, node))
            continue;
        if (!network.make_ready(at.env, node, at.out))
            return;
        MetadataRequest request;
        for (std::size_t k = 0; k < keys_.size(); ++k)
            if (keys_[k].stage == Stage::lookup && !of_brokers() &&
                std::find(request.topics.begin(), request.topics.end(), answers_[k].topic) ==
                    request.topics.end())
                request.topics.push_back(answers_[k].topic);
        lookup_ = Lookup::under_way;
        at.send(node, std::move(request), asked::WhoLeads{at.call});
        return;
    }
    // All are in backoff: the network client wakes us when it is over.
    network.make_ready(at.env, nodes[asked_ % nodes.size()], at.out);
}

// One request to each target, with all that it is to be asked.
void BrokerCall::ask(AdminTurn const& at)
{
    for (std::size_t i = 0; i < keys_.size(); ++i) {
        if (keys_[i].stage != Stage::ask)
            continue;
        NodeId const* const node = view_.node_of(keys_[i].target);
        if (!node) {
            keys_[i].stage = Stage::lookup;
            continue;
        }
        if (!at.network.make_ready(at.env, *node, at.out))
            continue;
        std::vector<std::size_t> asked;
        for (std::size_t k = i; k < keys_.size(); ++k)
            if (keys_[k].stage == Stage::ask && keys_[k].target == keys_[i].target) {
                keys_[k].stage = Stage::under_way;
                asked.push_back(k);
            }
        send(at, *node, std::move(asked));
    }
}

void BrokerCall::send(AdminTurn const& at, NodeId node, std::vector<std::size_t> keys)
{
    switch (kind_) {
    case Kind::describe_log_dirs:
        return at.send(node, {}, asked::DescribeLogDirs{at.call, std::move(keys)});
    case Kind::list_groups:
        return at.send(node, {}, asked::ListGroups{at.call, std::move(keys)});
    case Kind::list_offsets: {
        ListOffsetsRequest request;
        request.read_committed = read_committed_;
        for (std::size_t const k : keys)
            request.partitions.push_back({keys_[k].partition, no_epoch, keys_[k].wanted});
        return at.send(node, std::move(request), asked::OffsetsOfTimes{at.call, std::move(keys)});
    }
    case Kind::move_replicas: {
        AlterReplicaLogDirsRequest request;
        for (std::size_t const k : keys)
            request.replicas.push_back(moves_.replicas[k].move);
        return at.send(node, std::move(request), asked::MoveReplicas{at.call, std::move(keys)});
    }
    case Kind::delete_records:
        break;
    }
    DeleteRecordsRequest request;
    request.timeout = timeout_;
    for (std::size_t const k : keys) {
        request.partitions.push_back({keys_[k].partition, Offset{keys_[k].wanted}});
        at.out.observe(DeletionAsked{client_, keys_[k].partition, Offset{keys_[k].wanted}});
    }
    at.send(node, std::move(request), asked::DeleteRecords{at.call, std::move(keys)});
}

// -- Answers ------------------------------------------------------------------------------------

// PartitionLeaderStrategy.handleResponse. What nobody leads is looked up again.
void BrokerCall::on_metadata(AdminTurn const& at, MetadataResponse const& response)
{
    lookup_ = Lookup::none;
    view_.update(response);
    for (std::size_t i = 0; i < keys_.size(); ++i) {
        Key& key = keys_[i];
        if (key.stage != Stage::lookup)
            continue;
        if (of_brokers()) {
            if (view_.node_of(key.target))
                key.stage = Stage::ask;
            else
                again(at, i, Stage::lookup, Error::broker_not_available);
            continue;
        }
        BrokerAnswer const& wanted = answers_[i];
        auto const topic =
            std::find_if(response.topics.begin(), response.topics.end(),
                         [&](MetadataTopic const& told) { return told.name == wanted.topic; });
        if (topic == response.topics.end() || topic->error != Error::none) {
            Error const error =
                topic == response.topics.end() ? Error::unknown_topic_or_partition : topic->error;
            // Only who deletes waits for a topic that is not known yet.
            if (error == Error::unknown_topic_or_partition && kind_ == Kind::list_offsets) {
                key.stage = Stage::done;
                answers_[i].error = error;
            } else {
                again(at, i, Stage::lookup, error);
            }
            continue;
        }
        auto const part = std::find_if(
            topic->partitions.begin(), topic->partitions.end(),
            [&](MetadataPartition const& told) { return told.partition == wanted.partition; });
        if (part == topic->partitions.end() || part->leader == no_broker ||
            !view_.node_of(part->leader)) {
            again(at, i, Stage::lookup,
                  part == topic->partitions.end() ? Error::unknown_topic_or_partition
                                                  : Error::leader_not_available);
            continue;
        }
        key.partition = {topic->topic, wanted.partition};
        key.target = part->leader;
        key.stage = Stage::ask;
    }
}

std::size_t BrokerCall::find(TopicPartition partition) const
{
    for (std::size_t i = 0; i < keys_.size(); ++i)
        if (keys_[i].stage == Stage::under_way && keys_[i].partition == partition)
            return i;
    return keys_.size();
}

void BrokerCall::on_answer(AdminTurn const& at, asked::DeleteRecords const& asked,
                           DeleteRecordsResponse const& answer)
{
    for (DeleteRecordsPartitionResponse const& one : answer.partitions) {
        std::size_t const key = find(one.partition);
        if (key == keys_.size())
            continue;
        if (one.error == Error::none) {
            answers_[key].offset = one.low_watermark;
            at.out.observe(RecordsDeleted{client_, one.partition, one.low_watermark});
        }
        settle(at, key, one.error);
    }
    settle_rest(at, asked.keys);
}

void BrokerCall::on_answer(AdminTurn const& at, asked::OffsetsOfTimes const& asked,
                           ListOffsetsResponse const& answer)
{
    for (ListOffsetsPartitionResponse const& one : answer.partitions) {
        std::size_t const key = find(one.partition);
        if (key == keys_.size())
            continue;
        if (one.error == Error::none) {
            answers_[key].offset = one.offset;
            answers_[key].timestamp = one.timestamp;
            answers_[key].leader_epoch = one.leader_epoch;
        }
        settle(at, key, one.error);
    }
    settle_rest(at, asked.keys);
}

void BrokerCall::on_answer(AdminTurn const& at, asked::DescribeLogDirs const& asked,
                           DescribeLogDirsResponse const& answer)
{
    for (std::size_t const key : asked.keys) {
        answers_[key].log_dirs = answer.log_dirs;
        settle(at, key, Error::none);
    }
}

void BrokerCall::on_answer(AdminTurn const& at, asked::ListGroups const& asked,
                           ListGroupsResponse const& answer)
{
    for (std::size_t const key : asked.keys) {
        answers_[key].groups = answer.groups;
        settle(at, key, answer.error);
    }
}

// KafkaAdminClient retries none of these errors.
void BrokerCall::on_answer(AdminTurn const& at, asked::MoveReplicas const& asked,
                           AlterReplicaLogDirsResponse const& answer)
{
    for (std::size_t i = 0; i < asked.keys.size(); ++i) {
        std::size_t const key = asked.keys[i];
        if (moves_.awaits_replicas && answer.errors[i] == Error::replica_not_available) {
            again(at, key, Stage::ask, answer.errors[i]);
        } else {
            keys_[key].stage = Stage::done;
            answers_[key].error = answer.errors[i];
        }
    }
}

void BrokerCall::settle_rest(AdminTurn const& at, std::vector<std::size_t> const& keys)
{
    for (std::size_t const key : keys)
        if (keys_[key].stage == Stage::under_way)
            settle(at, key, Error::unknown_server_error);
}

void BrokerCall::settle(AdminTurn const& at, std::size_t key, Error error)
{
    if (error == Error::none || !is_retriable(error)) {
        keys_[key].stage = Stage::done;
        answers_[key].error = error;
        return;
    }
    // ListOffsetsHandler believes a leader more than DeleteRecordsHandler does.
    bool const elsewhere = kind_ == Kind::list_offsets ? error == Error::not_leader_or_follower ||
                                                             error == Error::leader_not_available
                                                       : is_invalid_metadata(error);
    again(at, key, elsewhere ? Stage::lookup : Stage::ask, error);
}

void BrokerCall::back_off(AdminTurn const& at)
{
    retry_at_ = at.retry_at(broker_retry_site, failures_++);
}

void BrokerCall::again(AdminTurn const& at, std::size_t key, Stage from, Error error)
{
    keys_[key].stage = from;
    answers_[key].last = error;
    if (at.env.now < retry_at_)
        return;  // Another one has said so just now.
    back_off(at);
    using How = words::AdminAsksAgain::How;
    if (at.out.listening())
        at.out.note(words::AdminAsksAgain{
            name_of(key), from == Stage::lookup ? How::look_up_broker : How::same_broker, error,
            retry_at_ - at.env.now});
}

// -- No answer ----------------------------------------------------------------------------------
// Whom to ask is looked up again.
void BrokerCall::on_lost(AdminTurn const& at, std::vector<std::size_t> const& keys, Error error)
{
    for (std::size_t const key : keys)
        again(at, key, Stage::lookup, error);
}

void BrokerCall::on_disconnected(AdminTurn const& at, NetworkClient::Lost const& lost)
{
    for (std::size_t i = 0; i < keys_.size(); ++i) {
        NodeId const* const node = view_.node_of(keys_[i].target);
        if (keys_[i].stage == Stage::ask && node != nullptr && *node == lost.node)
            again(at, i, Stage::lookup, lost.error());
    }
    ++asked_;
    if (lookup_ != Lookup::lost)
        return;
    lookup_ = Lookup::none;
    if (at.env.now >= retry_at_)
        back_off(at);
}

}  // namespace odradek::kafka
