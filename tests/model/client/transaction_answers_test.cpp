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

enum class Asked { lookup, init, partitions, offsets, commit, end, abort };

char const* to_string(Asked asked)
{
    constexpr char const* names[] = {"FindCoordinator",   "InitProducerId",  "AddPartitionsToTxn",
                                     "AddOffsetsToTxn",   "TxnOffsetCommit", "EndTxn",
                                     "EndTxn of an abort"};
    return names[static_cast<int>(asked)];
}

Message answer_of(Asked asked, Error error)
{
    switch (asked) {
    case Asked::lookup:
        return FindCoordinatorResponse{error, BrokerId{1}, NodeId{1}};
    case Asked::init:
        return InitProducerIdResponse{error, ProducerId{7}, 3};
    case Asked::partitions:
        return AddPartitionsToTxnResponse{{{"clerk", {{bills, error}}}}};
    case Asked::offsets:
        return AddOffsetsToTxnResponse{error};
    case Asked::commit:
        return TxnOffsetCommitResponse{{{bills, error}}};
    case Asked::end:
    case Asked::abort:
        break;
    }
    return EndTxnResponse{error, no_producer, -1};
}

// A producer with transaction.version 1, which adds partitions and offsets explicitly.
struct Clerk {
    TransactionManager manager{{.transactional_id = "clerk"}};
    Env env;
    Out out;

    Message asks()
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
    void is_told(Asked asked, Error error = Error::none)
    {
        manager.on_response(answer_of(asked, error), out);
    }
    void asks_and_is_told(Asked asked)
    {
        asks();
        is_told(asked);
    }
    // Advances the producer until it has sent that request.
    void go_to(Asked asked)
    {
        manager.init(TransactionVersion::tv1);
        if (asked != Asked::lookup) {
            asks_and_is_told(Asked::lookup);
            if (asked != Asked::init) {
                asks_and_is_told(Asked::init);
                manager.begin();
            }
        }
        if (asked == Asked::offsets || asked == Asked::commit) {
            manager.send_offsets({"billing", 5, "member-1", ""}, {{bills, Offset{40}, {}, ""}});
            if (asked == Asked::commit) {
                asks_and_is_told(Asked::offsets);
                asks_and_is_told(Asked::lookup);
            }
        } else if (asked >= Asked::partitions) {
            manager.maybe_add_partition(bills);
            if (asked != Asked::partitions) {
                asks_and_is_told(Asked::partitions);
                manager.end(asked == Asked::end, TransactionVersion::tv1);
            }
        }
        asks();
    }
};

std::string reaction(Asked asked, Error error)
{
    Clerk clerk;
    clerk.go_to(asked);
    clerk.is_told(asked, error);
    if (clerk.manager.state() == TransactionManager::State::fatal_error)
        return clerk.manager.last_error() == Error::producer_fenced ? "is fenced" : "has failed";
    if (clerk.manager.state() == TransactionManager::State::abortable_error)
        return "aborts";
    bool const looks_up = holds_alternative<FindCoordinatorRequest>(clerk.asks());
    return looks_up && asked != Asked::lookup ? "looks up" : "asks again";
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
    Asked asked;
    std::vector<Error> looks_up;
    std::vector<Error> aborts;
    std::vector<Error> is_fenced;
};

}  // namespace

TEST_CASE("on 3.9, an abort after an unmapped producer ID resets only an unstarted transaction")
{
    Clerk clerk;
    clerk.manager =
        TransactionManager{{.transactional_id = "clerk", .unmapped_id_is_fatal = false}};
    auto const begin_next = [&] {
        CHECK(holds_alternative<InitProducerIdRequest>(clerk.asks()));
        clerk.is_told(Asked::init);
        clerk.manager.begin();
        clerk.manager.maybe_add_partition(bills);
        clerk.manager.end(true, TransactionVersion::tv1);
    };
    clerk.go_to(Asked::partitions);
    SUBCASE("the next transaction does not add a partition that was added")
    {
        clerk.is_told(Asked::partitions);
        clerk.manager.on_batch_failed(Error::invalid_producer_id_mapping, false);
        clerk.manager.end(false, TransactionVersion::tv1);
        CHECK(holds_alternative<EndTxnRequest>(clerk.asks()));
        clerk.is_told(Asked::abort, Error::invalid_producer_id_mapping);
        begin_next();
        CHECK(holds_alternative<EndTxnRequest>(clerk.asks()));
    }
    SUBCASE("it adds a partition that was rejected, and commits without another epoch")
    {
        clerk.is_told(Asked::partitions, Error::invalid_producer_id_mapping);
        clerk.manager.end(false, TransactionVersion::tv1);
        begin_next();
        CHECK(holds_alternative<AddPartitionsToTxnRequest>(clerk.asks()));
        clerk.is_told(Asked::partitions);
        CHECK(holds_alternative<EndTxnRequest>(clerk.asks()));
        clerk.is_told(Asked::end);
        CHECK(clerk.manager.state() == TransactionManager::State::ready);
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
        {Asked::lookup, {}, {Error::transaction_abortable}, {Error::producer_fenced}},
        {Asked::init, other, {Error::transaction_abortable}, fenced},
        {Asked::partitions, other, partitions, fenced},
        {Asked::offsets, other, {Error::unknown_producer_id, Error::transaction_abortable}, fenced},
        {Asked::commit,
         {other[0], other[1], Error::request_timed_out},
         {Error::fenced_instance_id, Error::transaction_abortable, Error::unknown_member_id,
          Error::illegal_generation},
         fenced},
        {Asked::end, other, {Error::unknown_producer_id, Error::transaction_abortable}, fenced},
        {Asked::abort, other, {}, fenced},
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
            Clerk clerk{
                TransactionManager{{.transactional_id = "clerk", .exact_offset_errors = exact}}};
            clerk.go_to(Asked::commit);
            clerk.is_told(Asked::commit, error);
            CHECK(clerk.manager.state() == (exact ? TransactionManager::State::abortable_error
                                                  : TransactionManager::State::fatal_error));
        }
}

TEST_CASE("errors that may be tried again, and that say that metadata are old, are Kafka's")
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
