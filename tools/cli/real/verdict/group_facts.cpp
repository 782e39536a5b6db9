#include "tools/cli/real/verdict/group_facts.h"

#include <algorithm>

#include "model/base/record_bytes/control_record.h"
#include "tools/cli/real/logs/group_record.h"

namespace odradek::cli {

using kafka::GroupState;

kafka::GroupStateChanged GroupFacts::change(std::string const& name, Group const& group,
                                            GroupState from, GroupState to)
{
    kafka::GroupStateChanged is;
    is.group = name;
    is.generation = group.generation;
    is.from = from;
    is.to = to;
    is.members = group.members.size();
    return is;
}

// A rebalance begins when the first member gives up partitions, and ends when a member receives its
// assignment for the next generation.
void GroupFacts::see(kafka::Observation const& fact, std::vector<kafka::Observation>& also)
{
    auto const begins = [&](std::string const& name, Group& group) {
        if (!group.rebalances)
            also.emplace_back(
                change(name, group, GroupState::stable, GroupState::preparing_rebalance));
        group.rebalances = true;
    };
    if (auto const* got = get_if<kafka::PartitionsAssigned>(&fact)) {
        Group& group = groups_[got->group];
        group_by_client_[got->client] = got->group;
        group.members.insert(got->client);
        if (got->generation <= group.generation)
            return;
        begins(got->group, group);
        group.generation = got->generation;
        group.rebalances = false;
        also.emplace_back(
            change(got->group, group, GroupState::completing_rebalance, GroupState::stable));
    } else if (auto const* revoked = get_if<kafka::PartitionsRevoked>(&fact)) {
        begins(revoked->group, groups_[revoked->group]);
    } else if (auto const* done = get_if<kafka::ClientFinished>(&fact)) {
        auto const name = group_by_client_.find(done->client);
        if (name == group_by_client_.end())
            return;
        Group& group = groups_[name->second];
        group.members.erase(done->client);
        if (!group.members.empty())
            return;
        group.rebalances = false;
        also.emplace_back(change(name->second, group, GroupState::stable, GroupState::empty));
    }
}

void GroupMembers::see(kafka::Observation const& fact)
{
    if (auto const* got = get_if<kafka::PartitionsAssigned>(&fact)) {
        group_by_client_[got->client] = got->group;
        members_[got->group][got->client] = got->generation;
    } else if (auto const* done = get_if<kafka::ClientFinished>(&fact)) {
        if (auto const name = group_by_client_.find(done->client); name != group_by_client_.end())
            members_[name->second].erase(done->client);
    }
}

void GroupMembers::name(kafka::OffsetCommitted& commit) const
{
    auto const group = members_.find(commit.group);
    if (group == members_.end() || group->second.empty())
        return;
    commit.member = "a member";
    for (auto const& [client, generation] : group->second)
        commit.generation = std::max({commit.generation, generation, 0});
}

void GroupFacts::gone(std::uint32_t client)
{
    if (auto const name = group_by_client_.find(client); name != group_by_client_.end())
        groups_[name->second].members.erase(client);
}

kafka::OffsetCommitted GroupFacts::commit(kafka::BrokerId coordinator, std::string const& name,
                                          kafka::TopicPartition partition, kafka::Offset offset)
{
    kafka::OffsetCommitted is;
    is.broker = coordinator;
    is.group = name;
    is.partition = partition;
    is.offset = offset;
    return is;
}

std::vector<kafka::Observation> GroupFacts::committed(kafka::BrokerId coordinator,
                                                      kafka::BatchInFile const& batch,
                                                      ClientFacts const& clients)
{
    std::vector<kafka::Observation> facts;
    auto const state = [&](std::string const& group, kafka::GroupPartition const& partition,
                           kafka::Offset offset, bool transactional) {
        if (auto const topic = clients.topic(partition.topic)) {
            kafka::OffsetCommitted is =
                commit(coordinator, group, {*topic, partition.partition}, offset);
            is.transactional = transactional;
            if (!transactional) {
                is.record_epoch = kafka::Epoch{batch.leader_epoch};
                is.record_end = kafka::Offset{batch.last_offset() + 1};
            }
            facts.emplace_back(std::move(is));
        }
    };
    kafka::ProducerId const producer{batch.producer_id};
    for (kafka::RecordInFile const& record : kafka::read_records(batch).records) {
        if (batch.control()) {
            bool const commits =
                kafka::control_type_of(record.key.value_or("")) == kafka::ControlType::commit;
            for (auto const& decided : offsets_.complete(producer, commits, true))
                if (commits && !decided.overtaken)
                    state(decided.group, decided.partition, decided.is.offset, true);
            continue;
        }
        auto const is = read_group_record({record.key, record.value});
        if (!is || !is->partition)
            continue;
        if (!is->committed) {
            offsets_.forget(is->group, *is->partition);
            if (auto const topic = clients.topic(is->partition->topic))
                facts.emplace_back(kafka::OffsetDeleted{
                    coordinator, is->group, {*topic, is->partition->partition}});
            continue;
        }
        offsets_.apply(is->group, *is->partition, *is->committed, ++position_,
                       batch.transactional() ? producer : kafka::no_producer);
        if (!batch.transactional())
            state(is->group, *is->partition, is->committed->offset, false);
    }
    return facts;
}

}  // namespace odradek::cli
