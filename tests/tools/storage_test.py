"""Runs over real files and over a library, as users make them, and what is left of killed ones."""

import json
import os
import random
import resource
import shutil
import signal
import tempfile

from harness import LMDB_BACKEND, SCENARIOS, Case, main, odradek, start


def scenario(name):
    return os.path.join(SCENARIOS, name + ".json")


def runs_of(result):
    return [run for variant in json.loads(result)["variants"] for run in variant["runs"]]


class StorageCase(Case):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="odradek-test-")
        self.addCleanup(shutil.rmtree, self.folder)

    def path(self, *parts):
        return os.path.join(self.folder, *parts)

    def digests(self, *arguments):
        done = self.exits(0, "run", *arguments, "--format", "json", "-q")
        return [run["digest"] for run in runs_of(done.stdout)]

    def verifies(self, code, *parts):
        text = self.exits(code, "storage", "verify", self.path(*parts), "--format", "json")
        return json.loads(text.stdout)


class Posix(StorageCase):
    def test_a_full_summary_keeps_the_storage_result_and_has_no_empty_table(self):
        group = {"type": "consumer-group", "group": "g", "topics": ["t"], "commit": "sync",
                 "processingPerRecord": "70ms", "config": {"auto.offset.reset": "earliest"}}
        case = {"version": 1, "name": "full", "run": {"kafka": "4.4", "duration": "60s"},
                "cluster": {"brokers": {"count": 3}},
                "topics": {"t": {"partitions": 2, "replicationFactor": 3}},
                "workloads": {"p": {"type": "producer", "topic": "t", "rate": "20/s"}, "c": group},
                "timeline": [
                    {"at": "15s", "do": "power-loss", "target": "leader:t-0", "for": "12s"},
                    {"at": "40s", "do": "kill-client", "target": "client:c", "for": "3s"}]}
        text = odradek("run", "-", "--no-fsync", "--backend", "posix", "--data", self.path("data"),
                       input=json.dumps(case)).stdout
        self.assertRegex(text, r"more rows? not shown")
        self.assertIn("posix returned", text)
        self.assertNotRegex(text, r"p99 latency +max\n +\d+ more rows? not shown")

    def test_a_run_is_the_same_on_every_backend(self):
        for name in ("replication/leader-crash", "replication/power-loss-of-all-replicas"):
            arguments = (scenario(name), "--seeds", "1", "--no-fsync")
            memory = self.digests(scenario(name), "--seeds", "1")
            self.assertTrue(memory)
            self.assertEqual(memory, self.digests(*arguments, "--backend", "posix",
                                                  "--data", self.path(name, "p")))
            if LMDB_BACKEND:
                plugin = "plugin:" + LMDB_BACKEND
                self.assertEqual(memory, self.digests(*arguments, "--backend", plugin,
                                                      "--data", self.path(name, "l")))

    def test_files_lie_under_their_hosts_as_kafka_names_them(self):
        self.exits(0, "run", "quiet.json", "--backend", "posix", "--data", self.path("d"))
        with open(self.path("d", "odradek.meta"), encoding="utf-8") as marker:
            self.assertTrue(marker.read().startswith("odradek data\nformat=1\nbackend=posix\n"))
        hosts = sorted(name for name in os.listdir(self.path("d")) if "odradek" not in name)
        self.assertTrue(any(host.startswith("broker-") for host in hosts), hosts)
        report = self.verifies(0, "d")
        self.assertTrue(report["good"] and report["closed"], report)
        self.assertGreater(report["bytes"], 0)

    def test_what_a_run_leaves_is_what_a_real_cluster_starts_on(self):
        self.exits(2, "run", "quiet.json", "-q", "--backend", "posix", "--data", self.path("d"),
                   "--set", '/timeline=[{"at":"3s","do":"shutdown","target":"broker:3"}]',
                   "--until", "5.5s")
        clusters, directories = set(), set()
        nodes = [name for name in os.listdir(self.path("d"))
                 if name.startswith(("broker-", "controller-"))]
        self.assertEqual(len(nodes), 4)
        for node in nodes:
            with open(self.path("d", node, "meta.properties"), encoding="utf-8") as file:
                properties = dict(line.strip().split("=") for line in file)
            self.assertEqual(properties["version"], "1")
            clusters.add(properties["cluster.id"])
            directories.add(properties["directory.id"])
            with open(self.path("d", node, "__cluster_metadata-0", "quorum-state"),
                      encoding="utf-8") as file:
                self.assertEqual(json.load(file), {
                    "clusterId": "", "leaderId": 3000, "leaderEpoch": 1, "votedId": -1,
                    "appliedOffset": 0, "currentVoters": [{"voterId": 3000}], "data_version": 0})
            for folder, _, names in os.walk(self.path("d", node)):
                for name in names:
                    if name.endswith(".log"):
                        self.assertIn(name.replace(".log", ".index"), names, folder)
                        self.assertIn(name.replace(".log", ".timeindex"), names, folder)
        self.assertEqual((len(clusters), len(directories)), (1, 4))
        clean = {node for node in nodes
                 if os.path.exists(self.path("d", node, ".kafka_cleanshutdown"))}
        self.assertEqual(clean, {"broker-3"})

    def test_a_log_directory_outside_of_its_nodes_folder_is_refused_by_name(self):
        for directory in ("../../../escaped", "/data/../x", "./d"):
            done = self.exits(65, "run", "quiet.json", "--set",
                              f'/cluster/config/log.dirs="{directory}"', "--backend", "posix",
                              "--data", self.path("d"))
            self.assertIn("log.dirs of broker 1", done.stderr)
            self.assertIn("cannot be stored under --data", done.stderr)
            self.assertFalse(os.path.exists(self.path("d")))

    def test_the_metadata_log_lies_among_the_files_that_kafka_has(self):
        self.exits(0, "run", scenario("kraft/snapshots-and-power-losses"), "--seed", "1", "-q",
                   "--backend", "posix", "--no-fsync", "--data", self.path("d"))
        folder = self.path("d", "controller-1", "__cluster_metadata-0")
        names = sorted(os.listdir(folder))
        for name in ("leader-epoch-checkpoint", "partition.metadata", "quorum-state"):
            self.assertIn(name, names)
        with open(os.path.join(folder, "partition.metadata"), encoding="utf-8") as file:
            self.assertEqual(file.read(), "version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAQ")
        with open(os.path.join(folder, "leader-epoch-checkpoint"), encoding="utf-8") as file:
            version, count, *epochs = file.read().splitlines()
        self.assertEqual((version, int(count)), ("0", len(epochs)))
        self.assertTrue(epochs)
        bases = [name[:20] for name in names if name.endswith(".log")]
        self.assertGreater(len(bases), 1)
        self.assertTrue(any(name.endswith(".checkpoint") for name in names), names)
        for base in bases:
            for kind in (".index", ".timeindex"):
                self.assertIn(base + kind, names)
        for name in names:
            if name.endswith((".log", ".index", ".timeindex", ".snapshot", ".checkpoint")):
                done = self.exits(0, "kafka-dump-log", "--files", os.path.join(folder, name))
                self.assertTrue(done.stdout.startswith("Dumping "), done.stdout)

    def test_the_scenario_may_ask_for_it_and_then_needs_a_directory(self):
        arguments = ("run", "quiet.json", "--set", '/storage/backend="file"')
        done = self.exits(64, *arguments)
        self.assertIn("the storage backend posix needs a directory "
                      "(the scenario selects this backend)", done.stderr)
        done = self.exits(0, *arguments, "--data", self.path("d"))
        self.assertTrue(done.stderr.rstrip().endswith("--backend memory"), done.stderr)
        self.verifies(0, "d")

    def test_options_that_make_no_sense_are_refused(self):
        for more, said in (
            (("--data", self.path("d")), "--data: the memory backend writes no files"),
            (("--no-fsync",), "--no-fsync: the memory backend writes no files"),
            (("--backend", "posix"), "the storage backend posix needs a directory"),
            (("--backend", "oracle"), '--backend: unknown storage backend "oracle"'),
        ):
            self.assertIn(said, self.exits(64, "run", "quiet.json", *more).stderr)
        done = self.exits(74, "run", "quiet.json", "--data", self.path("d"), "--backend",
                          "plugin:/nowhere/lib.so")
        self.assertIn("/nowhere/lib.so: does not exist", done.stderr)
        self.assertFalse(os.path.exists(self.path("d")))

    def test_a_directory_that_is_not_ours_or_not_empty_is_left_alone(self):
        arguments = ("run", "quiet.json", "--backend", "posix", "--data", self.path("d"))
        os.mkdir(self.path("d"))
        with open(self.path("d", "thesis.txt"), "w", encoding="utf-8") as file:
            file.write("years")
        done = self.exits(74, *arguments)
        self.assertIn("is not empty and is not an Odradek data directory, so it was not modified",
                      done.stderr)
        self.assertEqual(os.listdir(self.path("d")), ["thesis.txt"])
        os.remove(self.path("d", "thesis.txt"))
        self.exits(0, *arguments)
        done = self.exits(74, *arguments)
        self.assertIn("contains the files of an earlier run (scenario quiet, ", done.stderr)

    def test_of_several_runs_each_has_a_directory(self):
        self.exits(0, "run", "quiet.json", "--seeds", "3..5", "--backend", "posix", "--no-fsync",
                   "--data", self.path("d"), "--jobs", "2")
        self.assertEqual(sorted(os.listdir(self.path("d", "-"))), ["3", "4", "5"])
        for seed in "345":
            self.assertEqual(self.verifies(0, "d", "-", seed)["run"]["seed"], seed)
        done = self.exits(74, "run", "quiet.json", "--seeds", "1..2", "--backend", "posix",
                          "--data", self.path("d", "-", "3"))
        self.assertIn("contains the files of a single run", done.stderr)

    def test_what_goes_wrong_on_this_machine_is_reported_and_no_part_of_the_run(self):
        memory = self.digests("quiet.json")

        def small_disk():
            signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
            resource.setrlimit(resource.RLIMIT_FSIZE, (3000, 3000))

        done = self.exits(74, "run", "quiet.json", "--backend", "posix", "--data", self.path("d"),
                          "--format", "json", preexec_fn=small_disk, restore_signals=False)
        (run,) = runs_of(done.stdout)
        self.assertEqual([run["digest"]], memory)
        self.assertIn("File too large", run["storageFailure"])
        self.assertIn("the result is valid, but the files of the run are incomplete",
                      done.stderr)
        self.assertFalse(self.verifies(0, "d")["closed"])

    def test_damage_is_found_and_named(self):
        self.exits(0, "run", "quiet.json", "--backend", "posix", "--data", self.path("d"))
        logs = [os.path.join(top, name) for top, _, names in os.walk(self.path("d"))
                for name in names if name.endswith(".log")]
        log = max(logs, key=os.path.getsize)
        with open(log, "r+b") as file:
            file.seek(10)
            byte = file.read(1)
            file.seek(10)
            file.write(bytes([byte[0] ^ 4]))
        report = self.verifies(1, "d")
        self.assertEqual([os.path.relpath(log, self.path("d"))],
                         [remark["file"] for remark in report["damaged"]])

    def test_a_directory_in_use_is_not_verified(self):
        process = start("run", scenario("replication/leader-crash"), "--seeds", "1", "--backend",
                        "posix", "--data", self.path("d"))
        try:
            journal = self.path("d", "odradek.journal")
            while process.poll() is None and not os.path.exists(journal):
                pass
            process.send_signal(signal.SIGSTOP)
            done = self.exits(74, "storage", "verify", self.path("d"))
            self.assertIn(f"is in use by process {process.pid}", done.stderr)
        finally:
            process.kill()
            process.communicate()

    def test_verify_says_what_it_cannot_read(self):
        self.assertIn("does not exist", self.exits(74, "storage", "verify", "/nowhere").stderr)
        self.assertIn("contains no odradek.meta",
                      self.exits(74, "storage", "verify", self.folder).stderr)
        self.exits(64, "storage")
        self.exits(64, "storage", "mend", self.folder)


