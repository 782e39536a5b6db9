#include "tools/cli/host/user_error.h"
#include "tools/cli/real/logs/log_folders.h"
#include "tools/cli/real/verdict/journal.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "model/base/text/datetime.h"
#include "model/cluster/process.h"
#include "model/scenario/reader.h"
#include "sim/storage/posix_backend.h"
#include "tests/support/heard_clients.h"
#include "tests/support/temporary_directory.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/real/verdict/checked_invariants.h"
#include "tools/cli/real/verdict/evaluation.h"

namespace odradek::tests::journal_test {

using namespace odradek::cli;
using Facts = std::vector<nlohmann::json>;

namespace {

std::shared_ptr<kafka::Scenario const> scenario_in(std::string const& text)
{
    kafka::ReadResult const read = kafka::read_scenario(text, "a test");
    REQUIRE_MESSAGE(!read.has_errors(), kafka::render(read.diagnostics));
    return std::make_shared<kafka::Scenario const>(read.variants.front());
}

// A simulated cluster, of which nothing is used but what its clients say and what it leaves on the
// disk: as of a real one.
struct Told {
    explicit Told(std::shared_ptr<kafka::Scenario const> of)
        : scenario(std::move(of)),
          storage(std::make_unique<sim::PosixStorage>(
              sim::DataDirectory::create(folder / "data", {{"backend", "posix"}}),
              sim::PosixStorage::Options{false, 256, 0})),
          cluster(scenario, 1, storage.get())
    {
        for (sim::NodeId const node : cluster.brokers())
            brokers.push_back(folder_of(node));
        for (sim::NodeId const node : cluster.controllers())
            controllers.push_back(folder_of(node));
    }

    // `while_running`: is called now and then, with what clients have said since.
    void run(std::function<void(Facts const&)> const& while_running)
    {
        test::HeardClients clients(cluster.names());
        sim::Instant looked;
        Facts since;
        while (cluster.step()) {
            for (nlohmann::json& fact : clients.heard(cluster))
                since.push_back(std::move(fact));
            if (cluster.now() - looked < sim::Duration{200'000'000})
                continue;
            looked = cluster.now();
            while_running(since);
            since.clear();
        }
        simulated = cluster.run();
        cluster.unmount_disks();
        storage->finish(cluster.now());
        while_running(since);
    }

    MetadataTail tail() const
    {
        MetadataTail tail({controllers.front().path});
        tail.begin_at(kafka::run_begins.ms());
        return tail;
    }
    static void read_new(Journal& journal, MetadataTail& tail, sim::Instant now)
    {
        for (MetadataChange const& change : tail.read_new())
            journal.add(change);
        journal.metadata_until(now);
        journal.look(now);
    }
    Evaluation judged(Journal& journal, EndOfRun end = {}) const
    {
        std::vector<ServerFolder> servers = brokers;
        servers.insert(servers.end(), controllers.begin(), controllers.end());
        ClusterOnDisk disks(servers);
        end.at = cluster.now();
        end.settled_for = scenario->run.settle;
        for (ServerFolder const& server : servers)
            end.running.push_back(server.name);
        return evaluate_run(journal, disks, end);
    }
    ServerFolder folder_of(sim::NodeId node)
    {
        std::string const name = cluster.engine().name_of_node(node);
        return {name, folder / ("data/" + name)};
    }

