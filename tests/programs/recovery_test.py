"""A program must work again after the faults, but may take its time and reject some inputs."""

import json

from harness import main
from launcher import case_sample
from service_cases import INVOICES, ORDERS, ServiceCase

load_tests = case_sample
DEAD = {"topic": "dead"}
OUTAGE = {"at": "5s", "do": "crash", "target": "service:store", "for": "3s"}
KILL = {"at": "5s", "do": "kill-client", "target": "programs", "for": "1s"}
# since_outage() is 0 until this process has found the store down.
PRELUDE = """
instance, outages = int(os.environ["ODRADEK_INSTANCE"]), []
def since_outage():
    try: ask("LIST")
    except OSError: outages.append(time.time() - 0.1)
    return time.time() - outages[0] if outages else 0
"""


def server(status):
    return PRELUDE + f"""
def handle(path, body):
    order = json.loads(body)["order"]
    status = {status}
    if status == 201: invoices(order)
    return status
serve_http(handle)"""


def worker(topics):
    return PRELUDE + f"""
offsets = dict.fromkeys(client.partitions("orders"), 0)
for partition in itertools.cycle(offsets):
    found, offsets[partition] = client.fetch("orders", partition, offsets[partition])
    for _, value, _ in found:
        order = json.loads(value)["order"]
        for topic in ({topics}).split(): write(topic, order)
    if found: client.commit("billing", "orders", partition, offsets[partition])"""


class Calls(ServiceCase):
    def setUp(self):
        super().setUp()
        self.app: dict = {"type": "program", "port": 21320}
        self.scenario["workloads"] = {
            "app": self.app, "shop": {"type": "http", "body": {"order": "{id}"}, "rate": "1/s"}}
        self.scenario["timeline"] = [OUTAGE]
        self.flows({"input": {"http": "shop"}, "output": INVOICES})

    def test_a_server_must_succeed_again(self):
        for failure in "500", "None", "time.sleep(9999)", "sys.exit(0)":
            with self.subTest(failure):
                self.violates("work-not-resumed", server(f"{failure} if since_outage() else 201"))
        self.scenario["expect"] = {"skip": ["work-not-resumed"]}
        self.passes(server("500 if since_outage() else 201"))

    def test_a_circuit_breaker_may_stay_open_for_minutes(self):
        self.scenario["run"]["duration"] = "100s"
        self.passes(server("503 if 0 < since_outage() < 200 else 201"))
        self.assertEqual(self.accounts["shop"]["done"], self.summary["flows"][0]["inputs"])
        replay = self.odradek("replay", self.folder, "--format", "json")
        self.assertEqual(replay.returncode, 0)
        self.assertIn(self.summary["digest"], replay.stdout)

    def test_every_instance_must_recover_unless_it_is_a_standby(self):
        self.app["count"] = 2
        self.violates("work-not-resumed", server("503 if since_outage() and instance else 201"))
        self.passes(server("201 if bool(since_outage()) == instance else 503"))

    def test_an_instance_that_never_serves_must_be_a_declared_standby(self):
        self.app["count"] = 3
        self.scenario["application"]["drain"] = "60s"
        program = server("503 if instance == 2 else 201")
        self.assertIn("app[2] (HTTP 503)", self.is_inconclusive(program))
        self.app["standbys"] = 1
        self.passes(program)

    def test_a_minority_of_failures_must_not_be_new(self):
        degraded = server("502 if since_outage() and order % 3 == 0 else 201")
        self.scenario["application"]["drain"] = "100s"
        self.scenario["workloads"]["shop"]["rate"] = "10/s"
        self.violates("work-not-resumed", degraded)
        self.passes(server("502 if order % 3 == 0 else 201"))
        self.passes(server("502 if 0 < since_outage() < 30 and order % 3 == 0 else 201"))
        self.scenario["workloads"]["shop"]["start"] = "4.5s"
        self.assertIn("too few preceded the faults", self.is_inconclusive(degraded))

    def test_rejected_inputs_may_all_meet_one_instance(self):
        self.app["count"] = 3
        self.passes(server("201 if order % 3 else 422"))

    def test_an_occasional_success_is_not_enough(self):
        self.violates("work-mostly-fails", server("500 if since_outage() and order % 8 else 201"))

    def test_a_working_caller_does_not_hide_a_failing_one(self):
        self.scenario["workloads"]["other"] = {**self.scenario["workloads"]["shop"], "path": "/b"}
        self.is_inconclusive(server("500 if path == '/b' else 201"))
        self.passes(server("400 if path == '/b' else 201"))

    def test_a_run_without_faults_has_no_recovery_inputs(self):
        self.scenario["timeline"] = []
        self.passes(server("201"))
        self.assertEqual(self.accounts["shop"]["done"], 10)

    def test_an_output_may_take_most_of_the_drain_phase(self):
        self.passes("import threading\n" + server(
            "(threading.Timer(300, invoices, [3]).start() or 202) if order == 3 else 201"))
        self.assertEqual(self.accounts["order"]["done"], self.accounts["shop"]["done"])

    def test_only_a_start_during_an_outage_may_fail(self):
        self.scenario["timeline"] = [OUTAGE, KILL]
        self.passes("ask('LIST')" + server("201"))
        self.assertIn("program-restarted", self.notices)
        restarts = "int(os.environ['ODRADEK_INCARNATION'])"
        self.violates("program-failed", f"assert {restarts} == 0" + server("201"))
        self.scenario["timeline"] = [KILL]
        self.violates("program-failed", f"assert {restarts} != 1" + server("201"))
        self.scenario["timeline"] = [OUTAGE]
        self.violates("program-failed", server("ask('LIST') or 201"))

    def test_an_older_recording_replays_without_recovery_inputs(self):
        self.passes(server("201"))
        path = self.folder / "recording.json"
        setup = json.loads(path.read_text())
        self.assertIn("call 11,", self.odradek("replay", self.folder, "--story").stdout)
        del setup["programRules"]
        path.write_text(json.dumps(setup))
        story = self.odradek("replay", self.folder, "--story").stdout
        self.assertIn("call 10,", story)
        self.assertNotIn("call 11,", story)


