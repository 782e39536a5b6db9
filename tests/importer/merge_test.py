"""The merge of several inputs into one cluster: precedence, topology, topics and options."""

import unittest

from harness import ImportTest

MIN_ISR = "min.insync.replicas"
UNCLEAN = "unclean.leader.election.enable"
COMBINED = "broker,controller"


def node(node_id, *lines, roles="broker", voters=(100, 101, 102)):
    quorum = ",".join(f"{voter}@host{voter}:9093" for voter in voters)
    return "\n".join([f"node.id={node_id}", f"process.roles={roles}",
                      f"controller.quorum.voters={quorum}", *lines, ""])


def topic(name, *partitions, config="", count=None):
    """The output of kafka-topics. Each partition is a list of replicas, such as "1,2"."""
    text = (f"Topic: {name}\tPartitionCount: {count or len(partitions)}\t"
            f"ReplicationFactor: {partitions[0].count(',') + 1}\tConfigs: {config}\n")
    for index, ids in enumerate(partitions):
        text += (f"\tTopic: {name}\tPartition: {index}\tLeader: {ids.split(',')[0]}\t"
                 f"Replicas: {ids}\tIsr: {ids}\n")
    return text


def dynamic(broker, *settings):
    """The output of kafka-configs for one broker, or for all if `broker` is None."""
    head, source = f"Dynamic configs for broker {broker} are:", "DYNAMIC_BROKER_CONFIG"
    if broker is None:
        head = "Default configs for brokers in the cluster are:"
        source = "DYNAMIC_DEFAULT_BROKER_CONFIG"
    return head + "\n" + "".join(
        f"  {setting} sensitive=false synonyms={{{source}:{setting}}}\n" for setting in settings)


def effective(result, server):
    cluster = result.scenario["cluster"]
    return {**cluster.get("config", {}), **cluster.get("nodeConfig", {}).get(server, {})}


class Settings(ImportTest):
    def test_milliseconds_override_hours_only_where_they_are_set(self):
        result = self.imported({"a.properties": node(1, "log.retention.hours=24"),
                                "b.txt": dynamic(2, "log.retention.ms=5000")}, "--brokers", "3")
        self.assertEqual(effective(result, "broker:2"), {"log.retention.ms": "5000"})
        self.assertEqual(effective(result, "broker:3"), {"log.retention.hours": "24"})

    def test_the_later_line_wins_but_files_must_agree(self):
        twice = node(1, "num.partitions=2", "num.partitions=3")
        result = self.imported({"a.properties": twice})
        self.assertEqual(result.statuses("num.partitions"), ["ignored", "used"])
        self.assert_refused({"a.properties": twice, "b.properties": node(1, "num.partitions=2")},
                            "a.properties:5", "b.properties:4")

    def test_a_described_controller_keeps_its_own_defaults(self):
        files = {"b.properties": node(1, f"{UNCLEAN}=true", f"{MIN_ISR}=2"),
                 "c.properties": node(100, "log.retention.hours=1", roles="controller")}
        result = self.imported(files)
        self.assertEqual(effective(result, "controller:2"), {UNCLEAN: "false", MIN_ISR: "1"})
        self.assertEqual(result.statuses("log.retention.hours"), ["ignored"])
        self.assertEqual(result.statuses(UNCLEAN) + result.statuses(MIN_ISR), ["difference"] * 2)
        without_elr = self.imported(files, "--kafka", "4.0")
        self.assertEqual(without_elr.statuses(MIN_ISR), ["used"])
        overridden = self.imported({**files, "d.txt": dynamic(None, f"{MIN_ISR}=3")})
        self.assertEqual(effective(overridden, "controller:0")[MIN_ISR], "3")

    def test_invalid_values_are_refused_at_their_line(self):
        for line in ("num.partitions=many", f"{MIN_ISR}=0", "num.partitions=3 # three",
                     "replica.lag.time.max.ms=100", "log.retention.hours=0", "broker.id=2",
                     "process.roles=both", "controller.quorum.voters=host:9093",
                     "num.partitions=2000000000", "default.replication.factor=-1"):
            with self.subTest(line):
                self.assert_refused({"a.properties": node(1, line)}, "a.properties:4")
        self.assert_refused({"t.txt": topic("a.b", "1") + topic("a_b", "1")}, "t.txt:3", "collide")

    def test_unsimulated_settings_are_named_without_their_values(self):
        files = {"a.properties": node(
            1, "transaction.two.phase.commit.enable=true", "confluent.tier.enable=true",
            "confluent.license=hunter2", "authorizer.class.name=hunter2", "num.io.threads=16",
            "retention.ms=1000")}
        result = self.imported(files, "--var", "PASSWORD=hunter2")
        self.assertEqual([entry["status"] for entry in result.report["settings"][4:]],
                         ["difference"] * 2 + ["ignored", "difference"] + ["ignored"] * 2)
        self.assertNotIn("hunter2", repr(result))
        self.assertIn("confluent.tier.enable", result.stderr)
        self.assertEqual(effective(self.imported(files, "--machine"), "broker:1"),
                         {"num.io.threads": "16"})

    def test_a_removed_key_hints_at_the_version(self):
        result = self.imported({"a.properties": node(1, "log.message.downconversion.enable=true")})
        self.assertEqual(result.scenario["run"]["kafka"], "3.9")
        self.assertIn("/run/kafka", result.assumed)

    def test_features_give_the_version_and_their_levels(self):
        result = self.imported({"f.txt": "".join(
            f"Feature: {name}\tSupportedMinVersion: 0\tSupportedMaxVersion: {highest}\t"
            f"FinalizedVersionLevel: {level}\tEpoch: 7\n" for name, highest, level in (
                ("metadata.version", "4.1-IV1", "4.1-IV1"), ("transaction.version", 2, 0),
                ("share.version", 1, 1)))})
        self.assertEqual(result.scenario["run"]["kafka"], "4.1")
        self.assertEqual(result.scenario["cluster"]["features"],
                         {"metadata.version": "4.1-IV1", "transaction.version": 0,
                          "share.version": 1})

    def test_quotas_of_one_entity_are_merged(self):
        head = "Quota configs for user-principal 'ann' are "
        result = self.imported({"a.txt": head + "producer_byte_rate=1.048576E7\n",
                                "b.txt": head + "consumer_byte_rate=2048.0\n"})
        self.assertEqual(result.scenario["quotas"], [{"user": "ann", "config": {
            "consumer_byte_rate": "2048", "producer_byte_rate": "10485760"}}])


