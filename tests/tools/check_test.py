"""`odradek check`: the judges on a history from anywhere, and on those that runs leave."""

import json
import os
import tempfile

from harness import ROOT, Case, main, odradek

LOST = os.path.join(ROOT, "tests", "good", "lost-write.ndjson")

# Runs of which the history must tell what their own judges of clients have found.
SCENARIOS = """
    groups/at-most-once
    groups/members-come-and-go
    producer/answers-lost
    replication/acks-1-loses-data
    replication/leader-crash
    replication/truncation-designs
    replication/unclean-election-on
    storage/compaction-with-tombstones
    storage/delete-records
    transactions/commits-and-aborts
    transactions/taken-over
""".split()

# Laws about what clients see, and under which names a history shows that they are broken.
BLACK_BOX = {
    "lost-write": {"lost-write"},
    "unseen": {"unseen"},
    "duplicate": {"duplicate"},
    "inconsistent-offsets": {"inconsistent-offsets"},
    "nonmonotonic-send": {"nonmonotonic-send", "int-nonmonotonic-send"},
    "phantom-read": {"phantom-read", "G1a"},
    "G1a": {"G1a"},
    "txn-atomic": {"lost-write", "unseen"},
}


def event(process, kind, function, value):
    return {"process": process, "type": kind, "f": function, "value": value}


def lines(*events):
    return "".join(json.dumps(one) + "\n" for one in events)


SENDS = event(0, "ok", "send", [["send", "x", [0, "a"]], ["send", "x", [1, "b"]]])
POLLS = event(1, "ok", "poll", [["poll", {"x": [[0, "a"]]}]])
SKIPS = event(1, "ok", "poll", [["poll", {"x": [[2, "c"]]}]])
READS = event(2, "ok", "poll", [["poll", {"x": [[0, "a"], [1, "b"], [2, "c"]]}]])
MORE = event(0, "ok", "send", [["send", "x", [2, "c"]]])


