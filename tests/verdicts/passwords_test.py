"""The values of Kafka's password keys appear in no output and in no saved file."""

import json
import pathlib
import sys
import tempfile
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from launcher import main, odradek

SECRET = "hunter2"
JAAS = f'x required password="{SECRET}";'
KEY = "/cluster/config/ssl.key.password"
SCENARIO = {
    "version": 1,
    "name": "secure",
    "run": {"kafka": "4.4", "duration": "8s"},
    "cluster": {"brokers": {"count": 1}, "config": {
        "ssl.keystore.password": SECRET, "listener.name.internal.plain.sasl.jaas.config": JAAS}},
    "topics": {"t": {"replicationFactor": 1}},
    "workloads": {
        "p": {"type": "producer", "topic": "t", "rate": "5/s", "config": {"sasl.jaas.config": JAAS}}
    },
    "timeline": [{"at": "5s", "do": "power-loss", "target": "broker:1", "for": "1s"}],
}


class Passwords(unittest.TestCase):
    def check(self, code, text, command, *options):
        with tempfile.TemporaryDirectory() as folder:
            source = pathlib.Path(folder, "case.json")
            source.write_text(text)
            done = odradek(command, source.name, *options, cwd=folder)
            self.assertEqual(done.returncode, code, done.stderr)
            self.assertNotIn(SECRET, done.stdout + done.stderr)
            for file in pathlib.Path(folder).rglob("*"):
                self.assertNotIn(SECRET, file.name)
                if file.is_file() and file != source:
                    self.assertFalse(SECRET.encode() in file.read_bytes(), file)

    def test_results_and_saved_files(self):
        config = json.dumps({"sasl.jaas.config": JAAS})
        settings = ("--set", f"{KEY}={SECRET}", f"--set=/workloads/p/config={config}")
        for code, *command in (
            (1, "run", "--out", "out", "--report", "html=r.html"),
            (1, "sweep", "--seeds", "1", "--out", "out", "--format", "json"),
            (1, "explore", "--faults", "1", "--kinds", "power-loss", "--report", "html=r.html"),
            (0, "shrink", "--as-it-was", "-o", "small.json"),
            (0, "risk", "--seeds", "1", "--try", f"{KEY}=a,{SECRET}"),
        ):
            with self.subTest(command[0]):
                self.check(code, json.dumps(SCENARIO), *command, *settings)

    def test_names_of_variants(self):
        sweep = {"/cluster/config/ssl.keystore.password": ["a", SECRET]}
        self.check(1, json.dumps(SCENARIO | {"sweep": sweep}), "run", "--out", "out")

    def test_errors(self):
        for field in (
            f'"ssl.key.pasword": "{SECRET}"',
            f'"sasl.password": "{SECRET}"',
            f'"ssl.key.password": {SECRET}',
            f"\"ssl.key.password\": '{SECRET}'",
            f'"ssl.key.password" "{SECRET}"',
            f'"ssl.key.password":\n "{SECRET}", "unknown": 1',
            f'"listener.name.a.plain.sasl.jaas.config": "{JAAS}"',
            f'"ssl.key.password": "{SECRET}',
            f"ssl.key.password={SECRET}",
        ):
            text = json.dumps(SCENARIO).replace(f'"ssl.keystore.password": "{SECRET}"', field)
            for form in ("text", "json"):
                with self.subTest(field, form=form):
                    self.check(65, text, "run", "--format", form)


if __name__ == "__main__":
    main()
