"""Tests the starter with real databases.

The starter is `odradek test` without a scenario: it probes the application and writes starter.json.
"""
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

from launch import EXAMPLES, HERE, command_of, describe, require_passes

SECRETS = {"DB_PASSWORD": "first-canary-4711", "TOKEN_SECRET": "second-canary-0815"}


def odradek(launcher, folder, exit_code, *words, release=None):
    packages = ":".join(
        command_of(HERE / "relays/database_sink.py", one)[1].removeprefix("PYTHONPATH=")
        for one in dict.fromkeys([None, release]))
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
        test = [*shlex.split(printed.splitlines()[-2])[1:], "--format", "json", "--jobs", "1"]
        if arguments.short:  # The starter's faults last four minutes.
            scenario = json.loads((folder / "starter.json").read_text())
            del scenario["chaos"]
            scenario["timeline"] = [{"at": "12s", "do": "crash", "target": "services", "for": "2s"}]
            (folder / "starter.json").write_text(json.dumps(scenario))
            test[test.index("--error-paths"):test.index("--keep-going") + 1] = ["--seeds", "1..20"]
            test += ["--set", "/run/duration=16s", "--set", "/application/drain=100s"]
        runs = json.loads(odradek(launcher, folder, 1, *test))["results"]
        failed = next(run for run in runs if run["violations"])
        assert failed["violations"][0]["name"] == "output-missing", describe(failed)
        assert [flow["missing"] > 0 for flow in failed["flows"]] == [False, True], failed["flows"]
        if arguments.short:  # --error-paths does not rerun a failure.
            assert failed["repeat"] == "exact"
        for file in [folder / "starter.json", folder / "commands.log", *folder.glob("out/**/*")]:
            assert file.is_dir() or b"-canary-" not in file.read_bytes(), f"{file} has a secret"
        if "fixed" not in arguments.skip:
            if arguments.short:
                test[test.index("--seeds") + 1] = "1..1"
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
    files: dict | None = None  # The migrations of the tool in `release`.
    release: str | None = None
    source = HERE / "relays/database_sink.py"

    @property
    def needs(self):
        return [self.kind]

    def test(self, launcher, arguments):
        (launcher.folder / ".venv/bin").mkdir(parents=True)
        (launcher.folder / ".venv/bin/python").symlink_to(sys.executable)
        for name, text in (self.files or MIGRATIONS).items():
            file = launcher.folder / ("" if self.files else "db/migrations") / name
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
        odradek(launcher, launcher.folder, 2, "test", "--allow-programs", "--record", "orders={}",
                "--env", f"STORE={self.kind}://db", "--", *command_of(self.source),
                release=self.release)
        scenario = json.loads((launcher.folder / "starter.json").read_text())
        outputs = [flow["output"] for flow in scenario["application"]["flows"]]
        assert outputs == [{"service": "db", "query": self.query}], outputs
        return self.query


class Status:
    source = HERE / "relays/status_sink.py"
    needs = ("postgresql",)

    def test(self, launcher, arguments):
        def start(change):
            return odradek(launcher, launcher.folder, 2, "test", "--env", f"CHANGE={change}",
                           "--record", 'orders={"id": "a", "status": "NEW"}',
                           "--", *command_of(self.source))

        start("status = 'PAID'")
        scenario = json.loads((launcher.folder / "starter.json").read_text())
        assert scenario["services"]["postgresql"]["port"] == 5433, scenario["services"]
        flow, = scenario["application"]["flows"]
        assert "WHERE CONCAT(status) IN ('PAID')" in flow["output"]["query"], flow
        assert scenario["application"]["findDeadLetters"]
        assert '"absent"' in start("absent = 1")
        assert "application" not in json.loads((launcher.folder / "starter-2.json").read_text())
        assert "status becomes 2" in " ".join(start("status = '2'").split())
        return flow["output"]["query"]


SHARED_TABLES = """CREATE TABLE orders (id text, status text DEFAULT 'open');
CREATE TABLE parcels (id text, done bool DEFAULT false);
CREATE TABLE payments (id text, paid_at timestamp);
CREATE TABLE journal (body jsonb);"""
SQL_INSERTS = [f"INSERT INTO {table} VALUES ('@id')" for table in ("orders", "parcels", "payments")]
SQL_UPDATES = [f"{change} AND '@id' <> 'skipped'" for change in (
    "UPDATE orders SET status = CASE WHEN id < 'a2' THEN 'paid' ELSE 'free' END WHERE id = '@id'",
    "UPDATE parcels SET done = true WHERE id = '@id'",
    "UPDATE payments SET paid_at = now() WHERE id = '@id'",
    "INSERT INTO journal SELECT json_build_object('order', ARRAY['@id']) WHERE true")]
# A collection, a field, and its values before and after the consumer.
DOCUMENTS = [("orders", "status", "open", "free"), ("parcels", "done", False, True),
             ("payments", "paid_at", None, "noon")]
MONGODB_INSERTS = [json.dumps({"insert": name, "documents": [{"_id": "@id", field: before}]})
                   for name, field, before, _ in DOCUMENTS]
