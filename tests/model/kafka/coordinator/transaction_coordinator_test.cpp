// The transaction coordinator on a bench: the test is its producers, the log of
// __transaction_state, the leaders that write markers, and the clock. Rules of
// TransactionCoordinatorTest in our words.
#include "model/kafka/transaction/transaction_coordinator.h"

#include <doctest/doctest.h>

#include <utility>

#include "model/base/messages/transactions/add_partitions_to_txn.h"
#include "model/base/messages/transactions/end_txn.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/messages/transactions/write_txn_markers.h"
#include "model/base/switches/rules/transactions.h"
#include "model/base/words/matter.h"
#include "tests/model/bench.h"
#include "tests/model/small_image.h"

namespace odradek::tests::transaction_coordinator_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;

namespace {

constexpr TopicId states{9};
constexpr TopicPartition bills{TopicId{1}, 0};

struct Transactions : test::Bench, CoordinatorBroker {
    TransactionCoordinator coordinator{30_s};
    BrokerConfig config = resolve_broker_config({4, 0}, {});
    ProtocolSwitches switches;
    TransactionVersion level;
    std::vector<std::pair<std::uint64_t, BatchRef>> unanswered;
    std::vector<BatchRef> log;
    std::int64_t last_id{99};
    std::int32_t next_request{1};
    Env here;

    test::SmallImage metadata;

    explicit Transactions(TransactionVersion version) : level(version)
    {
        metadata.add_topic("bills", bills.topic, 1);
        metadata.add_topic(std::string(consumer_offsets_topic_name), TopicId{8}, 1);
        metadata.add_topic(std::string(transaction_state_topic_name), states, 1);
        metadata.add({FeatureLevelRecord{std::string(transaction_version_feature),
                                         static_cast<std::int16_t>(version)}});
        coordinator.on_election(at(), 0, Epoch{3});
        load();
    }
    CoordinatorContext at()
    {
        here = env();
        return {BrokerId{1}, default_version, config, switches, metadata.is, *this, here, out};
    }

    Instant started_at() const override { return {}; }
    std::optional<ProducerId> next_producer_id() override { return ProducerId{++last_id}; }
    Error append(TopicPartition, BatchRef batch, Duration, std::uint64_t ticket) override
    {
        unanswered.emplace_back(ticket, std::move(batch));
        return Error::none;
    }
    Offset end(TopicPartition) const override { return {}; }
    Offset high_watermark(TopicPartition) const override { return {}; }
    std::size_t in_first_segment(TopicPartition) const override { return 0; }
    bool committed(TopicPartition) const override { return true; }
    std::vector<BatchRef> read(TopicPartition) const override { return log; }

    void load()
    {
        coordinator.on_timer(at(), timer(TimerKind::coordinator_load, 0));
        carry_out();
    }
    void fail_over()
    {
        unanswered.clear();
        coordinator.on_resignation(at(), 0);
        coordinator.on_election(at(), 0, Epoch{4});
        load();
    }
    // Everything that was written is replicated, or is not.
    void replicate(Error error = Error::none)
    {
        while (!unanswered.empty()) {
            auto const [ticket, batch] = unanswered.front();
            unanswered.erase(unanswered.begin());
            if (error == Error::none)
                log.push_back(batch);
            coordinator.on_appended(at(), ticket, error);
            carry_out();
        }
    }
    // The leader has all markers that were sent to it. How many.
    std::size_t write_markers()
    {
        for (Peer const peer : std::exchange(connects, {}))
            coordinator.on_connected(at(), peer);
        carry_out();
        std::size_t count = 0;
        for (test::SentRequest const& request : std::exchange(sent, {})) {
            WriteTxnMarkersResponse response;
            for (TxnMarker const& marker : get<WriteTxnMarkersRequest>(request.message).markers) {
                response.markers.push_back({marker.producer_id, {}});
                for (TopicPartition const partition : marker.partitions)
                    response.markers.back().partitions.push_back({partition, Error::none});
                ++count;
            }
            coordinator.on_response(at(), request.peer, request.correlation, response);
            carry_out();
        }
        return count;
    }

