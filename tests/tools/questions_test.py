"""A run answers its scenario's question: steps, outcomes, assumptions and kinds of clients."""

import json
import random
import re
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import call, call_json, first_run, main, odradek, overrides

MS = 1_000_000
EARLIEST = {"auto.offset.reset": "earliest"}


def scenario(timeline=(), shop=None, billing=None, replicas=3):
    return {
        "version": 1,
        "name": "case",
        "run": {"kafka": "4.4", "duration": "60s"},
        "cluster": {"brokers": {"count": 4}},
        "topics": {"orders": {"partitions": 4, "replicationFactor": replicas}},
        "workloads": {
            "shop": {
                "type": "producer",
                "topic": "orders",
                "rate": "20/s",
                "start": "2s",
                "key": {"gen": "uniform", "cardinality": 100},
            }
            | (shop or {}),
            "billing": {
                "type": "consumer-group",
                "group": "billing",
                "topics": ["orders"],
                "config": EARLIEST,
            }
            | (billing or {}),
        },
        "timeline": list(timeline),
    }


def step(at, action, target, length=None, **more):
    return {"at": at, "do": action, "target": target} | ({"for": length} if length else {}) | more


def notices(result):
    return {notice["name"]: notice["what"] for notice in result["notices"]}


def account(result, name):
    return next(entry for entry in result["accounts"] if entry["name"] == name)


def longest_delay(result, name):
    return next(entry for entry in result["delays"] if entry["name"] == name)["longest"]


class Steps(unittest.TestCase):
    def test_like_steps_share_an_entry_with_their_outage(self):
        result = first_run(
            scenario([step(at, "crash", "broker:1", "12s") for at in ("10s", "40s")])
        )
        (entry,) = result["steps"]
        self.assertEqual(
            (entry["state"], entry["times"], entry["durationNs"], entry["outageEnded"]),
            ("finished", 2, 12_000 * MS, True),
        )
        self.assertGreater(entry["outageNs"], 5000 * MS)

    def test_effects_belong_to_the_step_that_they_follow(self):
        quiet, kill = first_run(
            scenario(
                [
                    step("8s", "clock", "broker:1", "50s", **{"with": {"skew": "1ms"}}),
                    step("22s", "kill-client", "client:billing", "1s"),
                ]
            )
        )["steps"]
        self.assertEqual((quiet["outcomes"], kill["outcomes"]), ([], ["repeated"]))

    def test_an_outage_that_only_the_final_healing_ends_did_not_end(self):
        case = scenario([step("20s", "crash", "broker:3")], replicas=1)
        (entry,) = first_run(case)["steps"]
        self.assertEqual((entry["state"], entry["outageEnded"]), ("lasting", False))
        self.assertIn("did not end", " ".join(call("run", case, code=0).stdout.split()))

    def test_a_step_that_needs_a_dead_broker_is_unfinished(self):
        removal = step("30s", "decommission", "broker:3")
        result = first_run(
            scenario([step("10s", "crash", "broker:3"), removal], replicas=1), code=2
        )
        self.assertEqual(result["steps"][1]["state"], "unfinished")
        self.assertIsNone(result["scaling"]["steps"][0]["durationNs"])
        for case in (
            scenario([step("10s", "crash", "broker:3", "30s"), removal], replicas=1),
            scenario([step("10s", "crash", "broker:3"), removal]),
        ):
            self.assertEqual(first_run(case, code=0)["steps"][1]["state"], "finished")