class Topology(ImportTest):
    def test_one_file_is_the_model_for_other_brokers_except_for_its_rack(self):
        result = self.imported({"a.properties": node(2, "broker.rack=east", "log.dir=/a,/b")})
        self.assertEqual(result.scenario["cluster"]["brokers"],
                         {"count": 3, "racks": ["", "east", ""]})
        self.assertEqual(effective(result, "broker:3"), {"log.dirs": "/a,/b"})
        self.assertIn("racks of some servers are unknown", result.differences)

    def test_a_controller_is_not_a_broker(self):
        files = {f"{n}.properties": node(n, f"broker.rack=r{n}") for n in (1, 2)}
        result = self.imported({**files, "c.properties": node(100, roles="controller")})
        self.assertEqual(result.scenario["cluster"]["brokers"], {"count": 2, "racks": ["r1", "r2"]})

    def test_a_single_node_stays_single_and_runs(self):
        result = self.imported({"a.properties": node(
            7, "offsets.topic.replication.factor=1", roles=COMBINED, voters=[7])})
        self.assertEqual(result.scenario["cluster"]["brokers"], {"count": 1, "firstId": 7})
        self.assertEqual(result.differences, "")
        self.assert_passes(result)

    def test_a_cluster_that_is_too_small_for_groups_is_not_repaired(self):
        result = self.imported({"a.properties": node(1, roles=COMBINED, voters=[1])})
        self.assertEqual(effective(result, "broker:1"), {})
        self.assertIn("consumer groups cannot work", result.differences)
        self.assert_only_doubts_prevent_a_pass(result)

    def test_combined_controllers_become_the_first_brokers(self):
        result = self.imported({"a.properties": node(1, voters=[2, 3, 4]),
                                "t.txt": topic("a", "1,2", "3,4")})
        self.assertEqual(result.scenario["cluster"]["controllers"],
                         {"mode": "kraft", "count": 3, "combined": True})
        self.assertEqual(result.scenario["topics"]["a"]["assignment"], {"0": [4, 1], "1": [2, 3]})

    def test_a_mixed_quorum_is_a_difference(self):
        result = self.imported({
            f"{n}.properties": node(n, roles=roles, voters=[1, 2, 3])
            for n, roles in ((1, COMBINED), (2, COMBINED), (3, "controller"))})
        self.assertEqual(result.scenario["cluster"]["brokers"]["count"], 2)
        self.assertIn("mixes combined and dedicated", result.differences)

    def test_a_migrating_cluster_stays_with_its_zookeeper_ensemble(self):
        shared = "zookeeper.connect=a,b,c,d,e/kafka\nzookeeper.metadata.migration.enable=true\n"
        result = self.imported({"b.properties": "broker.id=0\nbroker.rack=a\n" + shared,
                                "c.properties": node(100, shared, roles="controller"),
                                "t.txt": topic("a", "0,1,2")})
        self.assertEqual(result.scenario["cluster"]["zookeeper"],
                         {"count": 5, "racks": ["a", "", "", "a", ""]})
        self.assertIn("migration to KRaft is not imported", result.differences)
        self.assert_only_doubts_prevent_a_pass(result)

    def test_a_long_session_timeout_leaves_time_for_every_step(self):
        self.assert_passes(self.imported({"a.properties": node(
            1, "broker.session.timeout.ms=45000", "controlled.shutdown.enable=false")}))

    def test_ids_are_renumbered_in_assignments_and_throttles(self):
        key = "leader.replication.throttled.replicas"
        for real, simulated in (((10, 30), [10, 11]), ((3000, 3001), [1, 2]),
                                ((2000000, 2147483647), [1, 2])):
            result = self.imported(
                {"t.txt": topic("a", f"{real[0]},{real[1]}", config=f"{key}=0:{real[1]}")})
            self.assertEqual(result.scenario["topics"]["a"],
                             {"assignment": {"0": simulated}, "config": {key: f"0:{simulated[1]}"}})