    RequestId next()
    {
        RequestId request;
        request.correlation = next_request++;
        return request;
    }
    template <class Response>
    Response reply(RequestId request)
    {
        REQUIRE(replies.count(request.correlation) != 0);
        return get<Response>(replies.at(request.correlation));
    }
    bool answered(RequestId request) const { return replies.count(request.correlation) != 0; }
    RequestId init()
    {
        RequestId const request = next();
        coordinator.on_init_producer_id(at(), request, {"clerk", 10_s, no_producer, -1});
        carry_out();
        return request;
    }
    RequestId add(InitProducerIdResponse const& as)
    {
        RequestId const request = next();
        coordinator.on_add_partitions(
            at(), request,
            AddPartitionsToTxnRequest{
                {{"clerk", as.producer_id, as.producer_epoch, false, {bills}}}});
        carry_out();
        return request;
    }
    RequestId end_txn(InitProducerIdResponse const& as, bool commit)
    {
        RequestId const request = next();
        coordinator.on_end_txn(
            at(), request,
            EndTxnRequest{"clerk", as.producer_id, as.producer_epoch, commit, level});
        carry_out();
        return request;
    }
    Error added(RequestId request)
    {
        return reply<AddPartitionsToTxnResponse>(request).results.at(0).partitions.at(0).error;
    }
    // A producer with an open transaction.
    InitProducerIdResponse working()
    {
        RequestId const begun = init();
        replicate();
        auto const as = reply<InitProducerIdResponse>(begun);
        RequestId const adding = add(as);
        replicate();
        CHECK(added(adding) == Error::none);
        return as;
    }
    TransactionSnapshot const& is() const
    {
        return coordinator.shards().entries().front().shard.transactions.at("clerk").is;
    }
};

}  // namespace

TEST_CASE("what a coordinator decides is told when it is replicated, and markers are sent then")
{
    for (TransactionVersion const version : {TransactionVersion::tv1, TransactionVersion::tv2}) {
        CAPTURE(static_cast<int>(version));
        Transactions transactions(version);
        auto const as = transactions.working();
        RequestId const ending = transactions.end_txn(as, true);
        CHECK_FALSE(transactions.answered(ending));
        CHECK(transactions.connects.empty());
        transactions.replicate();
        CHECK(transactions.reply<EndTxnResponse>(ending).error == Error::none);
        CHECK(transactions.is().state == TransactionState::prepare_commit);
        CHECK(transactions.write_markers() == 1);
        transactions.replicate();
        CHECK(transactions.is().state == TransactionState::complete_commit);
    }
}

TEST_CASE("partitions are added to several transactions at once, and each has its own result")
{
    Transactions transactions(TransactionVersion::tv2);
    RequestId const begun = transactions.init();
    transactions.replicate();
    auto const as = transactions.reply<InitProducerIdResponse>(begun);
    TopicPartition const nowhere{bills.topic, 7};
    auto const of = [&as](std::string const& id, std::vector<TopicPartition> partitions) {
        return AddPartitionsToTxnTransaction{id, as.producer_id, as.producer_epoch, false,
                                             std::move(partitions)};
    };
    RequestId const request = transactions.next();
    transactions.coordinator.on_add_partitions(
        transactions.at(), request,
        {{of("clerk", {bills, nowhere}), of("nobody", {bills}), of("clerk", {bills})}});
    transactions.carry_out();
    CHECK_FALSE(transactions.answered(request));
    transactions.replicate();
    auto const results = transactions.reply<AddPartitionsToTxnResponse>(request).results;
    REQUIRE(results.size() == 3);
    CHECK(results[0].partitions ==
          std::vector<AddedPartition>{{bills, Error::operation_not_attempted},
                                      {nowhere, Error::unknown_topic_or_partition}});
    CHECK(results[1].partitions[0].error == Error::invalid_producer_id_mapping);
    CHECK(results[2].partitions[0].error == Error::none);
}

