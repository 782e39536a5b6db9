"""The commands of tools/manual/guides/ci.md pass safe clusters and fail unsafe ones.

Only known Kafka bugs are accepted. CI runs a short form. For the long one, set
GATE_SEEDS=1001..2000 and GATE_GUIDED_RUNS=500.
"""

import json
import os
import pathlib
import shlex
import sys
import tempfile
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from evidence import healthy
from launcher import ROOT, main, odradek

SEEDS = os.environ.get("GATE_SEEDS", "1..4")
GUIDED_RUNS = os.environ.get("GATE_GUIDED_RUNS", "6")
CLUSTERS = ROOT / "tests/verdicts/clusters"
GUIDE = (ROOT / "tools/manual/guides/ci.md").read_text().splitlines()
FAILOVER, SWEEP, EXPLORE = (
    shlex.split(line)[1:] for line in GUIDE
    if line.startswith(("odradek sweep cluster.json", "odradek explore cluster.json")))

GENERATED = [
    "",
    "--kafka 3.9",
    "--kafka 4.0 --brokers 4 --topics orders:3,payments:2",
    "--kafka 4.1 --racks 3",
    "--kafka 4.3 --brokers 5 --rf 4 --min-isr 2 --topics events:4",
    "--brokers 4 --controllers 5 --topics 2x2",
]

PRODUCER = "/workloads/to-orders/config/"
READERS = "/workloads/readers/"
TOPIC = "/topics/orders/config/"
# The expected cause: the cluster (None is the output of `new`), and the unsafe change.
UNSAFE = {
    "acks-0": (None, [PRODUCER + "acks=0"]),
    "acks-1": (None, [PRODUCER + "acks=1"]),
    "no-idempotence": (None, [PRODUCER + "enable.idempotence=false"]),
    "replication-factor-1": (None, ["/topics/orders/replicationFactor=1",
                                    TOPIC + "min.insync.replicas=1"]),
    "min-insync-replicas-1": (None, [TOPIC + "min.insync.replicas=1"]),
    "unclean-election": (None, [TOPIC + "unclean.leader.election.enable=true",
                                TOPIC + "min.insync.replicas=1"]),
    "offsets-replication-factor-1": (None, ["/cluster/config/offsets.topic.replication.factor=1"]),
    "commit-before-processing": (None, [READERS + "pattern=at-most-once", READERS + "commit=sync",
                                        READERS + "processing=100ms"]),
    "work-handed-over-and-committed-by-the-clock": (None, [READERS + "work=handed-over",
                                                           READERS + "processingPerRecord=40ms"]),
    "retention-too-short": (None, [TOPIC + "retention.ms=10000", TOPIC + "segment.ms=5000",
                                   "/cluster/config/log.retention.check.interval.ms=5000"]),
    "transaction-state-replication-factor-1": (
        "txn", ["/cluster/config/transaction.state.log.replication.factor=1",
                "/cluster/config/transaction.state.log.min.isr=1"]),
    "read-uncommitted": ("txn", [READERS + "config/isolation.level=read_uncommitted"]),
}


def generated(options=""):
    return odradek("new", *options.split()).stdout


def safe_clusters():
    return {**{path.stem: path.read_text() for path in sorted(CLUSTERS.glob("*.json"))},
            **{"new " + options: generated(options) for options in GENERATED}}


def with_seeds(seeds):
    at = SWEEP.index("--seeds") + 1
    return [*SWEEP[:at], seeds, *SWEEP[at + 1:]]


def gate(command, cluster, *arguments):
    """Runs a command on the scenario text `cluster`. Returns the exit code and the JSON result."""
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "cluster.json").write_text(cluster)
        done = odradek(*command, *arguments, "--format", "json", cwd=folder)
    assert done.returncode in (0, 1, 2), done
    return done.returncode, json.loads(done.stdout)


def failing_causes(result):
    if "classes" in result:
        rows = [one for one in result["findings"] if one["confirmed"] and one["fails"]]
    else:
        rows = [one for one in result["variants"][0]["causes"] if not one["accepted"]]
    return {(one["cause"]["name"], one["cause"]["category"]) for one in rows if one.get("cause")}


class Green(unittest.TestCase):
    def check_all(self, command):
        for name, cluster in safe_clusters().items():
            with self.subTest(name):
                code, result = gate(command, cluster)
                self.assertEqual(code, 0, result.get("failures", result))

    def test_safe_clusters_pass_a_failover(self):
        self.check_all(FAILOVER)

    def test_safe_clusters_pass_moderate_chaos(self):
        self.check_all(with_seeds(SEEDS))

    def test_safe_clusters_pass_a_guided_sweep(self):
        self.check_all(["sweep", "cluster.json", "--strategy", "guided", "--seeds", 1,
                        "--runs", GUIDED_RUNS])

    def test_a_generated_cluster_passes_explore(self):
        code, result = gate(EXPLORE, generated())
        self.assertEqual(code, 0, (result["findings"], result["gaps"]))


class Red(unittest.TestCase):
    def test_each_unsafe_change_fails_with_its_setting_as_the_cause(self):
        for cause, (name, changes) in UNSAFE.items():
            cluster = (CLUSTERS / f"{name}.json").read_text() if name else generated()
            arguments = [word for change in changes for word in ("--set", change)]
            # The availability bound would stop a single replica before its loss is found.
            if name is None and cause.endswith("replication-factor-1"):
                arguments += ["--set", "/expect=" + json.dumps(
                    {"allow": [{"cause": "known-kafka-bugs", "because": "they are in Kafka"}]})]
            with self.subTest(cause):
                sweep = with_seeds(os.environ.get("GATE_SEEDS", "1..20"))
                for command in (sweep, FAILOVER, EXPLORE):  # The cheapest comes first.
                    code, result = gate(command, cluster, *arguments)
                    if code == 1:
                        break
                self.assertEqual(code, 1)
                self.assertIn((cause, "setting"), failing_causes(result))

    def test_failed_sends_and_dropped_jobs_name_their_setting(self):
        impatient, strict, queue = healthy(), healthy(), healthy("share")
        impatient["workloads"]["shop"]["config"] |= {"delivery.timeout.ms": 2000,
                                                     "request.timeout.ms": 1000}
        strict["topics"]["orders"]["config"]["message.timestamp.before.max.ms"] = 2000
        queue["cluster"]["config"]["group.share.delivery.count.limit"] = 2
        queue["workloads"]["billing"] |= {
            "config": {"share.acknowledgement.mode": "explicit"},
            "rules": [{"every": 20, "deliveryCount": n, "do": "release"} for n in (1, 2)]}
        for key, given in [("delivery.timeout.ms", impatient),
                           ("message.timestamp.before.max.ms", strict),
                           ("group.share.delivery.count.limit", queue)]:
            del given["topics"]["invoices"]
            code, result = gate(FAILOVER, json.dumps(given))
            self.assertEqual((code, failing_causes(result)), (1, {(key, "setting")}))

    def test_work_that_fails_without_faults_ends_the_search(self):
        given = healthy()
        given["workloads"]["shop"] |= {
            "config": {"transactional.id": "t", "transaction.timeout.ms": 2000},
            "transactions": {"records": 70}}
        code, result = gate(EXPLORE, json.dumps(given))
        self.assertEqual((code, result["faultsCovered"], failing_causes(result)),
                         (1, 0, {("transaction.timeout.ms", "setting")}))


if __name__ == "__main__":
    main()
