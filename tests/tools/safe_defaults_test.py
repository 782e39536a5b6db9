"""A command runs no library of a scenario, and destroys neither an input nor a finished result."""

import itertools
import json
import os
import re
import shlex
import signal
import subprocess
import tempfile
import time
from pathlib import Path

from harness import ENVIRONMENT, PROGRAM, Case, launcher, main, odradek

BASE = {
    "version": 1,
    "name": "s",
    "run": {"kafka": "4.4", "seed": 1, "duration": "3s", "settle": "3s"},
    "cluster": {"brokers": {"count": 1}},
    "topics": {"orders": {"partitions": 1, "replicationFactor": 1}},
    "workloads": {"shop": {"type": "producer", "topic": "orders", "rate": "2/s"}},
}
FAILS = {"never": [{"name": "no topic", "when": {"event": "TopicCreated"}}]}
SCENARIO_FILES = ["s.json", "base.json"]
# For each command with a path option: its arguments, and the files that it reads.
COMMANDS = {
    "new": ("--from server.properties", ["server.properties"]),
    "run": ("s.json", SCENARIO_FILES),
    "assess": ("s.json --only broker-crash --seeds 1 --no-remedies", SCENARIO_FILES),
    "sweep": ("s.json", SCENARIO_FILES),
    "explore": ("s.json --faults 1 --kinds crash --time-budget 100ms", SCENARIO_FILES),
    "merge": ("shard", ["shard/sweep.json", "shard/runs.ndjson"]),
    "test": ("s.json --real-time -- true", SCENARIO_FILES),
    "serve": ("s.json --port 0 --control-port 0 -- true", SCENARIO_FILES),
    "explain": ("saved/s/latest", ["saved/s/-/1/scenario.json", "saved/s/-/1/result.json"]),
    "shrink": ("s.json", SCENARIO_FILES),
    "replay": ("s.json", SCENARIO_FILES),
    "diff": ("s.json base.json", SCENARIO_FILES),
    "debug": ("s.json", SCENARIO_FILES),
    "museum": ("run exhibit.json --seeds 1", ["exhibit.json"]),
}


def path_options(command: str) -> list[str]:
    """Returns each option that takes a file, with {} in place of the file."""
    rows = re.findall(r"(?m)^  (?:-\w, )?(--[\w.-]+) (FORMAT=)?(?:STEP\|)?FILE\b",
                      odradek("help", command, code=0).stdout)
    return [f"{name}={'html=' * bool(has_format)}{{}}" for name, has_format in rows]


def contents(folder: Path) -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


class InFolder(Case):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory(prefix="odradek-test-")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.write("base.json", BASE)
        self.write("s.json", {"version": 1, "name": "s", "extends": "base.json", "expect": FAILS})

    def write(self, name: str, scenario: object) -> None:
        (self.folder / name).write_text(json.dumps(scenario))

    def call(self, line: str, code: int | tuple[int, ...] | None = None, **options):
        return odradek(*shlex.split(line), cwd=self.folder, code=code, **options)


class Inputs(InFolder):
    def spellings(self, name: str) -> list[str]:
        path = self.folder / name
        links = Path(tempfile.mkdtemp(dir=self.folder))
        (links / "soft").symlink_to(path)
        (links / "hard").hardlink_to(path)
        (links / "folder").symlink_to(path.parent)
        return [name, str(path), f"{links.name}/../{name}", f"{links}/soft", f"{links}/hard",
                f"{links}/folder/{path.name}"]

    def test_no_option_of_any_command_overwrites_an_input(self) -> None:
        (self.folder / "server.properties").write_text("node.id=1\nprocess.roles=broker\n")
        (self.folder / "exhibit.json").write_text(
            self.call("examples show leader-epoch-truncation", 0).stdout)
        self.call("run s.json --out saved", 1)
        self.call("sweep s.json --out shard", 1)
        outputs = []
        stride = launcher.CASE_STRIDE
        for command in re.findall(r"(?m)^  ([a-z]+)  +[A-Z]", self.call("help", 0).stdout):
            for option in [] if command == "help" else path_options(command):
                arguments, inputs = COMMANDS[command]
                fresh = self.folder / f"fresh-{len(outputs)}"
                self.call(f"{command} {option.format(fresh)} {arguments}")
                if not fresh.exists():
                    continue
                outputs.append(f"{command} {option}")
                for name in inputs:
                    before = (self.folder / name).read_bytes()
                    for path in self.spellings(name)[len(outputs) % stride::stride]:
                        with self.subTest(command=command, option=option, path=path):
                            done = self.call(f"{command} {option.format(path)} {arguments}")
                            after = (self.folder / name).read_bytes()
                            (self.folder / name).write_bytes(before)
                            self.assertTrue(after == before, "the input has changed")
                            self.assertEqual(done.returncode, 64, done.stderr)
                            self.assertIn("would overwrite the input", done.stderr)
        self.assertGreaterEqual(len(outputs), 14, outputs)

    def test_derived_names_folders_and_stdin_are_protected_too(self) -> None:
        self.write("s-fixed.json", BASE)
        (self.folder / "server.properties").write_text("node.id=1\nprocess.roles=broker\n")
        self.call("run s.json --out saved", 1)
        self.call("sweep s.json --seeds 2 --keep-going --shard 1/2 --out a", 1)
        self.call("sweep s.json --seeds 2 --keep-going --shard 2/2 --out b", 1)
        before = contents(self.folder)
        for line in ("assess s-fixed.json --out .",
                     "run saved/s/latest/scenario.json --set /run/duration=4s --out saved",
                     "assess --from server.properties --import-report server.properties",
                     "assess --from server.properties --report json=server.properties",
                     "merge a b --out a --replace",
                     "run - --report html=base.json"):
            with self.subTest(line), (self.folder / "base.json").open() as stdin:
                self.assertIn("would overwrite the input", self.call(line, 64, stdin=stdin).stderr)
                self.assertTrue(contents(self.folder) == before)
        self.call("run saved/s/latest/scenario.json --out saved", 1)
        self.assertTrue(contents(self.folder) == before)