MONGODB_UPDATES = [json.dumps({"update": name, "updates": [
    {"q": {"_id": {"$eq": "@id", "$ne": "skipped"}}, "u": {"$set": {field: after}}}]})
    for name, field, _, after in DOCUMENTS]


@dataclass
class SharedDatabase:
    """The receiver inserts the rows, and a consumer finishes each table in another way."""
    kind: str
    statements: dict  # By program.
    source = HERE / "relays/dual_writer.py"

    @property
    def needs(self):
        return [self.kind]

    def start(self, launcher):
        (launcher.folder / "schema.sql").write_text(SHARED_TABLES)
        (launcher.folder / "compose.yaml").write_text(json.dumps({"services": {"db": {
            "image": self.kind, "volumes": ["./schema.sql:/docker-entrypoint-initdb.d/1.sql"]}}}))
        commands = {name: [*command_of(self.source), "api" if name == "api" else "sink", *words]
                    for name, words in self.statements.items()}
        odradek(launcher, launcher.folder, 2, "test", "compose.yaml", "--allow-programs",
                "--request", """curl localhost:8000/orders --json '{"id": "a"}'""",
                *(f"--program={name}={shlex.join(words)}" for name, words in commands.items()))
        return json.loads((launcher.folder / "starter.json").read_text())

    def missing_outputs(self, launcher, scenario, *steps):
        del scenario["chaos"]
        scenario["timeline"] = steps
        scenario["run"]["duration"] = "20s"
        scenario["application"]["drain"] = "90s"
        (launcher.folder / "changed.json").write_text(json.dumps(scenario))
        printed = odradek(launcher, launcher.folder, 1, "test", "changed.json", "--seed=1",
                          "--allow-programs", "--format=json")
        return [flow["missing"] for flow in json.loads(printed)["results"][0]["flows"]]

    def test(self, launcher, arguments):
        scenario = self.start(launcher)
        assert "tags" not in scenario, scenario["tags"]
        sink = scenario["workloads"]["sink"]
        # A skipped order is a loss in each table, and so is a state that the probe did not see.
        tables = len(self.statements["sink"])
        sink["command"][-tables:] = [
            one.replace("skipped", "a3")
            .replace("CASE", "CASE WHEN id = 'a4' THEN 'REFUND_PENDING'")
            for one in self.statements["sink"]]
        missing = self.missing_outputs(launcher, scenario)
        orders = 2 if self.kind == "postgresql" else 1
        assert missing == [0, *[1] * (tables - 3), orders, 1, 1, 0, orders], missing
        return f"a skipped update in {tables} tables"


class InitFiles:
    """Init scripts read the container's other files, in each of these ways."""
    needs = ["postgresql"]
    READERS = {"2.sh": "psql </docker-entrypoint-initdb.d/row.txt",
               "3.sh": 'psql -f "$(dirname "$0")/row.txt"',
               "4.sh": "cd /docker-entrypoint-initdb.d; psql -f parts/row.sql",
               "5.sh": 'for file in /seeds/*.sql; do psql -f "$file"; done',
               "6.sql": r"\i /docker-entrypoint-initdb.d/parts/row.sql",
               "7.sql": "COPY seen FROM '/tmp/odradek-rows.csv';"}

    def test(self, launcher, _arguments):
        count = "psql -Atc \"SELECT count(*) FROM seen WHERE path = '/' || 'seeds/x'\""
        scripts = {"1.sql": "CREATE TABLE seen (path text);", **self.READERS,
                   "8.sh": f"test $({count}) = {len(self.READERS)}"}
        files = {"sql/row.sql": "INSERT INTO seen VALUES ('/seeds/x');", "rows.csv": "/seeds/x\n"}
        (launcher.folder / "sql").mkdir()
        for name, text in (scripts | files).items():
            (launcher.folder / name).write_text(text)
        (launcher.folder / "compose.yaml").write_text(json.dumps({"services": {"db": {
            "image": "postgres", "volumes": [
                "./sql:/seeds", "./rows.csv:/tmp/odradek-rows.csv",
                "./sql:/docker-entrypoint-initdb.d/parts",
                "./sql/row.sql:/docker-entrypoint-initdb.d/row.txt",
                *(f"./{name}:/docker-entrypoint-initdb.d/{name}" for name in scripts)]}}}))
        for code, row in (2, files["sql/row.sql"]), (65, ""):  # The cache must notice the change.
            (launcher.folder / "sql/row.sql").write_text(row)
            odradek(launcher, launcher.folder, code, "test", "compose.yaml", "--allow-programs",
                    "--program=app=sleep 999")
        return f"{len(self.READERS)} ways to read a file"


class DualWrite(SharedDatabase):
    def test(self, launcher, arguments):
        scenario = self.start(launcher)
        assert scenario["tags"] == ["unchecked:first", "unchecked:second"], scenario["tags"]
        missing = self.missing_outputs(launcher, scenario, {
            "when": {"event": "ServiceResponseSent", "where": {"contains": "a3"}},
            "do": "kill-client", "target": "requester", "for": "1s"})
        assert missing == [0, 0, 1, 0], missing
        return "a row without its record"


