"""`odradek tune` compares the performance of quiet.json under different settings."""

import csv
import io
import re
import shlex

from harness import Case, main

LIGHT = ("tune", "quiet.json", "--set", "/run/settle=1s", "-q")


class Tables(Case):
    def test_every_combination_is_a_row_with_its_bottleneck_in_eighty_columns(self):
        text = self.exits(0, *LIGHT, "--try", "acks=1,all", "--try", "linger.ms=0,50").stdout
        lines = text.splitlines()
        self.assertRegex(text, r"acks, +sent +p50 +p99 +p99.9 +max .*\n +linger.ms +MB/s +ms ")
        rows = [("1", "0"), ("1", "50"), ("all", "0"), ("all", "50")]
        self.assertEqual(re.findall(r"(?m)^  (\w+), (\d+) ", text), rows)
        self.assertEqual(re.findall(r"acks=(\w+), linger.ms=(\d+): no bottleneck at", text), rows)
        for line in lines:
            self.assertLessEqual(len(line), 80, line)

    def test_linger_costs_its_time_and_is_marked_as_the_worst(self):
        rows = self.loads(0, *LIGHT, "--try", "linger.ms=0,50", "--format", "json")["rows"]
        quick, patient = (row["latencyUs"]["p50"] for row in rows)
        self.assertLess(quick, 5_000)
        self.assertGreater(patient, quick + 20_000)
        text = self.exits(0, *LIGHT, "--try", "linger.ms=0,50").stdout.splitlines()
        row = next(line.split() for line in text if line.startswith("  50 "))
        self.assertTrue(row[2].endswith("-"), row)

    def test_without_a_setting_the_usual_ones_are_changed_one_at_a_time(self):
        rows = self.loads(0, *LIGHT, "--format", "json")["rows"]
        self.assertEqual(rows[0]["settings"], {})
        self.assertTrue(all(len(row["settings"]) == 1 for row in rows[1:]))
        self.assertIn({"acks": "1"}, [row["settings"] for row in rows])
        self.assertNotIn({"acks": "all"}, [row["settings"] for row in rows])  # The baseline.

    def test_a_row_lists_its_hosts_and_the_command_that_repeats_it(self):
        row = self.loads(0, *LIGHT, "--try", "partitions=3", "--format", "json")["rows"][0]
        hosts = [host["name"] for host in row["hosts"]]
        self.assertIn("broker-1", hosts)
        self.assertIn("payments[0]", hosts)
        self.assertIn("--set /topics/orders/partitions=3", row["repeat"])

    def test_the_command_of_a_row_repeats_a_scenario_that_needs_lenient_config(self):
        ignored = "/cluster/config/broker.id.generation.enable=false"
        arguments = (*LIGHT, "--set", "/run/kafka=3.9", "--set", ignored, "--try", "acks=all",
                     "--format", "json")
        self.exits(65, *arguments)
        [row] = self.loads(0, *arguments, "--lenient-config")["rows"]
        self.exits(0, *shlex.split(row["repeat"])[1:])

    def test_a_spreadsheet_gets_a_line_for_each_row(self):
        text = self.exits(0, *LIGHT, "--try", "acks=1,all", "--format", "csv").stdout
        rows = list(csv.DictReader(io.StringIO(text)))
        self.assertEqual([row["acks"] for row in rows], ["1", "all"])
        self.assertGreater(float(rows[0]["recordsPerSecond"]), 40)

    def test_a_client_with_the_name_of_a_broker_is_not_the_busiest_broker(self):
        client = ('/workloads/broker-9={"type": "producer", "topic": "orders", "rate": "20000/s", '
                  '"machine": {"cores": 1}}')
        arguments = (*LIGHT, "--set", client, "--set", '/cluster/brokers/machine={"cores": 64}',
                     "--try", "acks=1", "--format")
        hosts = self.loads(0, *arguments, "json")["rows"][0]["hosts"]
        cpu = {host["name"]: host["cpu"] for host in hosts}
        [row] = csv.DictReader(io.StringIO(self.exits(0, *arguments, "csv").stdout))
        self.assertEqual(float(row["cpu"]), max(cpu[f"broker-{i}"] for i in (1, 2, 3)))
        self.assertGreater(cpu["broker-9[0]"], float(row["cpu"]))

    def test_a_quota_that_holds_a_client_back_is_the_bottleneck(self):
        quota = '/quotas=[{"clientId": "payments", "config": {"producer_byte_rate": 100}}]'
        result = self.loads(0, *LIGHT, "--set", quota, "--try", "acks=1", "--format", "json")
        self.assertEqual(result["rows"][0]["bottleneck"],
                         "payments: throttled by the quota of client-id payments "
                         "(producer_byte_rate=100): raise the quota")

    def test_jobs_change_nothing(self):
        one, two = (self.exits(0, *LIGHT, "--try", "acks=1,all", "--jobs", jobs).stdout
                    for jobs in "12")
        self.assertEqual(one, two)


class Mistakes(Case):
    def test_invalid_arguments_get_a_specific_error(self):
        for code, arguments, message in (
                (64, (), "tune needs a scenario file"),
                (64, ("quiet.json", "--try", "lingerms=5"), "did you mean linger.ms?"),
                (64, ("quiet.json", "--try", "linger.ms"), "no values given"),
                (64, ("quiet.json", "--try", "transaction.timeout.ms="), "no values given"),
                (65, ("quiet.json", "--try", "acks=2"), "acks"),
                (65, ("quiet.json", "--try", "acks=2", "--quiet"), "acks"),
                (65, ("quiet.json", "--set", "/run/settle=soon", "--quiet"), "/run/settle"),
                (74, ("nobody.json",), "nobody.json")):
            with self.subTest(arguments):
                self.assertIn(message, self.exits(code, "tune", *arguments).stderr)


if __name__ == "__main__":
    main()
