// Tests the guarantees of CoordinatorRuntime with a minimal coordinator.
#include <doctest/doctest.h>

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/groups/offset_fetch.h"
#include "model/base/protocol/transaction_state.h"
#include "tests/model/kafka/coordinator/coordinator_bench.h"

namespace odradek::tests::coordinator_runtime_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;

namespace {

struct Number final : CoordinatorValue {
    explicit Number(std::int64_t number) : is(number) {}
    std::int64_t is;

    std::string bytes() const override { return std::to_string(is); }
};

using Counts = std::map<std::string, std::int64_t>;
struct Known {
    Counts now;
    Counts replicated;
};

// Counts the requests for each name.
class Counter final : public CoordinatorOf<CoordinatorRuntime, Known> {
public:
    Counter()
        : CoordinatorOf({.type = CoordinatorType::group,
                         .topic = consumer_offsets_topic_name,
                         .entries = "names",
                         .timers = Owner::groups,
                         .load = TimerKind::group_load},
                        TimerKind::group_due)
    {
    }
    void on_request(CoordinatorContext const& at, RequestId request,
                    Message const& message) override
    {
        std::string const& name = get<OffsetFetchRequest>(message).group;
        auto const [known, error] = active(at, name);
        OffsetFetchResponse response;
        response.error = error;
        if (known == nullptr)
            return at.out.reply(request, std::move(response));
        Entry& entry = entry_of(*known);
        std::int64_t const count = entry.shard.now[name] + 1;
        response.partitions.push_back({{}, Offset{count}});
        append(at, entry, {{name, name, sim::share<Number>(count)}},
               DeferredAnswer{name, request, std::move(response),
                              [](Message const&, Error refused) -> Message {
                                  OffsetFetchResponse sorry;
                                  sorry.error = refused;
                                  return sorry;
                              }});
    }

private:
    static void see(Counts& counts, RecordBatch const& batch)
    {
        for_each_coordinator_record(batch, [&](CoordinatorRecord const& record) {
            counts[record.name] = dynamic_cast<Number const&>(*record.value).is;
        });
    }

    std::size_t entries(CoordinatedPartition const& of) const override
    {
        return shard_of(of).now.size();
    }
    Pace pace(BrokerConfig const&) const override { return {5_ms, 5_s}; }
    void replay(Partition& to, RecordBatch const& batch) override { see(shard_of(to).now, batch); }
    void apply(Partition& to, CoordinatorRecord const& record, ProducerId) override
    {
        shard_of(to).now[record.name] = dynamic_cast<Number const&>(*record.value).is;
    }
    void on_flushed(CoordinatorContext const&, Partition& of, bool refused) override
    {
        if (!refused)
            return;
        shard_of(of).now = shard_of(of).replicated;
        for (Written const& written : of.unreplicated)
            see(shard_of(of).now, *written.batch);
    }
    void on_replicated(CoordinatorContext const&, Partition& of, Written const& written) override
    {
        see(shard_of(of).replicated, *written.batch);
    }
};

struct Counting : test::CoordinatorBench<Counter> {
    Counting()
    {
        metadata.add_topic(std::string(consumer_offsets_topic_name), TopicId{9}, 1);
        elect(Epoch{3});
    }
    std::int32_t count(std::string const& name)
    {
        OffsetFetchRequest request;
        request.group = name;
        return ask(request);
    }
    std::int64_t counted(std::int32_t request)
    {
        return reply<OffsetFetchResponse>(request).partitions.at(0).offset.value;
    }
    Error refused(std::int32_t request) { return reply<OffsetFetchResponse>(request).error; }
};

}  // namespace

TEST_CASE("changes apply at once, share a batch, and are acknowledged after replication")
{
    Counting names;
    std::int32_t const first = names.count("a");
    std::int32_t const second = names.count("a");
    names.pass(5_ms);
    CHECK(names.log.size() == 1);
    CHECK_FALSE(names.answered(first));
    names.replicate();
    CHECK(names.counted(first) == 1);
    CHECK(names.counted(second) == 2);
}

TEST_CASE("a change is rolled back if its append fails")
{
    Counting names;
    names.count("a");
    names.replicate();
    names.refuses = Error::not_enough_replicas;
    std::int32_t const lost = names.count("a");
    names.replicate(Error::not_enough_replicas);
    CHECK(names.refused(lost) == Error::coordinator_not_available);
    names.refuses = Error::none;
    std::int32_t const next = names.count("a");
    names.replicate();
    CHECK(names.counted(next) == 2);
}

TEST_CASE("a failover replays the log, and pending requests get NOT_COORDINATOR")
{
    Counting names;
    names.count("a");
    names.replicate();
    std::int32_t const waits = names.count("a");
    names.fail_over();
    CHECK(names.refused(waits) == Error::not_coordinator);
    std::int32_t const next = names.count("a");
    names.replicate();
    CHECK(names.counted(next) == 2);
}

TEST_CASE("a coordinator rejects requests while loading and after resigning")
{
    Counting names;
    names.coordinator.on_election(names.at(), 0, Epoch{4});
    CHECK(names.refused(names.count("a")) == Error::coordinator_load_in_progress);
    names.coordinator.on_resignation(names.at(), 0);
    CHECK(names.refused(names.count("a")) == Error::not_coordinator);
}

}  // namespace odradek::tests::coordinator_runtime_test
