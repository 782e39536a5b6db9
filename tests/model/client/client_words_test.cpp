// Tests that the clients' trace explanations for beginners include names and consequences.
#include <algorithm>
#include <functional>

#include <doctest/doctest.h>

#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/words/matter.h"
#include "model/client/producer/producer.h"
#include "tests/model/client/member_bench.h"

namespace odradek::tests::client_words_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;

namespace {

using test::Answer;
using test::Member;
using ProducerWorld = test::ClientWorld<Producer>;

bool decides_membership(sim::Note const* note)
{
    return note != nullptr && note->decides == decided(Matter::Kind::member, "billing[0]");
}

// Whether any trace line ends with `end`.
bool has_trace_line(ProducerWorld const& w, std::string_view end)
{
    return std::any_of(w.notes.begin(), w.notes.end(), [&](sim::Note const& note) {
        return note.plain.value_or(note.line).ends_with(end);
    });
}

// A producer of ten records. `produce` decides the result of each request.
ProducerWorld producer(std::function<Error(ProduceRequest const&)> produce,
                       ConfigMap const& config = {})
{
    ProducerWorkload load;
    load.topics = {"orders"};
    load.rate = Rate{1, 1_ms};
    load.records = 10;
    load.value.size = SizeSpec::constant(100);
    return ProducerWorld(Producer(4, "shop[0]", resolve_producer_config({4, 0}, config), load, {},
                                  {3'600'000'000'000}, test::nodes(1)),
                         1, [produce](NodeId, Message const& message) -> Answer {
                             if (get_if<MetadataRequest>(&message) != nullptr)
                                 return {test::metadata_of(1, 1)};
                             if (get_if<InitProducerIdRequest>(&message) != nullptr)
                                 return {InitProducerIdResponse{Error::none, ProducerId{7}, 0}};
                             auto const& request = get<ProduceRequest>(message);
                             ProduceResponse response;
                             for (ProducePartition const& part : request.partitions) {
                                 ProducePartitionResponse& answer =
                                     response.partitions.emplace_back();
                                 answer.partition = part.partition;
                                 answer.error = produce(request);
                                 answer.base_offset = Offset{0};
                                 answer.log_start_offset = Offset{0};
                             }
                             return {response};
                         });
}

}  // namespace

TEST_CASE("a member traces its assignment, and the need to rejoin during a rebalance")
{
    Member member;
    test::MemberWorld w = member.world();
    w.start();
    w.run_until({5'000'000'000});
    CHECK(w.told("billing[0] is assigned orders-0 and orders-1 in generation 1 of billing"));
    member.coordinator->next_heartbeat = Error::rebalance_in_progress;
    w.run_until({12'000'000'000});
    CHECK(decides_membership(w.told("billing[0] must rejoin billing: the group is rebalancing")));
}

TEST_CASE("a fenced member traces the reason and the loss of its partitions")
{
    Member member;
    member.config["group.protocol"] = "consumer";
    member.config.erase("partition.assignment.strategy");
    bool told = false;
    member.coordinator->trouble = [&](Message const& message) -> std::optional<Message> {
        auto const* beat = get_if<ConsumerGroupHeartbeatRequest>(&message);
        if (told || beat == nullptr || beat->member_epoch <= 0)
            return std::nullopt;
        told = true;
        ConsumerGroupHeartbeatResponse response;
        response.error = Error::fenced_member_epoch;
        return response;
    };
    test::MemberWorld w = member.world();
    w.start();
    w.run_until({9'000'000'000});
    CHECK(decides_membership(
        w.told("billing[0] is fenced by the coordinator of billing (its generation or member epoch "
               "is stale): it drops all its partitions and rejoins")));
    CHECK(w.told("billing[0] joins billing: the coordinator has fenced it"));
}

TEST_CASE("the trace names auto.offset.reset when no offset is committed")
{
    Member member;
    test::MemberWorld w = member.world();
    w.start();
    w.run_until({5'000'000'000});
    CHECK(w.told("orders-0: the group has no committed offset, so auto.offset.reset applies: "
                 "reading starts at offset "));
}

TEST_CASE("the trace says whether failed records may have been written")
{
    ProducerWorld refused = producer([](auto const&) { return Error::invalid_record; });
    refused.start();
    refused.run_until({5'000'000'000});
    CHECK(has_trace_line(refused, " records fail with INVALID_RECORD: they were not written"));

    ProducerWorld unclear =
        producer([](auto const&) { return Error::request_timed_out; },
                 {{"delivery.timeout.ms", "1000"}, {"request.timeout.ms", "500"}});
    unclear.start();
    unclear.run_until({9'000'000'000});
    CHECK(has_trace_line(
        unclear,
        " fail after delivery.timeout.ms: the producer cannot tell whether they were written"));
}

TEST_CASE("the trace gives the reason for a producer epoch bump")
{
    int requests = 0;
    ProducerWorld w = producer(
        [&](auto const&) { return requests++ == 0 ? Error::invalid_record : Error::none; });
    w.start();
    w.run_until({5'000'000'000});
    CHECK(w.told("its sequence numbers may have a gap, so it starts epoch 1 of producer 7"));
}

}  // namespace odradek::tests::client_words_test
