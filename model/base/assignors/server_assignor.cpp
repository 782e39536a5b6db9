#include "model/base/assignors/server_assignor.h"

#include <algorithm>
#include <tuple>

namespace odradek::kafka {

namespace {

// How the partitions of a topic go to its subscribers, one after the other.
struct Share {
    TopicId topic;
    std::int32_t partitions{0};
    std::int32_t subscribers{0};
    std::int32_t next{0};    // The first that nobody has yet.
    std::int32_t served{0};  // Subscribers that have theirs.

    std::int32_t take()
    {
        std::int32_t const more = served++ < partitions % subscribers ? 1 : 0;
        return partitions / subscribers + more;
    }
};

// Static members come first, by instance: they keep their place when they are back under another
// id.
std::vector<std::size_t> by_name(std::vector<ServerAssignorMember> const& members)
{
    std::vector<std::size_t> order(members.size());
    for (std::size_t i = 0; i < order.size(); ++i)
        order[i] = i;
    auto const key = [&members](std::size_t i) {
        ServerAssignorMember const& one = members[i];
        return std::tuple(one.instance.empty(), one.instance.empty() ? one.id : one.instance);
    };
    std::sort(order.begin(), order.end(),
              [&key](std::size_t a, std::size_t b) { return key(a) < key(b); });
    return order;
}

Assignment assign_ranges(ServerAssignorInput const& input)
{
    std::vector<Share> shares;
    for (ServerAssignorTopic const& topic : input.topics)
        shares.push_back({topic.id, topic.partitions});
    auto const share_of = [&shares](TopicId topic) -> Share& {
        return *std::lower_bound(shares.begin(), shares.end(), topic,
                                 [](Share const& s, TopicId wanted) { return s.topic < wanted; });
    };
    for (ServerAssignorMember const& member : input.members)
        for (TopicId const topic : member.topics)
            ++share_of(topic).subscribers;
    Assignment assignment(input.members.size());
    for (std::size_t const m : by_name(input.members))
        for (TopicId const topic : input.members[m].topics) {
            Share& share = share_of(topic);
            for (std::int32_t left = share.take(); left > 0; --left)
                assignment[m].push_back({topic, share.next++});
        }
    return assignment;
}

}  // namespace

std::string_view name_of(ServerAssignor assignor)
{
    return assignor == ServerAssignor::uniform ? "uniform" : "range";
}

std::optional<ServerAssignor> server_assignor_of(std::string_view name)
{
    for (ServerAssignor const one : {ServerAssignor::uniform, ServerAssignor::range})
        if (name_of(one) == name)
            return one;
    return std::nullopt;
}

Assignment assign(ServerAssignor assignor, ServerAssignorInput const& input)
{
    if (input.members.empty())
        return {};
    if (assignor == ServerAssignor::range)
        return assign_ranges(input);
    return input.alike ? assign_uniform_alike(input) : assign_uniform_unlike(input);
}

}  // namespace odradek::kafka
