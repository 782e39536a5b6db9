// kafka-consumer-groups --reset-offsets: which offsets it comes to. Cases of Kafka's
// ResetConsumerGroupOffsetTest: orders-0 has records from 10 to 100, and 40 is committed.
#include "model/client/admin/group_reset.h"

#include <doctest/doctest.h>

#include "model/base/messages/groups/describe_groups.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/groups/offset_fetch.h"

namespace odradek::tests::group_reset_test {

using namespace odradek;
using namespace odradek::kafka;

namespace {

TopicPartition const orders_0{TopicId{1}, 0};

struct Answers {
    GroupState state{GroupState::empty};
    std::int64_t committed{40};
    std::int64_t at_time{70};
    std::int64_t start{10};
    std::vector<std::int64_t> times;      // That were asked for.
    std::optional<std::int64_t> written;  // Committed in the end.

    AdminResult operator()(AdminRequest const& request)
    {
        AdminResult result;
        if (auto const* order = std::get_if<GroupOrder>(&request)) {
            if (holds_alternative<DescribeGroupsRequest>(order->request)) {
                DescribeGroupsResponse response;
                response.state = state;
                result.group = response;
            } else if (holds_alternative<OffsetFetchRequest>(order->request)) {
                OffsetFetchResponse response;
                if (committed >= 0)
                    response.partitions.push_back({orders_0, Offset{committed}});
                result.group = response;
            } else {
                written = get<OffsetCommitRequest>(order->request).partitions.at(0).offset.value;
                result.group = OffsetCommitResponse{};
            }
            return result;
        }
        auto const& wanted = std::get<ListOffsetsOrder>(std::get<BrokerOrder>(request));
        for (ListOffsetsOrder::Partition const& one : wanted.partitions) {
            BrokerAnswer& answer = result.answers.emplace_back();
            answer.offset = Offset{one.timestamp == earliest_timestamp ? start
                                   : one.timestamp == latest_timestamp ? 100
                                                                       : at_time};
            if (one.timestamp >= 0)
                times.push_back(one.timestamp);
        }
        return result;
    }
};

GroupReset reset(Answers& answers, NewOffsets to, bool execute = false,
                 std::optional<std::int64_t> given = {})
{
    std::vector<GroupReset::Partition> partitions{{"orders", orders_0}};
    partitions[0].offset = given;
    GroupReset made("billing", to, partitions, execute, 90'000);
    while (auto const request = made.next())
        made.take(
            answers(*request), [](void const*, TopicId) { return std::string("orders"); }, nullptr);
    return made;
}

}  // namespace

TEST_CASE("each way to say where a group goes on comes to an offset that exists")
{
    using Kind = NewOffsets::Kind;
    struct Row {
        NewOffsets to;
        std::int64_t offset;
    };
    for (Row const& row :
         {Row{{Kind::earliest, 0}, 10}, Row{{Kind::latest, 0}, 100}, Row{{Kind::current, 0}, 40},
          Row{{Kind::offset, 50}, 50}, Row{{Kind::offset, 5}, 10}, Row{{Kind::offset, 500}, 100},
          Row{{Kind::shift_by, -20}, 20}, Row{{Kind::shift_by, -200}, 10},
          Row{{Kind::shift_by, 200}, 100}, Row{{Kind::time, 60'000}, 70},
          Row{{Kind::ago, 30'000}, 70}}) {
        CAPTURE(static_cast<int>(row.to.kind));
        CAPTURE(row.to.value);
        Answers answers;
        GroupReset const done = reset(answers, row.to);
        CHECK(done.partitions().at(0).offset == row.offset);
        CHECK_FALSE(answers.written);
        if (row.to.kind == Kind::time || row.to.kind == Kind::ago)
            CHECK(answers.times == std::vector<std::int64_t>{60'000});
    }
}

TEST_CASE("longer ago than the clock has run is its beginning, and not one of Kafka's marks")
{
    for (std::int64_t const ago : {90'001, 90'002, 90'003, 3'600'000}) {
        CAPTURE(ago);
        Answers answers;
        reset(answers, {NewOffsets::Kind::ago, ago});
        CHECK(answers.times == std::vector<std::int64_t>{0});
    }
}

TEST_CASE("a file says the offsets, and those are kept within the log, too")
{
    Answers answers;
    CHECK(reset(answers, {}, false, 500).partitions().at(0).offset == 100);
}

TEST_CASE("where nothing is committed the group is at the end; and it cannot be shifted")
{
    Answers answers;
    answers.committed = -1;
    CHECK(reset(answers, {NewOffsets::Kind::current, 0}).partitions().at(0).offset == 100);
    GroupReset const shifted = reset(answers, {NewOffsets::Kind::shift_by, 5}, true);
    CHECK(shifted.partitions().empty());
    CHECK(shifted.refusal().find("no current committed offset") != std::string::npos);
    CHECK_FALSE(answers.written);
}

TEST_CASE("behind the last record of its time a partition is at the end, with a warning")
{
    Answers answers;
    answers.at_time = -1;
    GroupReset const done = reset(answers, {NewOffsets::Kind::time, 60'000});
    CHECK(done.partitions().at(0).offset == 100);
    CHECK(done.warnings().size() == 1);
}

TEST_CASE("only a group without members is reset, and only when it is meant")
{
    Answers answers;
    reset(answers, {NewOffsets::Kind::earliest, 0}, true);
    CHECK(answers.written == 10);
    Answers busy;
    busy.state = GroupState::stable;
    GroupReset const refused = reset(busy, {NewOffsets::Kind::earliest, 0}, true);
    CHECK(refused.refusal() == "Assignments can only be reset if the group 'billing' is inactive, "
                               "but the current state is Stable.");
    CHECK_FALSE(busy.written);
}

}  // namespace odradek::tests::group_reset_test
