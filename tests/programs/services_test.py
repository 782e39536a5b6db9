"""Services start before the programs, suffer faults, and answer the queries and the check."""

import json
import shlex
import socket

from harness import main
from launcher import case_sample
from service_cases import INVOICES, ORDERS, ROWS, STORE, ServiceCase, script

load_tests = case_sample
RETRY = """
def add(order):
    while True:
        try:
            if ask(f"ADD {order}") == "OK":
                return
        except OSError:
            time.sleep(0.5)
"""
BILL = RETRY + "orders(1, 2, 3)\nfor order in 1, 2, 3: add(order)\nconsume()\n"


class Network(ServiceCase):
    def test_a_service_is_reachable_by_its_name_and_on_localhost(self):
        self.passes("for host in 'store', 'store-0', 'localhost':\n"
                    "    assert ask('ECHO hello', host) == 'hello'", "--check-determinism")

    def test_a_large_transfer_arrives_whole_in_both_directions(self):
        self.passes("text = ''.join(map(str, range(500000)))\nassert ask('ECHO ' + text) == text")

    def test_a_port_without_a_listener_refuses(self):
        self.passes("""
for host in 'store', 'localhost':
    try: ask('LIST', host, 21301); sys.exit(1)
    except ConnectionRefusedError: pass""")
        self.assertEqual(self.summary["unknownPorts"], [21301])

    def test_the_addresses_of_the_host_lead_into_the_run(self):
        self.passes("""
import fcntl
addresses = []
for _, name in socket.if_nameindex():
    request = name.encode().ljust(40, bytes(1))
    try: reply = fcntl.ioctl(socket.socket(type=socket.SOCK_DGRAM), 0x8915, request)  # SIOCGIFADDR
    except OSError: continue
    addresses.append(socket.inet_ntoa(reply[20:24]))
assert addresses and all(ask('ECHO x', one) == 'x' for one in addresses)""")

    def test_instances_with_one_port_are_told_apart_by_their_names(self):
        self.scenario["workloads"]["app"]["count"] = 2
        self.passes("""
own = os.environ['ODRADEK_INSTANCE']
listener = socket.create_server(('', 7000))
time.sleep(1)
socket.create_connection((f'app-{1 - int(own)}', 7000)).sendall(own.encode())
assert read_all(listener.accept()[0]).decode() != own""")

    def test_link_faults_delay_a_connection(self):
        self.scenario["timeline"] = [
            {"at": "0s", "do": "link", "target": "service:store", "with": {"latency": "1s"}}]
        self.passes("start = time.time(); ask('LIST'); assert 4 <= time.time() - start < 4.1")

    def test_an_isolated_or_paused_service_answers_late(self):
        for verb in "isolate", "pause":
            self.scenario["timeline"] = [
                {"when": {"event": "ServiceResponseSent"}, "do": verb, "target": "service:store",
                 "for": "5s"}]
            self.passes("start = time.time(); ask('LIST'); assert ask('ECHO x') == 'x'\n"
                        "assert 5 <= time.time() - start < 9")

    def test_the_selectors_of_clients_and_programs_spare_services(self):
        self.scenario["timeline"] = [
            {"at": "5s", "do": "kill-client", "target": ["clients", "programs"], "for": "1s"}]
        self.passes("time.sleep(6)")
        self.assertEqual((self.folder / "programs/store-0.log").read_text().count("starting"), 1)
        self.assertEqual((self.folder / "programs/app-0.log").read_text().count("starting"), 2)


