"""Tests how the starter varies generated examples, and what it reports about their fate.

ODRADEK_EXAMPLES sets the number of examples of each kind.
"""

import json
import os
import random
import re
import shlex
import string
import uuid
from urllib.parse import urlencode

from harness import fixture, main
from starter_flows_test import ORDER, RECORD, FlowCase

EXAMPLES = int(os.environ.get("ODRADEK_EXAMPLES", "2"))
ID_FIELDS = ["id", "orderId", "eventId", "messageId", "requestId", "correlationId", "externalId",
             "transactionId", "reference"]
ECHO = "send(text)"


def generated_id(draws, kind):
    """Returns an ID, and the pattern that a program could require."""
    def text(alphabet, length):
        return "".join(draws.choices(alphabet, k=length))

    size = draws.randrange(12, 41)
    crockford = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
    return [
        (text("0123456789abcdef", size), f"[0-9a-f]{{{size}}}"),
        ("01" + text(crockford, 24), f"[{crockford}]{{26}}"),
        ("cus_" + text(string.ascii_letters + string.digits, size), f"cus_[^\\W_]{{{size}}}"),
        (f"ORD-{text(string.digits, 4)}-{text(string.digits, 3)}", r"ORD-\d{4}-\d{3}"),
        (text(string.ascii_uppercase, 2) + text(string.digits, 7), r"[A-Z]{2}\d{7}"),
        (text(string.ascii_uppercase, 8), "[A-Z]{8}"),
        (draws.randrange(10 ** 9, 10 ** 10), r"[1-9]\d{9}"),
        (str(uuid.UUID(int=draws.getrandbits(128), version=1)), "[0-9a-f-]{14}1[0-9a-f-]{21}"),
        (f"{text(string.digits, 6)}@shop.example", r"\d{6}@shop\.example")][kind]


def generated_number(draws):
    digits = str(draws.randrange(10 ** draws.randrange(1, 30)))
    return draws.choice(["", "-"]) + digits + draws.choice(
        ["", ".10", ".0", "e2", "E-3", f".{draws.getrandbits(90)}"])