TEST_CASE("whoever coordinates next ends what was about to end, and leaves open what was open")
{
    for (bool const ending : {true, false}) {
        CAPTURE(ending);
        Transactions transactions(TransactionVersion::tv2);
        auto const as = transactions.working();
        if (ending) {
            transactions.end_txn(as, true);
            transactions.replicate();
        }
        transactions.fail_over();
        CHECK(transactions.write_markers() == (ending ? 1 : 0));
        transactions.replicate();
        CHECK(transactions.is().state ==
              (ending ? TransactionState::complete_commit : TransactionState::ongoing));
    }
}

TEST_CASE("who begins with an id that has an open transaction waits for its abort, and fences")
{
    Transactions transactions(TransactionVersion::tv2);
    auto const old = transactions.working();
    RequestId const early = transactions.init();
    transactions.replicate();
    CHECK(transactions.reply<InitProducerIdResponse>(early).error ==
          Error::concurrent_transactions);
    transactions.write_markers();
    transactions.replicate();
    RequestId const later = transactions.init();
    transactions.replicate();
    auto const as = transactions.reply<InitProducerIdResponse>(later);
    CHECK(as.error == Error::none);
    CHECK(as.producer_epoch == old.producer_epoch + 2);
    CHECK(transactions.reply<EndTxnResponse>(transactions.end_txn(old, true)).error ==
          Error::producer_fenced);
    CHECK(transactions.added(transactions.add(old)) == Error::producer_fenced);
    CHECK(transactions.told("a new producer initializes as clerk, so the previous producer's open "
                            "transaction is aborted first"));
    CHECK(transactions.told(
        "the producer of clerk cannot commit its transaction: its producer epoch is stale"));
}

TEST_CASE("an abort that cannot be written takes one epoch, however often it is tried")
{
    for (TransactionVersion const version : {TransactionVersion::tv1, TransactionVersion::tv2}) {
        CAPTURE(static_cast<int>(version));
        Transactions transactions(version);
        auto const old = transactions.working();
        for (int i = 0; i < 5; ++i) {
            transactions.init();
            transactions.replicate(Error::not_enough_replicas);
        }
        transactions.init();
        transactions.replicate();
        CHECK(transactions.is().state == TransactionState::prepare_abort);
        CHECK(transactions.is().producer_epoch == old.producer_epoch + 1);
    }
}

TEST_CASE("an end that is asked for again is answered like the first one (KIP-890)")
{
    Transactions transactions(TransactionVersion::tv2);
    auto const as = transactions.working();
    transactions.end_txn(as, true);
    transactions.replicate();
    CHECK(transactions.reply<EndTxnResponse>(transactions.end_txn(as, true)).error ==
          Error::concurrent_transactions);
    transactions.write_markers();
    transactions.replicate();
    auto const again = transactions.reply<EndTxnResponse>(transactions.end_txn(as, true));
    CHECK(again.error == Error::none);
    CHECK(again.producer_epoch == as.producer_epoch + 1);
    CHECK(transactions.reply<EndTxnResponse>(transactions.end_txn(as, false)).error ==
          Error::invalid_txn_state);
}

TEST_CASE("with its last epoch a producer gets a new id, and waits until its coordinator has it")
{
    Transactions transactions(TransactionVersion::tv2);
    transactions.switches[rule::few_epochs] = true;
    auto as = transactions.working();
    while (as.producer_id == ProducerId{100}) {
        RequestId const ending = transactions.end_txn(as, true);
        transactions.replicate();
        auto const next = transactions.reply<EndTxnResponse>(ending);
        REQUIRE(next.error == Error::none);
        as = {Error::none, next.producer_id, next.producer_epoch};
        // The markers are under way.
        CHECK(transactions.added(transactions.add(as)) == Error::concurrent_transactions);
        transactions.write_markers();
        transactions.replicate();
        RequestId const adding = transactions.add(as);
        transactions.replicate();
        CHECK(transactions.added(adding) == Error::none);
    }
    CHECK(as.producer_epoch == 0);
}

