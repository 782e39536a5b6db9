// Tests the reaction of producers and consumers to each error from a partition leader, for each
// request type.
// Source: Sender and TransactionManager.canRetry, FetchCollector, OffsetFetcherUtils and
// OffsetsForLeaderEpochUtils, 4.1.2.
#include <doctest/doctest.h>

#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/fetch.h"
#include "model/base/messages/groups/find_coordinator.h"
#include "model/base/messages/list_offsets.h"
#include "model/base/messages/offsets_for_leader_epoch.h"
#include "model/base/messages/produce.h"
#include "model/base/messages/transactions/add_partitions_to_txn.h"
#include "model/base/messages/transactions/end_txn.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/observations/clients.h"
#include "model/base/observations/transactions.h"
#include "model/client/consumer/reader.h"
#include "model/client/producer/producer.h"
#include "tests/model/client/client_world.h"

namespace odradek::tests::partition_answers_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;

namespace {

constexpr TopicPartition orders_0{TopicId{1}, 0};

struct Row {
    std::vector<Error> errors;
    std::string does;
};

// -- Producers -----------------------------------------------------------------------------------
// A leader and coordinator that rejects the first batch and accepts the rest.
struct RejectingLeader {
    Error error;
    std::int16_t epoch{0};
    int batches{0};

