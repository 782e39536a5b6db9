// Property tests of the assignors on hundreds of random groups.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "model/base/assignors/assignor.h"

namespace odradek::kafka {

namespace {

// A local generator, so that every platform tests the same cases.
struct Random {
    std::uint64_t state;
    int below(int n)
    {
        state = state * 6364136223846793005ULL + 1442695040888963407ULL;
        return static_cast<int>((state >> 33) % static_cast<std::uint64_t>(n));
    }
};

AssignorInput random_input(Random& random, bool same, bool racks)
{
    AssignorInput input;
    int const topics = 1 + random.below(6);
    for (int t = 0; t < topics; ++t) {
        AssignableTopic topic;
        topic.name = "t" + std::to_string(t);
        topic.id = TopicId{static_cast<std::uint32_t>(t + 1)};
        topic.partitions = 1 + random.below(9);
        if (racks)
            for (int p = 0; p < topic.partitions; ++p)
                topic.racks.push_back({std::string(1, static_cast<char>('a' + random.below(3)))});
        input.topics.push_back(topic);
    }
    int const members = 1 + random.below(8);
    for (int m = 0; m < members; ++m) {
        Subscriber member;
        member.member = "m" + std::to_string(m);
        if (racks && random.below(4) != 0)
            member.rack = std::string(1, static_cast<char>('a' + random.below(3)));
        for (AssignableTopic const& topic : input.topics)
            if (same || random.below(2) == 0)
                member.topics.push_back(topic.name);
        if (member.topics.empty())
            member.topics.push_back("t0");
        input.members.push_back(member);
    }
    return input;
}

void check_valid(AssignorInput const& input, Assignment const& assignment, bool complete)
{
    std::map<TopicPartition, int> owners;
    for (std::size_t m = 0; m < assignment.size(); ++m)
        for (TopicPartition const partition : assignment[m]) {
            ++owners[partition];
            std::string const& name = input.topics[partition.topic.value - 1].name;
            auto const& topics = input.members[m].topics;
            CHECK(std::find(topics.begin(), topics.end(), name) != topics.end());
        }
    for (auto const& [partition, count] : owners)
        CHECK(count == 1);
    for (AssignableTopic const& topic : input.topics) {
        bool const wanted =
            std::any_of(input.members.begin(), input.members.end(), [&](Subscriber const& member) {
                return std::find(member.topics.begin(), member.topics.end(), topic.name) !=
                       member.topics.end();
            });
        for (int p = 0; p < topic.partitions && complete && wanted; ++p)
            CHECK(owners.count({topic.id, p}) == 1);
    }
}

}  // namespace

TEST_CASE("whatever the members are, every partition has one owner who subscribes to it")
{
    Random random{1};
    for (int i = 0; i < 300; ++i) {
        CAPTURE(i);
        AssignorInput input = random_input(random, i % 2 == 0, i % 3 == 0);
        check_valid(input, assign_range(input), true);
        check_valid(input, assign_round_robin(input), true);
        StickyAssignment first = assign_sticky(input);
        check_valid(input, first.members, true);
        if (i % 2 == 0) {
            std::size_t least = SIZE_MAX;
            std::size_t most = 0;
            for (auto const& mine : first.members) {
                least = std::min(least, mine.size());
                most = std::max(most, mine.size());
            }
            CHECK(most - least <= 1);
        }
        // A member leaves. The others keep their partitions, as far as balance allows.
        for (std::size_t m = 0; m < input.members.size(); ++m) {
            input.members[m].owned = first.members[m];
            input.members[m].generation = 1;
        }
        if (input.members.size() > 1)
            input.members.pop_back();
        StickyAssignment const second = assign_sticky(input);
        check_valid(input, second.members, true);
        Assignment const round = assign_cooperative_sticky(input);
        check_valid(input, round, false);
        if (i % 6 == 2)  // Same subscriptions, no racks.
            for (std::size_t m = 0; m < input.members.size(); ++m)
                for (TopicPartition const kept : input.members[m].owned)
                    CHECK(std::find(second.members[m].begin(), second.members[m].end(), kept) !=
                          second.members[m].end());
        // Cooperative rebalances converge. Racks can cause a second revocation.
        AssignorInput next = input;
        Assignment now = round;
        bool settled = false;
        for (int rounds = 0; rounds < 4 && !settled; ++rounds) {
            for (std::size_t m = 0; m < next.members.size(); ++m) {
                next.members[m].owned = now[m];
                next.members[m].generation = rounds + 2;
            }
            Assignment const then = assign_cooperative_sticky(next);
            settled = true;
            for (std::size_t m = 0; m < now.size(); ++m)
                settled &= std::set<TopicPartition>(then[m].begin(), then[m].end()) ==
                           std::set<TopicPartition>(now[m].begin(), now[m].end());
            now = then;
        }
        CHECK(settled);
        check_valid(next, now, true);
    }
}

}  // namespace odradek::kafka
