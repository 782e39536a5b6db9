// The failures that a server's missing or outdated local state explains.
#include <string>

#include <doctest/doctest.h>

#include "model/kafka/zk/zookeeper/data_tree.h"
#include "tests/model/causes/replay.h"

namespace odradek::tests::server_state_incidents_test {

using namespace kafka;
using namespace kafka::explain;
using namespace kafka::explain::replay;

TEST_CASE("a coordinator is blamed only if it loads nothing from a failed log directory")
{
    for (TopicPartition const log : {offsets_log, transaction_log})
        check_pattern(
            "coordinator-loads-failed-log",
            {"entries", "other broker", "other log", "repaired", "other coordinator"},
            [&](Replay& run, std::string const& change) {
                run.see(LogDirectoryFailed{change == "other broker" ? b2 : b1,
                                           "/a",
                                           {change == "other log" ? orders : log}});
                if (change == "repaired")
                    run.see(LogRecovered{b1, log});
                run.see(CoordinatorLoaded{b1, log, Epoch{1}, change == "entries" ? 1U : 0U});
                bool const of_group = (log == offsets_log) != (change == "other coordinator");
                return run.causes(of_group ? "committed-offset-monotonic" : "fenced-for-a-reason",
                                  run.pipeline());
            });
}

TEST_CASE_FIXTURE(Replay, "a failed log explains only the groups and transactional IDs in it")
{
    // The Java hashes of "a" and "b" are 97 and 98, so "b" is in partition 0 of 2.
    see(TransactionalProducerReady{0, "a", ProducerId{10}});
    see(TransactionalProducerReady{1, "b", ProducerId{11}});
    for (TopicPartition const log : {offsets_log, transaction_log}) {
        see(TopicCreated{log.topic, names.topic(log.topic), 2});
        see(LogDirectoryFailed{b1, "/a", {log}});
        see(CoordinatorLoaded{b1, log, Epoch{1}, 0});
    }
    CHECK(causes("double-processing", {.group = "a", .client = 1}) == "");
    CHECK(causes("double-processing", {.group = "b", .client = 0}) ==
          "coordinator-loads-failed-log");
    CHECK(causes("fenced-for-a-reason", {.client = 0}, {}) == "");
    CHECK(causes("fenced-for-a-reason", {.client = 1}, {}) == "coordinator-loads-failed-log");
    CHECK(causes("fenced-is-told", {.producer = ProducerId{10}}) == "");
    CHECK(causes("fenced-is-told", {.producer = ProducerId{11}}) == "coordinator-loads-failed-log");
}

TEST_CASE("an empty ZooKeeper leader is blamed only if the ensemble had data")
{
    check_pattern("zookeeper-data-lost", {"first start", "snapshot"},
                  [](Replay& run, std::string const& change) {
                      run.commit_ten();
                      if (change != "first start")
                          run.see(ZnodesCommitted{.zxid = 5});
                      run.see(EnsembleLeaderEstablished{.after = change == "snapshot" ? 5 : 0});
                      return run.causes("lost-write");
                  });
}

void commit_metadata(Replay& run)
{
    for (BrokerId const node : {b1, b2, b3, BrokerId{4}})
        run.see(MetadataHighWatermarkAdvanced{
            .node = {node}, .to = Offset{10}, .voters = {{b1}, {b2}, {b3}}});
}

TEST_CASE("two empty voters of three explain any later violation")
{
    check_pattern("metadata-quorum-data-lost", {"caught up", "observer", "partial log"},
                  [](Replay& run, std::string const& change) {
                      run.commit_ten();
                      commit_metadata(run);
                      run.see(QuorumNodeStarted{{b1}, Epoch{0}});
                      if (change == "caught up")
                          commit_metadata(run);
                      run.see(QuorumNodeStarted{{change == "observer" ? BrokerId{4} : b2},
                                                Epoch{0},
                                                Offset{0},
                                                Offset{change == "partial log" ? 1 : 0}});
                      run.finish();
                      return run.causes("lost-write");
                  });
}

TEST_CASE("one voter's lost records are blamed only for an election before it has caught up")
{
    check_pattern("metadata-quorum-data-lost", {"caught up", "complete log", "no election"},
                  [](Replay& run, std::string const& change) {
                      commit_metadata(run);
                      run.see(QuorumNodeStarted{
                          {b1}, Epoch{1}, Offset{0}, Offset{change == "complete log" ? 10 : 9}});
                      if (change == "caught up")
                          commit_metadata(run);
                      check::Violation const violation{
                          .name = change == "no election" ? "duplicate" : "metadata-committed-kept",
                          .time = run.now};
                      run.finish({violation});
                      return run.causes_of(violation);
                  });
}

TEST_CASE("with ZooKeeper, the log of a deleted topic explains a missing replica of its successor")
{
    check_pattern(
        "stray-replica-blocks-topic", {"KRaft", "log deleted", "other name", "replica exists"},
        [](Replay& run, std::string const& change) {
            static zookeeper::DataTree const znodes;
            TopicPartition const successor{TopicId{5}, 0};
            run.names.add_topic(successor.topic, change == "other name" ? "invoices" : "orders");
            run.commit_ten();
            if (change == "log deleted")
                run.see(ReplicaDeleted{b1, orders});
            run.end.partitions = {{successor, b2, Epoch{0}, {b1, b2}}};
            run.end.replicas = {{successor, change == "replica exists" ? b1 : b2}};
            run.end.znodes = change == "KRaft" ? nullptr : &znodes;
            run.finish();
            return run.causes("replicas-identical-after-settle", {}, successor);
        });
}

}  // namespace odradek::tests::server_state_incidents_test