class Outcomes(unittest.TestCase):
    def test_processed_records_of_aborted_transactions_are_reported(self):
        shop = {"config": {"transactional.id": "t"}, "transactions": {"records": 5, "abort": 0.3}}
        self.assertIn(
            "isolation.level", notices(first_run(scenario(shop=shop)))["aborted-processed"]
        )
        committed = {"config": EARLIEST | {"isolation.level": "read_committed"}}
        self.assertNotIn("aborted-processed", notices(first_run(scenario([], shop, committed))))

    def test_failed_sends_that_arrived_are_reported(self):
        cut = {
            "at": "20s",
            "do": "partition",
            "between": ["broker:*", "client:shop"],
            "symmetric": False,
            "for": "8s",
        }
        shop = {"config": {"request.timeout.ms": 1000, "delivery.timeout.ms": 2000}}
        found = notices(first_run(scenario([cut], shop)))
        self.assertIn("failed-send-arrived", found)
        self.assertIn("delivery.timeout.ms=2000", found["client-errors"])
        self.assertNotIn("failed-send-arrived", notices(first_run(scenario([], shop))))

    def test_a_notice_names_the_input_that_decided(self):
        same_key = {"key": {"gen": "sequence", "cardinality": 1}}
        self.assertIn("same key", notices(first_run(scenario(shop=same_key)))["partitions-uneven"])
        case = scenario(shop={"behind": "30d"})
        case["cluster"]["config"] = {"log.retention.check.interval.ms": 5000}
        self.assertIn("CreateTime", notices(first_run(case))["records-deleted"])

    def test_timestamps_in_the_future_explain_records_that_stay(self):
        case = scenario([step("1s", "clock", "client:shop", **{"with": {"skew": "50m"}})])
        case["topics"]["orders"]["config"] = {"retention.ms": 10_000}
        self.assertIn("future", notices(first_run(case))["retention-pending"])

    def test_a_sweep_names_the_seed_with_the_worst_delay(self):
        case = scenario([step("20s", "kill-client", "client:billing", "1s")])
        runs = call_json("run", case, "--seeds", "1..5")[1]["variants"][0]["runs"]
        worst = max(runs, key=lambda run: run["groups"][0]["longestDelayNs"])
        self.assertGreater(worst["groups"][0]["longestDelayNs"], 30_000 * MS)
        text = " ".join(call("sweep", case, "--seeds", "1..5", code=0).stdout.split())
        self.assertRegex(text, rf"group billing: .* at worst [\d.]+ s \(seed {worst['seed']}\)")
        self.assertIn("the longest delay after the acknowledgement", text)

    def test_a_wait_for_a_response_names_its_client(self):
        case = scenario([step("20s", "isolate", "leader:orders-0", "25s")],
                        shop={"config": {"request.timeout.ms": 5000}})
        text = " ".join(call("run", case, "-v", code=0).stdout.split())
        self.assertRegex(text, r"billing\[0\] got no response from [^(]+\(request.timeout.ms=30000")


class Assumptions(unittest.TestCase):
    def cause(self, comment):
        text = json.dumps(
            scenario([step("20s", "disk-wipe", "broker:1", "1s")], replicas=1), indent=1
        )
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, "case.json")
            path.write_text(text.replace('"replicationFactor"', comment + '\n"replicationFactor"'))
            violations = first_run(str(path), code=1)["violations"]
        return next(each["cause"] for each in violations if each["name"] == "lost-write")

    def test_a_cause_says_that_it_rests_on_an_assumed_value(self):
        self.assertIn(
            "/topics/orders/replicationFactor",
            self.cause("// assumed: no input has it")["assumption"],
        )
        self.assertIsNone(self.cause("// measured")["assumption"])


class Clients(unittest.TestCase):
    def test_a_commit_after_the_poll_loses_the_queue_of_the_worker(self):
        self.assertGreater(account(first_run("commit-after-poll"), "billing")["lost"], 0)
        safe = overrides(
            {
                "/workloads/billing/pattern": "at-least-once",
                "/workloads/billing/commit": "sync",
                "/expect": {},
            }
        )
        self.assertEqual(
            account(first_run("commit-after-poll", *safe, code=0), "billing")["lost"], 0
        )

    def test_assigned_partitions_wait_for_their_consumer_and_resume_at_its_commit(self):
        result = first_run("assigned-partitions", code=0)
        self.assertEqual(result["groups"][0]["rebalances"], 0)
        self.assertGreater(longest_delay(result, "billing")["ns"], 19_000 * MS)
        self.assertLess(account(result, "billing")["repeated"], 30)

    def test_assign_and_subscribe_cannot_share_a_group(self):
        case = scenario()
        case["workloads"]["manual"] = case["workloads"]["billing"] | {"assign": True}
        self.assertIn("UNKNOWN_MEMBER_ID", call("run", case, code=65).stderr)

    def test_a_client_needs_one_of_its_bootstrap_servers(self):
        result = first_run("one-bootstrap-server", code=0)
        self.assertGreater(account(result, "one")["rejected"], 0)
        self.assertEqual(account(result, "two")["rejected"], 0)

    def test_a_topic_has_its_own_processing_time(self):
        delay = longest_delay(first_run("slow-topic", code=0), "billing")
        self.assertGreater(delay["ns"], 9000 * MS)
        self.assertIn("processingByTopic", [part.get("setting") for part in delay["parts"]])

    def test_only_polled_partitions_are_committed_on_request(self):
        def commits(partitions):
            result = first_run(scenario(billing={"commit": "sync", "commitPartitions": partitions}))
            return sum(
                each["logEnd"]
                for each in result["partitions"]
                if each["name"].startswith("__consumer_offsets")
            )

        self.assertLess(commits("polled") * 3, commits("assigned"))