class Interrupts(InFolder):
    def interrupt(self, line: str, how: signal.Signals, has_begun) -> tuple[int, str]:
        with subprocess.Popen([PROGRAM, *shlex.split(line)], cwd=self.folder, env=ENVIRONMENT,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, text=True) as process:
            try:
                deadline = time.monotonic() + 60
                while process.poll() is None and not has_begun(process.pid):
                    self.assertLess(time.monotonic(), deadline)
                    time.sleep(0.01)
                process.send_signal(how)
                output = process.communicate(timeout=60)[0]
            finally:
                process.kill()
        return process.returncode, output

    def test_a_run_folder_is_replaced_only_by_a_finished_run(self) -> None:
        endless = "base.json --set /run/duration=500h --set /run/maxEvents=2000000000"
        pairs = [("run base.json {}", f"run {endless} {{}}"),
                 ("test base.json --real-time {} -- true",
                  "test base.json --real-time {} -- sleep 60")]
        cases = [*itertools.product(pairs, [signal.SIGINT, signal.SIGTERM, signal.SIGKILL]),
                 (("serve base.json --port 0 --control-port 0 {} -- true",
                   "serve base.json --port 0 --control-port 0 {}"), signal.SIGKILL)]
        for number, ((short, long), how) in enumerate(cases):
            with self.subTest(long, how=how):
                out = self.folder / f"out-{number}"
                run = out / "s/-/1"
                self.call(short.format(f"--out {out}"), (0, 2))
                before = contents(run)

                def has_begun(_, run=run) -> bool:
                    return ((run.parent / "1.unfinished/story.txt").exists()
                            or not (run / "result.json").exists())

                self.interrupt(long.format(f"--out {out}"), how, has_begun)
                self.assertTrue(contents(run) == before)
                if not long.startswith("serve"):
                    self.assertEqual((out / "s/latest").resolve(), run.resolve())
                self.call(short.format(f"--out {out} --set /run/settle=4s"), (0, 2))
                self.assertEqual(os.listdir(run.parent), ["1"])
                self.assertIn('"4s"', (run / "scenario.json").read_text())
                self.assertIn("SAME", self.call(f"replay {out}/s/latest", (0, 2)).stdout)

    def test_a_report_is_kept_and_the_json_has_the_exit_code(self) -> None:
        def handles_interrupts(pid: int) -> bool:
            caught = re.findall(r"SigCgt:\s*(\w+)", Path(f"/proc/{pid}/status").read_text())[0]
            return bool(int(caught, 16) >> (signal.SIGINT - 1) & 1)

        for line in ("assess checkout", "explore checkout", "sweep checkout --seeds 100000"):
            with self.subTest(line):
                (self.folder / "r.json").write_text("finished")
                code, output = self.interrupt(f"{line} --jobs 1 --format json --report json=r.json",
                                              signal.SIGINT, handles_interrupts)
                self.assertEqual((code, json.loads(output)["exitCode"]), (130, 130))
                self.assertEqual((self.folder / "r.json").read_text(), "finished")
                self.assertEqual((self.folder / "r-interrupted.json").read_text(), output)


class Libraries(InFolder):
    def test_only_the_command_line_loads_a_plugin(self) -> None:
        self.write("base.json", {**BASE, "storage": {"backend": "plugin:./unwanted.so"}})
        (self.folder / "unwanted.so").write_text("The dynamic loader logs each attempt.")

        def is_loaded(line: str) -> bool:
            done = self.call(line, env={"LD_DEBUG": "files"})
            return "file=./unwanted.so" in done.stderr.replace(f"{self.folder}/", "")

        self.assertTrue(is_loaded("run s.json --backend plugin:./unwanted.so"))
        self.call("run s.json --backend memory --out saved", 1)
        self.call("sweep s.json --out shard", 1)
        lines = [f"{command} {arguments}" for command, (arguments, _) in COMMANDS.items()]
        lines += [f"{command} saved/s/latest" for command in ("replay", "debug", "shrink", "diff")]
        lines += ["run saved/s/latest/scenario.json", "sweep --out shard", "validate s.json",
                  "kafka-topics --list --run saved/s/latest", "tune s.json",
                  "risk s.json --seeds 1"]
        self.assertEqual([line for line in lines if is_loaded(line)], [])
        self.assertIn("set --backend to plugin:./unwanted.so", self.call("run s.json", 64).stderr)


if __name__ == "__main__":
    main()