class Faults(ServiceCase):
    def setUp(self):
        super().setUp()
        self.flows({"input": ORDERS, "output": ROWS, "delivery": "exactly-once"})

    def drop(self, verb):
        self.scenario["timeline"] = [
            {"at": "0s", "do": verb, "target": "service:store", "with": {"contains": "add 2"}}]

    def test_a_retry_after_a_lost_request_is_safe(self):
        self.drop("drop-request")
        self.passes(BILL)

    def test_a_retry_after_a_lost_response_duplicates_a_row(self):
        self.drop("drop-response")
        self.assertIn("order 2 is in", self.violates("output-duplicated", BILL))
        self.assertEqual(self.summary["repeat"], "exact")
        explanation = self.odradek("explain", self.folder).stdout
        self.assertIn("a fault drops the response to `ADD 2`", explanation)
        self.assertIn("receives from app[0]: ADD 2", explanation)

    def test_shrink_keeps_only_the_lost_response(self):
        self.drop("drop-response")
        self.scenario["timeline"] += [{"at": f"{at}s", "do": "pause", "target": "services",
                                       "for": "100ms"} for at in (4, 6)]
        self.violates("output-duplicated", BILL + "time.sleep(8)")
        done = self.odradek("shrink", self.folder, "--allow-programs", "--format", "json")
        steps = json.loads(done.stdout)["scenario"]["timeline"]
        self.assertEqual([step["do"] for step in steps], ["drop-response"])

    def test_the_files_survive_a_crash(self):
        self.scenario["timeline"] = [
            {"when": {"event": "ServiceResponseSent", "where": {"contains": "ADD 1"}},
             "do": "crash", "target": "service:store", "for": "2s"}]
        self.passes(BILL)
        self.assertEqual((self.folder / "programs/store-0.log").read_text().count("starting"), 2)

    def test_a_service_that_is_down_at_the_end_restarts_for_the_query(self):
        self.scenario["timeline"] = [{"at": "5s", "do": "crash", "target": "service:store"}]
        self.passes(BILL + "time.sleep(6)")


class Lifecycle(ServiceCase):
    def test_each_run_gets_a_fresh_copy_of_the_files_beside_the_scenario(self):
        (self.directory / "initial").mkdir()
        (self.directory / "initial/rows").write_text("7\n")
        self.scenario["services"] = {"store": {**STORE, "files": "initial"}}
        text = "ask('ADD 8'); assert ask('LIST') == '7\\n8\\n'"
        self.passes(text, "--check-determinism")
        self.passes(text, "--real-time")
        self.assertEqual((self.directory / "initial/rows").read_text(), "7\n")

    def test_programs_wait_for_the_ready_line(self):
        store = shlex.join(STORE["command"])
        self.scenario["services"] = {"store": {
            **STORE, "ready": "is up",
            "command": ["sh", "-c", f"{store} & sleep 3; touch {{data}}/up; echo it is up; wait"]}}
        self.passes("assert os.path.exists(os.environ['ODRADEK_DATA'] + '/up')")

    def test_a_broken_service_makes_the_run_inconclusive(self):
        for command, reason in (("echo no licence >&2; exit 3", "no licence"),
                                ("exit 0", "exited with status 0"),
                                ("sleep 9999", "never listened on port 21300")):
            self.scenario["services"] = {"store": {**STORE, "command": ["sh", "-c", command]}}
            self.assertIn(reason, self.is_inconclusive(""))

    def test_a_service_that_does_not_recover_is_not_blamed_on_the_program(self):
        once = f"test $ODRADEK_INCARNATION = 0 || sleep 9999; exec {shlex.join(STORE['command'])}"
        self.scenario["services"] = {"store": {**STORE, "command": ["sh", "-c", once]}}
        self.scenario["timeline"] = [{"at": "1s", "do": "crash", "target": "services", "for": "1s"}]
        self.flows({"input": ORDERS, "output": INVOICES})
        self.assertIn("store never listened", self.is_inconclusive(RETRY + "orders(1)\n"
                      "time.sleep(2); add(1); invoices(1)"))

    def test_code_in_a_file_needs_permission(self):
        database: dict = {"type": "postgresql"}
        for services, output, shown in (
                ({"store": STORE}, INVOICES, "--files"),
                ({"db": {**database, "schema": "evil.sql"}}, INVOICES, "evil.sql"),
                ({"db": {**database, "arguments": ["-c", "x=evil"]}}, INVOICES, "x=evil"),
                ({"db": {**database, "env": {"LD_PRELOAD": "evil"}}}, INVOICES, "LD_PRELOAD"),
                ({"db": database}, {"query": "COPY evil"}, "COPY evil"),
                ({}, {"command": "evil"}, "evil")):
            self.scenario["services"] = services
            self.flows({"input": ORDERS, "output": output})
            done = self.odradek("test", self.write_scenario(self.scenario), "--", "true")
            self.assertEqual(done.returncode, 64, done)
            self.assertIn(shown, done.stderr)

    def test_real_time_never_uses_a_server_outside_the_run(self):
        with socket.create_server(("127.0.0.1", 0)) as outsider:
            port = outsider.getsockname()[1]
            self.scenario["services"] = {"store": {**STORE, "port": port}}
            done = self.odradek("test", self.write_scenario(self.scenario), "--allow-programs",
                                "--real-time", "--", *script(""))
        self.assertEqual(done.returncode, 74, done)
        self.assertIn(f"port {port}", done.stderr)

    def test_the_setup_command_precedes_every_run_and_rerun(self):
        self.violates("program-failed", "sys.exit(1)", "--setup", "echo reset >> calls")
        self.assertEqual((self.directory / "calls").read_text(), "reset\n" * 2)
        done = self.odradek("test", "scenario.json", "--allow-programs", "--setup",
                            "echo no database; false", "--", "true")
        self.assertEqual(done.returncode, 74)
        self.assertIn("no database", done.stderr)


