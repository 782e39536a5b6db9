"""The rules of the simulated librdkafka, and two mistakes that are possible with either client.

tests/applications/librdkafka compares these rules with the real library.
"""

import json
import random
import re
import sys
import unittest
from itertools import product
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import call, call_json, first_run, main

Json = dict[str, Any]
EARLIEST = {"auto.offset.reset": "earliest"}
LIBRARIES = ("config", "librdkafkaConfig")


def scenario(shop: Json, billing: Json | None = None, *timeline: Json) -> Json:
    workloads = {"shop": {"type": "producer", "topic": "orders", "rate": "10/s", "start": "5s",
                          "stop": "35s", "key": {"gen": "sequence", "cardinality": 7}} | shop}
    if billing is not None:
        workloads["billing"] = {"type": "consumer-group", "group": "billing",
                                "topics": ["orders"]} | billing
    return {"version": 1, "name": "case", "run": {"kafka": "4.4", "duration": "90s"},
            "cluster": {"brokers": {"count": 3},
                        "config": {"min.insync.replicas": 2, "offsets.topic.num.partitions": 1}},
            "topics": {"orders": {"assignment": {"0": [1, 2, 3]}}},
            "workloads": workloads, "timeline": list(timeline)}


def step(action: str, target: str, length: str, at: str = "10s") -> Json:
    return {"at": at, "do": action, "target": target, "for": length}


def own(config: Json) -> Json:
    return {"librdkafkaConfig": config}


def named(result: Json, section: str, name: str) -> Json:
    return next(entry for entry in result[section] if entry["name"] == name)


def failures(result: Json) -> int:
    account = named(result, "accounts", "shop")
    return int(account["rejected"] + account["unknown"])


def causes(result: Json, kind: str) -> set[str]:
    return {one.get("cause") for one in result["findings"] if one["kind"] == kind}


def blamed_settings(result: Json) -> set[str]:
    return {reason.get("setting") for outcome in result["outcomeReasons"]
            for reason in outcome.get("reasons", [outcome])}


def session_expires(case: Json) -> bool:
    expiry = {"event": "GroupMemberRemoved", "where": {"reason": "session expired"}}
    result = first_run(case | {"expect": {"never": [{"name": "expiry", "when": expiry}]}})
    return "property" in [finding["kind"] for finding in result["findings"]]


