"""Tests how the starter follows IDs, spreads its inputs and handles failed starts."""

import itertools
import json
import shlex

from harness import ProgramTest, fixture, main
from launcher import case_sample

load_tests = case_sample
ORDER = ["--request", """curl localhost:8000/orders --json '{"count": 1, "userId": 1}'"""]
RECORD = ["--record", 'orders={"id": "a"}']
KILL = {"at": "15s", "do": "kill-client", "target": "programs", "for": "2s"}


class FlowCase(ProgramTest):
    def start(self, *arguments, **programs):
        """Return the inputs' ID locations, with the outputs."""
        self.done = self.odradek("test", *arguments, *(
            f"--program={name}={shlex.join(words)}" for name, words in programs.items()))
        self.assertEqual(self.done.returncode, 2, self.done)
        file = self.directory / "starter.json"
        self.scenario = json.loads(file.read_text())
        file.unlink()
        return [(flow["input"]["id"], flow["output"])
                for flow in self.scenario.get("application", {}).get("flows", [])]

    def run_scenario(self, *steps):
        self.scenario.pop("chaos", None)
        self.scenario["timeline"] = steps
        self.scenario["run"]["duration"] = "30s"
        self.scenario["application"]["drain"] = "100s"
        code, document, _ = self.run_test(self.scenario, "--seed=1", "--allow-programs")
        return code, document["results"][0]


class Ids(FlowCase):
    def test_ids_in_text_reveal_a_loss(self):
        handler = "send(f'Order {id} was placed'); response = f'Thanks. Your order: {id}.'"
        self.assertEqual(self.start(*ORDER, api=fixture("small_api", handler)), [
            ("response:value|Thanks. Your order: {id}",
             {"topic": "orders", "id": "value|Order {id}"})])
        self.assertNotIn("tags", self.scenario)
        self.scenario["workloads"]["api"]["command"][-1] = "id < '4' or " + handler
        code, run = self.run_scenario()
        self.assertEqual((code, run["violations"][0]["name"]), (1, "output-missing"))
        self.assertEqual(run["flows"][0]["description"], "to topic orders")

    def test_an_id_in_the_location_header(self):
        handler = "send(id); header = f'LOCATION: http://localhost:8000/v1/orders/{id}/status'"
        self.assertEqual(self.start(*ORDER, api=fixture("small_api", handler)), [
            ("response:header:location|/orders/{id}/", {"topic": "orders", "id": "value"})])

    def test_an_id_needs_no_usual_name_but_a_time_is_no_id(self):
        handler = ("import time; response = json.dumps({'at': time.time_ns(), 'ticket': id});"
                   "send(response)")
        self.assertEqual(self.start(*ORDER, api=fixture("small_api", handler)),
                         [("response:/ticket", {"topic": "orders", "id": "json:/ticket"})])


class Outputs(FlowCase):
    def test_behaviour_and_not_the_name_makes_a_dead_letter_topic(self):
        worker = fixture("small_worker", "kafka.produce('deadlines', 0, [(key, value)])",
                         "deadlines")
        (_, output), = self.start(*RECORD, worker=worker)
        self.assertEqual(output["topic"], "deadlines")
        self.scenario["workloads"]["worker"]["command"][-2] = """
topic = "parked" if key == b"730015" else "deadlines"
kafka.call(kafka.bootstrap[0], "Metadata", 7, allow_auto_topic_creation=True,
           topics=[dict(name=topic)])
kafka.produce(topic, 2, [(key, value)])"""
        code, run = self.run_scenario()
        self.assertEqual(code, 0, run)
        self.assertEqual(run["flows"][0]["inputs"] - run["flows"][0]["outputs"], 1)

    def test_a_line_of_the_call_handler_does_not_check_the_consumer(self):
        handler = "import time; send(id); time.sleep(.1); print('processed', id); response = id"
        consumer = "for id in values(): print('mail sent for', id)"
        flows = self.start(*ORDER, api=fixture("small_api", handler, consumer))
        self.assertEqual(flows[-1], ("response:value", {"line": "mail sent for {id}"}))
        self.assertNotIn("tags", self.scenario)

    def test_a_line_checks_a_consumer_unless_it_calls_a_server_for_its_records(self):
        call = ("import socket; link = socket.create_connection(('localhost', 8000));"
                r"link.send(b'GET / HTTP/1.1\r\n\r\n'); link.recv(99);")
        python = fixture("snippet", f"time.sleep(2); {call} os.execvp('env', sys.argv[2:])")
        self.start(*RECORD, api=fixture("small_api", "pass"),
                   printer=python + fixture("small_worker", "print('seen', key.decode())"),
                   mailer=fixture("small_worker", call + "print('mailed', key.decode())"))
        self.assertEqual(self.scenario["tags"], ["unchecked:mailer"])


