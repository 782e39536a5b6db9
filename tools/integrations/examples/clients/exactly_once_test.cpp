// With doctest: tests a consume-transform-produce loop against a reference model. It tries every
// short sequence of calls and kills, the shortest first, so a failure needs no shrinking. The loop
// is correct, unless MISTAKE=commit-after makes it commit its offsets after the transaction.
#define DOCTEST_CONFIG_IMPLEMENT_WITH_MAIN
#include <cstdlib>
#include <generator>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <odradek/simulation.h>

using namespace std::chrono_literals;

namespace {

bool commits_after_transaction()
{
    char const* const mistake = std::getenv("MISTAKE");
    return mistake != nullptr && std::string_view{mistake} == "commit-after";
}

// The code under test. It yields after each call, so that the test decides when it continues.
std::generator<bool> bill(odradek::Producer producer, odradek::Consumer consumer)
{
    producer.init_transactions();
    consumer.subscribe({"orders"});
    for (;;) {
        co_yield true;
        std::vector<odradek::ConsumerRecord> const orders = consumer.poll(10s);
        if (orders.empty())
            continue;
        co_yield true;
        producer.begin_transaction();
        odradek::Offsets offsets;
        for (odradek::ConsumerRecord const& order : orders) {
            co_yield true;
            producer.send({.topic = "invoices", .value = "invoice for " + order.value.value()});
            offsets[{order.topic, order.partition}] = order.offset + 1;
        }
        if (!commits_after_transaction()) {
            co_yield true;
            producer.send_offsets_to_transaction(offsets, consumer.group_metadata());
        }
        co_yield true;
        producer.commit_transaction();
        if (commits_after_transaction()) {
            co_yield true;
            consumer.commit_sync(offsets);
        }
    }
}

class Worker {
public:
    explicit Worker(odradek::Simulation& cluster)
        : producer_(cluster.producer("out", {{"transactional.id", "billing"}})),
          consumer_(cluster.consumer("in", {{"group.id", "billing"},
                                            {"enable.auto.commit", "false"},
                                            {"auto.offset.reset", "earliest"},
                                            {"session.timeout.ms", "6000"}}))
    {
        start();
    }

    void start() { position_ = loop_.emplace(bill(producer_, consumer_)).begin(); }
    void call() { ++position_.value(); }

private:
    odradek::Producer producer_;
    odradek::Consumer consumer_;
    std::optional<std::generator<bool>> loop_;
    std::optional<std::ranges::iterator_t<std::generator<bool>>> position_;
};

// `steps` has a 'c' for each call, and a 'k' for each kill.
void check_invoices(odradek::Scenario const& scenario, std::string const& steps)
{
    odradek::Simulation cluster{scenario};
    std::vector<std::string> expected;  // The reference model.
    for (std::string const order : {"tea", "milk"}) {
        cluster.producer("shop").send({.topic = "orders", .value = order}).get();
        expected.push_back("invoice for " + order);
    }
    Worker worker{cluster};
    for (char const step : steps + std::string(10, 'c'))  // The last calls finish the work.
        if (step == 'c') {
            worker.call();
        } else {
            cluster.apply(R"({"do": "kill-client", "target": ["client:in", "client:out"]})");
            worker.start();
        }
    odradek::Run const run = cluster.finish();
    std::vector<std::string> invoices;
    for (auto const& record : cluster.view().log("invoices", 0))
        if (record.transaction == "committed")
            invoices.push_back(record.value.value());
    if (invoices != expected)
        cluster.save("wrong-invoices.json");
    REQUIRE_MESSAGE(invoices == expected, invoices.size(), " invoices after the steps ", steps);
    REQUIRE_MESSAGE(run.held(), run.text());
}

}  // namespace

TEST_CASE("each order gets one invoice")
{
    auto const scenario = odradek::Scenario::from_file("billing.json");
    std::vector<std::string> sequences{""};
    for (std::size_t next = 0; next < sequences.size(); ++next) {
        std::string const steps = sequences[next];
        check_invoices(scenario, steps);
        if (steps.size() < 8)
            sequences.push_back(steps + 'c');
        if (steps.size() < 8 && steps.ends_with('c'))
            sequences.push_back(steps + 'k');
    }
}