class Killed(StorageCase):
    def test_what_a_killed_run_leaves_is_whole_to_a_step(self):
        # Where it is killed is told by the journal's length, not by a clock.
        dice = random.Random(20261124)
        whole = self.path("whole")
        arguments = ("run", "quiet.json", "--set", '/run/duration="20s"', "--backend", "posix",
                     "--data")
        self.exits(0, *arguments, whole)
        length = os.path.getsize(os.path.join(whole, "odradek.journal"))
        steps = 0
        killed = 0
        for number in range(20):
            folder = self.path(str(number))
            journal = os.path.join(folder, "odradek.journal")
            enough = dice.randrange(length)
            process = start(*arguments, folder)
            try:
                while process.poll() is None:
                    try:
                        if os.path.getsize(journal) >= enough:
                            break
                    except FileNotFoundError:
                        pass
                process.kill()
            finally:
                process.communicate()
            killed += process.returncode == -signal.SIGKILL
            report = self.verifies(0, str(number))
            self.assertTrue(report["good"], report)
            self.assertTrue(report["closed"] or process.returncode != 0, report)
            steps = max(steps, report["steps"])
            self.begins_as(whole, folder)
        self.assertGreater(steps, 10)
        self.assertGreater(killed, 10)

    def begins_as(self, whole, folder):
        """No log is cut in this run, so each is a beginning of the one that was not killed."""
        for path in self.logs(folder):
            with open(os.path.join(folder, path), "rb") as file:
                found = file.read()
            with open(os.path.join(whole, path), "rb") as file:
                self.assertTrue(file.read().startswith(found), path)

    @staticmethod
    def logs(folder):
        return [os.path.relpath(os.path.join(top, name), folder)
                for top, _, names in os.walk(folder) for name in names if name.endswith(".log")]


if __name__ == "__main__":
    main()
