"""Credentials reach the program that they are sent to, but no file or output of Odradek."""

import json
import os
from unittest import mock

from harness import fixture, main
from service_cases import ROWS, ServiceCase

SECRETS = {"PASSWORD": "correct-horse", "TOKEN": "YXBwOm90aGVy"}
PRELUDE = """
from peers import *
password, token = os.environ["PASSWORD"], os.environ["TOKEN"]
def send_in_parts(port, *parts):
    with socket.create_connection(("localhost", port)) as connection:
        for part in parts:
            connection.sendall(part.encode())
            time.sleep(0.1)
        connection.shutdown(socket.SHUT_WR)
        return read_all(connection).decode()
"""


class StreamSecrets(ServiceCase):
    def keeps_secrets(self, text, *options):
        """Returns the trace. The program never logs in to Kafka."""
        with mock.patch.dict(os.environ, SECRETS):
            _, document, stderr = self.run_test(
                self.scenario, "--seed", 1, "--allow-programs", "--report", "html=report.html",
                "--user", f"app:{SECRETS['PASSWORD']}", "--env", "PASSWORD", "--env", "TOKEN",
                *options, command=fixture("snippet", PRELUDE + text + "\nprint('finished')"))
        result = document["results"][0]
        self.assertEqual(result["violations"], [])
        replay = self.odradek("replay", result["folder"], "--format", "json")
        self.assertIn(result["digest"], replay.stdout)
        texts = {str(path): path.read_text("latin-1")
                 for path in self.directory.rglob("*") if path.is_file()}
        texts["output"] = json.dumps(document) + stderr
        parts = ("correct-", "horse", "Om90aGVy")
        self.assertEqual([name for name, content in texts.items()
                          if any(part in content for part in parts)], [])
        return texts[result["folder"] + "/story.txt"]

    def test_a_service_gets_the_original_bytes(self):
        self.assertIn("finished", self.keeps_secrets(r"""
text = f"AUTH {password}\r\nauthorization: Bearer {token}\r\n"
for cut in 0, 13, 24, 45:
    assert send_in_parts(21300, "ECHO " + text[:cut], text[cut:]) == text"""))

    def test_the_registry_needs_no_credentials(self):
        self.assertIn("finished", self.keeps_secrets(r"""
port = int(os.environ["SCHEMA_REGISTRY_URL"].rpartition(":")[2])
request = f"GET /subjects HTTP/1.1\r\nAuthorization: Basic {token}\r\nX-Key: {password}\r\n\r\n"
assert send_in_parts(port, request, request).count("200 OK") == 2""", "--schema-registry"))

    def test_an_http_response_and_a_row_are_masked(self):
        self.scenario["workloads"] = {"app": {"type": "program", "port": 21330},
                                      "shop": {"type": "http"}}
        self.flows({"input": {"http": "shop"}, "output": ROWS})
        self.assertIn("secret=********", self.keeps_secrets(r"""
ask(f"ADD 1\t{password}")
serve_http(lambda *_: f"HTTP/1.1 500 X\r\n\r\nsecret={password}")"""))


if __name__ == "__main__":
    main()
