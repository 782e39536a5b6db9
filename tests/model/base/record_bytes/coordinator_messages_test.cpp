// What coordinators write, read back by Kafka's schemas.
#include <string>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "model/base/record_bytes/big_endian.h"
#include "model/base/record_bytes/coordinator_messages.h"
#include "model/kafka/group/classic_group.h"
#include "model/kafka/group/consumer_group_records.h"
#include "model/kafka/group/group_records.h"
#include "model/kafka/transaction/transaction_log.h"

namespace odradek::tests::coordinator_messages_test {

using namespace odradek::kafka;
namespace sim = odradek::sim;

namespace {

constexpr TopicId orders{3};

CoordinatorRecordInFile read(CoordinatorTopic topic, CoordinatorRecord const& record)
{
    std::string const value = record.value ? record.value->bytes() : std::string{};
    auto const is = read_coordinator_record(
        topic, record.key, record.value ? std::optional<std::string_view>(value) : std::nullopt);
    CHECK(is.known);
    CHECK((is.problem ? is.problem->what : "").empty());
    return is;
}

std::string hex(std::string const& bytes)
{
    std::string text;
    for (char const byte : bytes)
        text += fmt::format("{:02x}", static_cast<unsigned char>(byte));
    return text;
}

}  // namespace

TEST_CASE(
    "a member of KIP-848 is written as a broker of 4.1.2 wrote it: with null for what it would "
    "be as a classic one")
{
    MemberSubscription wants;
    wants.rack = "a";
    wants.client_id = "console-consumer";
    wants.host = "/127.0.0.1";
    wants.topics = {"orders"};
    wants.rebalance_timeout = sim::Duration{300'000'000'000};
    CoordinatorRecord const record = member_record("reports", "xDz2ezgSSZKJURlY2CFyow", wants);
    CHECK(hex(record.key) ==
          "000500077265706f727473001678447a32657a6753535a4b4a55526c59324346796f77");
    CHECK(hex(record.value->bytes()) ==
          "000000026111636f6e736f6c652d636f6e73756d65720b2f3132372e302e302e3102076f726465727301"
          "000493e00001000100");
    auto const is = read(CoordinatorTopic::consumer_offsets, record);
    CHECK(is.value->ends_with(R"("serverAssignor":null,"classicMemberMetadata":null})"));
    MemberSubscription::Classic before;
    before.session_timeout = sim::Duration{45'000'000'000};
    wants.classic = before;
    CHECK(read(CoordinatorTopic::consumer_offsets, member_record("reports", "m", wants))
              .value->ends_with(R"("classicMemberMetadata":{"sessionTimeoutMs":45000,)"
                                R"("supportedProtocols":[]}})"));
}

TEST_CASE("a committed offset is written as a broker of 4.1.2 wrote it")
{
    sim::Instant const at{1'798'081'461'766'000'000};
    CoordinatorRecord const record =
        offset_record("reports", "orders", 0, {Offset{200}, Epoch{0}, "", at}, true);
    CHECK(hex(record.key) == "000100077265706f72747300066f726465727300000000");
    CHECK(hex(record.value->bytes()) == "000400000000000000c80000000001000001a2a601be0600");
}

TEST_CASE("a committed offset is read back, and that it is forgotten")
{
    sim::Instant const at{1'700'000'000'123'000'000};
    auto const is = read(CoordinatorTopic::consumer_offsets,
                         offset_record("billing", "orders", 7, {Offset{42}, Epoch{5}, "x", at}));
    CHECK(is.type == 1);
    CHECK(is.key == R"({"group":"billing","topic":"orders","partition":7})");
    CHECK(is.version == 3);
    CHECK(is.value ==
          R"({"offset":42,"leaderEpoch":5,"metadata":"x","commitTimestamp":1700000000123})");
    auto const gone =
        read(CoordinatorTopic::consumer_offsets, offset_tombstone("billing", "orders", 7));
    CHECK(gone.key == is.key);
    CHECK_FALSE(gone.value.has_value());
}

TEST_CASE("of a group its members' own messages are read too")
{
    ClassicGroup group("billing");
    ClassicMember member;
    member.id = "m-1";
    member.client_id = "billing[0]";
    member.host = "/h";
    member.rebalance_timeout = sim::Duration{300'000'000'000};
    member.session_timeout = sim::Duration{45'000'000'000};
    GroupProtocol range;
    range.name = "range";
    range.metadata.topics = {"orders"};
    member.protocols = {range};
    group.add(member);
    auto const is =
        read(CoordinatorTopic::consumer_offsets,
             group_record(group, {{"m-1", {{orders, 0}, {orders, 1}}}}, {{orders, "orders"}}));
    CHECK(is.type == 2);
    CHECK(is.key == R"({"group":"billing"})");
    REQUIRE(is.value.has_value());
    CHECK(is.value->find(R"("members":[{"memberId":"m-1","groupInstanceId":null,)"
                         R"("clientId":"billing[0]","clientHost":"/h","rebalanceTimeout":300000,)"
                         R"("sessionTimeout":45000,)") != std::string::npos);
    CHECK(is.value->find(R"("assignment":{"assignedPartitions":[{"topic":"orders",)"
                         R"("partitions":[0,1]}],"userData":null})") != std::string::npos);
}

TEST_CASE("a transaction is read back in both versions of its record")
{
    TransactionSnapshot transaction;
    transaction.producer_id = ProducerId{1000};
    transaction.producer_epoch = 4;
    transaction.timeout = sim::Duration{60'000'000'000};
    transaction.state = TransactionState::ongoing;
    transaction.partitions = {{orders, 0}, {orders, 2}};
    transaction.last_update = transaction.start = sim::Instant{5'000'000'000};
    transaction.next_producer_id = ProducerId{2000};
    for (bool const flexible : {false, true}) {
        CAPTURE(flexible);
        auto const is = read(CoordinatorTopic::transaction_state,
                             {"biller", transaction_log_key("biller"),
                              sim::Ref<CoordinatorValue>(new TransactionLogValue(
                                  transaction, {{orders, "orders"}}, flexible))});
        CHECK(is.key == R"({"transactionalId":"biller"})");
        CHECK(is.version == (flexible ? 1 : 0));
        CHECK(is.value ==
              std::string(R"({"producerId":1000,)") +
                  (flexible ? R"("nextProducerId":2000,)" : "") +
                  R"("producerEpoch":4,"transactionTimeoutMs":60000,"transactionStatus":1,)"
                  R"("transactionPartitions":[{"topic":"orders","partitionIds":[0,2]}],)"
                  R"("transactionLastUpdateTimestampMs":5000,"transactionStartTimestampMs":5000})");
    }
}

TEST_CASE("of a transaction its reader knows what was written, and nothing that was not")
{
    TransactionSnapshot transaction;
    transaction.producer_id = ProducerId{1000};
    transaction.previous_producer_id = ProducerId{500};
    transaction.next_producer_id = ProducerId{2000};
    transaction.client_version = TransactionVersion::tv2;
    TransactionLogValue const all(transaction, {}, true);
    CHECK(all.is == transaction);
    TransactionLogValue const without_ids(transaction, {}, true, false);
    CHECK(without_ids.is.next_producer_id == no_producer);
    CHECK(without_ids.is.client_version == TransactionVersion::tv2);
    CHECK(TransactionLogValue(transaction, {}, false).is.client_version == TransactionVersion::tv0);
}

TEST_CASE("a record of a type that nobody knows is none, and one that is cut off says where")
{
    std::string key;
    put_i16(key, 77);
    CHECK_FALSE(read_coordinator_record(CoordinatorTopic::consumer_offsets, key, {}).known);
    CHECK(read_coordinator_record(CoordinatorTopic::consumer_offsets, key, {}).type == 77);
    CoordinatorRecord const record = offset_tombstone("billing", "orders", 7);
    auto const cut = read_coordinator_record(CoordinatorTopic::consumer_offsets,
                                             std::string_view(record.key).substr(0, 6), {});
    REQUIRE(cut.problem.has_value());
    CHECK(cut.problem->position > 0);
}

}  // namespace odradek::tests::coordinator_messages_test