class Check(Case):
    def judge(self, code, text, *options):
        return self.exits(code, "check", "-", *options, input=text)

    def found(self, code, text, *options):
        return json.loads(self.judge(code, text, "--format", "json", *options).stdout)

    def test_a_verdict_is_an_exit_code_and_a_word(self):
        self.assertTrue(self.judge(0, lines(SENDS, MORE, READS)).stdout.endswith("\nVALID\n"))
        done = self.judge(1, lines(SENDS, POLLS))
        self.assertTrue(done.stdout.endswith("\nINVALID: unseen\n"))
        self.assertIn('"b" at offset 1 of key "x" was sent by operation 0', done.stdout)

    def test_json_has_every_anomaly_and_which_of_them_are_errors(self):
        result = self.loads(1, "check", LOST, "--format", "json")
        self.assertEqual(result["schema"], "odradek/check/1")
        self.assertIs(result["valid"], False)
        self.assertEqual(result["errors"], ["lost-write", "inconsistent-offsets", "unseen"])
        self.assertEqual(sorted(result["anomalies"]), sorted(result["errors"]))
        lost = result["anomalies"]["lost-write"][0]
        self.assertEqual((lost["key"], lost["value"], lost["index"]), ("orders-0", "second", 1))
        self.assertEqual((lost["writer"]["index"], lost["max-read"]["index"]), (3, 7))
        valid = self.found(0, lines(SENDS, MORE, READS))
        self.assertEqual((valid["valid"], valid["errors"], valid["anomalies"]), (True, [], {}))

    def test_who_subscribes_may_skip_between_operations(self):
        skips = lines(SENDS, MORE, READS, POLLS, SKIPS)
        self.assertEqual(self.found(1, skips)["errors"], ["poll-skip"])
        self.assertEqual(self.found(0, skips, "--sub-via", "subscribe")["errors"], [])
        self.assertIn("poll-skip", self.found(0, skips, "--sub-via=assign,subscribe")["anomalies"])
        subscribes = lines(event(1, "ok", "subscribe", ["x"])) + skips
        self.assertEqual(self.found(0, subscribes)["errors"], [])
        self.assertEqual(self.found(1, subscribes, "--sub-via", "assign")["errors"], ["poll-skip"])
        self.assertIn('"subscribe"', self.judge(64, skips, "--sub-via", "subscribed").stderr)

    def test_cycles_are_errors_unless_writes_are_dependencies(self):
        begin = [event(process, "invoke", "txn", None) for process in (0, 1)]
        cycle = lines(
            *begin,
            event(0, "ok", "txn", [["send", "x", [0, "a"]], ["poll", {"y": [[0, "b"]]}]]),
            event(1, "ok", "txn", [["send", "y", [0, "b"]], ["poll", {"x": [[0, "a"]]}]]),
        )
        found = self.found(1, cycle)
        self.assertEqual(found["errors"], ["G1c"])
        steps = found["anomalies"]["G1c"][0]["steps"]
        told = [(step["type"], step["key"], step["value"]) for step in steps]
        self.assertEqual(told, [("wr", "y", "b"), ("wr", "x", "a")])
        self.assertIn("G1c", self.found(0, cycle, "--ww-deps")["anomalies"])

    def test_what_is_malformed_is_said_with_its_place(self):
        text = lines(SENDS) + '{"process":1,"type":"okay","f":"poll"}\n'
        done = self.judge(65, text)
        self.assertIn('<stdin>:2:21: error: unknown type "okay"; did you mean', done.stderr)
        self.assertEqual(done.stdout, "")
        error = self.found(65, text)
        self.assertEqual(error["schema"], "odradek/error/1")
        self.assertEqual((error["errors"][0]["line"], error["errors"][0]["column"]), (2, 21))
        broken_off = self.judge(0, lines(SENDS, MORE, READS) + '{"process":1,"ty')
        self.assertIn("<stdin>:4:17: warning: the file is truncated here", broken_off.stderr)

    def test_a_byte_order_mark_selects_the_encoding(self):
        events = [{**one, "index": index} for index, one in enumerate([SENDS, MORE, POLLS, SKIPS])]
        for text in lines(*events), lines(*reversed(events)):
            expected = self.found(1, text)["anomalies"]
            for encoding in "utf-8", "utf-16-le", "utf-16-be":
                with self.subTest(encoding), tempfile.NamedTemporaryFile() as file:
                    file.write(("\ufeff" + text.replace("\n", "\r\n")).encode(encoding))
                    file.flush()
                    done = self.exits(1, "check", file.name, "--format", "json")
                    self.assertEqual(json.loads(done.stdout)["anomalies"], expected)

    def test_what_cannot_be_read_is_another_matter(self):
        self.assertIn("no-such-file", self.exits(74, "check", "no-such-file").stderr)
        self.assertIn("check needs exactly one history", self.exits(64, "check").stderr)

    def test_a_broken_history_is_told_on_one_screen_unless_all_is_wanted(self):
        sends = [["send", "x", [2 * at, at]] for at in range(1000)]
        last = event(1, "ok", "poll", [["poll", {"x": [[1998, 999]]}]])
        text = lines(event(0, "ok", "send", sends), last)
        short = self.judge(1, text).stdout
        self.assertLessEqual(short.count("\n"), 24)
        self.assertIn("lost-write x999", short)
        self.assertGreater(self.judge(1, text, "-v").stdout.count("\n"), 2000)


class Runs(Case):
    def test_the_history_of_a_run_shows_what_its_own_judges_have_found(self):
        for scenario in SCENARIOS:
            with tempfile.TemporaryDirectory() as folder:
                path = os.path.join(ROOT, "scenarios", scenario + ".json")
                odradek("run", path, "--out", folder, "-q")
                runs = [place for place, _, files in os.walk(folder) if "result.json" in files]
                self.assertNotEqual(runs, [])
                for run in sorted(runs):
                    with self.subTest(run=os.path.relpath(run, folder)):
                        self.agree(run)

    def agree(self, run):
        with open(os.path.join(run, "result.json"), encoding="utf-8") as file:
            result = json.load(file)["variants"][0]["runs"][0]
        told = {one["name"] for one in result["violations"]} & set(BLACK_BOX)
        done = odradek("check", run, "--format", "json")
        errors = set(json.loads(done.stdout)["errors"])
        self.assertEqual(done.returncode, 1 if told else 0, f"{told} against {errors}")
        for name in told:
            self.assertTrue(errors & BLACK_BOX[name], f"{name} is not in {errors}")


if __name__ == "__main__":
    main()