class Records(ServiceCase):
    def setUp(self):
        super().setUp()
        self.shop: dict = {"type": "producer", "topic": "orders", "rate": "2/s",
                           "template": {"key": "{id}", "value": {"order": "{id}"}}}
        self.scenario["workloads"]["shop"] = self.shop
        self.scenario["topics"]["orders"]["partitions"] = 2
        self.scenario["timeline"] = [OUTAGE]
        self.flow = {"input": ORDERS, "output": INVOICES, "deadLetter": DEAD}
        self.flows(self.flow)

    def test_every_partition_must_get_outputs_again(self):
        self.shop["stop"] = "9s"
        self.passes(worker("'dead' if 0 < since_outage() < 30 or order % 3 == 0 else 'invoices'"))
        for broken in "True", "partition == 1":
            self.violates("work-not-resumed",
                          worker(f"'dead' if since_outage() and {broken} else 'invoices'"))

    def test_a_new_minority_of_dead_letters_is_found(self):
        self.shop["rate"] = "10/s"
        self.scenario["application"]["drain"] = "130s"
        self.violates("work-not-resumed",
                      worker("'dead' if since_outage() and order % 3 == 0 else 'invoices'"))

    def test_a_hang_after_the_last_ordinary_input_is_found(self):
        self.scenario["timeline"] = [{**OUTAGE, "at": "9.9s"}]
        program = worker("time.sleep(999) if order > 20 else 'invoices'")
        self.assertEqual(self.run_script(program), 1)
        self.assertIn("output-missing", self.violations)

    def test_at_most_once_does_not_allow_dropping_everything(self):
        self.flows({**self.flow, "delivery": "at-most-once"})
        self.passes(worker("'' if 0 < since_outage() < 30 else 'invoices'"))
        self.violates("work-not-resumed", worker("'' if since_outage() else 'invoices'"))

    def test_a_transactional_producer_resumes(self):
        self.shop["config"] = {"transactional.id": "shop"}
        self.scenario["cluster"]["config"] |= {
            f"transaction.state.log.{key}": 1
            for key in ("replication.factor", "min.isr", "num.partitions")}
        self.passes(worker("'invoices'"))
        self.assertGreater(self.accounts["order"]["done"], 20)

    def test_a_limit_of_records_is_kept(self):
        self.shop["records"] = 18
        self.passes(worker("'invoices'"))
        self.assertEqual(self.accounts["order"]["done"], 18)
        self.assertIn("recovery-not-tested", self.notices)
        self.is_inconclusive(worker("'dead' if since_outage() else 'invoices'"))

    def test_most_inputs_must_succeed_without_faults(self):
        self.scenario["timeline"] = []
        self.passes(worker("'dead' if order <= 11 else 'invoices'"))
        self.violates("work-mostly-fails", worker("'dead' if order > 1 else 'invoices'"))
        self.assertEqual([self.accounts["order"][key] for key in ("done", "deadLettered")], [1, 19])
        self.scenario["topics"]["unused"] = self.scenario["topics"]["dead"]
        self.scenario["timeline"] = [
            {"at": "4s", "do": "delete-topic", "with": {"topic": "unused"}}]
        self.violates("work-mostly-fails", worker("'dead' if order > 1 else 'invoices'"))

    def test_exactly_once_allows_one_outcome(self):
        for topics in "invoices dead", "dead dead":
            program = worker(f"'{topics}' if order == 3 else 'invoices'")
            self.flows(self.flow)
            self.passes(program)
            self.flows({**self.flow, "delivery": "exactly-once"})
            self.violates("output-duplicated", program)
            self.assertEqual(self.accounts["order"]["repeated"], 1)
            self.assertEqual(self.summary["flows"][0]["duplicated"], 1)

    def test_two_stages_may_share_their_dead_letters(self):
        self.scenario["topics"]["paid"] = self.scenario["topics"]["dead"]
        first = {**self.flow, "delivery": "exactly-once"}
        self.flows(first, {**first, "input": INVOICES, "output": {**INVOICES, "topic": "paid"}})
        self.passes(worker("'invoices dead' if order == 3 else 'invoices paid'"))


if __name__ == "__main__":
    main()