    test::TemporaryDirectory folder;
    std::shared_ptr<kafka::Scenario const> scenario;
    std::unique_ptr<sim::Storage> storage;
    kafka::Cluster cluster;
    std::vector<ServerFolder> brokers;
    std::vector<ServerFolder> controllers;
    kafka::RunResult simulated;
};

std::string verdict(kafka::RunResult const& result)
{
    std::string text;
    for (kafka::check::Violation const& violation : result.violations)
        text += fmt::format("{} {} {}s\n", violation.name, violation.count, violation.unit);
    return text;
}

bool speaks_of(kafka::RunResult const& result, std::string const& law)
{
    return std::any_of(result.violations.begin(), result.violations.end(),
                       [&](auto const& violation) { return violation.name == law; });
}

}  // namespace

TEST_CASE("a metadata log that starts over is refused instead of being misread")
{
    Told told(scenario_in(read_file("scenarios/first-failure.json")));
    told.run([](Facts const&) {});
    MetadataTail tail = told.tail();
    REQUIRE_FALSE(tail.read_new().empty());
    std::string const segment =
        *find_partition_folder(told.controllers.front().path, metadata_log_folder) +
        "/00000000000000000000.log";
    std::string const bytes = read_file(segment);
    write_file(segment, "");
    CHECK(tail.read_new().empty());
    write_file(segment, bytes.substr(0, bytes.size() / 2));
    CHECK_THROWS_AS(tail.read_new(), UserError);
}

TEST_CASE("what clients say and disks hold is enough for the verdict of a simulated run")
{
    for (char const* file :
         {"scenarios/first-failure.json", "scenarios/replication/leader-crash.json"}) {
        INFO(file);
        Told told(scenario_in(read_file(file)));
        Journal journal(told.scenario, told.brokers);
        MetadataTail tail = told.tail();
        told.run([&](Facts const& facts) {
            told.read_new(journal, tail, told.cluster.now());
            for (nlohmann::json const& fact : facts)
                journal.add(fact);
        });
        kafka::RunResult const real = told.judged(journal).record.result;
        CHECK(verdict(real) == verdict(told.simulated));
        CHECK(real.verdict == told.simulated.verdict);
        CHECK(real.elections == told.simulated.elections);
        CHECK(real.unclean_elections == told.simulated.unclean_elections);
        CHECK(real.isr_shrinks == told.simulated.isr_shrinks);
        CHECK(real.isr_expansions == told.simulated.isr_expansions);
        CHECK(real.truncations == told.simulated.truncations);
        for (std::size_t i = 0; i < real.clients.size(); ++i)
            CHECK(real.clients[i].records_acknowledged ==
                  told.simulated.clients[i].records_acknowledged);
    }
}

namespace {

constexpr char const* quiet_day = R"({
  "version": 1, "name": "quiet-day",
  "run": { "kafka": "4.4", "seed": 1, "duration": "20s", "settle": "30s" },
  "cluster": { "controllers": { "mode": "kraft", "count": 1 }, "brokers": { "count": 3 },
               "config": { "offsets.topic.num.partitions": 1, "min.insync.replicas": 2,
                           "transaction.state.log.num.partitions": 1 } },
  "topics": { "orders": { "partitions": 2, "replicationFactor": 3 } },
  "workloads": {
    "shop": { "type": "producer", "topic": "orders", "rate": "20/s", "start": "5s", "stop": "18s",
              "config": { "acks": "all" } },
    "bank": { "type": "producer", "topic": "orders", "rate": "20/s", "start": "5s", "stop": "18s",
              "config": { "transactional.id": "bank" }, "transactions": { "records": 5 } },
    "audit": { "type": "reader", "topics": ["orders"], "start": "5s",
               "config": { "auto.offset.reset": "earliest", "isolation.level": "read_committed" } },
    "billing": { "type": "consumer-group", "group": "billing", "members": 2, "topics": ["orders"],
                 "start": "5s", "config": { "auto.offset.reset": "earliest" } }
  },
  "timeline": [ { "at": "12s", "do": "crash", "target": "leader:orders-0", "for": "3s" } ]
})";

// Those of one kind, of a client, in order.
std::vector<std::size_t> all_of(Facts const& facts, std::string const& kind,
                                std::string const& client)
{
    std::vector<std::size_t> places;
    for (std::size_t i = 0; i < facts.size(); ++i)
        if (facts[i]["is"] == kind && std::string(facts[i]["client"]).starts_with(client))
            places.push_back(i);
    REQUIRE(places.size() > 2);
    return places;
}

struct Break {
    std::string law;
    std::function<void(Facts& facts)> in_facts;
    std::function<void(Told const& told)> on_disk{};
    std::vector<kafka::Observation> in_metadata{};
};

nlohmann::json copy_of(Facts const& facts, std::size_t place, nlohmann::json const& changes)
{
    nlohmann::json copy = facts[place];
    copy.update(changes);
    return copy;
}

// The largest log of a partition in a broker's folder.
std::string log_in(ServerFolder const& broker, std::string const& partition)
{
    return broker.path + "/" + partition + "/00000000000000000000.log";
}

