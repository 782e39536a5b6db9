"""Templates write, and flows read, Avro, Protobuf and JSON Schema records."""

import base64
import json
import shutil

from harness import HERE, fixture, main
from schema_cases import FILES, ORDER, ORDER_SCHEMAS, SchemaCase
from service_cases import INVOICES, ORDERS

COPY = "invoices(*inputs())"


def bytes_of(field):
    return base64.b64decode(field["base64"]) if isinstance(field, dict) else field.encode()


class Templates(SchemaCase):
    def test_records_have_the_bytes_that_the_specifications_give(self):
        value: dict = {"order": "{id}", "customer": "{id}", "state": "PAID",
                       "address": {"city": "A"}}
        cases: tuple = (
                ("avro", {"price": -1.29}, b"\0\0\0\0\2" b"\2\x021\2\0\4\xff\x7f\2\2A\0\0\0"),
                ("protobuf", {}, b"\0\0\0\0\2\2\2" b"\x08\1\x12\x011\x18\1\x2a\3\x0a\1A"),
                ("json", {}, b'\0\0\0\0\2{"order":1,"customer":"1","state":"PAID",'
                             b'"address":{"city":"A"}}'))
        for name, extra, expected in cases:
            with self.subTest(name):
                self.use(name, {"value": {**value, **extra}})
                first = self.topic_after("inputs()", "orders")[0]
                self.assertEqual(bytes_of(first["value"]), expected)
                for field, given in {**value, "customer": "1", **extra}.items():
                    self.assertEqual(str(first["decodedValue"][field]),
                                     "1" if field == "order" else str(given))

    def test_an_avro_fixed_value_has_no_length(self):
        field = {"name": "tag", "type": {"type": "fixed", "name": "Tag", "size": 4}}
        schema = self.file("tag.avsc", {"type": "record", "name": "Order", "fields": [field]})
        self.use({"file": schema}, {"value": {"tag": "abcd"}})
        first = self.topic_after("inputs()", "orders")[0]
        self.assertEqual(bytes_of(first["value"])[5:], b"abcd")
        self.assertEqual(first["decodedValue"], {"tag": "abcd"})

    def test_samples_replace_the_template_and_are_sent_once(self):
        lines: list = [
            {"key": {"city": "A"}, "value": {"order": 7, "customer": "{name} {id"}},
            {"key": {"city": "Bb"}, "value": None, "headers": {"why": "gone"}},
            {"key": {"city": "A"}, "value": {
                "order": 9, "customer": "", "address": {"shop.common.Address": {"city": "C"}}}}]
        text = "\ufeff" + "\r\n\r\n".join(map(json.dumps, lines))
        self.use("avro", {"samples": self.file("orders.jsonl", text)})
        self.scenario["schemas"]["orders-key"] = {"file": str(FILES / "address.avsc")}
        del self.scenario["workloads"]["shop"]["records"]
        found = self.topic_after("inputs()", "orders")
        self.assertEqual([one["decodedKey"] for one in found], [one["key"] for one in lines])
        self.assertEqual(found[0]["decodedValue"]["customer"], "{name} {id")
        self.assertEqual((found[1]["value"], found[1]["headers"]), (None, {"why": "gone"}))
        self.assertEqual(found[2]["decodedValue"]["address"], {"city": "C"})

    def test_a_misfit_is_refused_with_the_name_of_its_field(self):
        cases: tuple = (({"order": "many"}, "order"), ({"custmer": "x"}, "custmer"),
                        ({"state": "{pick:NEW|NEW|NEW|LOST}"}, "state"),
                        ({"address": {"city": 5}}, "city"), ({"weights": 1}, "weights"))
        for name in ORDER_SCHEMAS:
            for change, field in cases:
                with self.subTest(name, change=change):
                    self.use(name, {"value": {**ORDER, **change}})
                    done = self.validate()
                    self.assertEqual(done.returncode, 65)
                    problem = done.stdout.splitlines()[0].partition("does not fit the schema")[2]
                    self.assertIn(field, problem, done.stdout)
        self.use("avro", {"value": {"order": 1}})
        self.is_refused("field /customer: it is missing, and has no default")
        self.use("avro", {"value": {**ORDER, "price": 0.125}})
        self.is_refused("field /price: expected a decimal")
        self.use("avro", {"samples": self.file("a.jsonl", '{"order": 1, "customer": ""}\n\n{}')})
        self.is_refused("line 3 of a.jsonl", "field /order")

    def test_explanations_and_reports_show_a_lost_record(self):
        scenario = json.loads((HERE.parents[1] / "scenarios/first-failure.json").read_text())
        scenario["schemas"] = {"orders-value": ORDER_SCHEMAS["avro"]}
        scenario["workloads"]["shop"].update(rate="1/s", template={"value": ORDER})
        done = self.odradek("explain", self.write_scenario(scenario), "--report", "html=a.html")
        for text in done.stdout, (self.directory / "a.html").read_text():
            self.assertRegex(text, r"has\s+key\s+null\s+and\s+value\s+`{.{1,2}order.*Zürich")

    def test_a_random_key_must_not_change_the_size(self):
        self.use("avro", {"key": "{key}", "value": {"order": "{key}", "customer": ""}})
        self.scenario["workloads"]["shop"]["key"] = {"gen": "uniform", "cardinality": 100}
        self.is_refused("depends on {key}")
        self.scenario["workloads"]["shop"].update(
            key={"gen": "sequence", "cardinality": 100}, records=70)
        found = self.topic_after("time.sleep(3); inputs()", "orders")
        self.assertEqual([one["decodedValue"]["order"] for one in found], list(range(70)))

    def test_a_bad_schema_is_refused_with_its_place(self):
        for name, content, problem in (
                ("a.avsc", '{"type": "recrd"}', "recrd"),
                ("a.avsc", "[" * 300, "nested deeper than 256"),
                ("a.proto", 'syntax = "proto3";\nmessage A { int32 a = ; }', "a.proto:2:23"),
                ("a.proto", 'import "b.proto";', "importPaths"),
                ("a.proto", "message A {" * 100, "nested deeper than 64"),
                ("a.json", {"allOf": [{"$ref": "#"}]}, "circular"),
                ("a.json", {"$ref": "https://example.com/b.json"}, "cannot read"),
                ("a.txt", "", "does not show its format")):
            with self.subTest(content):
                self.use({"file": self.file(name, content)})
                self.is_refused(problem)