@dataclass
class SerialIds:
    """The names suggest other columns than those that have the response's ID."""
    kind: str
    source = HERE / "relays/serial_ids.py"

    @property
    def needs(self):
        return [self.kind]

    def test(self, launcher, arguments):
        (launcher.folder / "schema.sql").write_text("".join(
            f"CREATE TABLE {name} (id serial, source int);"
            for name in ("jobs", "orders", "sessions")))
        (launcher.folder / "compose.yaml").write_text(json.dumps({"services": {"db": {
            "image": self.kind, "environment": {"MARIADB_DATABASE": "app"},
            "volumes": ["./schema.sql:/docker-entrypoint-initdb.d/1.sql"]}}}))
        odradek(launcher, launcher.folder, 2, "test", "compose.yaml", "--allow-programs",
                "--request", "curl -XPOST localhost:8000/orders",
                *(f"--program={name}={shlex.join([*command_of(self.source), name])}"
                  for name in ("api", "sink")))
        scenario = json.loads((launcher.folder / "starter.json").read_text())
        outputs = [flow["output"].get("id") or re.sub(r"`app`\.|`", "", flow["output"]["query"])
                   for flow in scenario["application"]["flows"]]
        dual_write = ["json:/work", "SELECT id FROM jobs"]
        assert outputs == [*dual_write, "SELECT source FROM sessions", *dual_write], outputs
        assert "tags" not in scenario, scenario["tags"]
        return "one of three counters"


@dataclass
class FailingWrite:
    """The consumer ignores the errors of its second write, which fails for every order."""
    kind: str
    operation: str
    source = HERE / "relays/failing_write.py"

    @property
    def needs(self):
        return [self.kind]

    def test(self, launcher, arguments):
        (launcher.folder / "compose.yaml").write_text(json.dumps({"services": {"db": {
            "image": self.kind, "environment": {"MARIADB_DATABASE": "app"}}}}))
        printed = odradek(launcher, launcher.folder, 2, "test", "compose.yaml", "--allow-programs",
                          "--record", "orders={}", "--", *command_of(self.source), self.kind)
        failing = re.findall(r"`db (.*?)` of app failed (\d+)", " ".join(printed.split()))
        assert failing == [(self.operation, "30")], printed
        scenario = json.loads((launcher.folder / "starter.json").read_text())
        assert scenario["tags"] == ["unchecked:app"], scenario["tags"]
        return self.operation


TABLE = "CREATE TABLE orders (id text PRIMARY KEY)"
ALEMBIC = {
    "alembic.ini": "[alembic]\nscript_location = changes",
    "changes/env.py": """from alembic import context
from sqlalchemy import create_engine
with create_engine("postgresql+psycopg://db").begin() as connection:
    context.configure(connection=connection)
    context.run_migrations()""",
    "changes/versions/first.py": f"""from alembic import op
revision, down_revision = "first", None
def upgrade():
    op.execute("{TABLE}")""",
}
DJANGO = {
    "manage.py": """import os
from django.conf import settings
from django.core.management import execute_from_command_line
settings.configure(INSTALLED_APPS=["shop"], DATABASES={"default": {
    "ENGINE": "django.db.backends.postgresql", "NAME": os.environ["PGDATABASE"]}})
execute_from_command_line()""",
    "shop/migrations/__init__.py": "",
    "shop/migrations/0001_first.py": f"""from django.db import migrations
class Migration(migrations.Migration):
    operations = [migrations.RunSQL("{TABLE}")]""",
}


CASES = {
    "status-starter": Status(),
    "shop": Shop(),
    "init-files-starter": InitFiles(),
    "dual-write-starter": DualWrite(
        "postgresql", {"api": SQL_INSERTS[:1], "first": ["SELECT 1"], "second": ["SELECT 1"]}),
    "updates-starter": SharedDatabase("postgresql", {"api": SQL_INSERTS, "sink": SQL_UPDATES}),
    "documents-starter": SharedDatabase(
        "mongodb", {"api": MONGODB_INSERTS, "sink": MONGODB_UPDATES}),
    "sequence-starter": SerialIds("postgresql"),
    "auto-increment-starter": SerialIds("mariadb"),
    "failing-postgresql-starter": FailingWrite("postgresql", "INSERT history"),
    "failing-mariadb-starter": FailingWrite("mariadb", "INSERT history"),
    "failing-redis-starter": FailingWrite("redis", "incrby"),
    "failing-mongodb-starter": FailingWrite("mongodb", "insert history"),
    "alembic-starter": Discovery("postgresql", "SELECT id FROM orders", ALEMBIC, "alembic==1.21.0"),
    "django-starter": Discovery("postgresql", "SELECT id FROM orders", DJANGO, "django==6.1.4"),
    "postgresql-starter": Discovery(
        "postgresql", "SELECT id FROM orders WHERE id NOT IN ('2024-01-01')"),
    "mariadb-starter": Discovery(
        "mariadb", "SELECT `id` FROM `shop`.`orders` WHERE `id` NOT IN ('2024-01-01')"),
    "redis-starter": Discovery("redis", "SMEMBERS orders"),
    "mongodb-starter": Discovery("mongodb", "shop/orders _id"),
}