class Topics(ImportTest):
    def test_the_placeholder_has_the_described_defaults_or_kafkas(self):
        for text, partitions, factor in (
            (node(1), 1, 1),
            (node(1, "num.partitions=12", "default.replication.factor=2"), 12, 2),
            (node(100, "default.replication.factor=2", roles="controller"), 1, 2),
        ):
            result = self.imported({"a.properties": text})
            self.assertEqual(result.scenario["topics"],
                             {"orders": {"partitions": partitions, "replicationFactor": factor}})
            self.assertIn("/topics/orders", result.assumed)

    def test_an_existing_internal_topic_overrides_the_broker_settings(self):
        result = self.imported({
            "a.properties": node(1, "offsets.topic.replication.factor=3"),
            "t.txt": topic("__consumer_offsets", "1", "2", config=f"{UNCLEAN}=true")
            + topic("__heartbeat", "1,2,3")})
        self.assertEqual(list(result.scenario["topics"]), ["__heartbeat"])
        self.assertEqual(effective(result, "broker:3"), {"offsets.topic.num.partitions": "2",
                                                         "offsets.topic.replication.factor": "1"})
        self.assertEqual(result.statuses(UNCLEAN), ["difference"])

    def test_a_value_inherited_from_one_broker_does_not_become_an_override(self):
        result = self.imported({"b.txt": dynamic(1, "message.max.bytes=2000000"),
                                "t.txt": topic("a", "1,2", config="max.message.bytes=2000000")
                                + topic("b", "1,2", config="max.message.bytes=5000")})
        self.assertEqual([t.get("config") for t in result.scenario["topics"].values()],
                         [None, {"max.message.bytes": "5000"}])

    def test_partitions_that_are_not_steady_are_differences(self):
        steady = topic("a", "1,2,3")
        for text, assignment, difference in (
            (steady.replace("Isr: 1,2,3", "Isr: 1,2"), [[1, 2, 3]], "a-0: broker 3 is out of sync"),
            (steady.replace("Leader: 1", "Leader: 2"), [[1, 2, 3]], "not the preferred replica"),
            (steady.replace("Leader: 1", "Leader: none"), [[1, 2, 3]], "offline"),
            (steady[:-1] + "\tAdding Replicas: 1\tRemoving Replicas: 3\n", [[1, 2]], "in progress"),
            (topic("a", "3,2,1", "2,1"), [[3, 2], [2, 1]], "different numbers of replicas"),
            (topic("a", "3,2,1", count=2), [[3, 2, 1], [2, 3, 1]], "does not list all partitions"),
        ):
            with self.subTest(difference):
                result = self.imported({"t.txt": text})
                imported = result.scenario["topics"]["a"]["assignment"]
                self.assertEqual(list(imported.values()), assignment)
                self.assertIn(difference, result.differences)
        self.assertEqual(self.imported({"a.txt": steady * 2, "b.txt": steady}).differences, "")
        self.assert_refused({"a.txt": steady, "b.txt": topic("a", "3,2,1")}, "a.txt:2", "b.txt:2")

    def test_a_summary_without_partitions_gets_enough_brokers(self):
        result = self.imported({"t.txt": topic("a", "1,2,3,4").splitlines()[0]})
        self.assertEqual(result.scenario["cluster"]["brokers"]["count"], 4)

    def test_a_minimum_that_the_description_lacks_is_a_difference(self):
        result = self.imported({"a.properties": node(1, f"{MIN_ISR}=2"), "t.txt":
                                topic("a", "1,2,3") + topic("b", "1,2,3", config=f"{MIN_ISR}=2")})
        self.assertRegex(result.differences, "^a: .*the real value may be 1.*$")


