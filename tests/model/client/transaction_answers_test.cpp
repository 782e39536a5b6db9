// Tests a transactional producer's reaction to each coordinator error, for each request type.
// Source: the subclasses of TransactionManager.TxnRequestHandler, 4.1.2 and 4.4.0.
#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/transactions/add_offsets_to_txn.h"
#include "model/base/messages/transactions/add_partitions_to_txn.h"
#include "model/base/messages/transactions/end_txn.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/client/producer/transaction_manager.h"

#include <algorithm>
#include <vector>

#include <doctest/doctest.h>

namespace odradek::tests::transaction_answers_test {

using namespace odradek;
using namespace odradek::kafka;

namespace {

constexpr TopicPartition bills{TopicId{1}, 0};

enum class RequestKind { lookup, init, partitions, offsets, commit, end, abort };

char const* to_string(RequestKind asked)
{
    constexpr char const* names[] = {"FindCoordinator",   "InitProducerId",  "AddPartitionsToTxn",
                                     "AddOffsetsToTxn",   "TxnOffsetCommit", "EndTxn",
                                     "EndTxn of an abort"};
    return names[static_cast<int>(asked)];
}

Message answer_of(RequestKind asked, Error error)
{
    switch (asked) {
    case RequestKind::lookup:
        return FindCoordinatorResponse{error, BrokerId{1}, NodeId{1}};
    case RequestKind::init:
        return InitProducerIdResponse{error, ProducerId{7}, 3};
    case RequestKind::partitions:
        return AddPartitionsToTxnResponse{{{"clerk", {{bills, error}}}}};
    case RequestKind::offsets:
        return AddOffsetsToTxnResponse{error};
    case RequestKind::commit:
        return TxnOffsetCommitResponse{{{bills, error}}};
    case RequestKind::end:
    case RequestKind::abort:
        break;
    }
    return EndTxnResponse{error, no_producer, -1};
}

// A producer with transaction.version 1, which adds partitions and offsets explicitly.
struct TxnProducer {
    TransactionManager manager{{.transactional_id = "clerk"}};
    Env env;
    Out out;

