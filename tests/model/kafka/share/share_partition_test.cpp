// The rules of a share partition and of share sessions that a correct client never reaches.
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "model/kafka/share/leader/share_partition.h"
#include "model/kafka/share/leader/share_sessions.h"

namespace odradek::tests::share_partition_test {

using namespace kafka;
using kafka::share::SharePartition;
using kafka::share::ShareSessions;

constexpr TopicPartition jobs{TopicId{1}, 0};

AcknowledgementBatch accepting(int first, int last)
{
    return {Offset{first}, Offset{last}, {AcknowledgeType::accept}};
}

// Member "a" holds offsets 10..19, and member "b" holds 20..29.
struct TwoHolders {
    TwoHolders()
    {
        ShareGroupConfig config;
        config.share_record_lock_duration = Duration{1'000'000'000};
        config.share_delivery_count_limit = 5;
        config.share_partition_max_record_locks = 100;
        partition.configure(config);
        partition.load(at, {}, Offset{10});
        for (char const* const member : {"a", "b"}) {
            FetchPartitionResponse read;
            RecordBatch& batch = sim::own(read.batches.emplace_back());
            batch.base_offset = partition.tracked_end();
            batch.record_count = 10;
            ShareFetchRequest request;
            request.member_id = member;
            partition.acquire(at, request, 10, batch.base_offset, read);
        }
    }
    Error error_of(std::vector<AcknowledgementBatch> const& batches)
    {
        return partition.acknowledge(at, "a", batches).error;
    }

    ProtocolSwitches switches;
    Out out;
    kafka::share::LeaderContext at{Instant{}, switches, out};
    SharePartition partition{{}, {}};
};

TEST_CASE_FIXTURE(TwoHolders, "a share acknowledgement applies to all of its offsets or to none")
{
    CHECK(error_of({accepting(10, 14), accepting(15, 20)}) == Error::invalid_record_state);
    CHECK(error_of({accepting(10, 14), accepting(30, 30)}) == Error::invalid_request);
    CHECK(error_of({accepting(0, 9)}) == Error::none);
    CHECK(partition.take_effects().writes.empty());
    CHECK(error_of({accepting(5, 19)}) == Error::none);
    CHECK(partition.take_effects().writes.size() == 1);
}

TEST_CASE_FIXTURE(TwoHolders, "a record cannot be acknowledged again until its write has failed")
{
    auto const first = partition.acknowledge(at, "a", {accepting(10, 19)});
    CHECK(error_of({accepting(10, 19)}) == Error::invalid_record_state);
    partition.on_written(at, first.write, Error::coordinator_not_available);
    CHECK(error_of({accepting(10, 19)}) == Error::none);
}

TEST_CASE("share sessions check their epochs and their number")
{
    ShareSessions sessions;
    auto const fetch = [&](std::string const& member, int epoch, bool acknowledges = false) {
        ShareFetchRequest request;
        request.member_id = member;
        request.session_epoch = epoch;
        if (acknowledges)
            request.partitions.push_back({jobs, {accepting(0, 0)}});
        return sessions.on_fetch({}, request, 1);
    };
    CHECK(fetch("a", 1) == Error::share_session_not_found);
    CHECK(fetch("a", 0, true) == Error::invalid_request);
    CHECK(fetch("a", 0) == Error::none);
    CHECK(fetch("a", 2) == Error::invalid_share_session_epoch);
    CHECK(fetch("a", 1, true) == Error::none);
    CHECK(fetch("b", 0) == Error::share_session_limit_reached);
    CHECK(fetch("a", 0) == Error::none);
}

}  // namespace odradek::tests::share_partition_test
