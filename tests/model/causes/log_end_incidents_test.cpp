// The causes that only the final state of a partition shows.
#include <cstdint>
#include <string>
#include <tuple>

#include <doctest/doctest.h>

#include "model/kafka/zk/zookeeper/data_tree.h"
#include "tests/model/causes/replay.h"

namespace odradek::tests::log_end_incidents_test {

using namespace kafka;
using namespace kafka::explain;
using namespace kafka::explain::replay;

// The run ends with this leader, and with broker 1 running.
void end_with(Replay& run, BrokerId leader, int log_end_of_b1)
{
    run.end.partitions = {{run.state.partition, leader, Epoch{1}, run.state.replicas}};
    run.end.nodes = {{"broker-1", b1, true}};
    run.end.replicas = {{.partition = run.state.partition,
                         .broker = b1,
                         .running = true,
                         .log_end = Offset{log_end_of_b1}}};
}

TEST_CASE("an empty disk explains an offline partition that has no other candidate")
{
    check_pattern("last-leader-disk-replaced", {"ELR", "ISR", "stopped", "log found", "online"},
                  [](Replay& run, std::string const& change) {
                      run.elect(b1, 0, {b1});
                      run.see(BrokerRegistered{b1});
                      if (change == "log found")
                          run.restart(b1, 0);
                      end_with(run, change == "online" ? b1 : no_broker, 0);
                      run.end.replicas[0].running = change != "stopped";
                      run.end.partitions[0].isr = {change == "ISR" ? b2 : b1};
                      if (change == "ELR")
                          run.end.partitions[0].elr = {b2};
                      run.finish();
                      return run.causes("led-when-possible");
                  });
}

TEST_CASE("an offline internal partition explains only the failures of its own coordinator")
{
    for (TopicPartition const offline : {refunds, offsets_log, transaction_log}) {
        Replay run;
        run.state.partition = offline;
        run.commit_ten();
        run.see(BrokerRegistered{b1});
        end_with(run, no_broker, 0);
        run.finish();
        std::string const cause = "last-leader-disk-replaced";
        CHECK(run.causes("group-owns-all", billing) == (offline == offsets_log ? cause : ""));
        CHECK(run.causes("hanging-transaction", run.pipeline()) ==
              (offline == transaction_log ? cause : ""));
    }
}

TEST_CASE("a lost disk explains the final read from a leader that never learned of its election")
{
    check_pattern("data-lost-on-disk", {"only uncommitted lost", "no restart", "other leader"},
                  [](Replay& run, std::string const& change) {
                      int const log_end = change == "only uncommitted lost" ? 10 : 9;
                      run.commit_ten();
                      run.append({b1}, records(10, 11));
                      if (change != "no restart")
                          run.restart(b1, log_end);
                      end_with(run, change == "other leader" ? b2 : b1, log_end);
                      run.finish();
                      return run.causes("lost-write");
                  });
}

TEST_CASE("a last leader that runs without its records explains an offline partition")
{
    check_pattern("data-lost-on-disk", {"complete log", "stopped"},
                  [](Replay& run, std::string const& change) {
                      run.commit_ten();
                      end_with(run, no_broker, change == "complete log" ? 10 : 9);
                      run.end.nodes[0].running = change != "stopped";
                      run.finish();
                      return run.causes("led-when-possible");
                  });
}

TEST_CASE("an unavailable broker explains a loss only in its offline partitions")
{
    for (bool const removed : {true, false})
        check_pattern(removed ? "broker-removed-with-replicas" : "probe-restart-loop",
                      {"online", "no replica"}, [&](Replay& run, std::string const& change) {
                          end_with(run, change == "online" ? b1 : no_broker, 10);
                          run.end.nodes.push_back(
                              {.broker = change == "no replica" ? BrokerId{4} : b2,
                               .is_absent = removed,
                               .is_in_probe_loop = !removed});
                          run.finish();
                          CHECK(run.causes("replicas-identical-after-settle").empty() ==
                                (change == "no replica"));
                          return run.causes("lost-write");
                      });
}

TEST_CASE("with ZooKeeper, a leader that was reassigned away explains an offline partition")
{
    check_pattern("leader-moved-away", {"KRaft", "still a replica", "still in the ISR"},
                  [](Replay& run, std::string const& change) {
                      static zookeeper::DataTree const znodes;
                      run.commit_ten();
                      run.state.replicas = {b2, change == "still a replica" ? b1 : b3};
                      end_with(run, no_broker, 10);
                      run.end.partitions[0].isr = {change == "still in the ISR" ? b1 : b2};
                      run.end.znodes = change == "KRaft" ? nullptr : &znodes;
                      run.finish();
                      return run.causes("led-when-possible");
                  });
}

TEST_CASE("acks=0 explains records that no leader appended")
{
    check_pattern("acks-0", {"all appended", "acks=1"}, [](Replay& run, std::string const& change) {
        run.commit_ten();
        run.see(RecordsAcknowledged{
            0, orders, sim::share<RecordBatch>(records(0, change == "all appended" ? 10 : 11)),
            no_offset, static_cast<std::int16_t>(change == "acks=1" ? 1 : 0)});
        end_with(run, b1, 10);
        run.finish();
        return run.causes("lost-write", {.client = 0});
    });
}

TEST_CASE("with ZooKeeper, the most specific min.insync.replicas decides the cause")
{
    for (auto const& [in_file, for_brokers, for_topic, cause] : {
             std::tuple{"", "", "", "min-insync-replicas-1"},
             {"2", "", "", "data-lost-on-disk"},
             {"2", "1", "", "min-insync-replicas-1"},
             {"1", "1", "2", "data-lost-on-disk"},
         }) {
        Replay run;
        run.scenario.cluster.zookeeper.emplace();
        run.scenario.cluster.config["min.insync.replicas"] = in_file;
        run.see(ConfigChanged{"topic orders", "min.insync.replicas", for_topic});
        run.see(ConfigChanged{"broker ", "min.insync.replicas", for_brokers});
        run.commit_ten({b1});
        run.restart(b1, 9);
        CHECK(run.causes("isr-has-committed") == std::string{cause});
    }
}

}  // namespace odradek::tests::log_end_incidents_test