    Message next_request()
    {
        REQUIRE_FALSE(manager.idle(false));
        auto turn = manager.next(env, ProducerId{7}, 3);
        while (!turn && manager.retry_at() > env.now) {
            env.now = manager.retry_at();
            turn = manager.next(env, ProducerId{7}, 3);
        }
        REQUIRE(turn.has_value());
        manager.sent();
        return std::move(turn->request);
    }
    void respond(RequestKind asked, Error error = Error::none)
    {
        manager.on_response(answer_of(asked, error), out);
    }
    void round_trip(RequestKind asked)
    {
        next_request();
        respond(asked);
    }
    // Advances the producer until it has sent that request.
    void go_to(RequestKind asked)
    {
        manager.init(TransactionVersion::tv1);
        if (asked != RequestKind::lookup) {
            round_trip(RequestKind::lookup);
            if (asked != RequestKind::init) {
                round_trip(RequestKind::init);
                manager.begin();
            }
        }
        if (asked == RequestKind::offsets || asked == RequestKind::commit) {
            manager.send_offsets({"billing", 5, "member-1", ""}, {{bills, Offset{40}, {}, ""}});
            if (asked == RequestKind::commit) {
                round_trip(RequestKind::offsets);
                round_trip(RequestKind::lookup);
            }
        } else if (asked >= RequestKind::partitions) {
            manager.maybe_add_partition(bills);
            if (asked != RequestKind::partitions) {
                round_trip(RequestKind::partitions);
                manager.end(asked == RequestKind::end, TransactionVersion::tv1);
            }
        }
        next_request();
    }
};

std::string reaction(RequestKind asked, Error error)
{
    TxnProducer producer;
    producer.go_to(asked);
    producer.respond(asked, error);
    if (producer.manager.state() == TransactionManager::State::fatal_error)
        return producer.manager.last_error() == Error::producer_fenced ? "is fenced" : "has failed";
    if (producer.manager.state() == TransactionManager::State::abortable_error)
        return "aborts";
    bool const looks_up = holds_alternative<FindCoordinatorRequest>(producer.next_request());
    return looks_up && asked != RequestKind::lookup ? "looks up" : "asks again";
}

std::vector<Error> all_errors()
{
    std::vector<Error> errors;
    for (std::int16_t code = -1; code < 200; ++code)
        if (code != 0 && to_string(static_cast<Error>(code)).find("ERROR_") != 0)
            errors.push_back(static_cast<Error>(code));
    return errors;
}

// Whether Kafka maps the error to a RetriableException.
bool may_be_tried_again(Error error)
{
    constexpr int codes[] = {2,  3,  5,  6,  7,  9,  13, 14, 15, 16,  19,  20,  41,  51,  56, 70,
                             71, 72, 74, 75, 78, 80, 83, 84, 88, 100, 103, 106, 122, 123, 133};
    return std::find(std::begin(codes), std::end(codes), static_cast<int>(error)) !=
           std::end(codes);
}

struct Row {
    RequestKind asked;
    std::vector<Error> looks_up;
    std::vector<Error> aborts;
    std::vector<Error> is_fenced;
};

}  // namespace

TEST_CASE("on 3.9, an abort after an unmapped producer ID resets only an unstarted transaction")
{
    TxnProducer producer;
    producer.manager =
        TransactionManager{{.transactional_id = "clerk", .unmapped_id_is_fatal = false}};
    auto const begin_next = [&] {
        CHECK(holds_alternative<InitProducerIdRequest>(producer.next_request()));
        producer.respond(RequestKind::init);
        producer.manager.begin();
        producer.manager.maybe_add_partition(bills);
        producer.manager.end(true, TransactionVersion::tv1);
    };
    producer.go_to(RequestKind::partitions);
    SUBCASE("the next transaction does not add a partition that was added")
    {
        producer.respond(RequestKind::partitions);
        producer.manager.on_batch_failed(Error::invalid_producer_id_mapping, false);
        producer.manager.end(false, TransactionVersion::tv1);
        CHECK(holds_alternative<EndTxnRequest>(producer.next_request()));
        producer.respond(RequestKind::abort, Error::invalid_producer_id_mapping);
        begin_next();
        CHECK(holds_alternative<EndTxnRequest>(producer.next_request()));
    }
    SUBCASE("it adds a partition that was rejected, and commits without another epoch")
    {
        producer.respond(RequestKind::partitions, Error::invalid_producer_id_mapping);
        producer.manager.end(false, TransactionVersion::tv1);
        begin_next();
        CHECK(holds_alternative<AddPartitionsToTxnRequest>(producer.next_request()));
        producer.respond(RequestKind::partitions);
        CHECK(holds_alternative<EndTxnRequest>(producer.next_request()));
        producer.respond(RequestKind::end);
        CHECK(producer.manager.state() == TransactionManager::State::ready);
    }
}

TEST_CASE("after each error of a coordinator a producer does what Kafka's does")
{
    std::vector<Error> const other{Error::coordinator_not_available, Error::not_coordinator};
    std::vector<Error> const fenced{Error::invalid_producer_epoch, Error::producer_fenced};
    // AddPartitionsToTxn treats an unexpected error as affecting only the partition.
    std::vector<Error> partitions;
    for (Error const error : all_errors())
        if (!may_be_tried_again(error) && error != Error::invalid_txn_state &&
            error != Error::invalid_producer_id_mapping && error != fenced[0] && error != fenced[1])
            partitions.push_back(error);
    std::vector<Row> const rows{
        {RequestKind::lookup, {}, {Error::transaction_abortable}, {Error::producer_fenced}},
        {RequestKind::init, other, {Error::transaction_abortable}, fenced},
        {RequestKind::partitions, other, partitions, fenced},
        {RequestKind::offsets,
         other,
         {Error::unknown_producer_id, Error::transaction_abortable},
         fenced},
        {RequestKind::commit,
         {other[0], other[1], Error::request_timed_out},
         {Error::fenced_instance_id, Error::transaction_abortable, Error::unknown_member_id,
          Error::illegal_generation},
         fenced},
        {RequestKind::end,
         other,
         {Error::unknown_producer_id, Error::transaction_abortable},
         fenced},
        {RequestKind::abort, other, {}, fenced},
    };
    auto const has = [](std::vector<Error> const& errors, Error error) {
        return std::find(errors.begin(), errors.end(), error) != errors.end();
    };
    for (Row const& row : rows)
        for (Error const error : all_errors()) {
            CAPTURE(to_string(row.asked));
            CAPTURE(to_string(error));
            std::string const expected = has(row.looks_up, error)    ? "looks up"
                                         : has(row.aborts, error)    ? "aborts"
                                         : has(row.is_fenced, error) ? "is fenced"
                                         : may_be_tried_again(error) ? "asks again"
                                                                     : "has failed";
            CHECK(reaction(row.asked, error) == expected);
        }
}

TEST_CASE("since 4.4 a transaction whose group is gone or has a newer epoch is aborted (KIP-1319)")
{
    for (Error const error : {Error::group_id_not_found, Error::stale_member_epoch})
        for (bool const exact : {false, true}) {
            CAPTURE(to_string(error));
            TxnProducer producer{
                TransactionManager{{.transactional_id = "clerk", .exact_offset_errors = exact}}};
            producer.go_to(RequestKind::commit);
            producer.respond(RequestKind::commit, error);
            CHECK(producer.manager.state() == (exact ? TransactionManager::State::abortable_error
                                                     : TransactionManager::State::fatal_error));
        }
}

TEST_CASE("the retriable errors and the invalid-metadata errors match Kafka's")
{
    constexpr int old[] = {3, 5, 6, 9, 13, 56, 72, 74, 80, 83, 84, 100, 103};
    for (Error const error : all_errors()) {
        CAPTURE(to_string(error));
        CHECK(is_retriable(error) == may_be_tried_again(error));
        CHECK(is_invalid_metadata(error) == (std::find(std::begin(old), std::end(old),
                                                       static_cast<int>(error)) != std::end(old)));
    }
}

}  // namespace odradek::tests::transaction_answers_test
