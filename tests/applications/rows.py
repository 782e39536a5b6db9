"""Each database's client quotes values in its own way, which must not change a row's ID."""
import json
import sys
from dataclasses import dataclass

from launch import HERE, describe, require_passes

IDS = ["1", "CORP\\ann", "a\\n", 'a "b", c', "<row>&amp;", "x\n2", "x\ty", "NULL", "grüß"]
NOTE = 'see\n2\n"<row>'  # Its second line looks like an ID.


def sql(prefix=""):
    rows = ", ".join(f"('{one}', '{NOTE}')" for one in IDS)
    return (f"{prefix}CREATE TABLE t (id text, note text);\n"
            f"INSERT INTO t VALUES {rows}, (NULL, 'none');\n")


@dataclass
class Rows:
    needs: list  # One element: the database's service type.
    schema: str
    query: str

    def run(self, launcher, label, ids):
        (launcher.folder / "schema.txt").write_text(self.schema)
        scenario = {
            "version": 1, "name": "rows", "run": {"kafka": "4.4", "duration": "10s"},
            "cluster": {"brokers": {"count": 1}},
            "topics": {"orders": {"partitions": 1, "replicationFactor": 1}},
            "services": {"db": {"type": self.needs[0], "schema": "schema.txt"}},
            "application": {"flows": [{"input": {"topic": "orders", "id": "json:/order"},
                                       "output": {"query": self.query},
                                       "delivery": "exactly-once"}]}}
        command = ["env", f"PYTHONPATH={HERE.parent / 'serve'}", sys.executable, "-B",
                   HERE.parent / "programs/fixtures/flow_script.py", f"orders(*{ids!a})"]
        return launcher.test(label, scenario, command, 1)[0]

    def test(self, launcher, _arguments):
        require_passes([self.run(launcher, "complete", IDS)])
        run = self.run(launcher, "missing", [*IDS, "2"])
        assert [one["name"] for one in run["violations"]] == ["output-missing"], describe(run)
        return f"{len(IDS)} IDs"


CASES = {
    "postgresql-rows": Rows(["postgresql"], sql(), "SELECT id, note FROM t"),
    "mariadb-rows": Rows(["mariadb"], sql("SET sql_mode = NO_BACKSLASH_ESCAPES;\n"),
                         "SELECT id, note FROM t"),
    "redis-rows": Rows(["redis"],
                       "".join(f"SET {key} {json.dumps(one, ensure_ascii=False)}\n"
                               for key, one in enumerate(IDS)),
                       "MGET " + " ".join(map(str, range(len(IDS) + 1)))),
}