class Options(ImportTest):
    def test_topology_options_override_files_and_say_so(self):
        result = self.imported({"a.properties": node(1, "broker.rack=east")},
                               "--racks", "x,y", "--controllers", "5")
        self.assertEqual(result.scenario["cluster"]["brokers"]["racks"], ["x", "y"])
        for option in ("--racks", "--controllers"):
            self.assertIn(f"overridden by {option}", result.differences)

    def test_replication_options_do_not_change_imported_topics(self):
        files = {"t.txt": topic("a", "1,2", config=f"{MIN_ISR}=1") + topic("b", "3")}
        for option, value in (("--rf", "3"), ("--rf", "9"), ("--min-isr", "2")):
            result = self.imported(files, option, value)
            self.assertEqual(result.scenario, self.imported(files).scenario)
            self.assertIn(f"{option} was not applied to imported topics (a, b)", result.stderr)
        self.assertNotIn("not applied", self.imported(files, "--min-isr", "1").stderr)
        result = self.imported({"a.properties": node(1, f"{MIN_ISR}=1")}, "--rf=3", "--min-isr=2")
        self.assertEqual(result.scenario["topics"]["orders"],
                         {"partitions": 1, "replicationFactor": 3, "config": {MIN_ISR: "2"}})

    def test_assumptions_yield_to_options(self):
        files = {"a.properties": node(1, roles=COMBINED, voters=[1])}
        for option, factor in (("--rf=2", 2), ("--min-isr=2", 3), ("--racks=3", 1)):
            scenario = self.imported(files, option).scenario
            self.assertEqual(scenario["cluster"]["brokers"]["count"], 3)
            self.assertEqual(scenario["topics"]["orders"]["replicationFactor"], factor)

    def test_brokers_cannot_drop_a_described_server(self):
        files = {f"{n}.properties": node(n) for n in (1, 2, 3)}
        self.assertEqual(self.run_import(files, "--brokers", "2").exit_code, 64)
        result = self.imported({"a.properties": node(100, roles=COMBINED)}, "--brokers", "2")
        self.assertEqual(result.scenario["cluster"]["brokers"]["count"], 3)
        self.assertIn("--brokers: raised to 3", result.stderr)

    def test_a_client_keeps_its_topic_with_typed_topics(self):
        for name, topics in (("topic-2", ["topic-[1-4]"]), ("a", ["topic-[1-4]", "a"])):
            result = self.imported({
                "application.properties": f"spring.kafka.template.default-topic={name}\n"
                                          "spring.kafka.producer.acks=all\n",
                "t.txt": topic("a", "1,2,3") + topic("b", "1")}, "--topics", "4x2")
            self.assertEqual(list(result.scenario["topics"]), topics)
            self.assertIn(name, [w.get("topic") for w in result.scenario["workloads"].values()])


if __name__ == "__main__":
    unittest.main()
