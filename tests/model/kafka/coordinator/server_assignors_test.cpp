// The coordinator's assignors, held against what Kafka's own tests expect
// (OptimizedUniformAssignmentBuilderTest, UniformHeterogeneousAssignmentBuilderTest,
// RangeAssignorTest) and against what must be true of any group.
#include "model/base/assignors/server_assignor.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <numeric>
#include <sstream>
#include <utility>

#include "sim/random/words.h"

namespace odradek::kafka {

namespace {

constexpr auto uniform = ServerAssignor::uniform;
constexpr auto range = ServerAssignor::range;

// "a:0,2 b:1": partitions of topics. "a:3 b:2" of a whole row: how many each has.
struct Text {
    std::string topic;
    std::vector<std::int32_t> numbers;
};

std::vector<Text> parse(std::string const& text)
{
    std::vector<Text> parts;
    std::istringstream words(text);
    for (std::string word; words >> word;) {
        auto const colon = word.find(':');
        Text& part = parts.emplace_back();
        part.topic = word.substr(0, colon);
        std::istringstream numbers(colon == std::string::npos ? "" : word.substr(colon + 1));
        for (std::string number; std::getline(numbers, number, ',');)
            part.numbers.push_back(std::stoi(number));
    }
    return parts;
}

struct Member {
    std::string id;
    std::string topics;
    std::string had;
    std::string gets;
    std::string instance{};
};

struct Row {
    char const* what;
    ServerAssignor assignor;
    std::string topics;  // In the order in which the assignor meets them.
    std::vector<Member> members;
};

// The topics of a row have the ids 1, 2, ... in order.
std::vector<TopicPartition> partitions(std::vector<Text> const& topics, std::string const& text)
{
    std::vector<TopicPartition> list;
    for (Text const& part : parse(text))
        for (std::uint32_t t = 0; t < topics.size(); ++t)
            if (topics[t].topic == part.topic)
                for (std::int32_t const number : part.numbers)
                    list.push_back({TopicId{t + 1}, number});
    std::sort(list.begin(), list.end());
    return list;
}

ServerAssignorInput input_of(Row const& row)
{
    ServerAssignorInput input;
    std::vector<Text> const topics = parse(row.topics);
    for (std::uint32_t t = 0; t < topics.size(); ++t)
        input.topics.push_back({TopicId{t + 1}, topics[t].numbers.front()});
    for (Member const& member : row.members) {
        ServerAssignorMember& one = input.members.emplace_back();
        one.id = member.id;
        one.instance = member.instance;
        for (Text const& wanted : parse(member.topics))
            for (std::uint32_t t = 0; t < topics.size(); ++t)
                if (topics[t].topic == wanted.topic)
                    one.topics.push_back(TopicId{t + 1});
        std::sort(one.topics.begin(), one.topics.end());
        one.assigned = partitions(topics, member.had);
        input.alike &= one.topics == input.members.front().topics;
    }
    return input;
}

}  // namespace

TEST_CASE("the coordinator assigns as Kafka's tests say")
{
    for (Row const& row : {
             // -- All members subscribe alike.
             Row{"nobody wants anything", uniform, "a:3", {{"A", "", "", ""}}},
             Row{"the last member has the one more",
                 uniform,
                 "a:2 b:3",
                 {{"A", "a b", "", "a:0,1"}, {"B", "a b", "", "b:0,1,2"}}},
             Row{"more members than partitions",
                 uniform,
                 "a:2",
                 {{"A", "a", "", ""}, {"B", "a", "", "a:0"}, {"C", "a", "", "a:1"}}},
             Row{"who has too many gives one",
                 uniform,
                 "a:3 b:3",
                 {{"A", "a b", "a:0,1 b:0,1", "a:0,1 b:0"}, {"B", "a b", "a:2 b:2", "a:2 b:1,2"}}},
             Row{"topics have grown",
                 uniform,
                 "b:5 a:6",
                 {{"A", "a b", "a:0,2 b:0", "a:0,2 b:0,3,4"},
                  {"B", "a b", "a:1 b:1,2", "a:1,3,4,5 b:1,2"}}},
             Row{"a member comes",
                 uniform,
                 "a:3 b:3",
                 {{"A", "a b", "a:0,2 b:0", "a:0,2"},
                  {"B", "a b", "a:1 b:1,2", "a:1 b:1"},
                  {"C", "a b", "", "b:0,2"}}},
             Row{"a member has gone",
                 uniform,
                 "b:3 a:3",
                 {{"A", "a b", "a:0 b:0", "a:0 b:0,2"}, {"B", "a b", "a:1 b:1", "a:1,2 b:1"}}},
             Row{"nobody reads a topic any more",
                 uniform,
                 "a:2 b:2",
                 {{"A", "b", "a:0 b:0", "b:0"}, {"B", "b", "a:1 b:1", "b:1"}}},
             Row{"what is balanced stays (KAFKA-18688)",
                 uniform,
                 "a:5",
                 {{"A", "a", "a:0,3", "a:0,3"},
                  {"B", "a", "a:1", "a:1"},
                  {"C", "a", "a:2,4", "a:2,4"}}},
             // -- They subscribe to different topics.
             Row{"a topic that only one reads comes first",
                 uniform,
                 "a:3 c:6",
                 {{"A", "a c", "", "a:0,1,2 c:4"}, {"B", "c", "", "c:0,1,2,3,5"}}},
             Row{"too few partitions of a topic",
                 uniform,
                 "a:2 c:1",
                 {{"A", "c", "", "c:0"}, {"B", "c", "", ""}, {"C", "a", "", "a:0,1"}}},
             Row{"one has most of it",
                 uniform,
                 "a:6 b:4 c:4",
                 {{"A", "a", "a:0,1,2", "a:0,1,2,5"},
                  {"B", "a b", "a:3 b:0", "a:3 b:0,1,2,3"},
                  {"C", "a b c", "a:4,5 b:1,2,3 c:0,1,2,3", "a:4 c:0,1,2,3"}}},
             Row{"four topics have grown",
                 uniform,
                 "a:6 b:5 c:3 d:3",
                 {{"A", "a c", "a:0,1,2,3 c:0,1", "a:0,1,2,3,4,5 c:0,1,2"},
                  {"B", "a b c d", "b:0,1,2 d:0,1,2", "b:0,1,2,3,4 d:0,1,2"}}},
             Row{"a member comes, and partitions do",
                 uniform,
                 "a:6 b:7",
                 {{"A", "a", "a:0,2 b:0", "a:0,2,3,4,5"},
                  {"B", "a b", "a:1 b:1,2", "a:1 b:1,2,6"},
                  {"C", "a b", "", "b:0,3,4,5"}}},
             Row{"one of three has gone",
                 uniform,
                 "a:3 b:8 c:3",
                 {{"A", "a c", "a:0,1,2 c:0,1", "a:0,1,2 c:0,1,2"},
                  {"B", "b", "b:3,4,5,6", "b:0,1,2,3,4,5,6,7"}}},
             Row{"one reads less than before",
                 uniform,
                 "a:3 b:5",
                 {{"A", "a", "a:0,2 b:1,3", "a:0,1,2"},
                  {"B", "a b", "a:1 b:0,2,4", "b:0,1,2,3,4"}}},
             Row{"one member reads nothing",
                 uniform,
                 "a:3",
                 {{"A", "a", "", "a:0,1,2"}, {"B", "", "", ""}}},
             // -- Ranges.
             Row{"each topic in ranges",
                 range,
                 "a:3 c:2",
                 {{"A", "a c", "", "a:0,1 c:0"}, {"B", "a c", "", "a:2 c:1"}}},
             Row{"ranges among who reads a topic",
                 range,
                 "a:3 b:3 c:2",
                 {{"A", "a b", "", "a:0,1,2 b:0,1"},
                  {"B", "c", "", "c:0"},
                  {"C", "b c", "", "b:2 c:1"}}},
             Row{"ranges that are too short for all",
                 range,
                 "a:3 c:2",
                 {{"A", "a c", "", "a:0 c:0"},
                  {"B", "a c", "", "a:1 c:1"},
                  {"C", "a c", "", "a:2"}}},
             Row{"a static member keeps its place under another id",
                 range,
                 "a:5",
                 {{"B", "a", "", "a:4"},
                  {"C", "a", "", "a:2,3", "instanceC"},
                  {"Z", "a", "", "a:0,1", "instanceA"}}},
             Row{"nothing is left for who comes last",
                 range,
                 "a:2 b:2",
                 {{"A", "a b", "a:0 b:0", "a:0 b:0"},
                  {"B", "a b", "a:1 b:1", "a:1 b:1"},
                  {"C", "a b", "", ""}}},
             Row{"ranges move when a member comes",
                 range,
                 "a:3 b:3",
                 {{"A", "a b", "a:0,1 b:0,1", "a:0 b:0"},
                  {"B", "a b", "a:2 b:2", "a:1 b:1"},
                  {"C", "a b", "", "a:2 b:2"}}},
             Row{"ranges when all want something else",
                 range,
                 "a:3 b:3 c:2",
                 {{"A", "a", "a:0,1,2 b:0", "a:0,1"},
                  {"B", "a b c", "b:1", "a:2 b:0,1 c:0,1"},
                  {"C", "b", "b:2 c:0,1", "b:2"}}},
         }) {
        CAPTURE(std::string(row.what));
        ServerAssignorInput const input = input_of(row);
        Assignment const assignment = assign(row.assignor, input);
        REQUIRE(assignment.size() == row.members.size());
        for (std::size_t m = 0; m < row.members.size(); ++m) {
            CAPTURE(row.members[m].id);
            CHECK(sim::print(assignment[m]) ==
                  sim::print(partitions(parse(row.topics), row.members[m].gets)));
        }
    }
}

namespace {

// Groups as they may come: each number decides one.
class Groups {
public:
    explicit Groups(std::uint64_t number) : state_(number) {}
    std::size_t below(std::size_t n) { return sim::mix64(++state_ * 0x9e37) % n; }

