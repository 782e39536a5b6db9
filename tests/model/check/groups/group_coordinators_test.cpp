// Tests which members of a KIP-848 group count as removed, according to __consumer_offsets.
#include <vector>

#include <doctest/doctest.h>

#include "model/check/groups/group_coordinators.h"
#include "model/kafka/group/consumer_group_records.h"
#include "tests/model/check/court.h"

namespace odradek::tests::group_coordinators_test {

using namespace odradek::kafka;
using namespace odradek::kafka::check;
using namespace odradek::kafka::check::test;

TEST_CASE("a member's removal counts when it is appended, unless the coordinator is deposed")
{
    for (bool const is_deposed : {false, true}) {
        GroupCoordinators coordinators;
        coordinators.see(TopicCreated{offsets_log.topic, "__consumer_offsets", 1});
        coordinators.see(BecameLeader{BrokerId{1}, offsets_log, Epoch{0}});
        if (is_deposed)
            coordinators.see(BecameLeader{BrokerId{2}, offsets_log, Epoch{1}});
        std::vector<CoordinatorRecord> records;
        forget_member("g", "a", records);
        records.push_back(group_epoch_record("other", 2));
        records.push_back(group_epoch_record("g", 5));
        coordinators.see(
            RecordsAppended{BrokerId{1}, offsets_log, true,
                            make_coordinator_batch(records, {})->stamped(Offset{0}, Epoch{0})});
        CHECK(coordinators.has_forgotten("g", "a", 4) == !is_deposed);
        CHECK_FALSE(coordinators.has_forgotten("g", "a", 5));  // It has rejoined.
        CHECK_FALSE(coordinators.has_forgotten("g", "b", 4));
        // A higher epoch than the group's belongs to an earlier group with the same name.
        CHECK(coordinators.has_forgotten("g", "b", 6) == !is_deposed);
    }
}

}  // namespace odradek::tests::group_coordinators_test