class Symptoms(unittest.TestCase):
    def names(self, *words):
        done = odradek("examples", "list", *words, "--format", "json", code=0)
        return [
            example["name"].rpartition("/")[2] for example in json.loads(done.stdout)["examples"]
        ]

    def test_examples_are_found_by_word(self):
        self.assertIn("endless-rebalances", self.names("Rebalances", "duplicates"))
        self.assertNotIn("leader-crash", self.names("rebalances"))
        odradek("examples", "list", "zebra", code=64)

    def test_examples_are_found_by_setting_or_call(self):
        for word, name in (
            ("auto.offset.reset", "latest-skips-records"),
            ("fetch.min.bytes", "quiet-topic"),
            ("initTransactions", "taken-over"),
            ("markers", "offset-gaps"),
            ("reassignment", "slow-during-reassignment"),
        ):
            self.assertIn(name, self.names(word))

    def test_latest_skips_only_for_its_own_group(self):
        result = first_run("latest-skips-records", code=0)
        self.assertEqual(account(result, "audit")["done"], 200)
        self.assertGreater(account(result, "billing")["skipped"], 80)

    def test_the_clients_are_slow_only_with_the_reassignment(self):
        name = "slow-during-reassignment"
        control = first_run(name, *overrides({"/timeline": [], "/expect": {}}), code=0)
        self.assertLess(longest_delay(control, "shop")["ns"], 500 * MS)
        self.assertGreater(longest_delay(first_run(name, code=0), "shop")["ns"], 3000 * MS)

    def test_every_example_of_the_guide_exists(self):
        guide = Path(__file__).parents[2] / "tools/manual/guides/symptoms.md"
        named = re.findall(r"^(?:\|[^|\n]*){3}\| `(.*?)`", guide.read_text(), re.MULTILINE)
        self.assertGreater(len(named), 10)
        self.assertEqual(set(named) - set(self.names()), set())


def generated_scenario(draw):
    """Has one fault, so that no timeout passes twice."""
    shop = {"config": {"linger.ms": draw.choice([0, 200, 1500])}}
    billing = {
        "count": draw.choice([1, 2]),
        "commit": draw.choice(["auto", "sync"]),
        "config": EARLIEST
        | {
            "max.poll.records": draw.choice([10, 100]),
            "session.timeout.ms": draw.choice([6000, 20_000]),
            "fetch.max.wait.ms": draw.choice([500, 3000]),
            "fetch.min.bytes": draw.choice([1, 100_000]),
        },
    }
    billing |= draw.choice(
        [
            {},
            {"processing": "2000ms"},
            {"processingPerRecord": "70ms"},
            {"processingByTopic": {"orders": "70ms"}},
        ]
    )
    if billing["commit"] == "sync":
        billing["work"] = draw.choice(["between-polls", "paused", "handed-over"])
    action, target = draw.choice(
        [
            ("crash", "broker:1"),
            ("isolate", "broker:2"),
            ("kill-client", "client:billing[0]"),
            ("pause", "broker:3"),
        ]
    )
    case = scenario([step("20s", action, target, "25s")], shop, billing)
    case["cluster"]["config"] = {"broker.session.timeout.ms": draw.choice([6000, 12_000])}
    return case


class Reasons(unittest.TestCase):
    SAMPLING_MS = 600
    # The share of its setting that a wait may take. Sessions are checked periodically, and a
    # record can wait for one fetch before the fault and for another after it.
    TIMEOUTS = (
        ("linger.ms", 1),
        ("session.timeout.ms", 1),
        ("fetch.max.wait.ms", 2),
        ("broker.session.timeout.ms", 1.125),
    )

    def check(self, case, name, part):
        setting, workload = part["setting"], case["workloads"][name]
        # A consumer's delay includes its producer's.
        given = case["cluster"]["config"] | case["workloads"]["shop"]["config"] | workload["config"]
        if setting.startswith("processing"):
            self.assertIn(setting, workload)
            poll_ms = 2000 if setting == "processing" else 70 * given["max.poll.records"]
            if part["kind"] == "processing":
                self.assertLessEqual(part["ns"] / MS, poll_ms + self.SAMPLING_MS)
        elif setting in given and "value" in part:
            self.assertEqual(part["value"], str(given[setting]))
        if name == "shop":
            self.assertNotIn(setting, case["workloads"]["billing"]["config"])
        for key, share in self.TIMEOUTS:
            if setting == key:
                self.assertLessEqual(part["ns"] / MS, given[key] * share + self.SAMPLING_MS)

    def test_a_named_setting_applies_to_the_workload_and_permits_the_wait(self):
        seen = set()
        for number in range(60):
            case = generated_scenario(random.Random(number))
            for entry in first_run(case)["delays"]:
                for part in entry.get("longest", {}).get("parts", []):
                    if "setting" in part:
                        seen.add(part["setting"])
                        with self.subTest(number=number, workload=entry["name"], part=part):
                            self.check(case, entry["name"], part)
        self.assertLessEqual(
            {
                "linger.ms",
                "session.timeout.ms",
                "broker.session.timeout.ms",
                "processing",
                "processingPerRecord",
                "processingByTopic",
            },
            seen,
        )


if __name__ == "__main__":
    main()
