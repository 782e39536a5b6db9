// Tests epoch exhaustion, the expiration of transactional IDs, and requests during an end.
#include <doctest/doctest.h>

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "model/base/messages/transactions/add_partitions_to_txn.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/switches/rules/transactions.h"
#include "model/kafka/transaction/transaction_coordinator.h"
#include "model/kafka/transaction/transaction_rules.h"
#include "tests/model/kafka/coordinator/group_bench.h"

namespace odradek::tests::transactional_id_test {

using namespace odradek::kafka;
using namespace odradek::sim::literals;

constexpr TopicPartition partition{test::orders, 0};

// The base supplies the log, the metadata and the clock. Its group coordinator stays idle.
struct TransactionalId : test::GroupBench {
    TransactionCoordinator transactions{30_s};
    std::optional<ProducerId> free_id{ProducerId{1}};

    TransactionalId()
    {
        config.transactional_id_expiration = 10_s;
        metadata.add_topic(std::string(transaction_state_topic_name), TopicId{10}, 1);
        load(Epoch{3});
    }
    std::optional<ProducerId> next_producer_id() override { return std::exchange(free_id, {}); }
    void load(Epoch epoch)
    {
        transactions.on_election(at(), 0, epoch);
        transactions.on_timer(at(), timer(TimerKind::coordinator_load, 0));
    }
    void complete_writes(Error result = Error::none)
    {
        for (auto const& write : std::exchange(unanswered, {}))
            transactions.on_appended(at(), write.first, result);
        carry_out();
    }
    InitProducerIdResponse init(InitProducerIdResponse const& current = {})
    {
        RequestId request;
        request.correlation = next_request++;
        transactions.on_init_producer_id(at(), request,
                                         {"t", 60_s, current.producer_id, current.producer_epoch});
        complete_writes();
        return reply<InitProducerIdResponse>(request.correlation);
    }
    bool exists() const
    {
        return transactions.shards().entries().front().shard.transactions.contains("t");
    }
    bool exists_after(Duration time, Error write_result = Error::none)
    {
        now = now + time;
        transactions.on_timer(at(), timer(TimerKind::transaction_expiration));
        complete_writes(write_result);
        return exists();
    }
};

TEST_CASE_FIXTURE(TransactionalId, "InitProducerId replaces a producer ID that has no epochs left")
{
    switches[rule::few_epochs] = true;
    auto last = init();
    for (int epoch = 1; epoch < last_epoch(true); ++epoch)
        last = init(last);
    REQUIRE(last.producer_id == ProducerId{1});
    CHECK(init(last).error == Error::coordinator_load_in_progress);
    free_id = ProducerId{2};
    InitProducerIdResponse const replaced{Error::none, ProducerId{2}, 0};
    SUBCASE("a retry gets the same response, but an older epoch is fenced")
    {
        CHECK(init(last) == replaced);
        CHECK(init({Error::none, ProducerId{1}, 0}).error == Error::producer_fenced);
        CHECK(init(last) == replaced);
    }
    SUBCASE("a new producer fences the old one")
    {
        CHECK(init() == replaced);
        CHECK(init(last).error == Error::producer_fenced);
    }
}

TEST_CASE_FIXTURE(TransactionalId, "an idle transactional ID expires when its tombstone is written")
{
    init();
    CHECK(exists_after(9999_ms));
    CHECK(exists_after(1_ms, Error::not_enough_replicas));
    CHECK_FALSE(exists_after({}));
    transactions.on_resignation(at(), 0);
    load(Epoch{4});
    CHECK_FALSE(exists());
}

TEST_CASE_FIXTURE(TransactionalId, "a transactional ID with an open transaction does not expire")
{
    init();
    transactions.on_add_partitions(
        at(), {}, AddPartitionsToTxnRequest{{{"t", ProducerId{1}, 0, false, {partition}}}});
    complete_writes();
    CHECK(exists_after(30_s));
}

TEST_CASE("a prepared transaction defers a retry of its end, and rejects the opposite result")
{
    for (bool const commits : {false, true}) {
        CAPTURE(commits);
        TransactionMetadata prepared;
        prepared.is.producer_id = ProducerId{1};
        prepared.is.producer_epoch = 5;
        prepared.is.state =
            commits ? TransactionState::prepare_commit : TransactionState::prepare_abort;
        auto const end = [&](std::int16_t epoch, bool commit, TransactionVersion version) {
            return judge_end({}, prepared, {ProducerId{1}, epoch, commit, version}).first;
        };
        CHECK(end(5, commits, TransactionVersion::tv0) == Error::concurrent_transactions);
        CHECK(end(5, !commits, TransactionVersion::tv0) == Error::invalid_txn_state);
        // With TV2, the first EndTxn has already bumped the epoch.
        CHECK(end(4, commits, TransactionVersion::tv2) == Error::concurrent_transactions);
        CHECK(end(5, commits, TransactionVersion::tv2) == Error::producer_fenced);

        AddPartitionsToTxnResult result;
        CHECK(verify(prepared, {"t", ProducerId{1}, 5, true, {partition}}, result) ==
              Error::concurrent_transactions);
        CHECK(verify(prepared, {"t", ProducerId{2}, 5, true, {partition}}, result) ==
              Error::invalid_producer_id_mapping);
    }
}

}  // namespace odradek::tests::transactional_id_test
