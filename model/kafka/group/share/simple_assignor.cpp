#include "model/kafka/group/share/simple_assignor.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <iterator>
#include <map>

#include "model/kafka/coordinator/internal_topic.h"

namespace odradek::kafka::share {

namespace {

// Partitions, and the members that are eligible for all of them. Neither is empty.
struct AssignmentPool {
    std::set<TopicPartition> partitions;
    std::vector<AssignorMember*> members;
};

std::size_t ceiling_ratio(std::size_t a, std::size_t b) { return (a + b - 1) / b; }

// Since 4.2, each partition gets the same number of members, and each member has a quota. As in
// Kafka, a partition gets fewer if the only members below their quota already have it.
void assign_balanced(AssignmentPool const& pool)
{
    std::size_t const count = pool.members.size();
    std::size_t const sharing = ceiling_ratio(count, pool.partitions.size());
    std::size_t const total = sharing * pool.partitions.size();
    std::vector<std::size_t> room(count);
    std::map<TopicPartition, std::size_t> holders;
    auto const give = [&](std::size_t member, TopicPartition id) {
        if (room[member] > 0 && holders[id] < sharing &&
            pool.members[member]->assigned.insert(id).second) {
            --room[member];
            ++holders[id];
        }
    };
    // Kafka revokes any excess from the front, so the last members keep their last partitions.
    for (std::size_t member = count; member-- > 0;) {
        room[member] =
            ceiling_ratio(total * (member + 1), count) - ceiling_ratio(total * member, count);
        auto const& previous = pool.members[member]->previous;
        std::size_t quota = room[member];
        for (auto id = previous.rbegin(); id != previous.rend() && quota > 0; ++id)
            if (pool.partitions.contains(*id)) {
                give(member, *id);
                --quota;
            }
    }
    std::size_t turn = 0;
    for (TopicPartition const id : pool.partitions)
        for (std::size_t tried = 0; tried < count && holders[id] < sharing; ++tried)
            give(turn++ % count, id);
}

// In 4.1, each member first gets the partition that its ID hashes to.
std::set<TopicPartition> assign_by_hash(std::vector<AssignorMember>& members)
{
    std::set<TopicPartition> hashed;
    for (AssignorMember& member : members)
        if (!member.eligible.empty()) {
            auto const id = std::next(member.eligible.begin(),
                                      std::abs(java_hash(member.id) % std::ssize(member.eligible)));
            member.assigned.insert(*id);
            hashed.insert(*id);
        }
    return hashed;
}

// The other partitions stay with their members, or are dealt out in turn. As in Kafka, dealing can
// exceed the quota by one.
void assign_unhashed(AssignmentPool const& pool, std::set<TopicPartition> const& hashed,
                     std::size_t quota)
{
    std::set<TopicPartition> taken = hashed;
    for (AssignorMember* const member : pool.members)
        for (TopicPartition const id : member->previous)
            if (pool.partitions.contains(id) && !hashed.contains(id) &&
                member->assigned.size() < quota) {
                member->assigned.insert(id);
                taken.insert(id);
            }
    std::size_t turn = 0;
    for (TopicPartition const id : pool.partitions)
        for (std::size_t tried = 0; tried < pool.members.size() && !taken.contains(id); ++tried) {
            auto& assigned = pool.members[turn++ % pool.members.size()]->assigned;
            if (assigned.size() <= quota) {
                assigned.insert(id);
                taken.insert(id);
            }
        }
}

}  // namespace

void assign_simple(std::vector<AssignorMember>& members, Subscribed subscribed,
                   KafkaVersion version)
{
    bool const together = subscribed == Subscribed::equally;
    std::map<TopicId, AssignmentPool> pools;
    for (AssignorMember& member : members)
        for (TopicPartition const id : member.eligible) {
            AssignmentPool& pool = pools[together ? TopicId{} : id.topic];
            pool.partitions.insert(id);
            if (pool.members.empty() || pool.members.back() != &member)
                pool.members.push_back(&member);
        }
    if (version >= KafkaVersion{4, 2}) {
        for (auto const& [topic, pool] : pools)
            assign_balanced(pool);
        return;
    }
    std::set<TopicPartition> const hashed = assign_by_hash(members);
    for (auto const& [topic, pool] : pools)
        assign_unhashed(pool, hashed,
                        together ? ceiling_ratio(pool.partitions.size(), pool.members.size())
                                 : SIZE_MAX);
}

}  // namespace odradek::kafka::share