class Examples(FlowCase):
    def request(self, body, path="orders"):
        return ["--request", shlex.join(["curl", f"localhost:8000/{path}", "--json", body])]

    def sent_bodies(self, body):
        """Returns the different bodies of the last probe, which has 60 inputs."""
        self.start(*self.request(body), api=fixture(
            "small_api", "send(text); print(text, file=open('bodies', 'a'))"))
        file = self.directory / "bodies"
        bodies = set(file.read_text().splitlines()[-60:])
        file.unlink()
        return bodies

    def test_ids_keep_their_form_and_numbers_their_digits(self):
        for seed in range(EXAMPLES):
            draws = random.Random(seed)
            ids = {name: generated_id(draws, (seed + i) % len(ID_FIELDS))
                   for i, name in enumerate(ID_FIELDS)}
            numbers = [generated_number(draws) for _ in range(12)]
            example = json.dumps({name: one[0] for name, one in ids.items()})
            example = f'{example[:-1]}, "note": "1.10", "prices": [{", ".join(numbers)}]}}'
            bodies = self.sent_bodies(example)
            for name, (value, pattern) in ids.items():
                values = {json.loads(body)[name] for body in bodies}
                self.assertEqual(len(values), 60, (seed, value))
                for one in values:
                    self.assertIs(type(one), type(value))
                    self.assertTrue(re.fullmatch(pattern, str(one)), (seed, value, one))
            for body in bodies:
                exact = json.loads(body, parse_float=str, parse_int=str)
                self.assertEqual((exact["prices"], exact["note"]), (numbers, "1.10"), seed)

    def test_ids_keep_their_form_in_a_query_or_form(self):
        for seed in range(2 * EXAMPLES):
            value, pattern = generated_id(random.Random(seed), (8 - seed) % len(ID_FIELDS))
            text = urlencode({"lang": "en", "orderId": value, "count": 2})
            options, source = [([f"localhost:8000/orders?{text}"], "head.split()[1]"),
                               (["localhost:8000/orders", "-d", text], "text")][seed % 2]
            handler = ("import re; from urllib.parse import parse_qs\n"
                       f"order = parse_qs({source})['orderId'][0]\n"
                       f"re.fullmatch({pattern!r}, order) and send(order)")
            (location, _), = self.start("--request", shlex.join(["curl", *options]),
                                        api=fixture("small_api", handler))
            self.assertRegex(location, "^template:", (seed, value))
        self.scenario["workloads"]["api"]["command"][-1] = handler.replace(
            "and send", "and id > '4' and send")
        code, run = self.run_scenario()
        self.assertEqual((code, run["violations"][0]["name"]), (1, "output-missing"))

    def test_an_unchanged_example_keeps_its_numbers(self):
        body = '{"price": 0.1234567890123456789012, "total": 10.10}'
        handler = f"assert text == {body!r}; send(id); response = id"
        self.assertEqual(len(self.start(*self.request(body), api=fixture("small_api", handler))), 1)

    def test_a_program_that_needs_the_word_in_an_id_gets_a_counter_after_it(self):
        handler = "body['id'].startswith('order123') and send(text)"
        self.start(*self.request('{"id": "order123"}'), api=fixture("small_api", handler))
        self.assertEqual(self.scenario["workloads"]["caller"]["body"], {"id": "order123{id}"})

    def test_flows_of_another_field_do_not_hide_a_rejected_id(self):
        worker = fixture("small_worker", """import json
order = json.loads(value)
kafka.produce('channels', 0, [(None, order['channel'].encode())])
if order['requestId'] == 'valid': kafka.produce('bills', 0, [(None, b'valid')])""",
                         "channels", "bills")
        body = '{"requestId": "valid", "channel": "web"}'
        for example, programs, fate in [
                (self.request(body), {"api": fixture("small_api", ECHO)}, "only the topic orders"),
                (["--record", "orders=" + body], {}, "no topic or table")]:
            self.start(*example, worker=worker, **programs)
            self.assertIn(f"/requestId reached {fate}, so the flows follow json:/channel",
                          str(self.scenario["_remarks"]))
            self.assertEqual(self.scenario["tags"], ["unchecked:worker"])

    def test_a_serial_id_is_followed_into_a_topic_of_any_name(self):
        records = {"events": "{'id': n}", "x.y": "n", "tickets-v1": "{'ticketId': n}",
                   "log": "{'eventId': n}"}
        handler = ("import __main__ as app; n = app.n = getattr(app, 'n', 0) + 1\n"
                   "response = json.dumps({'id': n})\n") + "".join(
            f"send(json.dumps({value}), topic='{topic}')\n" for topic, value in records.items())
        flows = self.start(*ORDER, api=fixture("small_api", handler))
        self.assertEqual({output["topic"]: output["id"] for _, output in flows},
                         {"events": "json:/id", "x.y": "value", "tickets-v1": "json:/ticketId"})

    def test_the_own_counter_of_a_consumer_is_no_serial_id(self):
        count = "import __main__ as app; n = app.n = getattr(app, 'n', 0) + 1\n"
        api = count + "response = json.dumps({'id': n}); send(response, 'a')"
        # After a restart, the worker skips the orders that it has already handled.
        worker = ("import os; path = os.environ['TMPDIR'] + '/' + value.hex()\n"
                  "if not os.path.exists(path):\n"
                  f"    {count}    kafka.produce('copies', 0, [(None, value)])\n"
                  "    kafka.produce('audit', 0, [(None, b'{\"id\": %d}' % n)]); open(path, 'w')")
        flows = self.start(*ORDER, api=fixture("small_api", api),
                           worker=fixture("small_worker", worker, "copies", "audit"))
        self.assertEqual({output["topic"] for _, output in flows}, {"orders", "copies"})
        self.assertIn("it is another counter", str(self.scenario["_remarks"]))

    def test_an_input_is_named_by_a_singular_noun(self):
        nouns = {"platform.payload-status": "status", "api/v1/addresses": "address",
                 "createOrder": "order", "createorder": "order", "order-statuses": "status",
                 "deliveries/new": "delivery", "batches/6f1ed002ab": "batch",
                 "purchases": "purchase",
                 "SendInvoice": "invoice", "analysis": "analysis", "ORDER_CREATED": "order"}
        for path in [*nouns][:2 * EXAMPLES]:
            self.start(*self.request('{"id": "a", "status": "new"}', path),
                       api=fixture("small_api", ECHO))
            self.assertEqual(self.scenario["workloads"]["caller"]["body"]["status"], "new")
            self.assertEqual(self.scenario["application"]["flows"][0]["name"], nouns[path])

    def test_an_error_message_in_place_of_an_id_is_quoted(self):
        handler = "send(id); response = id + ' was placed'"
        self.start(*ORDER, api=fixture("small_api", handler))
        self.scenario["workloads"]["api"]["command"][-1] = (
            f"if id < '4': response = 'Oops! Order later'\nelse: {handler}")
        code, run = self.run_scenario()
        self.assertEqual(code, 1, run)
        self.assertRegex(run["violations"][0]["message"],
                         r"^order \(no ID\) got HTTP 201 with the text `Oops! Order later`")


class FailingOperations(FlowCase):
    def test_calls_that_always_fail_are_shown(self):
        server = fixture("small_api", "status = body['status']")
        call = """import json, socket
def call(method, path, status):
    with socket.create_connection(('localhost', 8000)) as link:
        link.send(f'{method} /{path} HTTP/1.1\\r\\n\\r\\n{json.dumps({"status": status})}'.encode())
        link.recv(99)
kafka.produce('bills', 0, [(key, value)])
call('POST', 'sometimes', 200 + 300 * (key[-1] % 2)); call('POST', 'never', 200)
"""
        for method, status, tags in ("POST", 500, ["unchecked:worker"]), ("GET", 404, None):
            handler = call + f"call('{method}', 'always', {status})"
            self.start(*RECORD, bank=server, worker=fixture("small_worker", handler, "bills"))
            self.assertEqual(re.findall(r"`(.*?)` of worker failed 30 of 30 times.*?: (\d+)",
                                        " ".join(self.done.stdout.split())),
                             [(f"bank {method} /always", str(status))])
            self.assertEqual(self.done.stdout.count("of worker failed"), 1)
            self.assertEqual(self.scenario.get("tags"), tags)


if __name__ == "__main__":
    main()
