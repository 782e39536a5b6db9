"""`odradek assess` fails for what a change has made worse, and passes a harmless change."""

import copy
import json
import os
import random
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import ROOT, case_sample, main, odradek

load_tests = case_sample
Json = dict[str, Any]
DAY_MS = 86_400_000
TOPIC, BROKERS = "/topics/orders/config", "/cluster/config"
WRITER, READER = "/workloads/shop/config", "/workloads/billing/config"
SHOP: Json = {
    "version": 1, "name": "shop", "run": {"kafka": "4.4"},
    "cluster": {"brokers": {"count": 3},
                "config": {"min.insync.replicas": 2, "offsets.topic.num.partitions": 3,
                           "transaction.state.log.num.partitions": 3,
                           "transaction.max.timeout.ms": 2 * 10**9}},
    "topics": {"orders": {"partitions": 2, "replicationFactor": 3,
                          "config": {"cleanup.policy": "compact,delete"}}},
    "workloads": {
        "shop": {"type": "producer", "topic": "orders", "rate": "5/s", "start": "3s",
                 "key": {"gen": "uniform", "cardinality": 100},
                 "config": {"transactional.id": "shop"}},
        "billing": {"type": "consumer-group", "group": "billing", "topics": ["orders"],
                    "commit": "sync", "config": {"auto.offset.reset": "earliest",
                                                 "isolation.level": "read_committed"}}}}
# The place, key and default of each setting with a margin, and whether a higher value is worse.
MARGINS = [(TOPIC, "retention.ms", 7 * DAY_MS, False),
           (BROKERS, "log.retention.ms", 7 * DAY_MS, False),
           (TOPIC, "delete.retention.ms", DAY_MS, False),
           (BROKERS, "offsets.retention.minutes", 10_080, False),
           (BROKERS, "transactional.id.expiration.ms", 7 * DAY_MS, False),
           (BROKERS, "producer.id.expiration.ms", 3_600_000, False),
           (WRITER, "transaction.timeout.ms", 70_000, True),
           (READER, "max.poll.interval.ms", 300_000, True)]


def changed(scenario: Json, values: Json) -> Json:
    result = copy.deepcopy(scenario)
    for pointer, value in values.items():
        *parents, name = pointer.split("/")[1:]
        part = result
        for parent in parents:
            part = part.setdefault(parent, {})
        part[name] = value
    return result


PLAIN = changed(SHOP, {WRITER: {}, TOPIC: {}, "/workloads/billing/members": 2,
                       "/cluster/controllers/count": 3})
# Its headroom needs no run, and is inconclusive unless it fails.
BARE = {key: value for key, value in PLAIN.items() if key != "workloads"}


class ReferenceTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name: str, content: Json | str) -> str:
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(content if isinstance(content, str) else json.dumps(content))
        return name

    def assess(self, *arguments: str, code: int | tuple[int, ...], only: str = "headroom",
               cwd: str = ".") -> Json:
        done = odradek("assess", *arguments, "--only", only, "--no-remedies", "--jobs", 1,
                       "--format", "json", "--report", f"text={self.folder}/text", code=code,
                       cwd=self.folder / cwd)
        return json.loads(done.stdout)

    def compare(self, before: Json, after: Json, *options: str, code: int,
                only: str = "headroom") -> Json:
        return self.assess(self.write("after.json", after), "--reference",
                           self.write("before.json", before), *options, code=code, only=only)

    def text(self) -> str:
        return " ".join((self.folder / "text").read_text().split())


