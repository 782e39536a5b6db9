"""Runs programs in virtual time."""

import ctypes
import errno
import os
import unittest
from unittest import mock

import driver_cases
from harness import ProgramTest, fixture


class VirtualTimeTest(driver_cases.DriverCases):
    def test_nothing_that_varies_between_runs_reaches_the_program(self):
        runs = []
        for name in "a", "longer":
            temporary = self.directory / name
            temporary.mkdir()
            with mock.patch.dict(os.environ, TMPDIR=str(temporary), UNRELATED=name):
                self.run_snippet("time.sleep(30); print(os.environ, time.time(), object())")
            runs.append((self.result["digest"], self.logged()))
            self.assertEqual(list(temporary.iterdir()), [])
        self.assertEqual(runs[0], runs[1])
        self.assertIn("127.0.0.1:9092,127.0.0.1:9093,127.0.0.1:9094", self.logged()[0])

    def test_a_spinning_program_is_named_with_the_time_and_a_remedy(self):
        command = fixture("snippet", "while True: pass")
        code, document, _ = self.run_test(
            driver_cases.scenario(), "--spin-limit", "1s", command=command
        )
        self.assertEqual(code, 64)
        self.assertRegex(str(document["errors"][0]), r"app\[0\].* at \d+\.\d+ s.*--real-time")

    def test_spinning_after_a_fault_ends_only_that_seed(self):
        scenario = driver_cases.scenario({"at": "1s", "do": "crash", "target": "broker:1"})
        code, document, _ = self.run_test(
            scenario, "--spin-limit", "300ms", "--seeds", "1..2",
            command=fixture("snippet", "time.sleep(5)\nwhile True: pass"))
        self.assertEqual((code, document["runs"]), (2, 2))
        self.assertIn("spinning thread", str(document["variants"][0]["notices"]))

    def test_the_run_limit_names_the_program_that_used_the_time(self):
        scenario = driver_cases.scenario()
        scenario["workloads"]["app"]["onFailure"] = "restart"
        scenario["workloads"]["idle"] = {"type": "program", "command": ["sleep", "999"]}
        done = self.odradek(
            "test", self.write_scenario(scenario), "--seed=1", "--run-limit=1s", "--allow-programs",
            "--", "sh", "-c", "echo up; [ $ODRADEK_INCARNATION = 2 ] && while :; do :; done")
        self.assertIn("app[0] (starts: 3, socket writes: 0, printed lines: 3)", done.stderr)
        self.assertNotIn("idle", done.stderr)

    def test_always_restart_also_follows_exit_code_0(self):
        scenario = driver_cases.scenario(duration="10s")
        scenario["workloads"]["app"]["onFailure"] = "always-restart"
        self.run_test(scenario, "--seed", 1, command=[
            "sh", "-c", "[ $ODRADEK_INCARNATION = 0 ] || { touch again; exec sleep 999; }"])
        self.assertTrue((self.directory / "again").exists())

    def test_an_invalid_frame_closes_the_connection_and_is_logged(self):
        self.run_snippet(r"kafka.socket.send(b'GET '); print(kafka.socket.recv(1))")
        self.assertEqual(self.logged(), ["b''"])
        self.assertIn("an HTTP request", " ".join(self.logged("odradek")))

    def test_the_last_entry_of_a_partition_in_a_commit_applies(self):
        self.run_snippet("""from small_client import GROUP, SmallClient
client = SmallClient()
client.produce("orders", 0, [(None, b"a")] * 500)
client.fetch("orders", 0, 0)
client.committed("g", "orders", 0)
entries = [dict(partition_index=0, committed_offset=n + 1) for n in range(500)]
client.call_coordinator(GROUP, "g", "OffsetCommit", 5, group_id="g",
                        topics=[dict(name="orders", partitions=entries)])
print(client.committed("g", "orders", 0))""",
                         "--set", '/topics={"orders": {"partitions": 1, "replicationFactor": 3}}')
        self.assertEqual(self.logged(), ["500"])

    def test_a_flood_of_output_ends_the_run_without_a_verdict(self):
        self.run_snippet(r"while True: os.write(1, b'\n' * 4096)", exit_code=2)
        self.assertIn("more than 1,000,000 lines", self.logged("odradek")[-1])

    def test_a_request_storm_ends_the_run_early_and_replays(self):
        self.run_snippet("while True: kafka.call('Metadata', 1, topics=[])", exit_code=1)
        self.assertEqual([each["name"] for each in self.result["violations"]], ["request-storm"])
        self.assertIn("after a request storm", self.logged("odradek")[-1])
        self.assert_replays(exit_code=1)


class DeniedCallTest(ProgramTest):
    def run_without(self, call, *options):
        """Run odradek under a seccomp filter that denies one system call, as a container may."""
        self.require_virtual_time()
        allow, deny = 0x7FFF0000, 0x00050000 | errno.EPERM
        seccomp = ctypes.CDLL("libseccomp.so.2")
        seccomp.seccomp_init.restype = ctypes.c_void_p
        rules = ctypes.c_void_p(seccomp.seccomp_init(allow))
        self.addCleanup(seccomp.seccomp_release, rules)
        number = seccomp.seccomp_syscall_resolve_name(call.encode())
        self.assertEqual(seccomp.seccomp_rule_add_array(rules, deny, number, 0, None), 0)
        file = self.write_scenario(driver_cases.scenario())
        return self.odradek(
            *("test", file, *options, "--", *fixture("snippet", "pass")),
            preexec_fn=lambda: self.assertEqual(seccomp.seccomp_load(rules), 0),
        )

    def test_without_ptrace_the_error_names_a_remedy_that_works(self):
        done = self.run_without("ptrace")
        self.assertEqual((done.returncode, done.stdout), (64, ""))
        self.assertRegex(done.stderr, "ptrace is not permitted.*use --real-time")
        self.assertEqual(self.run_without("ptrace", "--real-time").returncode, 0)

    def test_without_personality_the_runs_continue_after_one_warning(self):
        done = self.run_without("personality", "--seeds", 2)
        self.assertEqual(done.returncode, 0, done)
        self.assertEqual(done.stderr.count("allow the personality system call"), 1)
        self.assertNotIn("personality", self.run_without("personality", "--real-time").stderr)


if __name__ == "__main__":
    unittest.main(verbosity=2)