std::vector<Break> breaks()
{
    using kafka::BrokerId;
    kafka::PartitionChanged led{{kafka::TopicId{1}, 0},
                                BrokerId{1},
                                kafka::Epoch{90},
                                kafka::PartitionEpoch{90},
                                {BrokerId{1}, BrokerId{2}, BrokerId{3}},
                                {BrokerId{2}, BrokerId{3}},
                                true};
    kafka::PartitionChanged joined = led;
    joined.isr = {BrokerId{1}, BrokerId{2}, BrokerId{3}};
    return {
        {"lost-write",
         [](Facts& facts) {
             std::size_t const one = all_of(facts, "RecordsAcknowledged", "shop")[1];
             facts.push_back(copy_of(facts, one, {{"is", "RecordsSent"}, {"record", 9000}}));
             facts.push_back(copy_of(facts, one, {{"record", 9000}}));
         }},
        {"unseen",
         [](Facts& facts) {
             std::size_t const one = all_of(facts, "RecordsAcknowledged", "shop")[1];
             facts.push_back(copy_of(facts, one, {{"is", "RecordsSent"}, {"record", 9000}}));
             facts.push_back(copy_of(facts, one, {{"record", 9000}, {"offset", 90000}}));
         }},
        {"inconsistent-offsets",
         [](Facts& facts) {
             auto const told = all_of(facts, "RecordsAcknowledged", "shop");
             facts[told[0]]["offset"] = facts[told[0]]["offset"].get<int>() + 1;
         }},
        {"duplicate",
         [](Facts& facts) {
             auto const told = all_of(facts, "RecordsAcknowledged", "shop");
             facts[told[0]]["offset"] = 90000;
         }},
        {"phantom-read",
         [](Facts& facts) {
             auto const sent = all_of(facts, "RecordsSent", "shop");
             facts.erase(facts.begin() + static_cast<std::ptrdiff_t>(sent[1]));
         }},
        {"poll-skip",
         [](Facts& facts) {
             auto const given = all_of(facts, "RecordsConsumed", "audit");
             facts.erase(facts.begin() + static_cast<std::ptrdiff_t>(given[given.size() / 2]));
         }},
        {"nonmonotonic-poll",
         [](Facts& facts) {
             auto const given = all_of(facts, "RecordsConsumed", "audit");
             facts.push_back(copy_of(facts, given[0], {{"at", facts[given.back()]["at"]}}));
         }},
        {"G1a",
         [](Facts& facts) {
             facts[all_of(facts, "TransactionEnding", "bank")[1]]["commit"] = false;
             facts[all_of(facts, "TransactionEnded", "bank")[1]]["outcome"] = "aborted";
         }},
        {"txn-atomic",
         [](Facts& facts) {
             std::size_t const one = all_of(facts, "RecordsAcknowledged", "bank")[1];
             facts.push_back(copy_of(facts, one, {{"is", "RecordsSent"}, {"record", 9000}}));
             facts.push_back(copy_of(facts, one, {{"record", 9000}, {"offset", 90000}}));
         }},
        {"group-single-owner",
         [](Facts& facts) {
             for (std::size_t i = facts.size(); i-- > 0;)
                 if (facts[i]["is"] == "PartitionsAssigned" && !facts[i]["owned"].empty()) {
                     bool const first = facts[i]["client"] == "billing[0]";
                     facts.push_back(copy_of(
                         facts, i,
                         {{"client", first ? "billing[1]" : "billing[0]"}, {"member", "another"}}));
                     return;
                 }
         }},
        {"lost-processing",
         [](Facts& facts) {
             int left = 3;
             std::erase_if(facts, [&](auto const& fact) {
                 return fact["is"] == "RecordsProcessed" && left-- > 0;
             });
         }},
        {"early-commit",
         [](Facts& facts) {
             std::erase_if(facts,
                           [](auto const& fact) { return fact["is"] == "RecordsProcessed"; });
         }},
        {"replicas-identical-after-settle",
         {},
         [](Told const& told) {
             std::string const log = log_in(told.brokers.front(), "orders-1");
             std::filesystem::resize_file(log, std::filesystem::file_size(log) / 2);
         }},
        {"leader-has-committed",
         {},
         [](Told const& told) {
             for (ServerFolder const& broker : told.brokers)
                 write_file(broker.path + "/orders-0/leader-epoch-checkpoint", "0\n2\n0 0\n1 1\n");
         }},
        {"isr-contains-leader", {}, {}, {led}},
        {"elected-leader-alive", {}, {}, {kafka::BrokerFenced{BrokerId{1}}, joined}},
    };
}

}  // namespace

