// A producer's transactions without its network: the test hands on requests and answers.
#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/transactions/add_offsets_to_txn.h"
#include "model/base/messages/transactions/add_partitions_to_txn.h"
#include "model/base/messages/transactions/end_txn.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/client/producer/transaction_manager.h"

#include <doctest/doctest.h>

namespace odradek::tests::transaction_manager_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;

namespace {

constexpr TopicPartition bills{TopicId{1}, 0};
constexpr TopicPartition orders{TopicId{2}, 0};

struct Producing {
    TransactionManager manager{{.transactional_id = "clerk"}};
    TransactionVersion version;
    Env env;
    Out out;
    ProducerId id{7};
    std::int16_t epoch{3};

    explicit Producing(TransactionVersion of) : version(of)
    {
        manager.init(version);
        answer<FindCoordinatorRequest>(
            FindCoordinatorResponse{Error::none, BrokerId{1}, NodeId{1}});
        answer<InitProducerIdRequest>(InitProducerIdResponse{Error::none, id, epoch});
        manager.begin();
    }
    // What it asks next; nothing: it waits, or has nothing to ask.
    std::optional<Message> asks()
    {
        if (manager.idle(false))
            return std::nullopt;
        auto turn = manager.next(env, id, epoch);
        while (!turn && manager.retry_at() > env.now) {
            env.now = manager.retry_at();
            turn = manager.next(env, id, epoch);
        }
        if (!turn)
            return std::nullopt;
        manager.sent();
        return std::move(turn->request);
    }
    template <class Request>
    Request answer(Message const& with)
    {
        auto const request = asks();
        REQUIRE(request.has_value());
        REQUIRE(holds_alternative<Request>(*request));
        TransactionManager::Changed const changed = manager.on_response(with, out);
        if (changed.producer_id)
            epoch = changed.epoch;
        return get<Request>(*request);
    }
    void adds_offsets(Error committed)
    {
        manager.send_offsets({"billing", 5, "member-1", ""}, {{orders, Offset{40}, Epoch{0}, ""}});
        if (!bumps_epoch(version))
            answer<AddOffsetsToTxnRequest>(AddOffsetsToTxnResponse{Error::none});
        answer<FindCoordinatorRequest>(
            FindCoordinatorResponse{Error::none, BrokerId{2}, NodeId{2}});
        auto const asked =
            answer<TxnOffsetCommitRequest>(TxnOffsetCommitResponse{{{orders, committed}}});
        CHECK(asked.generation == 5);
        CHECK(asked.member_id == "member-1");
    }
};

}  // namespace

TEST_CASE("offsets are part of a transaction when the group's coordinator has taken them")
{
    for (TransactionVersion const version : {TransactionVersion::tv0, TransactionVersion::tv2}) {
        CAPTURE(static_cast<int>(version));
        Producing producing(version);
        producing.adds_offsets(Error::none);
        CHECK_FALSE(producing.manager.sending_offsets());
        producing.manager.end(true, producing.version);
        CHECK(producing.answer<EndTxnRequest>(EndTxnResponse{Error::none, ProducerId{7}, 4})
                  .committed);
        CHECK(producing.manager.state() == TransactionManager::State::ready);
    }
}

TEST_CASE("who is no member of its group any more can only abort (KIP-447)")
{
    for (Error const error : {Error::illegal_generation, Error::unknown_member_id}) {
        CAPTURE(to_string(error));
        Producing producing(TransactionVersion::tv2);
        producing.adds_offsets(error);
        CHECK(producing.manager.state() == TransactionManager::State::abortable_error);
        producing.manager.end(false, producing.version);
        CHECK_FALSE(producing.answer<EndTxnRequest>(EndTxnResponse{Error::none, ProducerId{7}, 4})
                        .committed);
        CHECK(producing.manager.state() == TransactionManager::State::ready);
    }
}

TEST_CASE("who is fenced has failed for good")
{
    Producing producing(TransactionVersion::tv2);
    producing.adds_offsets(Error::invalid_producer_epoch);
    CHECK(producing.manager.state() == TransactionManager::State::fatal_error);
    CHECK(producing.manager.last_error() == Error::producer_fenced);
}

TEST_CASE("a transaction that has nothing in it ends without its coordinator")
{
    Producing producing(TransactionVersion::tv2);
    producing.manager.end(true, producing.version);
    CHECK_FALSE(producing.asks().has_value());
    CHECK(producing.manager.take_ended_locally());
    CHECK(producing.manager.state() == TransactionManager::State::ready);
}

TEST_CASE("who finds out while it aborts that it needs another epoch cannot go on")
{
    for (TransactionVersion const version : {TransactionVersion::tv0, TransactionVersion::tv2}) {
        CAPTURE(static_cast<int>(version));
        Producing producing(version);
        producing.adds_offsets(Error::none);
        producing.manager.end(false, producing.version);
        producing.manager.abort_for_gap();
        producing.answer<EndTxnRequest>(EndTxnResponse{Error::none, ProducerId{7}, 4});
        CHECK_FALSE(producing.asks().has_value());
        // With transaction.version 2 each transaction has an epoch of its own.
        CHECK(producing.manager.state() == (bumps_epoch(version)
                                                ? TransactionManager::State::ready
                                                : TransactionManager::State::fatal_error));
    }
}

TEST_CASE("after a batch has failed the next transaction is in another epoch (KIP-360)")
{
    Producing producing(TransactionVersion::tv0);
    producing.manager.maybe_add_partition(bills);
    producing.answer<AddPartitionsToTxnRequest>(
        AddPartitionsToTxnResponse{{{"clerk", {{bills, Error::none}}}}});
    CHECK(producing.manager.may_send_to(bills));
    producing.manager.on_batch_failed(Error::request_timed_out, true);
    CHECK(producing.manager.state() == TransactionManager::State::abortable_error);
    producing.manager.end(false, producing.version);
    producing.answer<EndTxnRequest>(EndTxnResponse{Error::none, no_producer, -1});
    CHECK(producing.manager.state() == TransactionManager::State::initializing);
    auto const asked = producing.answer<InitProducerIdRequest>(
        InitProducerIdResponse{Error::none, ProducerId{7}, 4});
    CHECK(asked.transactional.value.producer_epoch == 3);
    CHECK(producing.manager.state() == TransactionManager::State::ready);
    CHECK(producing.epoch == 4);
}

TEST_CASE("the first transaction of transaction.version 2 has an epoch of its own (KIP-890)")
{
    Producing producing(TransactionVersion::tv1);
    producing.manager.maybe_add_partition(bills);
    producing.answer<AddPartitionsToTxnRequest>(
        AddPartitionsToTxnResponse{{{"clerk", {{bills, Error::none}}}}});
    // It was raised in the meantime: this one ends as it began.
    producing.manager.end(true, TransactionVersion::tv2);
    auto const end = producing.answer<EndTxnRequest>(EndTxnResponse{Error::none, no_producer, -1});
    CHECK_FALSE(bumps_epoch(end.client_version));
    CHECK(producing.manager.state() == TransactionManager::State::initializing);
    auto const asked = producing.answer<InitProducerIdRequest>(
        InitProducerIdResponse{Error::none, ProducerId{7}, 4});
    CHECK(asked.transactional.value.producer_epoch == 3);
    CHECK(producing.epoch == 4);
    producing.manager.begin();
    CHECK_FALSE(producing.manager.adds_partitions_itself());
}

}  // namespace odradek::tests::transaction_manager_test