    test::Answer operator()(NodeId, Message const& message)
    {
        if (holds_alternative<MetadataRequest>(message))
            return {test::metadata_of(1, 1)};
        if (holds_alternative<FindCoordinatorRequest>(message))
            return {FindCoordinatorResponse{Error::none, BrokerId{1}, NodeId{1}}};
        if (holds_alternative<InitProducerIdRequest>(message))
            return {InitProducerIdResponse{Error::none, ProducerId{7}, epoch++}};
        if (auto const* add = get_if<AddPartitionsToTxnRequest>(&message))
            return {AddPartitionsToTxnResponse{
                {{add->transactions[0].transactional_id, {{orders_0, Error::none}}}}}};
        if (holds_alternative<EndTxnRequest>(message))
            return {EndTxnResponse{Error::none, no_producer, -1}};
        ProducePartitionResponse answer;
        answer.partition = orders_0;
        answer.error = batches++ == 0 ? error : Error::none;
        // Retention has removed the producer's state.
        answer.log_start_offset = Offset{100};
        answer.base_offset = answer.error == Error::none ? Offset{100 + batches} : no_offset;
        ProduceResponse response;
        response.partitions.push_back(answer);
        return {response};
    }
};

std::string producer_reaction(Error error, ConfigMap const& config)
{
    auto const leader = std::make_shared<RejectingLeader>(RejectingLeader{error});
    ProducerWorkload load;
    load.topics = {"orders"};
    load.rate = Rate{1, 1_s};
    load.records = 3;
    load.transactions.records = 1;
    test::ClientWorld<Producer> w(
        Producer(4, "shop[0]", resolve_producer_config({4, 0}, config), load, {}, {60'000'000'000},
                 test::nodes(1)),
        1, [leader](NodeId node, Message const& message) { return (*leader)(node, message); });
    w.start();
    w.run_until({20'000'000'000});
    std::vector<BatchRef> sent;
    bool metadata = false;
    for (auto const& [at, message] : w.requests)
        if (auto const* produce = get_if<ProduceRequest>(&message))
            sent.push_back(produce->partitions[0].batch);
        else if (!sent.empty() && holds_alternative<MetadataRequest>(message))
            metadata = true;
    REQUIRE_FALSE(sent.empty());
    std::string did = metadata ? "asks for metadata, " : "";
    auto const failed = w.all<RecordsFailed>();
    if (failed.empty())
        did += sent.size() == 3 ? "takes it for written" : "sends again";
    else
        did += "fails";
    bool const aborted = [&w] {
        for (auto const& [at, ended] : w.all<TransactionEnded>())
            if (ended.outcome == TransactionOutcome::aborted)
                return true;
        return false;
    }();
    if (aborted)
        did += " and aborts";
    else if (!failed.empty() && sent.size() == 1)
        did += " for good";
    else if (sent.back()->producer_epoch > sent.front()->producer_epoch &&
             !config.contains("transactional.id"))
        did += " in another epoch";
    return did;
}

// -- Consumers -----------------------------------------------------------------------------------
// The leader of an infinite log. It fails the requests of one kind between 2 s and 4 s.
struct FailingLeader {
    enum class Kind { fetch, offsets, epochs, topic, partition } kind;
    Error error;
    Epoch epoch{0};

    test::Answer operator()(Instant now, Message const& message)
    {
        bool const is_failing = now.ns >= 2'000'000'000 && now.ns < 4'000'000'000;
        if (now.ns >= 2'000'000'000 && kind == Kind::epochs)
            epoch = Epoch{1};  // Another election, which the same broker has won.
        if (holds_alternative<MetadataRequest>(message)) {
            MetadataResponse response = test::metadata_of(1, 1, epoch);
            MetadataTopic& topic = response.topics[0];
            if (is_failing && kind == Kind::topic) {
                topic.error = error;
                topic.partitions.clear();
            } else if (is_failing && kind == Kind::partition) {
                topic.partitions[0].error = error;
                topic.partitions[0].leader = no_broker;
            }
            return {response};
        }
        if (holds_alternative<ListOffsetsRequest>(message)) {
            ListOffsetsResponse response;
            response.partitions.push_back({orders_0, Error::none, Offset{0}, epoch});
            if (is_failing && kind == Kind::offsets)
                response.partitions[0] = {orders_0, error, no_offset, no_epoch};
            return {response};
        }
        if (holds_alternative<OffsetsForLeaderEpochRequest>(message)) {
            OffsetsForLeaderEpochResponse response;
            response.partitions.push_back({orders_0, Error::none, Epoch{0}, Offset{1'000'000}});
            if (is_failing && kind == Kind::epochs)
                response.partitions[0] = {orders_0, error, no_epoch, no_offset};
            return {response};
        }
        FetchResponse response;
        for (FetchPartition const& asked : get<FetchRequest>(message).partitions) {
            FetchPartitionResponse answer;
            answer.partition = asked.partition;
            if (is_failing && kind == Kind::fetch) {
                answer.error = error;
            } else {
                RecordBatch batch;
                batch.base_offset = asked.fetch_offset;
                batch.leader_epoch = Epoch{0};
                batch.record_count = 1;
                batch.size_bytes = 100;
                answer.high_watermark = asked.fetch_offset + 1;
                answer.batches.push_back(sim::share<RecordBatch>(batch));
            }
            response.partitions.push_back(answer);
        }
        return {response};
    }
};

test::ClientWorld<Reader> reading(FailingLeader trouble, Instant start = {})
{
    ReaderWorkload load;
    load.topics = {"orders"};
    load.processing = DurationSpec::constant(10_ms);
    ConfigMap const config{{"auto.offset.reset", "earliest"}, {"metadata.max.age.ms", "2000"}};
    auto const leader = std::make_shared<FailingLeader>(trouble);
    test::ClientWorld<Reader> w(Reader(5, "audit[0]", resolve_consumer_config({4, 0}, config), load,
                                       start, {60'000'000'000}, test::nodes(1)),
                                1, {});
    auto const now = std::make_shared<Instant>();
    w.broker = [leader, now](NodeId, Message const& message) { return (*leader)(*now, message); };
    w.start();
    while (w.step({6'000'000'000}))
        *now = w.now;
    return w;
}

// The send times of the requests during the failure period.
template <class Request>
std::vector<Instant> times(test::ClientWorld<Reader> const& w)
{
    std::vector<Instant> all;
    for (auto const& [at, message] : w.requests)
        if (at.ns >= 2'000'000'000 && at.ns < 4'000'000'000 && holds_alternative<Request>(message))
            all.push_back(at);
    return all;
}

// ListOffsets and OffsetsForLeaderEpoch are tried again after retry.backoff.ms each time.
template <class Request>
void check_backoff(test::ClientWorld<Reader> const& w)
{
    std::vector<Instant> const asked = times<Request>(w);
    REQUIRE(asked.size() >= 18);
    for (std::size_t i = 1; i < asked.size(); ++i) {
        CHECK(asked[i] - asked[i - 1] >= 100_ms);
        CHECK(asked[i] - asked[i - 1] <= 102_ms);
    }
    CHECK(times<MetadataRequest>(w).size() > 2);
    CHECK(w.client.statistics().records > 100);
}

constexpr Error position_errors[] = {
    Error::not_leader_or_follower, Error::replica_not_available,      Error::kafka_storage_error,
    Error::offset_not_available,   Error::leader_not_available,       Error::fenced_leader_epoch,
    Error::unknown_leader_epoch,   Error::unknown_topic_or_partition, Error::unknown_server_error};

}  // namespace

TEST_CASE("after each error of Produce an idempotent producer does what Kafka's does")
{
    std::vector<Row> const rows{
        {{Error::unknown_topic_or_partition, Error::leader_not_available,
          Error::not_leader_or_follower, Error::replica_not_available, Error::network_exception,
          Error::kafka_storage_error, Error::fenced_leader_epoch, Error::unknown_topic_id},
         "asks for metadata, sends again"},
        {{Error::corrupt_message, Error::request_timed_out, Error::not_enough_replicas,
          Error::not_enough_replicas_after_append, Error::unknown_leader_epoch},
         "sends again"},
        {{Error::out_of_order_sequence_number, Error::unknown_producer_id},
         "sends again in another epoch"},
        {{Error::duplicate_sequence_number}, "takes it for written"},
        {{Error::message_too_large, Error::record_list_too_large, Error::invalid_topic_exception,
          Error::invalid_required_acks, Error::invalid_timestamp, Error::invalid_record,
          Error::invalid_producer_epoch, Error::unknown_server_error},
         "fails in another epoch"},
        {{Error::producer_fenced, Error::unsupported_version}, "fails for good"}};
    for (Row const& row : rows)
        for (Error const error : row.errors) {
            CAPTURE(to_string(error));
            CHECK(producer_reaction(error, {}) == row.does);
        }
}

TEST_CASE("after each error of Produce a transactional producer does what Kafka's does")
{
    std::vector<Row> const rows{
        {{Error::not_leader_or_follower, Error::unknown_topic_id},
         "asks for metadata, sends again"},
        // If retention removed the producer's state, the batch is retried with sequence 0.
        {{Error::not_enough_replicas, Error::concurrent_transactions, Error::unknown_producer_id},
         "sends again"},
        {{Error::duplicate_sequence_number}, "takes it for written"},
        {{Error::out_of_order_sequence_number, Error::invalid_producer_epoch,
          Error::invalid_txn_state, Error::transaction_abortable, Error::message_too_large},
         "fails and aborts"}};
    for (Row const& row : rows)
        for (Error const error : row.errors) {
            CAPTURE(to_string(error));
            CHECK(producer_reaction(error, {{"transactional.id", "clerk"}}) == row.does);
        }
}

TEST_CASE("after each error of Fetch a consumer does what Kafka's does")
{
    std::vector<Row> const rows{
        {{Error::not_leader_or_follower, Error::replica_not_available, Error::kafka_storage_error,
          Error::fenced_leader_epoch, Error::offset_not_available,
          Error::unknown_topic_or_partition, Error::unknown_topic_id},
         "asks for metadata"},
        {{Error::offset_out_of_range}, "resets its position"},
        {{Error::unknown_leader_epoch, Error::unknown_server_error}, "asks again"}};
    for (Row const& row : rows)
        for (Error const error : row.errors) {
            CAPTURE(to_string(error));
            auto const w = reading({FailingLeader::Kind::fetch, error});
            // One metadata request is the periodic refresh.
            std::string const did = w.client.statistics().resets > 1       ? "resets its position"
                                    : times<MetadataRequest>(w).size() > 2 ? "asks for metadata"
                                                                           : "asks again";
            CHECK(did == row.does);
            CHECK(times<FetchRequest>(w).size() > 10);
            CHECK(w.client.statistics().records > 100);
        }
}

TEST_CASE("after each error of ListOffsets a consumer asks again after retry.backoff.ms")
{
    for (Error const error : position_errors) {
        CAPTURE(to_string(error));
        check_backoff<ListOffsetsRequest>(
            reading({FailingLeader::Kind::offsets, error}, {2'000'000'000}));
    }
}

TEST_CASE("after each error of OffsetsForLeaderEpoch a consumer asks again after retry.backoff.ms")
{
    for (Error const error : position_errors) {
        CAPTURE(to_string(error));
        check_backoff<OffsetsForLeaderEpochRequest>(reading({FailingLeader::Kind::epochs, error}));
    }
}

TEST_CASE("after each error of Metadata a consumer asks again, and reads on when all is well")
{
    std::vector<std::pair<FailingLeader::Kind, Error>> const rows{
        {FailingLeader::Kind::topic, Error::unknown_topic_or_partition},
        {FailingLeader::Kind::topic, Error::leader_not_available},
        {FailingLeader::Kind::partition, Error::leader_not_available}};
    for (auto const& row : rows) {
        CAPTURE(to_string(row.second));
        auto const w = reading({row.first, row.second});
        CHECK(times<MetadataRequest>(w).size() > 3);
        std::uint64_t late = 0;
        for (auto const& [at, what] : w.all<RecordsConsumed>())
            late += at.ns > 5'000'000'000 ? 1 : 0;
        CHECK(late > 50);
    }
}

}  // namespace odradek::tests::partition_answers_test