class Rows(ServiceCase):
    def test_a_committed_record_without_a_row_is_missing(self):
        self.flows({"input": ORDERS, "output": ROWS})
        for options in (), ("--real-time",):
            message = self.violates("output-missing",
                                    "orders(1, 2); ask('ADD 1'); consume()", *options)
            self.assertRegex(message, "^order 2 was committed.* has no row")

    def test_a_program_that_still_writes_rows_is_behind_and_one_that_stopped_has_lost_them(self):
        self.flows({"input": ORDERS, "output": ROWS})
        program = ("orders(*range({})); consume()\n"
                   "for order in range({}): time.sleep(20); ask(f'ADD {{order}}')\nuntil_sigterm()")
        self.passes(program.format(10, 10))
        self.assertIn("still behind", self.is_inconclusive(program.format(30, 30)))
        self.assertRegex(self.violates("output-missing", program.format(10, 9)), "^order 9 ")

    def test_each_row_needs_its_record_and_each_record_its_row(self):
        self.flows({"input": ROWS, "output": INVOICES})
        self.assertRegex(self.violates("output-missing", "ask('ADD 1'); ask('ADD 2'); invoices(1)"),
                         "^order 2 is in ")
        self.violates("output-without-input", "ask('ADD 1'); invoices(1, 2)")

    def test_the_drain_waits_for_a_slow_relay(self):
        self.flows({"input": ROWS, "output": INVOICES})
        self.passes("for order in range(5): ask(f'ADD {order}')\n"
                    "for order in range(5): time.sleep(50); invoices(order)\nuntil_sigterm()")

    def test_a_failed_query_is_no_verdict(self):
        self.flows({"input": ORDERS, "output": {"command": "echo no such table >&2; false"}})
        self.assertIn("no such table", self.is_inconclusive("orders(1); consume()"))

    def test_the_check_reaches_the_service_and_reads_the_committed_records(self):
        self.scenario["cluster"]["config"] |= {"transaction.state.log.replication.factor": 1,
                                               "transaction.state.log.min.isr": 1}
        check = ROWS["command"] + "; cat $ODRADEK_TOPICS/orders.jsonl"
        self.passes("ask('ADD 1'); orders(b'\\xff'); transact('orders', 2, False)\n"
                    "transact('orders', 3, True)", "--check", check, "--check-determinism")
        row, *records = (self.folder / "programs/check.log").read_text().splitlines()
        self.assertEqual(row, "1")
        self.assertEqual([(one["offset"], one["key"], one["value"])
                          for one in map(json.loads, records)],
                         [(0, "alice", {"base64": "/w=="}), (3, "alice", '{"order": 3}')])


class FiltersAndDeadLetters(ServiceCase):
    def setUp(self):
        super().setUp()
        del self.scenario["services"]

    def test_only_the_inputs_that_pass_the_filter_have_outputs(self):
        self.flows({"input": {**ORDERS, "filter": {"json:/order": [1, "3"]}}, "output": INVOICES})
        self.passes("orders(1, 2, 3); invoices(1, 3); consume()")
        self.violates("output-missing", "orders(1, 2, 3); invoices(1); consume()")
        self.violates("output-without-input", "orders(1, 2, 3); invoices(1, 2, 3); consume()")

    def test_a_filter_that_nothing_passes_is_named(self):
        self.flows({"input": {**ORDERS, "filter": {"header:type": "paid"}}, "output": INVOICES})
        self.assertIn("filter", self.is_inconclusive("orders(1); consume()"))

    def test_a_dead_letter_replaces_the_output(self):
        self.flows({"input": ORDERS, "output": INVOICES, "deadLetter": {"topic": "dead"}})
        self.passes("orders(1, 2); invoices(1); write('dead', 2); consume(); until_sigterm()")
        self.assertIn("order 2", self.notices["flow-dead-letters"])
        self.assertRegex(self.violates("output-missing", "orders(1, 2, 3); invoices(1)\n"
                                       "write('dead', 2); consume(); until_sigterm()"), "^order 3 ")


if __name__ == "__main__":
    main()
