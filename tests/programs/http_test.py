"""An HTTP workload calls the program, and the responses decide which outputs are required."""

import json

from harness import main
from service_cases import INVOICES, ROWS, ServiceCase

CALLS = {"http": "shop"}


def handler(body):
    return ("def handle(path, body):\n    order = json.loads(body)['order']\n    "
            + body.replace("\n", "\n    ") + "\nserve_http(handle)")


class Calls(ServiceCase):
    def setUp(self):
        super().setUp()
        self.store = self.scenario.pop("services")
        self.shop: dict = {"type": "http", "path": "/orders/{id}", "body": {"order": "{id}"},
                           "rate": "1/s"}
        self.scenario["workloads"] = {"app": {"type": "program", "port": 21310}, "shop": self.shop}
        self.flows({"input": CALLS, "output": INVOICES, "delivery": "exactly-once"})

    def test_a_success_requires_an_output(self):
        self.passes(handler("assert path == f'/orders/{order}'; invoices(order); return 201"))
        message = self.violates("output-missing",
                                handler("if order != 3: invoices(order)\nreturn 201"))
        self.assertRegex(message, r"^order 3 got HTTP 201 at .* \(app\[0\]\), but invoices has no")
        self.assertIn("POST /orders/3, got HTTP 201", self.odradek("explain", self.folder).stdout)
        self.odradek("explain", self.folder, "--report", "html=report.html")
        self.assertIn("got HTTP 201", (self.directory / "report.html").read_text())

    def test_any_other_outcome_permits_an_output_but_not_two(self):
        self.shop["timeout"] = "500ms"
        for outcome in "503", "404", "None", "'garbage\\r\\n\\r\\n'", "time.sleep(0.7) or 201":
            self.passes(handler(f"if order != 3: invoices(order)\n"
                                f"return ({outcome}) if order in (2, 3) else 201"))
            self.assertRegex(self.notices["http-calls-failed"], "^2 of the 10 calls")
        self.violates("output-duplicated", handler(
            "invoices(*[order] * (1 + (order == 2)))\nreturn None if order == 2 else 201"))

    def test_a_silently_dropped_response_ends_with_the_timeout(self):
        self.scenario["timeline"] = [{"at": "0s", "do": "drop-response",
                                      "with": {"contains": "POST", "disconnect": False}}]
        self.passes(handler("invoices(order); return 201"))
        self.assertIn("call 1, POST /orders/1, got no response within 30 s",
                      (self.folder / "story.txt").read_text())

    def test_the_message_follows_an_order_through_the_database(self):
        self.scenario["services"] = self.store
        self.flows({"input": CALLS, "output": ROWS}, {"input": ROWS, "output": INVOICES})
        message = self.violates("output-missing", handler(
            "ask(f'ADD {order}')\nif order != 3: invoices(order)\nreturn 201"))
        self.assertRegex(message, "^order 3 got HTTP 201 .* and is in .*, but invoices has no")

    def test_an_id_can_come_from_any_kind_of_response_body(self):
        self.flows({"input": {**CALLS, "id": "response:/id"}, "output": INVOICES})
        message = self.violates("output-missing", handler(r"""
text = json.dumps({'id': f'x{order}'})
if order > 3: invoices(f'x{order}')
return 'HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\n' + [
    f'Content-Length: {len(text)}\r\n\r\n{text}', f'\r\n{text}',
    f'Transfer-Encoding: chunked\r\n\r\n{len(text):x}\r\n{text}\r\n0\r\n\r\n'][order % 3]"""))
        self.assertIn("3 IDs are affected: order x1, x2, x3", message)

    def test_responses_without_the_id_do_not_pass(self):
        self.flows({"input": {**CALLS, "id": "response:/id"}, "output": INVOICES})
        self.assertIn("`response:/id`", self.is_inconclusive(handler("return 201")))

    def test_a_run_without_a_success_does_not_pass(self):
        del self.scenario["application"]
        self.assertIn("HTTP 404", self.is_inconclusive(handler("return 404")))
        self.assertIn("listened", self.is_inconclusive("until_sigterm()"))

    def test_calls_go_to_the_instances_that_are_up(self):
        self.scenario["workloads"]["app"]["count"] = 2
        self.scenario["timeline"] = [
            {"at": "6s", "do": "crash", "target": "client:app[0]", "for": "1m"}]
        self.passes(handler("invoices(order); print('handled', flush=True); return 200"))
        counts = [(self.folder / f"programs/app-{n}.log").read_text().count("handled")
                  for n in (0, 1)]
        self.assertTrue(0 < counts[0] < counts[1], counts)

    def test_callers_and_producers_share_no_id(self):
        self.shop["count"] = 2
        self.scenario["workloads"]["feed"] = {
            "type": "producer", "topic": "invoices", "rate": "1/s",
            "template": {"value": {"order": "{id}"}}}
        del self.scenario["application"]
        self.passes(handler("invoices(order); return 200"),
                    "--check", "cat $ODRADEK_TOPICS/invoices.jsonl")
        lines = (self.folder / "programs/check.log").read_text().splitlines()
        orders = [json.loads(json.loads(line)["value"])["order"] for line in lines]
        self.assertGreater(len(orders), 20)
        self.assertEqual(len(orders), len(set(orders)))

    def test_calls_work_in_real_time(self):
        self.scenario["run"]["duration"] = "4s"
        self.scenario["application"]["drain"] = "1s"
        self.shop["rate"] = "5/s"
        self.passes(handler("invoices(order); return 201"), "--real-time")
        self.assertGreater(self.summary["flows"][0]["inputs"], 0)


if __name__ == "__main__":
    main()