class Margins(ReferenceTest):
    def check_margin(self, index: int) -> None:
        place, key, usual, is_higher_worse = MARGINS[index]
        draw = random.Random(index)

        def scenario(factor: int) -> Json:
            return changed(SHOP, {f"{place}/{key}":
                                  usual * factor if is_higher_worse else usual // factor})

        sharp = scenario(draw.randint(20, 40))
        result = self.compare(scenario(1), sharp, code=1)
        self.assertIn(key.removeprefix("log."), " ".join(result["reference"]["worse"]))
        self.assertEqual([one["pointer"] for one in result["reference"]["changes"]],
                         [f"{place}/{key}"])
        self.assertRegex(self.text(), rf"^shop: [^:]* Worse than before.json: .*{key}.* resource ")
        # Offsets that expire before their records are a new risk.
        self.compare(scenario(1), scenario(draw.randint(2, 7)), code=int("offsets" in key))
        risks = [row["text"] for row in self.assess(self.write("sharp.json", sharp),
                                                    code=0)["headroom"] if row["result"] == "risk"]
        self.assertIn("by default (" + key.removeprefix("log."), " ".join(risks))

    def test_a_lag_makes_a_mild_change_sharp(self) -> None:
        def scenario(lag: int, retention: int) -> Json:
            reset = {"group": "billing", "topics": ["orders"], "byDuration": f"{lag}h"}
            return changed(PLAIN, {
                f"{TOPIC}/retention.ms": retention * 3_600_000, "/workloads/billing/start": "10s",
                "/topics/orders/stored": {"size": "100KB", "age": "120h"},
                "/timeline": [{"at": "6s", "do": "reset-offsets", "with": reset}]})

        result = self.compare(scenario(119, 168), scenario(119, 120), code=1)
        self.assertIn("unread records of group billing", " ".join(result["reference"]["worse"]))
        self.compare(scenario(10, 168), scenario(10, 120), code=0)

    def test_a_sharp_change_fails_and_names_its_setting(self) -> None:
        stride = int(os.environ.get("CASE_STRIDE", "1"))
        for index in range(0, len(MARGINS), stride):
            with self.subTest(MARGINS[index][1]):
                self.check_margin(index)

    def test_an_unchanged_or_accepted_margin_passes(self) -> None:
        short = changed(SHOP, {f"{TOPIC}/retention.ms": 259_200})
        self.compare(short, changed(short, {f"{WRITER}/linger.ms": 20}), code=0)
        self.assertIn("No worse than before.json in the selected rows: "
                      "Changed: /workloads/shop/config/linger.ms to 20", self.text())
        self.compare(SHOP, short, "--accept", "headroom:expiry", code=0)
        self.assertIn("Worse than before.json: accepted: the records of orders", self.text())
        self.assertNotIn("matches no finding", self.text())

    def test_a_default_a_long_limit_and_a_new_name_are_no_worse(self) -> None:
        before = changed(PLAIN, {f"{READER}/max.poll.interval.ms": 20_000,
                                 f"{READER}/session.timeout.ms": 500_000,
                                 f"{TOPIC}/retention.ms": -1})
        after = changed(before, {"/workloads/billing/group": "invoices",
                                 f"{TOPIC}/retention.ms": 400 * DAY_MS})
        del after["workloads"]["billing"]["config"]["max.poll.interval.ms"]
        self.compare(before, after, code=0)

    def test_the_secret_of_a_plugin_is_not_shown(self) -> None:
        key = f"{BROKERS}/rsm.config.aws.secret.access.key"
        result = self.compare(changed(BARE, {key: "old-s3cr3t"}), changed(BARE, {key: "s3cr3t"}),
                              "--lenient-config", code=2)
        self.assertNotIn("s3cr3t", json.dumps(result) + self.text())

    def test_an_ignored_value_is_no_pass_without_a_run(self) -> None:
        self.assess(self.write("shop.json", changed(PLAIN, {READER: {}, f"{WRITER}/acks": "all"})),
                    "--set", '/workloads/billing/librdkafkaConfig={"fetch.min.bytes": 0}', code=2)

    def test_a_new_topic_is_held_to_the_defaults(self) -> None:
        for retention, code in (259_200, 1), (259_200_000, 2):
            self.compare(BARE, changed(BARE, {"/topics/audit": {
                "replicationFactor": 3, "config": {"retention.ms": retention}}}), code=code)

    def test_losing_over_half_of_the_free_capacity_fails(self) -> None:
        def needing(percent: int) -> Json:
            return changed(SHOP, {"/workloads/billing/processingPerRecord": f"{2 * percent}ms",
                                  f"{READER}/max.poll.records": 50})

        self.compare(needing(10), needing(40), code=0)
        result = self.compare(needing(40), needing(80), code=1)
        self.assertRegex(result["reference"]["worse"][0], r"processing: up to 8\d % instead of 4")


class Findings(ReferenceTest):
    def test_a_tolerated_finding_fails_only_if_it_is_new(self) -> None:
        slow = changed(PLAIN, {f"{BROKERS}/broker.session.timeout.ms": 40_000})
        result = self.compare(PLAIN, slow, code=1, only="broker-crash")
        self.assertEqual([(one["name"], one["new"]) for one in result["findings"]],
                         [("delay", True)])
        self.assertIn("broker.session.timeout.ms=40000", result["reference"]["worse"][0])
        self.compare(slow, changed(slow, {f"{WRITER}/linger.ms": 20}), code=0, only="broker-crash")
        self.assertIn("Risks that are rare or not new: records wait", self.text())

    def test_a_failure_in_a_part_of_the_runs_leads_the_output(self) -> None:
        safe = json.loads((ROOT / "tests/verdicts/clusters/plain.json").read_text())
        safe = changed(safe, {"/timeline": [], "/cluster/brokers/count": 3,
                              "/workloads/to-orders/rate": "4/s"})
        result = self.compare(safe, changed(safe, {f"{TOPIC}/min.insync.replicas": 3}), code=1,
                              only="broker-crash")
        self.assertIn("stay blocked", " ".join(result["reference"]["worse"]))
        # About one run in twelve loses records.
        result = self.compare(safe, changed(safe, {"/workloads/to-orders/config/acks": "0"}),
                              code=1, only="broker-crash")
        self.assertIn("are lost", " ".join(result["reference"]["worse"]))

    def test_a_reference_excuses_nothing_with_strict(self) -> None:
        slow = changed(PLAIN, {f"{BROKERS}/broker.session.timeout.ms": 40_000})
        old = changed(PLAIN, {"/run/kafka": "3.9"})  # It has no eligible leader replicas.
        for before, after, row in ((changed(slow, {f"{WRITER}/linger.ms": 20}), slow,
                                    "broker-crash"), (PLAIN, old, "followers-behind")):
            result = self.compare(before, after, "--strict", "--seeds", "2", code=1, only=row)
            self.assertNotIn("deferred", [one["status"] for one in result["findings"]])

    def test_a_delay_that_grows_again_fails(self) -> None:
        def with_session(seconds: int) -> Json:
            return changed(PLAIN, {f"{READER}/session.timeout.ms": 1000 * seconds})

        result = self.compare(with_session(110), with_session(290), code=1, only="consumer-killed")
        self.assertRegex(result["reference"]["worse"][0], r"wait up to 2\d\d s instead of 1\d\d s")

    def test_the_price_of_a_safe_setting_is_no_regression(self) -> None:
        self.compare(changed(PLAIN, {f"{WRITER}/acks": 1}), PLAIN, "--seeds", "4", code=0,
                     only="leader-cut-off")

    def test_further_clients_and_topics_pass(self) -> None:
        more = changed(PLAIN, {
            "/topics/audit": {"replicationFactor": 3},
            "/workloads/auditor": PLAIN["workloads"]["billing"] | {"group": "auditor"},
            "/workloads/shop/rate": "15/s"})
        self.compare(PLAIN, more, "--seeds", "4", code=0, only="broker-crash,consumer-killed")


class Sources(ReferenceTest):
    def git(self, *words: str) -> str:
        return subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@localhost",
                               *words], cwd=self.folder, check=True, text=True,
                              capture_output=True).stdout

    def commit(self) -> None:
        self.git("init", "-q")
        self.git("add", ".")
        self.git("commit", "-qm", "files")

    def test_an_earlier_result_is_a_reference(self) -> None:
        result = self.assess(self.write("shop.json", BARE), code=2)
        self.assertIsNone(result["reference"])
        self.write("result.json", result)
        self.assess("shop.json", "--reference", "result.json", code=2)
        self.assertIn("The scenario is the same as in result.json.", self.text())
        self.assess("shop.json", "--reference", "result.json", "--set",
                    f"{TOPIC}/retention.ms=259200", code=1)
        del result["input"]
        done = odradek("assess", "shop.json", "--reference", self.write("old.json", result),
                       cwd=self.folder, code=65)
        self.assertIn("old.json: this result does not contain its scenario", done.stderr)

    def test_the_default_disk_rate_counts_wherever_it_is_stated(self) -> None:
        def is_stated(*arguments: str) -> bool:
            result = self.assess(*arguments, code=(0, 2))
            self.assertEqual("disk writes" not in result["notTested"],
                             "bandwidth" in json.loads(result["input"])["storage"]["default"])
            return "disk writes" not in result["notTested"]

        pointer, rate = "/storage/default/bandwidth", "400MB/s"
        plain = self.write("plain.json", PLAIN)
        self.write("base/rate.json", changed(PLAIN, {pointer: rate}))
        self.write("base/middle.json", {"version": 1, "extends": "rate.json"})
        top = {"version": 1, "extends": "base/middle.json"}
        swept = self.write("swept.json", PLAIN | {"storage": {"default": {}},
                                                  "sweep": {pointer: [rate]}})
        for arguments in ([self.write("top.json", top)], [swept],
                          [plain, "--set", f'/storage={{"default": {{"bandwidth": "{rate}"}}}}']):
            self.assertTrue(is_stated(*arguments), arguments)
        self.assertFalse(is_stated(plain))
        self.assertFalse(is_stated("top.json", "--set", "/storage={}"))

    def test_a_commit_has_its_own_version_of_each_file(self) -> None:
        self.write("it's here/base.json", BARE)
        self.write("prod/shop.json", {"version": 1, "extends": "../it's here/base.json"})
        self.commit()
        self.write("it's here/base.json", changed(BARE, {f"{TOPIC}/retention.ms": 259_200}))
        self.git("add", ".")
        staged = self.git("diff", "--cached")
        for path in "shop.json", str(self.folder / "prod/shop.json"):
            self.assess(path, "--base", "HEAD", code=1, cwd="prod")
        self.assertEqual(self.git("diff", "--cached"), staged)
        self.assess("prod/shop.json", "--base", "", code=2)
        self.assess(self.write("new.json", BARE), "--base", "HEAD", code=2)
        self.assertIn("Not compared with the commit HEAD, because it does not have", self.text())
        self.assess("new.json", "--base", "HEAD", "--set", f"{TOPIC}/retention.ms=259200", code=1)
        done = odradek("assess", "new.json", "--base", "$(touch run)", cwd=self.folder, code=64)
        self.assertIn("git cannot read", done.stderr)
        self.assertFalse((self.folder / "run").exists())

    def test_imported_files_are_compared_without_their_traffic(self) -> None:
        def write_broker(retention: str) -> None:
            self.write("server.properties",
                       "process.roles=broker,controller\nnode.id=1\n"
                       f"controller.quorum.voters=1@a:9093\nlog.retention.{retention}\n")

        write_broker("hours=72")
        self.commit()
        write_broker("ms=259200")
        result = self.assess("--from", "server.properties", "--kafka", "4.4", "--base", "HEAD",
                             code=1)
        self.assertIn("4.3 min instead of 3.0 days", result["reference"]["worse"][0])


if __name__ == "__main__":
    main()
