"""Each flow check reports a faulty program, and passes a similar correct one."""

import json
import unittest
from pathlib import Path

from harness import ProgramTest, fixture
from launcher import case_sample

load_tests = case_sample
ORDERS = {"topic": "orders", "id": "json:/order"}
INVOICES = {"topic": "invoices", "id": "json:/order"}
ACCEPTED = {"line": "accepted {id}"}
BILLED = {"line": "billed {id}"}
TEMPLATE = {"key": "customer-{key}", "value": {"order": "{id}"}, "headers": {"order-id": "{id}"}}
SHOP = {"type": "producer", "topic": "orders", "rate": "2/s", "template": TEMPLATE}


class FlowCase(ProgramTest):
    def setUp(self):
        super().setUp()
        config = {"offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1}
        self.scenario: dict = {
            "version": 1,
            "name": "flows",
            "run": {"duration": "20s", "kafka": "4.4"},
            "cluster": {"brokers": {"count": 3}, "config": config},
            "topics": {
                name: {"partitions": 1, "replicationFactor": 2} for name in ("orders", "invoices")
            },
            "application": {"drain": "70s"},
        }

    def run_flow(self, program, others=(), **fields):
        """`program` is a command, or a script for flow_script.py."""
        flow = {"name": "order", "input": ORDERS, "output": INVOICES, "delivery": "exactly-once"}
        self.scenario["application"]["flows"] = [{**flow, **one} for one in (fields, *others)]
        command = fixture("flow_script", program) if isinstance(program, str) else program
        code, document, stderr = self.run_test(self.scenario, "--seed", 1, command=command)
        self.assertIn("results", document, stderr)
        self.summary = document["results"][0]
        saved = json.loads((Path(self.summary["folder"]) / "result.json").read_text())
        self.result = saved["variants"][0]["runs"][0]
        self.notices = {one["name"]: one["what"] for one in self.result["notices"]}
        self.violations = {
            one["name"]: one["message"] for one in self.summary["violations"] if not one["expected"]
        }
        return code

    def passes(self, program, **flow):
        self.assertEqual(self.run_flow(program, **flow), 0, (self.violations, self.notices))

    def violates(self, program, name, message, **flow):
        self.assertEqual((self.run_flow(program, **flow), list(self.violations)), (1, [name]))
        self.assertRegex(self.violations[name], message)

    def is_inconclusive(self, program, reason, **flow):
        self.assertEqual(self.run_flow(program, **flow), 2, self.violations)
        self.assertRegex(self.notices["programs-not-tested"], reason)


class RelayTest(FlowCase):
    def setUp(self):
        super().setUp()
        self.scenario["workloads"] = {"shop": SHOP}

    def test_a_correct_relay_passes_and_ends_the_drain_phase_early(self):
        self.passes(fixture("relay"), input={**ORDERS, "id": "header:order-id"}, keyOrder=True)
        (totals,) = self.summary["flows"]
        self.assertGreater(totals["inputs"], 20)
        self.assertEqual(totals["inputs"], totals["outputs"])
        self.assertLess(self.summary["virtualSeconds"], 40)

    def test_a_dropped_order_names_the_commit(self):
        message = r"^order 7 was committed and never billed: group billing committed orders-0 "
        self.violates(fixture("relay", "--drop", 7), "output-missing", message, output=BILLED)
        self.assertTrue(self.result["violations"][0]["events"])
        self.passes(fixture("relay", "--drop", 7), delivery="at-most-once")
        self.assertIn("order 7", self.notices["flow-inputs-dropped"])

    def test_a_repeated_order(self):
        self.violates(fixture("relay", "--repeat", 7), "output-duplicated", "^order 7 .* twice")
        self.passes(fixture("relay", "--repeat", 7), delivery="at-least-once")

    def test_a_slow_relay_is_inconclusive_but_an_idle_program_fails(self):
        self.is_inconclusive(fixture("relay", "--delay", 4), "still behind")
        self.violates("until_sigterm()", "output-missing", "^order 1 was never reached")


class TopicTest(FlowCase):
    def test_only_committed_outputs_count(self):
        script = "orders(1); transact('invoices', 1, {})"
        self.violates(script.format(False), "output-missing", "aborted transaction")
        self.violates(script.format(None), "output-missing", "still open")
        self.passes(script.format(False) + "; transact('invoices', 1, True)")

    def test_an_aborted_input_must_have_no_output(self):
        script = "orders(1); transact('orders', 2, False); consume(); "
        self.passes(script + "invoices(1)")
        self.violates(script + "invoices(1, 2)", "output-without-input", "read_committed")

    def test_a_repeated_input_permits_a_repeated_output(self):
        self.passes("orders(1, 1, 2, 2); invoices(1, 1, 2)")
        self.violates("orders(1, 1); invoices(1, 1, 1)", "output-duplicated", "3 times for 2")

    def test_key_order_allows_redelivery(self):
        flow = {"delivery": "at-least-once", "keyOrder": True}
        script = "orders(1, 2, 3); invoices"
        self.passes(script + "(1, 2, 1, 2, 3)", **flow)
        self.violates(script + "(1, 3, 2, 3)", "output-reordered", "3 overtook order 2", **flow)
        self.is_inconclusive("orders(1); invoices(1)", "share a key", **flow)

    def test_key_order_ignores_repeated_inputs_and_records_without_keys(self):
        self.passes("orders(1, 2, 1, 3); invoices(2, 1, 3)", keyOrder=True)
        script = "send('orders', 1); send('orders', 2); send('invoices', 2); send('invoices', 1)"
        self.is_inconclusive(script + "; time.sleep(1)", "share a key", keyOrder=True)

    def test_an_input_behind_an_open_transaction_is_inconclusive(self):
        script = "orders(1); invoices(1); transact('orders', 2, {}); orders(3); until_sigterm()"
        self.is_inconclusive(script.format(None), r"unreadable \(order 3\)")
        self.violates(script.format(False), "output-missing", "^order 3 ")

    def test_a_refused_output_names_the_error(self):
        self.scenario["topics"]["invoices"]["config"] = {"max.message.bytes": 100}
        self.violates("orders(1, 2); invoices(1, 2)", "output-missing", "MESSAGE_TOO_LARGE.*2 IDs")


class StageTest(FlowCase):
    def test_an_input_may_wait_in_a_changelog(self):
        self.scenario["application"]["drain"] = "6m"
        script = "orders(1); invoices(1); consume(); time.sleep(200); print('billed 1')"
        self.passes(script, output=BILLED)

    def test_a_slow_worker_with_its_own_queue_is_inconclusive(self):
        script = "orders(*range(20)); consume()\nfor i in range(20): time.sleep(10); invoices(i)"
        self.is_inconclusive(script, "still behind")

    def test_hints_name_intended_omissions(self):
        for step, hint in {
            "consume()": "filters on purpose",
            "consume(); invoices(2)": "in invoices.*dead-letter",
        }.items():
            script = f"orders(1, 2); print('billed 1'); {step}"
            self.violates(script, "output-missing", hint, output=BILLED)
        self.run_flow("orders(1, 2); invoices(2); client.commit('billing', 'orders', 0, 2)")
        self.assertIn("auto.offset.reset", self.violations["output-missing"])

    def test_every_failed_flow_is_named(self):
        script = "orders(1, 2); invoices(1); print('billed 2')"
        others = [{"name": "bill", "output": BILLED}]
        self.violates(script, "output-missing", "^order 2 .*another flow, bill 1 ", others=others)

    def test_an_output_of_two_flows_may_come_from_either_input(self):
        self.scenario["topics"]["returns"] = {"partitions": 1}
        others = [{"name": "return", "input": {**ORDERS, "topic": "returns"}}]
        script = "orders(1); write('returns', 2); invoices(1, 2, 3)"
        self.violates(script, "output-without-input", "^order 3 ", others=others)
        self.assertEqual(self.result["violations"][0]["count"], 1)

    def test_an_input_that_misses_two_outputs_counts_once(self):
        script = "orders(1, 2, 3); invoices(1); print('billed 1')"
        self.violates(script, "output-missing", "another flow", others=[{"output": BILLED}])
        self.assertEqual([flow["missing"] for flow in self.summary["flows"]], [2, 2])
        self.assertEqual(self.result["violations"][0]["count"], 2)


class StorageTest(FlowCase):
    def setUp(self):
        super().setUp()
        self.scenario["run"]["duration"] = "90s"
        self.scenario["workloads"] = {"app": {"type": "program", "start": "30s"}}

    def lose_first_writes(self, topic):
        self.scenario["topics"][topic]["config"] = {"unclean.leader.election.enable": True}
        self.scenario["timeline"] = [
            {"at": "10s", "do": "crash", "target": f"follower:{topic}-0", "for": "35s"},
            {"at": "40s", "do": "crash", "target": f"leader:{topic}-0", "for": "30s"},
        ]

    def flow_violations(self, script):
        self.run_flow(script)
        self.assertIn("lost-write", self.violations)
        self.assertNotIn("program-failed", self.violations)
        return {name: text for name, text in self.violations.items() if name.startswith("output")}

    def test_a_lost_output_is_missing_and_its_replacement_is_no_duplicate(self):
        self.lose_first_writes("invoices")
        script = "orders(1, 2); invoices(1, 2); time.sleep(50); invoices(1)"
        found = self.flow_violations(script)
        self.assertEqual(list(found), ["output-missing"])
        self.assertRegex(found["output-missing"], "^order 2 .*lost by Kafka")
        done = self.odradek("test", self.write_scenario(self.scenario), "--seed=1", "--",
                            *fixture("flow_script", script))
        self.assertRegex(done.stdout, "^seed 1: order 2 ")

    def test_kafka_is_not_blamed_for_an_output_that_it_never_acknowledged(self):
        self.lose_first_writes("invoices")
        self.run_flow("orders(1, 2); send('invoices', 2); time.sleep(50); invoices(1)")
        self.assertRegex(self.violations["output-missing"], "^order 2 .*never acknowledged")

    def test_a_lost_input_may_have_an_output(self):
        self.lose_first_writes("orders")
        script = "orders(1, 2); time.sleep(50); orders(3); invoices(1, 3)"
        self.assertEqual(self.flow_violations(script), {})
        self.assertIn("order 1, 2", self.notices["flow-inputs-lost"])
        self.scenario["expect"] = {"allow": [{"cause": "unclean-election", "because": "test"}]}
        self.passes(script)

    def test_deleted_records_still_count(self):
        self.scenario["timeline"] = [
            {"at": "40s", "do": "delete-records", "with": {"topic": topic, "offset": 2}}
            for topic in ("orders", "invoices")
        ]
        self.passes("orders(1, 2); invoices(1, 2); time.sleep(20)")
        script = "orders(1, 2, 3); invoices(2, 3); "
        self.is_inconclusive(script + "time.sleep(20)", r"deleted .*\(order 1\)")
        self.violates(script + "consume(); time.sleep(20)", "output-missing", "was committed")

    def test_an_input_that_expired_or_lost_its_topic_is_inconclusive(self):
        script = "orders(1, 2); invoices(2); time.sleep(20)"
        self.scenario["timeline"] = [
            {"at": "40s", "do": "delete-topic", "with": {"topic": "orders"}}
        ]
        self.is_inconclusive(script, r"deleted .*\(order 1\)")
        del self.scenario["timeline"]
        self.scenario["cluster"]["config"]["log.retention.check.interval.ms"] = 5000
        self.scenario["topics"]["orders"]["config"] = {"retention.ms": 1000}
        self.is_inconclusive(script, r"deleted .*\(order 1\)")

    def test_a_compacted_input_needs_no_output(self):
        self.scenario["topics"]["orders"]["config"] = {
            "cleanup.policy": "compact",
            "segment.ms": 1000,
        }
        self.passes("orders(1, 2); time.sleep(5); orders(3); time.sleep(50); invoices(2, 3)")
        self.assertIn("order 1", self.notices["flow-inputs-compacted"])


class IdTest(FlowCase):
    def test_numbers_and_strings_are_the_same_id(self):
        self.passes("orders(412, 'é', 2**70); invoices('412', 'é', str(2**70))")

    def test_escapes_and_quotes_are_not_part_of_an_id(self):
        script = r"""orders('a\tb', 'c'); invoices(b'a\tb', b'"c"')"""
        self.passes(script, output={**INVOICES, "id": "value"})

    def test_long_ids_that_differ_at_the_end_are_distinct(self):
        script = "a, b = 'x' * 200 + 'a', 'x' * 200 + 'b'; orders(a, b); invoices(a)"
        self.violates(script, "output-missing", "^order xxx")
        self.assertEqual(self.summary["flows"][0]["missing"], 1)

    def test_a_tombstone_needs_an_output_only_if_its_key_has_the_id(self):
        records = [(b'{"order": 1}', b'{"order": 1}'), (b'{"order": 2}', None)]
        script = f"client.produce('orders', 0, {records}); invoices(1)"
        self.passes(script)
        self.assertIn("flow-tombstones", self.notices)
        self.violates(script, "output-missing", "^order 2 ", input={**ORDERS, "id": "key:/order"})

    def test_null_is_no_id(self):
        self.is_inconclusive("orders(1, None); invoices(1, None)", "finds no ID .* 1 of 2 records")

    def test_ids_that_never_match_get_a_sample(self):
        self.violates("print('accepted A1'); invoices(1)", "output-missing",
                      "input IDs look like `A1`, and output IDs like `1`", input=ACCEPTED)

    def test_lines_match_anywhere(self):
        lines = [
            "12:00 INFO billed 1.",
            "\x1b[32mbilled \x1b[1m2\x1b[0m\r",
            '{"message":"billed 3","text":"billed 3"}',
            "billed 'a-4.b', billed 5: done",
            "unbilled 6",
            "0 partially-billed requests",
        ]
        text = "\n".join(lines)
        self.passes(f"orders(1, 2, 3, 'a-4.b', 5); print({text!r}, file=sys.stderr)", output=BILLED)

    def test_mistakes_get_a_sample(self):
        script = "orders(1); print('starting'); print('Billed: 1'); print('done')"
        self.violates(script, "output-missing", "never matched.*`Billed: 1`", output=BILLED)
        self.is_inconclusive(script, "never matched", output=BILLED, delivery="at-most-once")
        wrong = {**ORDERS, "id": "json:/id"}
        self.is_inconclusive("orders(1); invoices(1)", '{"order": 1}', input=wrong)

    def test_an_undecodable_output_is_not_missing(self):
        self.is_inconclusive("orders(1, 2); invoices(1, b'avro')", "finds no ID .* 1 of 2 records")
        self.violates("orders(1, 2, 3); invoices(1, b'avro')", "output-missing", "at most 1 of")

    def test_weak_evidence_is_inconclusive(self):
        self.is_inconclusive("pass", "has no input")
        self.is_inconclusive("orders(1, b'[' * 999); invoices(1)", "1 of 2 records")
        self.is_inconclusive("orders(1, 1, 1, 1); invoices(1)", "unique ID")


class AcceptedInputTest(FlowCase):
    START = "print('accepted 1', flush=True); "

    def test_an_input_accepted_during_the_shutdown_needs_an_output(self):
        script = self.START + "invoices(1); until_sigterm(); print('accepted 2', flush=True)"
        self.violates(script, "output-missing", "^order 2 has no output", input=ACCEPTED)
        self.passes(script + "; invoices(2)", input=ACCEPTED)

    def test_the_final_sigterm_comes_while_a_producer_has_a_buffer(self):
        self.violates("buffer_invoices()", "output-missing", "has no output", input=ACCEPTED)
        self.passes("invoices(*buffer_invoices())", input=ACCEPTED)

    def test_writes_of_other_instances_do_not_excuse_a_missing_output(self):
        self.scenario["workloads"] = {"app": {"type": "program", "count": 2}}
        script = "import os\nif os.environ['ODRADEK_INSTANCE'] == '1': orders(9); sys.exit()\n"
        script += self.START + "invoices(1); until_sigterm(); print('accepted 2')"
        self.violates(script, "output-missing", "^order 2 has no output", input=ACCEPTED)

    def test_an_input_written_to_a_topic_during_the_shutdown_needs_no_output(self):
        script = "orders(1); consume(); invoices(1); until_sigterm(); print('accepted 2'); "
        for source in (ORDERS, ACCEPTED):
            self.passes(self.START + script + "orders(2)", input=source)
            self.assertIn("order 2", self.notices["flow-inputs-late"])

    def test_an_output_without_an_accepted_line_is_only_a_notice(self):
        self.passes(self.START + "invoices(1, 2)", input=ACCEPTED)
        self.assertIn("order 2", self.notices["flow-outputs-unmatched"])


if __name__ == "__main__":
    unittest.main(verbosity=2)