TEST_CASE(
    "whoever coordinates next knows the next id of a producer since 4.3; before, that is lost")
{
    for (KafkaVersion const version : {KafkaVersion{4, 2}, KafkaVersion{4, 3}}) {
        CAPTURE(to_string(version));
        Transactions transactions(TransactionVersion::tv2);
        transactions.switches = default_switches(version);
        transactions.switches[rule::few_epochs] = true;
        auto as = transactions.working();
        ProducerId next = as.producer_id;
        while (next == as.producer_id) {
            RequestId const ending = transactions.end_txn(as, true);
            transactions.replicate();
            auto const told = transactions.reply<EndTxnResponse>(ending);
            next = told.producer_id;
            if (next != as.producer_id)
                break;
            as.producer_epoch = told.producer_epoch;
            transactions.write_markers();
            transactions.replicate();
            transactions.add(as);
            transactions.replicate();
        }
        transactions.fail_over();
        while (transactions.write_markers() != 0)  // The one that was under way, and its own.
            transactions.replicate();
        CHECK(transactions.is().state == TransactionState::complete_commit);
        CHECK(transactions.is().producer_id ==
              (version >= KafkaVersion{4, 3} ? next : as.producer_id));
    }
}

TEST_CASE("who is fenced with its last epoch can end no transaction any more, but can since 4.3")
{
    for (KafkaVersion const version : {KafkaVersion{4, 2}, KafkaVersion{4, 3}}) {
        CAPTURE(to_string(version));
        Transactions transactions(TransactionVersion::tv2);
        transactions.switches = default_switches(version);
        transactions.switches[rule::few_epochs] = true;
        auto as = transactions.working();
        auto const end = [&](bool committed) {
            RequestId const ending = transactions.end_txn(as, committed);
            transactions.replicate();
            auto const told = transactions.reply<EndTxnResponse>(ending);
            if (told.error == Error::none)
                as = {Error::none, told.producer_id, told.producer_epoch};
            return told.error;
        };
        auto const go_on = [&] {
            transactions.write_markers();
            transactions.replicate();
            transactions.add(as);
            transactions.replicate();
        };
        while (as.producer_epoch < last_epoch(true) - 1) {
            REQUIRE(end(true) == Error::none);
            go_on();
        }
        transactions.now = transactions.now + 11_s;
        transactions.coordinator.on_timer(transactions.at(), timer(TimerKind::transaction_abort));
        transactions.replicate();
        transactions.write_markers();
        transactions.replicate();
        REQUIRE(transactions.is().state == TransactionState::complete_abort);
        CHECK(end(false) == Error::none);  // It takes it for its own abort.
        go_on();
        REQUIRE(transactions.is().state == TransactionState::ongoing);
        bool const mended = version >= KafkaVersion{4, 3};
        CHECK(end(true) == (mended ? Error::none : Error::unknown_server_error));
        transactions.now = transactions.now + 11_s;
        transactions.coordinator.on_timer(transactions.at(), timer(TimerKind::transaction_abort));
        CHECK((transactions.is().state == TransactionState::ongoing) == !mended);
    }
}

TEST_CASE("a transaction that is open for too long is aborted")
{
    Transactions transactions(TransactionVersion::tv2);
    auto const as = transactions.working();
    transactions.now = transactions.now + 9_s;
    transactions.coordinator.on_timer(transactions.at(), timer(TimerKind::transaction_abort));
    CHECK(transactions.unanswered.empty());
    transactions.now = transactions.now + 2_s;
    transactions.coordinator.on_timer(transactions.at(), timer(TimerKind::transaction_abort));
    // It is a fact when it is written; until then the step is known that has decided it.
    REQUIRE(transactions.out.notes().size() == 2);  // The decision and the fence.
    sim::Note const decision = transactions.out.notes().front();
    CHECK(
        decision.plain ==
        "the transaction of clerk is aborted: it has been open for 11 s, and its timeout is 10 s");
    CHECK(decision.decides == decided(Matter::Kind::transaction, "clerk"));
    transactions.replicate();
    CHECK(transactions.is().state == TransactionState::prepare_abort);
    CHECK(transactions.is().producer_epoch == as.producer_epoch + 1);
}

}  // namespace odradek::tests::transaction_coordinator_test
