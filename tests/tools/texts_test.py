"""File encodings, and control characters in user-supplied text."""

import json
import os

from harness import HERE, Case, main, odradek

# Colours, a bell, injected lines and a right-to-left override.
RAW = "\u001b[31mRED\u001b[0m \u0007 one\n::error::two\r\n\u202etxt"

SCENARIO = {
    "version": 1,
    "name": "texts",
    "description": RAW,
    "tags": [RAW],
    "_note": RAW,
    "run": {"seed": 1, "duration": "8s", "settle": "6s"},
    "cluster": {
        "brokers": {"count": 1},
        "config": {
            "offsets.topic.replication.factor": 1,
            "transaction.state.log.replication.factor": 1,
            "transaction.state.log.min.isr": 1,
        },
    },
    "topics": {"orders": {"replicationFactor": 1}},
    "workloads": {
        "shop": {
            "type": "producer",
            "topic": "orders",
            "rate": "5/s",
            "config": {"transactional.id": RAW, "client.id": RAW},
        },
        "audit": {"type": "consumer-group", "group": RAW, "topics": ["orders"]},
    },
    "timeline": [
        {"id": RAW, "at": "3s", "do": "note", "with": {"text": RAW}},
        {"at": "4s", "do": "crash", "target": "broker:1", "for": "2s", "_why": RAW},
    ],
    "x-variant": RAW,
    "expect": {
        "allow": [{"violation": "unseen", "because": RAW}],
        "sometimes": [{"name": RAW, "when": {"event": "IsrShrunk", "count": 1000}}],
    },
}


def control_characters(text):
    """The characters that a terminal or log viewer would interpret."""
    return [c for c in text
            if (ord(c) < 32 and c not in "\n\t") or 0x7F <= ord(c) < 0xA0 or c == "\u202e"]


class Texts(Case):
    def run_with_stdin(self, text, *arguments):
        return odradek(*arguments, input=text, encoding=None)

    def test_a_scenario_comes_through_stdin_as_a_history_does(self):
        with open(os.path.join(HERE, "quiet.json"), "rb") as file:
            text = file.read()
        done = self.run_with_stdin(text, "run", "-", "-v")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(done.stdout.decode(), self.exits(0, "run", "quiet.json", "-v").stdout)
        self.assertEqual(done.stderr.decode().splitlines()[-1], "repeat: odradek run - --seed 7")
        wrong = self.run_with_stdin(b"{", "run", "-")
        self.assertEqual(wrong.returncode, 65)
        self.assertTrue(wrong.stderr.startswith(b"<stdin>:1:1: error: "), wrong.stderr)

    def test_control_characters_are_escaped_in_every_text_output(self):
        text = json.dumps(SCENARIO).encode()
        for arguments in (
            ("run", "-", "--story", "-v"),
            ("run", "-"),
            ("run", "-", "--seeds", "2"),
            ("run", "-", "--seeds", "2", "-v"),
            ("validate", "-"),
            ("explain", "-"),
            ("replay", "-", "--until", "5s", "--story"),
            ("sweep", "-", "--seeds", "2", "-v"),
        ):
            done = self.run_with_stdin(text, *arguments)
            self.assertNotIn(done.returncode, (64, 65, 70), done.stderr)
            for output in (done.stdout.decode(), done.stderr.decode()):
                self.assertEqual(control_characters(output), [], arguments)
                for line in output.splitlines():
                    self.assertFalse(line.startswith("::error::"), arguments)


if __name__ == "__main__":
    main()
