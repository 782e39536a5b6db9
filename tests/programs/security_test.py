"""Programs that use TLS and SASL."""

import json
import os
import re
import subprocess
import time
from pathlib import Path
from unittest import mock

from driver_cases import scenario
from harness import ProgramTest, fixture, main

PASSWORD = "correct-horse"
SECURE = ("--tls", "--user", f"app:{PASSWORD}")
CLIENT = fixture("secure_client")


class SecurityTest(ProgramTest):
    def printed(self, *options):
        code, document, stderr = self.run_test(
            scenario(), *SECURE, "--env", f"PASSWORD={PASSWORD}", *options, command=CLIENT
        )
        self.assertEqual(code, 0, (document, stderr))
        self.assertNotIn(PASSWORD, json.dumps(document) + stderr)
        self.result = document["results"][0]
        log = Path(self.result["folder"], "programs/app-0.log").read_text()
        return re.findall(r"stdout: (.*)", log)

    def test_keys_and_nonces_follow_the_seed_only_in_virtual_time(self):
        real_time = ("--seed", 1, "--real-time", "--env", "SSL_CERT_FILE={tls}/ca.pem")
        first = self.printed("--seed", 1, "--check-determinism")
        self.assertEqual(self.result["repeat"], "exact")
        others = [self.printed(*options) for options in (("--seed", 2), real_time, real_time)]
        self.assertEqual(len({line for lines in (first, *others) for line in lines[:3]}), 12)

    def test_a_run_folder_has_no_password_and_can_run_again(self):
        self.assertIn("my password is ********", self.printed())
        folder, digest = Path(self.result["folder"]), self.result["digest"]
        self.assertIn(digest, self.odradek("replay", folder, "--format", "json").stdout)
        with mock.patch.dict(os.environ, PASSWORD=PASSWORD):
            options = ("--out", "again", "--env", "PASSWORD")
            again = self.odradek("test", folder / "scenario.json", *options, "--", *CLIENT)
        self.assertIn(digest, again.stdout)
        for path in [*self.directory.glob("out/**/*"), *self.directory.glob("again/**/*")]:
            if path.is_file():
                self.assertNotRegex(path.read_bytes(), f"{PASSWORD}|PRIVATE KEY".encode(), path)

    def test_a_password_is_refused_where_it_cannot_be_removed(self):
        flow = {"name": "job", "input": {"line": "got {id}"}, "output": {"line": "password {id}"}}
        path = self.write_scenario(scenario() | {"application": {"flows": [flow]}})
        setting = ("--set", f"/workloads/app/env/PASSWORD={PASSWORD}", "--allow-programs")
        for options in (("--user", "app:password"), (*SECURE, *setting)):
            done = self.odradek("test", path, *options, "--", *CLIENT)
            self.assertEqual(done.returncode, 64)
            self.assertIn("a user's password", done.stderr)
            self.assertNotIn(PASSWORD, done.stderr)

    def test_a_password_within_an_id_makes_the_flow_inconclusive(self):
        flow = {"name": "job", "input": {"line": "got {id}"}, "output": {"line": "done {id}"}}
        script = 'echo "got 1"; echo "done 1"; echo "got x$A"; echo "done x$B"; exec "$@"'
        code, document, _ = self.run_test(
            scenario() | {"application": {"flows": [flow]}}, *SECURE, "--user", "b:other-secret",
            "--env", f"PASSWORD={PASSWORD}", "--env", f"A={PASSWORD}", "--env", "B=other-secret",
            command=["sh", "-c", script, "sh", *CLIENT])
        self.assertEqual(code, 2)
        self.assertIn("finds no ID", json.dumps(document))

    def test_a_wrong_password_is_the_first_thing_reported(self):
        path = self.write_scenario(scenario())
        done = self.odradek("test", path, *SECURE, "--env", "PASSWORD=other", "--", *CLIENT)
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stdout.splitlines()[0], 'app.0.* wrong password for the user "app"')
        self.assertNotIn(PASSWORD, done.stdout + done.stderr)

    def test_a_plaintext_program_is_told_about_tls(self):
        code, document, _ = self.run_test(scenario(), "--tls", command=fixture("snippet", ""))
        self.assertEqual(code, 1)
        self.assertLess(document["results"][0]["virtualSeconds"], 60)
        self.assertIn("does not use TLS", json.dumps(document["results"][0]["violations"]))

    def test_only_a_program_that_has_read_the_certificate_can_have_rejected_it(self):
        for wait, expected in (("none", 0), ("peek", 0), ("read", 1)):
            code, document, _ = self.run_test(scenario(), "--tls",
                                              command=fixture("abandoned_handshake", wait))
            self.assertEqual(code, expected, wait)
            self.assertIn("never sent a request", json.dumps(document))

    def test_the_virtual_date_follows_a_given_certificate(self):
        subprocess.run(
            "openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=kafka -out own.pem "
            "-keyout own.key -addext subjectAltName=IP:127.0.0.1".split(),
            cwd=self.directory, check=True, capture_output=True,
        )
        lines = self.printed("--tls-cert", "own.pem", "--tls-key", "own.key", "--check-determinism")
        self.assertEqual(lines[-1], str(time.gmtime(time.time() + 3600).tm_year))

    def test_the_needed_acls_are_printed(self):
        self.printed("--print-acls")
        [command] = self.result["requiredAcls"]
        self.assertRegex(command, "User:app --operation Describe --topic orders$")


if __name__ == "__main__":
    main()
