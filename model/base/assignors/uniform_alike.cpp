// The uniform assignor for members that all subscribe to the same topics: each may have the same
// number of partitions, and some one more. Balance comes first, then that things stay. Source:
// UniformHomogeneousAssignmentBuilder; KAFKA-18688.
#include <algorithm>

#include "model/base/assignors/server_assignor.h"
#include "model/base/switches/hits.h"
#include "sim/ensure.h"

namespace odradek::kafka {

Assignment assign_uniform_alike(ServerAssignorInput const& input)
{
    std::vector<TopicId> const& subscribed = input.members.front().topics;
    if (subscribed.empty())
        return Assignment(input.members.size());
    auto const wanted = [&subscribed](TopicPartition partition) {
        return std::binary_search(subscribed.begin(), subscribed.end(), partition.topic);
    };
    // What nobody has, and what is given back, in that order.
    std::vector<TopicPartition> taken;
    for (ServerAssignorMember const& member : input.members)
        taken.insert(taken.end(), member.assigned.begin(), member.assigned.end());
    std::sort(taken.begin(), taken.end());
    std::vector<TopicPartition> free;
    std::int32_t total = 0;
    for (ServerAssignorTopic const& topic : input.topics) {
        if (!std::binary_search(subscribed.begin(), subscribed.end(), topic.id))
            continue;
        total += topic.partitions;
        for (std::int32_t p = 0; p < topic.partitions; ++p)
            if (!std::binary_search(taken.begin(), taken.end(), TopicPartition{topic.id, p}))
                free.push_back({topic.id, p});
    }
    auto const count = static_cast<std::int32_t>(input.members.size());
    std::int32_t extras = total % count;  // So many may have one more.
    Assignment assignment(input.members.size());
    std::vector<std::int32_t> room(input.members.size());
    for (std::int32_t m = 0; m < count; ++m) {
        auto const place = static_cast<std::size_t>(m);
        bool extra = extras > 0;
        std::int32_t quota = total / count + (extra ? 1 : 0);
        for (TopicPartition const partition : input.members[place].assigned) {
            if (!wanted(partition))
                continue;
            if (quota > 0) {
                --quota;
                assignment[place].push_back(partition);
            } else {
                free.push_back(partition);
            }
        }
        // Who does not need it leaves the one more to somebody who has it, unless so few are left
        // that each of them must take it.
        if (extra && quota > 0 && count - m > extras &&
            fixed_or_hit(input.balanced_stays, "balanced-assignment-stays")) {
            extra = false;
            --quota;
        }
        extras -= extra ? 1 : 0;
        room[place] = quota;
    }
    auto next = free.begin();
    for (std::size_t m = 0; m < room.size(); ++m) {
        for (; room[m] > 0 && next != free.end(); --room[m])
            assignment[m].push_back(*next++);
        std::sort(assignment[m].begin(), assignment[m].end());
    }
    ENSURE(next == free.end(), "quotas add up to all partitions");
    return assignment;
}

}  // namespace odradek::kafka