class Producer(unittest.TestCase):
    def test_a_frozen_leader_holds_records_in_order_until_the_socket_timeout(self) -> None:
        for seconds in (60, 20):
            config = {"request.timeout.ms": 1000}
            if seconds != 60:
                config["socket.timeout.ms"] = seconds * 1000
            frozen = scenario(own(config), None, step("pause", "broker:1", "70s"))
            result = first_run(frozen, code=0)
            longest = named(result, "delays", "shop")["longest"]
            self.assertAlmostEqual(longest["ns"] / 1e9, seconds, delta=2)
            self.assertIn("socket.timeout.ms", [part.get("setting") for part in longest["parts"]])

    def test_a_frozen_leader_is_kept_until_api_versions_times_out(self) -> None:
        for seed in range(4):
            draw = random.Random(seed)
            pause = step("pause", "broker:1", f"{draw.randint(11, 13)}s",
                         at=f"{draw.randint(10_000, 20_000)}ms")
            config = {"acks": 1, draw.choice(["message.timeout.ms", "socket.timeout.ms"]): 4000}
            if "socket.timeout.ms" in config:  # It also limits ApiVersions.
                config["socket.timeout.ms"] = draw.randint(7000, 8000)
            shop = {"rate": f"{draw.choice([5, 20])}/s"}
            # With some seeds, the resumed leader acknowledges records before it steps down.
            for timeout, is_lost in (10_000, True), (500, False):
                settings = own(config | {"api.version.request.timeout.ms": timeout})
                _, result = call_json("run", scenario(shop | settings, None, pause), "--seeds", 10)
                lost = [run["records"]["lost"] for run in result["variants"][0]["runs"]]
                self.assertEqual(any(lost), is_lost, (config, pause, timeout))

    def test_each_record_expires_after_the_message_timeout(self) -> None:
        for seconds in (5, 20):
            result = first_run(scenario(own({"message.timeout.ms": seconds * 1000, "retries": 1}),
                                        None, step("shutdown", "broker:*", f"{seconds + 10}s")))
            # The brokers need some seconds to start, and the client up to ten to reconnect.
            self.assertTrue(100 <= failures(result) <= 250, failures(result))
            self.assertLessEqual(named(result, "delays", "shop")["longest"]["ns"],
                                 (seconds + 1) * 1e9)
            self.assertIn("message.timeout.ms", blamed_settings(result))

    def test_a_full_queue_fails_at_once(self) -> None:
        for limit in (20, 90):
            result = first_run(scenario(own({"queue.buffering.max.messages": limit}), None,
                                        step("pause", "broker:*", "40s", at="10050ms")))
            self.assertEqual(named(result, "accounts", "shop")["done"], 51 + limit)
            self.assertEqual(failures(result), 300 - 51 - limit)
            self.assertIn("queue.buffering.max.messages", blamed_settings(result))

    def test_a_change_of_leader_uses_no_retry(self) -> None:
        restart = step("shutdown", "broker:1", "20s", at="10050ms")
        for field in LIBRARIES:
            result = first_run(scenario({"rate": "200/s", field: {"retries": 0}}, None, restart))
            self.assertEqual(failures(result) > 0, field == "config")

    def test_the_younger_records_of_an_expired_request_are_written_again(self) -> None:
        for seed in range(4):
            draw = random.Random(seed)
            config = {"enable.idempotence": True, "max.in.flight": 1,
                      "message.timeout.ms": draw.choice([2000, 3000])}
            shop = own(config) | {"rate": f"{draw.choice([5, 20])}/s"}
            stall = step("pause", "broker:2", "20s", at=f"{draw.randint(10_000, 20_000)}ms")
            result = first_run(scenario(shop, None, stall))
            self.assertEqual(causes(result, "duplicates"), {"expired-batch-bumps-epoch"}, seed)

    def test_a_consumer_does_not_decide_whether_a_retry_is_out_of_order(self) -> None:
        found = set()
        for seed in range(6):
            stall = step("pause", "broker:2", "25s", f"{random.Random(seed).randint(10, 20)}050ms")
            without, with_group = (
                bool(causes(first_run(scenario(own({"request.timeout.ms": 5000}), billing, stall),
                                      "--seed", str(seed)), "reordered"))
                for billing in (None, own(EARLIEST)))
            self.assertEqual(without, with_group, seed)
            found.add(without)
        self.assertIn(True, found)

    def test_a_backlog_is_one_batch_that_the_topic_can_refuse(self) -> None:
        for seed in range(12):
            draw = random.Random(seed)
            # The backlog of a crashed or frozen leader has more than 80,000 bytes.
            limit = draw.randint(15_000, 70_000)
            size = limit + (1100 if seed % 2 else 0)
            limits: list[Json] = [{"batch.size": size},
                                  {"batch.num.messages": size // 1020 + seed % 2}]
            modes: list[Json] = [{}, {"enable.idempotence": True}, {"transactional.id": "t"}]
            config = draw.choice(limits) | draw.choice(modes)
            shop = own(config) | {"value": {"size": "1000B"}}
            if "transactional.id" in config:
                shop["transactions"] = {"records": 300}
            case = scenario(shop, None, step(draw.choice(["crash", "pause"]), "broker:1", "20s"))
            case["topics"]["orders"]["config"] = {"max.message.bytes": limit}
            if case["timeline"][0]["do"] == "pause" and len(config) == 1:
                config["socket.timeout.ms"] = 15_000
            self.assertEqual("MESSAGE_TOO_LARGE" in json.dumps(first_run(case)), seed % 2, case)

    def test_a_backlog_forms_once_a_stalled_leader_fills_the_socket(self) -> None:
        for number in range(12):
            draw = random.Random(number)
            rate, send_buffer = draw.choice([20, 50, 200]), draw.choice([0, 30_000, 600_000])
            capacity = 160_000 + (min(send_buffer, 212_992) * 4 // 3 or 420_000)
            load = draw.choice([0.4, 0.7, 1.5, 3])  # Of that capacity, in a stall of five seconds.
            size = int(load * capacity / 5 / rate)
            shop = own({"socket.send.buffer.bytes": send_buffer, "linger.ms": 0})
            case = scenario(shop | {"rate": f"{rate}/s", "value": {"size": size}, "stop": "20s"},
                            None, step("pause", f"broker:{draw.randint(2, 3)}", "5s"))
            case["topics"]["orders"]["config"] = {"max.message.bytes": 50_000}
            with self.subTest(number):
                self.assertEqual(failures(first_run(case)) > 0, load > 1)

    def test_a_retried_backlog_stays_one_batch(self) -> None:
        for rate, limit in (10, 700_000), (20, 300_000):
            shop = own({"enable.idempotence": True}) | {"value": {"size": "10KB"},
                                                        "rate": f"{rate}/s"}
            case = scenario(shop, None, step("crash", "broker:1", "20s", at="20050ms"))
            # The new leader first refuses the batch for lack of replicas.
            case["topics"]["orders"]["config"] = {"max.message.bytes": limit,
                                                  "min.insync.replicas": 3}
            self.assertIn("MESSAGE_TOO_LARGE", json.dumps(first_run(case)))

    def test_sends_to_a_missing_topic_fail_after_half_a_minute(self) -> None:
        for deleted, created, failed in ((None, 30, 0), (None, 50, 305), (10, 30, 0),
                                         (10, 50, 255), (45, 55, 2)):
            case = scenario(own({}) | {"stop": "60s"}, None, {
                "at": f"{created}s", "do": "create-topic", "with": {"topic": "orders"}})
            case["cluster"]["config"] |= {"auto.create.topics.enable": False,
                                          "default.replication.factor": 3}
            if deleted is None:
                del case["topics"]
            else:
                case["timeline"].append(
                    {"at": f"{deleted}s", "do": "delete-topic", "with": {"topic": "orders"}})
            self.assertAlmostEqual(failures(first_run(case)), failed, delta=min(failed / 2, 10))

    def test_the_time_for_propagation_decides_whether_a_late_topic_fails_sends(self) -> None:
        for seed in range(6):
            draw = random.Random(seed)
            late = draw.randint(8, 45)
            limit = late + (4 if seed % 2 else -4)
            config = {"topic.metadata.propagation.max.ms": limit * 1000}
            case = scenario(own(config) | {"stop": "60s"}, None, {
                "at": f"{5 + late}s", "do": "create-topic", "with": {"topic": "orders"}})
            case["cluster"]["config"] |= {"auto.create.topics.enable": False,
                                          "default.replication.factor": 3}
            del case["topics"]
            self.assertEqual(failures(first_run(case)) > 0, limit < late, (limit, late))

    def test_a_leader_that_lacks_acknowledged_records_stops_an_idempotent_producer(self) -> None:
        for field in LIBRARIES:
            case = scenario({field: {"enable.idempotence": True}, "stop": "60s"}, None,
                            step("crash", "follower:orders-0", "20s"),
                            step("crash", "broker:1", "30s", at="29s"))
            case["topics"]["orders"]["config"] = {"min.insync.replicas": 1,
                                                  "unclean.leader.election.enable": True}
            self.assertEqual(failures(first_run(case)) > 0, field == "librdkafkaConfig")

    def test_fast_forwarding_changes_nothing(self) -> None:
        case = scenario(own({"enable.idempotence": True}), own(EARLIEST),
                        step("crash", "broker:1", "20s"))
        call("run", case, "--check-reckoning", code=0)


class Transactions(unittest.TestCase):
    def test_a_refused_batch_also_aborts_the_next_transaction(self) -> None:
        for field, size in product(LIBRARIES, (1, 4)):
            limit = [{"at": at, "do": "config",
                      "with": {"topic": "orders", "set": {"max.message.bytes": value}}}
                     for at, value in (("14500ms", 100), ("15500ms", 100_000))]
            shop = {field: {"transactional.id": "t"}, "rate": "1/s",
                    "transactions": {"records": size}}
            done = named(first_run(scenario(shop, None, *limit)), "accounts", "shop")["done"]
            self.assertEqual(30 - done, 10 % size + 1 + (field == "librdkafkaConfig"), field)

    def test_a_request_that_times_out_leaves_no_time_for_a_retry(self) -> None:
        for seconds in 15, 25:
            shop = own({"transactional.id": "t", "transaction.timeout.ms": seconds * 1000})
            case = scenario(shop | {"transactions": {"records": 1}}, None,
                            step("isolate", "broker:1", "40s", at="10450ms"))
            case["cluster"]["config"]["transaction.state.log.num.partitions"] = 1
            self.assertGreater(failures(first_run(case)), 0, seconds)

    def test_offsets_in_a_transaction_leave_a_run_with_faults_in_doubt(self) -> None:
        offsets = {"group": "g", "offsets": [{"topic": "orders", "partition": 0, "offset": 0}]}
        calls = [{"at": "5s", "do": "call", "target": "client:till",
                  "with": {"method": name} | more}
                 for name, more in (("init-transactions", {}), ("begin-transaction", {}),
                                    ("send-offsets-to-transaction", offsets),
                                    ("commit-transaction", {}))]
        for field in LIBRARIES:
            case = scenario({}, None, *calls, step("crash", "broker:2", "5s", at="20s"))
            case["workloads"]["till"] = {"type": "scripted-producer",
                                         field: {"transactional.id": "t"}}
            result = first_run(case, code=0 if field == "config" else 2)
            self.assertEqual("model-differs" in json.dumps(result["notices"]), field != "config")


class Partitioners(unittest.TestCase):
    def test_two_producers_with_different_hashes_are_named(self) -> None:
        for shop, name in ((own({}), "consistent"), (own({"partitioner": "fnv1a_random"}), "fnv1a"),
                           (own({"partitioner": "murmur2_random"}), None),
                           (own({"partitioner": "random"}), None),
                           (own({}) | {"key": {"gen": "none"}}, None)):
            case = scenario(shop)
            case["workloads"]["java"] = scenario({})["workloads"]["shop"]
            case["topics"]["orders"] = {"partitions": 6, "replicationFactor": 3}
            text = " ".join(call("run", case, "--symptom", "reordered").stdout.split())
            self.assertEqual(re.findall(r"shop (?:uses )?the (\w+) partitioner", text),
                             [name] if name else [])


class Consumer(unittest.TestCase):
    def test_a_crash_loses_records_only_if_their_offsets_are_stored_early(self) -> None:
        def killed(field: str, config: Json) -> Json:
            billing = {field: EARLIEST | config, "processingPerRecord": "300ms"}
            return first_run(scenario({"stop": "15s"}, billing,
                                      step("kill-client", "client:billing[0]", "1s", "20100ms")))

        early = killed("librdkafkaConfig", {})
        self.assertGreater(named(early, "accounts", "billing")["lost"], 0)
        self.assertEqual(causes(early, "lost"), {"offset-stored-before-processing"})
        for safe in (killed("config", {}),
                     killed("librdkafkaConfig", {"enable.auto.offset.store": False})):
            account = named(safe, "accounts", "billing")
            self.assertEqual(account["done"] + account["repeated"], 100)

    def test_a_backlog_is_processed_in_the_order_of_arrival(self) -> None:
        for partitions, poll in (2, 1), (3, 100), (6, 10):
            billing = own(EARLIEST | {"max.poll.records": poll}) | {"processingPerRecord": "125ms"}
            case = scenario({"key": {"gen": "sequence", "cardinality": 300}} | own({}), billing)
            case["topics"]["orders"] = {"partitions": partitions, "replicationFactor": 3}
            longest = named(first_run(case), "delays", "billing")["longest"]["ns"] / 1e9
            # Each of the 300 records adds 25 ms to the wait of the last one.
            self.assertAlmostEqual(longest, 7.5, delta=0.5, msg=partitions)

    def test_a_failed_automatic_commit_is_retried_at_the_next_coordinator(self) -> None:
        for seed in range(4):
            draw = random.Random(seed)
            billing = own(EARLIEST | {"session.timeout.ms": draw.choice([20_000, 30_000])})
            frozen = step("pause", "coordinator:billing", "60s",
                          at=f"{draw.randint(32_000, 34_000)}ms")
            result = first_run(scenario(own({}), billing, frozen))
            self.assertEqual(named(result, "accounts", "billing")["repeated"], 0, seed)

    def test_a_retried_commit_renews_the_session_that_its_member_gave_up(self) -> None:
        for seed in range(4):
            draw = random.Random(seed)
            session = draw.choice([15, 20, 25])
            billing = own(EARLIEST | {"session.timeout.ms": session * 1000,
                                      "enable.auto.commit": False}) | {"commit": "sync"}
            case = scenario(own({}) | {"stop": "80s"}, billing,
                            step("pause", "broker:4", "70s", f"{draw.randint(12_000, 15_000)}ms"))
            case["cluster"]["brokers"]["count"] = 4
            case["topics"]["__consumer_offsets"] = {"assignment": {"0": [4, 2, 3]}}
            # With some seeds, the member also asks the frozen broker for the next coordinator.
            delay, repeated = min(
                (named(run, "delays", "billing")["longest"]["ns"] / 1e9,
                 named(run, "accounts", "billing")["repeated"])
                for run in (first_run(case, "--seed", each) for each in range(1, 5)))
            self.assertEqual(repeated, 0, seed)
            # The heartbeat times out, and the new member then waits for the old one.
            self.assertAlmostEqual(delay, 2 * session + 1.5, delta=2)

    def test_a_fetch_may_wait_longer_than_the_socket_timeout(self) -> None:
        for wait in 3000, 8000:
            billing = own(EARLIEST | {"fetch.min.bytes": 10**6, "fetch.wait.max.ms": wait,
                                      "socket.timeout.ms": wait - 1000})
            case = scenario({}, billing | {"commit": "sync"})
            self.assertEqual(named(first_run(case), "accounts", "billing")["done"], 300)
        call("run", case, "--check-reckoning", code=0)

    def test_a_kip_848_member_leaves_a_frozen_coordinator_before_its_session_ends(self) -> None:
        for at in "12s", "23s":
            billing = own(EARLIEST | {"group.protocol": "consumer"})
            case = scenario(own({"socket.timeout.ms": 5000}), billing,
                            step("pause", "coordinator:billing", "75s", at))
            case["run"]["duration"] = "130s"
            self.assertFalse(session_expires(case), at)

    def test_a_kip_848_member_that_stops_polling_does_not_leave(self) -> None:
        for field in LIBRARIES:
            config = EARLIEST | {"group.protocol": "consumer", "max.poll.interval.ms": 3000}
            case = scenario({"records": 1}, {field: config, "processingPerRecord": "60s"})
            self.assertEqual(session_expires(case), field == "librdkafkaConfig")

    def test_a_refused_member_joins_when_the_obstacle_has_gone(self) -> None:
        for obstacle in "group.max.size", "partition.assignment.strategy":
            safe = EARLIEST | {"enable.auto.offset.store": False}
            case = scenario(own({}), own(safe) | {"stop": "20s"})
            first = case["workloads"]["billing"]
            case["workloads"]["next"] = first | {"start": "12s", "stop": "80s"}
            if obstacle == "group.max.size":
                case["cluster"]["config"][obstacle] = 1
            else:
                case["workloads"]["next"] |= own(safe | {obstacle: "cooperative-sticky"})
            self.assertEqual(named(first_run(case, code=0), "accounts", "billing")["done"], 300)

    def test_a_corrupt_batch_is_lost_but_does_not_stop_the_consumer(self) -> None:
        rot = {"at": "50s", "do": "disk-corrupt", "target": "broker:1", "with": {"bits": 5}}
        for field in LIBRARIES:
            case = scenario({"value": {"size": "10KB"}}, {field: EARLIEST, "start": "60s"}, rot)
            done = named(first_run(case, code=1), "accounts", "billing")["done"]
            self.assertEqual(295 <= done < 300, field == "librdkafkaConfig", done)

    def test_only_read_committed_waits_for_the_offsets_of_an_open_transaction(self) -> None:
        for level in "read_committed", "read_uncommitted":
            case = scenario({}, own(EARLIEST | {"isolation.level": level}) | {"start": "25s"},
                            {"when": {"event": "TransactionEnding"},
                             "do": "isolate", "target": "client:pipe[0]", "for": "80s"})
            case["topics"]["out"] = case["topics"]["orders"]
            case["workloads"]["pipe"] = {
                "type": "transform", "group": "billing", "topics": ["orders"], "to": "out",
                "pattern": "exactly-once", "consumerConfig": {"session.timeout.ms": 10_000},
                "producerConfig": {"transaction.timeout.ms": 60_000}}
            longest = named(first_run(case), "delays", "billing")["longest"]["ns"] / 1e9
            self.assertEqual(longest > 50, level == "read_committed", longest)

    def test_aborted_records_are_hidden_by_default(self) -> None:
        shop = own({"transactional.id": "t"}) | {"transactions": {"records": 10, "abort": 0.3}}
        result = first_run(scenario(shop, own(EARLIEST)), code=0)
        self.assertGreater(result["records"]["aborted"], 0)
        self.assertEqual(named(result, "accounts", "billing")["abortedProcessed"], 0)


class Remedies(unittest.TestCase):
    def test_assess_changes_a_key_of_librdkafka(self) -> None:
        case = scenario(own({"enable.idempotence": True}),
                        own(EARLIEST) | {"processingPerRecord": "60ms"})
        code, report = call_json("assess", case, "--only", "consumer-killed", "--seeds", "2",
                                 "--jobs", "1")
        self.assertEqual(code, 1)
        self.assertIn("/workloads/billing/librdkafkaConfig/enable.auto.offset.store",
                      json.dumps(report))

    def test_a_consumer_without_a_processing_time_does_not_look_safe(self) -> None:
        for rate in ("5/s", "200/s"):
            for stores, expected in ((True, 1), (False, 0)):
                case = scenario(own({"enable.idempotence": True}) | {"rate": rate},
                                own(EARLIEST | {"enable.auto.offset.store": stores}))
                case["workloads"]["billing"].pop("processingPerRecord", None)
                code, _ = call_json("assess", case, "--only", "consumer-killed", "--no-remedies")
                self.assertEqual(code, expected, (rate, stores))


class Mistakes(unittest.TestCase):
    def test_closing_after_an_exception_commits_unprocessed_records(self) -> None:
        for field in LIBRARIES:
            billing = {field: EARLIEST, "processingPerRecord": "20ms", "throwsAt": "20s"}
            result = first_run(scenario({}, billing), code=1)
            self.assertEqual(causes(result, "lost"), {"close-after-exception"}, field)
            fixed = first_run(scenario({}, billing | {"commit": "sync"}), code=0)
            self.assertEqual(named(fixed, "accounts", "billing")["done"], 300)

    def test_committing_the_own_offset_repeats_a_record_and_leaves_a_lag(self) -> None:
        kill = step("kill-client", "client:billing[0]", "1s", "20050ms")
        for field in LIBRARIES:
            billing = {field: EARLIEST, "commit": "sync", "commitOffset": "record"}
            result = first_run(scenario({}, billing, kill))
            self.assertEqual(named(result, "accounts", "billing")["repeated"], 1)
            self.assertIn("commitOffset", blamed_settings(result))
            undisturbed = first_run(scenario({}, billing))
            self.assertEqual(undisturbed["groups"][0]["lag"][-1]["records"], 1)
            self.assertEqual(causes(undisturbed, "backlog"), {"commits-own-offset"})
            fixed = first_run(scenario({}, billing | {"commitOffset": "last-record"}, kill), code=0)
            self.assertEqual(named(fixed, "accounts", "billing")["repeated"], 0)


class Keys(unittest.TestCase):
    def test_a_wrong_setting_is_refused_at_its_place(self) -> None:
        for key, value in (("max.block.ms", 1), ("message.timeout.ms", "soon"),
                           ("request.required.acks", 1)):
            config = {key: value, "enable.idempotence": True}
            done = call("run", scenario(own(config)), code=65)
            self.assertIn(f"/workloads/shop/librdkafkaConfig/{key}", done.stderr)

    def test_a_consumer_passes_only_if_the_library_starts(self) -> None:
        java_class = "org.apache.kafka.clients.consumer.RangeAssignor"
        for field, key, value, code in (
                ("librdkafkaConfig", "fetch.max.bytes", 500_000, 2),
                ("librdkafkaConfig", "fetch.min.bytes", 0, 2),
                ("librdkafkaConfig", "auto.offset.reset", "none", 2),
                ("librdkafkaConfig", "partition.assignment.strategy", "sticky", 2),
                ("librdkafkaConfig", "partition.assignment.strategy", java_class, 2),
                ("librdkafkaConfig", "linger.ms", "soon", 65),
                ("librdkafkaConfig", "partition.assignment.strategy", "other", 65),
                ("librdkafkaConfig", "client.software.name", "shop", 0),
                ("config", "partition.assignment.strategy", java_class, 0)):
            billing = own(EARLIEST)
            billing[field] = billing.get(field, {}) | {key: value}
            done = call("run", scenario({"stop": "7s"}, billing))
            self.assertIn(done.returncode, (1, 2) if value == "none" else (code,), done.stdout)
            self.assertEqual(code != 0, f"billing/{field}" in done.stderr, done.stderr)

    def test_aliases_and_the_field_config_set_the_same_key(self) -> None:
        def digest(shop: Json) -> str:
            return str(first_run(scenario(shop))["digest"])

        expected = digest(own({"linger.ms": 250}))
        self.assertNotEqual(digest(own({})), expected)
        self.assertEqual(digest(own({"queue.buffering.max.ms": "250.0"})), expected)
        self.assertEqual(
            digest(own({"queue.buffering.max.ms": 1}) | {"config": {"linger.ms": 250}}), expected)


if __name__ == "__main__":
    main()