class Inputs(FlowCase):
    KEYED = "send(id, str(body['userId'])); response = json.dumps({'id': id})"

    def test_the_field_that_becomes_the_key_is_varied(self):
        self.start(*ORDER, api=fixture("small_api", self.KEYED))
        self.assertEqual(self.scenario["workloads"]["caller"]["body"],
                         '{"count":1,"userId":7300{id}}')
        self.assertNotIn("partitions", str(self.scenario["_remarks"]))

    def test_a_key_that_cannot_vary_is_reported(self):
        handler = f"if body['userId'] == 1: {self.KEYED}\nelse: status = 404"
        self.assertEqual(len(self.start(*ORDER, api=fixture("small_api", handler))), 1)
        self.assertEqual(self.scenario["workloads"]["caller"]["body"], {"count": 1, "userId": 1})
        self.assertIn("1 of the 3 partitions", str(self.scenario["_remarks"]))

    def test_a_start_call_is_sent_once_after_each_start(self):
        app = fixture("small_api", "print('start call'); called.set()",
                      "called.wait()\nfor one in values(): print('billed', json.loads(one)['id'])")
        flows = self.start(*RECORD, "--login", "curl -XPOST localhost:8000/start", app=app)
        self.assertEqual(flows, [("json:/id", {"line": "billed {id}"})])
        code, run = self.run_scenario(KILL)
        self.assertEqual(code, 0, run)
        log = self.directory / run["folder"] / "programs/app-0.log"
        self.assertEqual(log.read_text().count("start call"), 2)


class SkippedWrites(FlowCase):
    """A worker reports a status for each record, and a report for each new value of one field."""

    EXAMPLE = {"requestId": "a", "orgId": 11789772, "region": "north", "format": "short",
               "cluster": "5d5892d3-1f74-4ccf-91af-548dfc9767aa"}
    WORKER = ("import json; order = json.loads(value)\n"
              "seen = vars(kafka).setdefault('seen', set())\n"
              "send = lambda topic, text: kafka.produce(topic, 0, [(None, str(text).encode())])\n"
              "send('status', order['requestId']); gate = order['{0}']\n"
              "if gate not in seen and {2}: send('reports', {1})\n"
              "elif gate in seen and {3}: send('repeats', order['requestId'])\n"
              "seen.add(gate)")

    def tags(self, field, report, is_valid="True", reports_repeats=False):
        handler = self.WORKER.format(field, report, is_valid, reports_repeats)
        self.start("--record", "orders=" + json.dumps(self.EXAMPLE),
                   worker=fixture("small_worker", handler, "status", "reports", "repeats"))
        return self.scenario.get("tags", [])

    def test_the_deciding_field_is_varied(self):
        for field, report in itertools.product(["cluster", "orgId", "format"], ["gate", "1"]):
            with self.subTest(field=field, report=report):
                self.assertEqual(self.tags(field, report), [])
                self.assertIn(f"Each input gets a new {field}.", str(self.scenario["_remarks"]))

    def test_a_write_that_no_other_value_causes_is_unchecked(self):
        self.assertEqual(self.tags("region", "gate", "gate == 'north'"),
                         ["unchecked:worker:produce-reports"])
        self.assertIn("`produce reports` of worker is unchecked", self.done.stdout)

    def test_a_new_value_must_not_end_another_write(self):
        self.assertIn("unchecked:worker:produce-reports", self.tags("cluster", "1", "True", True))

    def test_the_write_of_a_login_is_not_that_of_an_input(self):
        handler = "send(id, topic='logins' if '/login' in head else 'orders'); response = id"
        self.start("--login", "curl -XPOST localhost:8000/login", *ORDER,
                   api=fixture("small_api", handler))
        self.assertNotIn("tags", self.scenario)


class Rejections(FlowCase):
    def test_each_sign_of_a_rejected_example_leaves_it_unchecked(self):
        signs = [("orders.DLT", "pass", "orders.DLT"), ("dead-letters", "pass", "dead-letters"),
                 ("parked", "print('12:00 ERR cannot parse', key)", "worker"),
                 ("parked", """print('{"level":"error","msg":"bad"}')""", "worker"),
                 ("parked", "print('ValueError: no')", "worker"),
                 ("parked", "print('INFO done, errors=0')", None)]
        for topic, line, name in signs:
            with self.subTest(topic=topic, line=line):
                handler = f"kafka.produce('{topic}', 0, [(key, value)]); {line}"
                self.start(*RECORD, worker=fixture("small_worker", handler, topic))
                self.assertEqual(self.scenario.get("tags"), name and ["unchecked:" + name])
                self.assertEqual("example is rejected" in " ".join(self.done.stdout.split()),
                                 bool(name))


class Starts(FlowCase):
    def test_a_failing_program_is_shown_during_the_probe_and_started_twice(self):
        self.start(**{name: ["sh", "-c", f"echo {name} >>starts; echo no {name}.conf; exit 3"]
                      for name in "ab"})
        self.assertEqual(sorted((self.directory / "starts").read_text().split()), [*"aabb"])
        self.assertEqual(self.done.stderr.count("| no a.conf"), 1)

    def test_programs_may_fail_until_their_dependencies_are_up(self):
        def script(text):
            return ["sh", "-ec", 'cd "$ODRADEK_DATA"; ' + text]

        worker = shlex.join(fixture("small_worker", "print('billed', key.decode())"))
        flows = self.start(*RECORD, first=script("sleep 10; touch a"),
                           second=script("cat a; sleep 1; touch b"),
                           worker=script("cat b; exec " + worker))
        self.assertEqual(len(flows), 1, self.done)


if __name__ == "__main__":
    main()