TEST_CASE("each judge of real runs speaks when its fact is broken, and is silent otherwise")
{
    Told told(scenario_in(quiet_day));
    Facts facts;
    told.run([&](Facts const& since) { facts.insert(facts.end(), since.begin(), since.end()); });
    auto const judge_all = [&](Facts const& said, std::vector<kafka::Observation> const& besides) {
        Journal journal(told.scenario, told.brokers);
        MetadataTail tail = told.tail();
        told.read_new(journal, tail, told.cluster.now());
        if (!besides.empty())
            journal.add(MetadataChange{told.cluster.now(), besides, {}});
        for (nlohmann::json const& fact : said)
            journal.add(fact);
        return told.judged(journal).record.result;
    };
    kafka::RunResult const whole = judge_all(facts, {});
    CHECK(verdict(whole) == "");
    for (Break const& broken : breaks()) {
        INFO(broken.law);
        REQUIRE(is_checked_in_real_runs(broken.law));
        Facts said = facts;
        std::string const data = told.folder / "data";
        std::string const kept = told.folder / "kept";
        if (broken.in_facts)
            broken.in_facts(said);
        if (broken.on_disk) {
            std::filesystem::copy(data, kept, std::filesystem::copy_options::recursive);
            broken.on_disk(told);
        }
        CHECK(speaks_of(judge_all(said, broken.in_metadata), broken.law));
        if (broken.on_disk) {
            std::filesystem::remove_all(data);
            std::filesystem::rename(kept, data);
        }
    }
}

namespace {

// The group is deleted while its only member is disconnected. A classic member then rejoins and
// starts from the beginning; a KIP-848 member fails. The broker flushes every record, because the
// journal cannot read the simulated page cache.
kafka::RunResult evaluate_deleted_group(char const* protocol, EndOfRun const& end)
{
    auto scenario = nlohmann::json::parse(R"({
      "version": 1, "name": "deleted-group",
      "run": { "kafka": "4.4", "duration": "80s", "settle": "20s" },
      "cluster": { "brokers": { "count": 1 }, "config": { "log.flush.interval.messages": 1,
        "offsets.topic.num.partitions": 1, "offsets.topic.replication.factor": 1 } },
      "topics": { "orders": { "partitions": 1, "replicationFactor": 1 } },
      "workloads": {
        "shop": { "type": "producer", "topic": "orders", "rate": "1/s" },
        "billing": { "type": "consumer-group", "group": "billing", "topics": ["orders"],
          "commit": "sync", "config": { "auto.offset.reset": "earliest", "max.poll.records": 1 } }
      },
      "timeline": [
        { "at": "15s", "do": "isolate", "target": "client:billing[0]", "for": "55s" },
        { "at": "65s", "do": "delete-group", "with": { "group": "billing" } }],
      "expect": { "final": ["lag-zero"] } })");
    scenario["workloads"]["billing"]["config"]["group.protocol"] = protocol;
    Told told(scenario_in(scenario.dump()));
    Journal journal(told.scenario, told.brokers);
    MetadataTail tail = told.tail();
    told.run([&](Facts const& facts) {
        Told::read_new(journal, tail, told.cluster.now());
        for (nlohmann::json const& fact : facts)
            if (fact["is"] != "ClientError")  // Only simulated clients report these.
                journal.add(fact);
    });
    return told.judged(journal, end).record.result;
}

}  // namespace

TEST_CASE("a deleted group may commit lower offsets")
{
    kafka::RunResult const result = evaluate_deleted_group("classic", {});
    CHECK_FALSE(speaks_of(result, "committed-offset-monotonic"));
    CHECK(result.expectations.at(0).held);
}

TEST_CASE("lag-zero fails if a group's last member has failed, but not if it was stopped")
{
    EndOfRun end;
    CHECK(evaluate_deleted_group("consumer", end).expectations.at(0).held);
    end.failed_clients = {"billing[0]"};
    auto const lag = evaluate_deleted_group("consumer", end).expectations.at(0);
    INFO(lag.detail);
    CHECK_FALSE(lag.held);
    CHECK(lag.detail.ends_with("orders-0 has 0 owners in group billing"));
}

}  // namespace odradek::tests::journal_test
