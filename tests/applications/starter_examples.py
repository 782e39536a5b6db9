"""The starter on real databases: from a Compose file to a bug, and from a command to its table."""
import json
import os
import shlex
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

from launch import EXAMPLES, HERE, command_of, describe, require_passes

SECRETS = {"DB_PASSWORD": "first-canary-4711", "TOKEN_SECRET": "second-canary-0815"}


def odradek(launcher, folder, exit_code, *words):
    packages = command_of(HERE / "relays/database_sink.py")[1].removeprefix("PYTHONPATH=")
    done = subprocess.run([Path(launcher.program).resolve(), *words], cwd=folder, text=True,
                          capture_output=True, env={**os.environ, "PYTHONPATH": packages})
    with open(folder / "commands.log", "a") as log:
        print(shlex.join(words), done.stderr, done.stdout, sep="\n", file=log)
    assert done.returncode == exit_code, (done.returncode, done.stderr, done.stdout[-3000:])
    return done.stdout


class Shop:
    source = EXAMPLES / "shop/api.py"
    needs = ("postgresql",)

    def test(self, launcher, arguments):
        folder = shutil.copytree(self.source.parent, launcher.folder / "shop",
                                 ignore=shutil.ignore_patterns(".venv", "out", "starter*"))
        (folder / ".env").write_text("".join(f"{name}={text}\n" for name, text in SECRETS.items()))
        (folder / ".venv/bin").mkdir(parents=True)
        (folder / ".venv/bin/python").symlink_to(sys.executable)
        printed = odradek(launcher, folder, 2, "test", "compose.yaml", "--allow-programs",
                          "--login", """curl localhost:8080/login --json '{"user": "ada"}'""",
                          "--request", """curl localhost:8080/orders --json '{"item": "tea"}'""")
        test = [*shlex.split(printed.splitlines()[-1])[1:], "--format", "json", "--jobs", "1"]
        if arguments.short:  # Random faults take several seeds to hit the database.
            scenario = json.loads((folder / "starter.json").read_text())
            del scenario["chaos"]
            scenario["timeline"] = [{"at": "12s", "do": "crash", "target": "services", "for": "2s"}]
            (folder / "starter.json").write_text(json.dumps(scenario))
            test += ["--set", "/run/duration=16s", "--set", "/application/drain=100s"]
        runs = json.loads(odradek(launcher, folder, 1, *test))["results"]
        failed = next(run for run in runs if run["violations"])
        assert failed["violations"][0]["name"] == "output-missing", describe(failed)
        assert [flow["missing"] > 0 for flow in failed["flows"]] == [False, True], failed["flows"]
        assert failed["repeat"] == "exact"
        for file in [folder / "starter.json", folder / "commands.log", *folder.glob("out/**/*")]:
            assert file.is_dir() or b"-canary-" not in file.read_bytes(), f"{file} has a secret"
        if "fixed" not in arguments.skip:
            seeds = 1 if arguments.short else arguments.fixed_seeds
            test[test.index("--seeds") + 1] = f"1..{seeds}"
            fixed = odradek(launcher, folder, 0, *test, "--env", "FIXED=1")
            require_passes(json.loads(fixed)["results"])
        return f"found in seed {failed['seed']}"


# In the order in which they must run.
MIGRATIONS = {
    "V2__table.sql": "CREATE TABLE old (id varchar(20));\n-- +goose Down\nDROP TABLE old;\n",
    "V2.1__name/up.sql": "ALTER TABLE old RENAME TO orders;",
    "V2.1__name/down.sql": "DROP TABLE orders;",
    "V10__rows.sql": "INSERT INTO orders VALUES (CURRENT_DATE);",
}


@dataclass
class Discovery:
    kind: str
    query: str
    source = HERE / "relays/database_sink.py"

    @property
    def needs(self):
        return [self.kind]

    def test(self, launcher, arguments):
        for name, text in MIGRATIONS.items():
            file = launcher.folder / "db/migrations" / name
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
        odradek(launcher, launcher.folder, 2, "test", "--allow-programs", "--record", "orders={}",
                "--env", f"STORE={self.kind}://db", "--", *command_of(self.source))
        scenario = json.loads((launcher.folder / "starter.json").read_text())
        outputs = [flow["output"] for flow in scenario["application"]["flows"]]
        assert outputs == [{"service": "db", "query": self.query}], outputs
        return self.query


class Status:
    source = HERE / "relays/status_sink.py"
    needs = ("postgresql",)

    def test(self, launcher, arguments):
        def start(column):
            return odradek(launcher, launcher.folder, 2, "test", "--env", f"COLUMN={column}",
                           "--record", 'orders={"id": "a", "status": "NEW"}',
                           "--", *command_of(self.source))

        start("status")
        flow, = json.loads((launcher.folder / "starter.json").read_text())["application"]["flows"]
        assert flow["output"]["query"].endswith("WHERE CONCAT(status) = 'PAID'"), flow
        assert flow["deadLetter"] == {"topic": "orders-dlq", "id": "json:/original/id"}, flow
        assert '"absent"' in start("absent")
        assert "application" not in json.loads((launcher.folder / "starter-2.json").read_text())
        return flow["output"]["query"]


CASES = {
    "status-starter": Status(),
    "shop": Shop(),
    "postgresql-starter": Discovery(
        "postgresql", "SELECT id FROM orders WHERE id NOT IN ('2024-01-01')"),
    "mariadb-starter": Discovery(
        "mariadb", "SELECT `id` FROM `shop`.`orders` WHERE `id` NOT IN ('2024-01-01')"),
    "redis-starter": Discovery("redis", "SMEMBERS orders"),
    "mongodb-starter": Discovery("mongodb", "shop/orders _id"),
}