    ServerAssignorInput make(bool alike)
    {
        ServerAssignorInput input;
        input.alike = alike;
        std::size_t const topics = 1 + below(5);
        for (std::uint32_t t = 0; t < topics; ++t)
            input.topics.push_back({TopicId{t + 1}, static_cast<std::int32_t>(1 + below(9))});
        std::size_t const members = 1 + below(7);
        for (std::size_t m = 0; m < members; ++m) {
            ServerAssignorMember& one = input.members.emplace_back();
            one.id = "member-" + std::to_string(m);
            for (ServerAssignorTopic const& topic : input.topics)
                if (alike || m == 0 || below(2) == 0)
                    one.topics.push_back(topic.id);
        }
        // Some of it somebody has already, and may not want any more.
        for (ServerAssignorTopic const& topic : input.topics)
            for (std::int32_t p = 0; p < topic.partitions; ++p)
                if (std::size_t const owner = below(members + 2); owner < members)
                    input.members[owner].assigned.push_back({topic.id, p});
        return input;
    }

private:
    std::uint64_t state_;
};

void check_complete(ServerAssignorInput const& input, Assignment const& assignment)
{
    std::vector<TopicPartition> all;
    for (std::size_t m = 0; m < assignment.size(); ++m)
        for (TopicPartition const partition : assignment[m]) {
            all.push_back(partition);
            auto const& wanted = input.members[m].topics;
            CHECK(std::binary_search(wanted.begin(), wanted.end(), partition.topic));
        }
    std::sort(all.begin(), all.end());
    CHECK(std::adjacent_find(all.begin(), all.end()) == all.end());
    auto const total = std::accumulate(
        input.topics.begin(), input.topics.end(), std::int32_t{0},
        [](std::int32_t sum, ServerAssignorTopic const& topic) { return sum + topic.partitions; });
    CHECK(static_cast<std::int32_t>(all.size()) == total);
}

// How many partitions somebody else has than before.
std::size_t moved(ServerAssignorInput const& input, Assignment const& assignment)
{
    std::size_t count = 0;
    for (std::size_t m = 0; m < assignment.size(); ++m)
        for (TopicPartition const had : input.members[m].assigned)
            count += std::binary_search(assignment[m].begin(), assignment[m].end(), had) ? 0 : 1;
    return count;
}

}  // namespace

TEST_CASE("each partition has one owner, who subscribes to it")
{
    for (std::uint64_t number = 0; number < 400; ++number) {
        CAPTURE(number);
        ServerAssignorInput const input = Groups(number).make(number % 2 == 0);
        check_complete(input, assign(uniform, input));
        check_complete(input, assign(range, input));
    }
}

TEST_CASE("uniform: nobody has two more than another, and no more moves than balance asks for")
{
    for (std::uint64_t number = 0; number < 400; ++number) {
        CAPTURE(number);
        ServerAssignorInput input = Groups(number).make(true);
        Assignment const assignment = assign(uniform, input);
        std::vector<std::size_t> had;
        std::size_t total = 0;
        std::size_t least = assignment.front().size();
        std::size_t most = least;
        for (std::size_t m = 0; m < assignment.size(); ++m) {
            least = std::min(least, assignment[m].size());
            most = std::max(most, assignment[m].size());
            total += assignment[m].size();
            had.push_back(input.members[m].assigned.size());
        }
        CHECK(most - least <= 1);
        // Those who had most may keep the one more.
        std::sort(had.rbegin(), had.rend());
        std::size_t needed = 0;
        for (std::size_t m = 0; m < had.size(); ++m) {
            std::size_t const quota = total / had.size() + (m < total % had.size() ? 1 : 0);
            needed += had[m] > quota ? had[m] - quota : 0;
        }
        CHECK(moved(input, assignment) == needed);
        for (std::size_t m = 0; m < assignment.size(); ++m)
            input.members[m].assigned = assignment[m];
        CHECK(assign(uniform, input) == assignment);
    }
}

TEST_CASE("before KAFKA-18688 partitions moved in a group that was balanced")
{
    Row const row{"",
                  uniform,
                  "a:5",
                  {{"A", "a", "a:0,3", ""}, {"B", "a", "a:1", ""}, {"C", "a", "a:2,4", ""}}};
    ServerAssignorInput input = input_of(row);
    CHECK(moved(input, assign(uniform, input)) == 0);
    input.balanced_stays = false;
    CHECK(moved(input, assign(uniform, input)) == 1);
}

}  // namespace odradek::kafka