class Flows(SchemaCase):
    def test_every_format_passes_and_shows_a_missing_output(self):
        for name, framing in ("avro", "registry"), ("protobuf", "none"), ("json", "registry"):
            with self.subTest(name):
                self.use(name, framing=framing)
                message = self.violates("output-missing", "invoices(*inputs()[::2])")
                self.assertRegex(message, r'^order 2 .*"city":"Zürich"')
        self.use("avro", framing="none")
        self.passes(COPY)

    def test_an_undecodable_output_is_not_missing(self):
        for damage, problem in (("one[:9]", "the record ends too early"),
                                ("one[5:]", "does not begin with a zero byte"),
                                ("framed(99, one[5:])", "no schema with its ID 99")):
            with self.subTest(damage):
                message = self.violates(
                    "output-undecodable", f"one, *rest = inputs(); invoices({damage}, *rest)")
                self.assertIn(problem, message)

    def test_neither_a_filter_nor_an_id_elsewhere_hides_an_undecodable_output(self):
        self.flows({"input": ORDERS,
                    "output": {**INVOICES, "filter": {"json:/state": ["NEW", "PAID"]}}})
        self.violates("output-undecodable", "invoices(*inputs(), b'text')")
        self.use("avro", {"key": "alice", "value": ORDER})
        self.flows({"input": {"topic": "orders"}, "output": {"topic": "invoices"}})
        self.violates("output-undecodable", "invoices(*inputs(), b'text')")

    def test_an_output_beyond_a_limit_is_inconclusive(self):
        reason = self.is_inconclusive(
            "one, *rest = inputs()\n"
            "invoices(one[:5] + (one[5:-1] + b'\\2') * 70 + one[5:], *rest)")
        self.assertIn("nested deeper than 64", reason)

    def test_outputs_are_read_with_the_schema_that_the_program_registered(self):
        del self.scenario["schemas"]["invoices-value"]
        self.flows({"input": ORDERS, "output": {"topic": "invoices", "id": "json:/paid"}})
        self.passes("""
schema = {"type": "record", "name": "Invoice", "fields": [
    {"name": "cents", "type": "int"}, {"name": "paid", "type": "long"}]}
number = register("http://schema-registry:8081", "invoices-value", schema)[1]["id"]
invoices(*[framed(number, b"\\x08" + one[5:6]) for one in inputs()])
""", "--check-determinism")

    def test_a_run_folder_needs_no_schema_files(self):
        shutil.copytree(FILES, self.directory / "files")
        self.use({"file": "files/order.proto", "message": "shop.Order"},
                 {"samples": self.file("files/orders.jsonl", ORDER)})
        self.scenario["timeline"] = [
            {"at": "1s", "do": "pause", "target": "service:schema-registry", "for": "1s"}]
        self.violates("output-missing", "invoices(*inputs()[1:])")
        shutil.rmtree(self.directory / "files")
        (self.directory / "scenario.json").unlink()
        explained = self.odradek("explain", self.folder, "--report", "html=report.html")
        for text in explained.stdout, (self.directory / "report.html").read_text():
            self.assertRegex(text, r"writes invoices-0 offset 0, with key `alice` and\s+value\s+`{")
        shrunk = self.odradek("shrink", self.folder, "--allow-programs", "-o", "small.json")
        self.assertEqual(shrunk.returncode, 0, shrunk.stderr)
        self.assertEqual(self.odradek("validate", "small.json").returncode, 0)


class Registry(SchemaCase):
    PROBE = """
def is_up():
    try: return call(URL, "GET", "/schemas/ids/2")[0] == 200
    except ConnectionRefusedError: return False
values = inputs()
while is_up(): time.sleep(0.1)
while not is_up(): time.sleep(0.1)
invoices(*values)
"""

    def test_a_crash_reaches_the_program_in_virtual_and_in_real_time(self):
        self.scenario["timeline"] = [
            {"when": {"event": "ServiceResponseSent"}, "do": "crash", "target": "services",
             "for": "500ms"}]
        self.passes(self.PROBE)
        self.passes(self.PROBE, "--real-time")

    def test_the_option_adds_one_on_a_port_that_no_program_has(self):
        del self.scenario["schemas"], self.scenario["application"]
        self.scenario["workloads"] = {"app": {"type": "program", "port": 8080, "count": 2}}
        self.passes("assert URL is None; orders(1); consume()")
        self.passes("assert URL == 'http://127.0.0.1:8082'\n"
                    "assert call(URL, 'GET', '/subjects') == (200, []); orders(1); consume()",
                    "--schema-registry")

    def test_a_service_replaces_the_built_in_one(self):
        self.scenario["services"] = {"schema-registry": {
            "command": fixture("peers", "--files", "{files}"), "port": 21300}}
        self.is_refused('needs the "id"')
        self.use("avro", id=41)
        self.passes("assert URL == 'http://localhost:21300' and ask('ECHO a') == 'a'\n"
                    "values = inputs(); assert values[0].startswith(framed(41, b''))\n"
                    "invoices(*[framed(42, one[5:]) for one in values])")


if __name__ == "__main__":
    main()
