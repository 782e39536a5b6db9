"""Unmodified Kafka Connect under chaos: Debezium streams a table, and two workers share tasks."""
import json
from pathlib import Path

from launch import HERE, command_of, example_scenario, require_passes, toolchains

FILES = HERE / "connect"
DEBEZIUM = {"connector.class": "io.debezium.connector.postgresql.PostgresConnector",
            "database.hostname": "db", "database.user": "app", "database.password": "any",
            "database.dbname": "app", "plugin.name": "pgoutput", "topic.prefix": "shop"}
SINK = {"connector.class": "FileStreamSink", "topics": "orders", "tasks.max": "2"}


def worker(connector, converter, count):
    return {"type": "program", "count": count, "port": 8083, "onFailure": "restart",
            "command": ["sh", str(FILES / "worker.sh")],
            "env": {"CONNECTOR": json.dumps(connector),
                    "VALUE_CONVERTER": "org.apache.kafka.connect." + converter,
                    "CLASSPATH": str(toolchains.pinned_jars(FILES / "pom.xml") / "*")}}


class Debezium:
    needs = ("curl", "java", "postgresql", "python")

    def test(self, launcher, arguments):
        scenario = example_scenario("orders")
        scenario["topics"] = {"shop.public.orders": scenario["topics"]["orders"]}
        scenario["workloads"] = {
            "app": worker(DEBEZIUM, "json.JsonConverter", 1),
            "writer": {"type": "program", "command": command_of(FILES / "insert_orders.py")}}
        scenario["application"]["flows"] = [
            {"name": "order", "input": {"query": "SELECT id FROM orders"},
             "output": {"topic": "shop.public.orders", "id": "json:/after/id"}}]
        # The task fails if it is disconnected while it loads the database's types.
        drop = {"at": "1s", "do": "drop-response", "target": "service:db",
                "with": {"contains": "pg_type"}}
        scripted = {**scenario, "chaos": {"profile": "none"}, "timeline": [drop]}
        (restarted,) = launcher.test("failed-task", scripted, [], 1)
        require_passes([restarted])
        log = Path(restarted["folder"], "programs/app-0.log").read_text()
        assert "until manually restarted" in log, "the task did not fail"
        runs = launcher.test("chaos", scenario, [], arguments.bug_seeds, "--keep-going")
        require_passes(runs)
        return f"{len(runs)} seeds, {sum(run['flows'][0]['inputs'] for run in runs)} rows"


class TwoWorkers:
    needs = ("curl", "java")

    def test(self, launcher, arguments):
        scenario = example_scenario("chaos")
        scenario["workloads"]["billing"] = worker(SINK, "storage.StringConverter", 2)
        scenario["workloads"]["shop"]["template"] |= {"value": "sunk {id}",
                                                      "headers": {"id": "{id}"}}
        scenario["application"]["flows"] = [
            {"name": "order", "input": {"topic": "orders", "id": "header:id"},
             "output": {"line": "sunk {id}"}}]
        (calm,) = launcher.test("no-faults", {**scenario, "chaos": {"profile": "none"}}, [], 1)
        require_passes([calm])
        logs = Path(calm["folder"]).glob("programs/billing-*.log")
        shares = [log.read_text().count("sunk ") for log in logs]
        assert len(shares) == 2 and all(shares), f"the workers wrote {shares} lines"
        runs = launcher.test("chaos", scenario, [], arguments.bug_seeds, "--keep-going")
        require_passes(runs)
        return f"the workers wrote {shares} lines; {len(runs)} seeds pass with faults"


CASES = {"debezium": Debezium(), "two-workers": TwoWorkers()}
