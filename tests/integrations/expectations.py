"""The outcome of each test in cases/: None if it passes, or else the texts in its failure."""
import re
from pathlib import Path

REPORT = "report: /"
REMEDY = "Set ODRADEK_PROGRAM"
# Only the explanation mentions the truncation.
VIOLATION = ["VIOLATED", "lost-write", "truncates", REPORT]

EVERY_LANGUAGE = {
    "faults and waits": None,
    "violation": VIOLATION,
    "shared violation": VIOLATION,
    "allowed violation": None,
    "allowed in test": None,
    "inconclusive": ["INCONCLUSIVE", "EndTxn", REPORT],
    "untriggered step": ["never triggered", REPORT],
    "unmatched step": ["failed: no process matched", REPORT],
    "refused step": ["failed: the step was refused", REPORT],
    "invalid step": ['did you mean "crash"'],
    "unmet wait": ["group absent does not exist", REPORT],
    "unmet condition": ["did not become true", REPORT],
    "own failure": ["own assertion", "seed 7", REPORT],
    "dead server": ["server is unavailable: it exited with"],
    "program absent": ["cannot start ./absent", REMEDY],
    "program older": ["exited with 64", "unknown option --fixture", REMEDY],
    "program newer": ['it printed {"fixtureApi":2}', REMEDY],
    "program echo": ["it printed serve", REMEDY],
    "program noisy": None,
    "invalid setting": ["exited with 65", "unknown field"],
    "secure client": None,
    "failed login": ["violated authentication-failed", "wrong password", REPORT],
    "schema registry": None,
}
PYTEST = {
    **EVERY_LANGUAGE,
    "dynamic fixture": VIOLATION,
    "context manager": VIOLATION,
    "cluster outlives other fixtures": None,
    "private keys are removed": None,
    "forgotten finish": ['"impossible" is violated; call finish()'],
    "scenario result": None,
    "program search": None,
    "passing.odradek.json": None,
    "failing.odradek.json": VIOLATION,
    "inconclusive.odradek.json": ["INCONCLUSIVE", REPORT],
    "invalid.odradek.json": ["invalid.odradek.json:1:"],
}
JUNIT: dict = {**EVERY_LANGUAGE, "misuse": None, "clean classpath": None, "same cluster": None}
SPRING = {"helpers of spring": None, "inconclusive": EVERY_LANGUAGE["inconclusive"]}
GO: dict = {**EVERY_LANGUAGE, "shared": [], "program": []}  # The parents of subtests.


def key_of(name):
    return re.sub("[^a-z]", "", name.lower()).removeprefix("test")


def compare(outcomes, expected, out):
    """`outcomes` lists each test's name and its failure text, or None if it passed."""
    actual = sorted(key_of(name) for name, _ in outcomes)
    assert actual == sorted(map(key_of, expected)), f"these tests ran: {actual}"
    failures = {key_of(name): text for name, text in outcomes}
    for name, parts in expected.items():
        text = failures[key_of(name)]
        assert (text is None) == (parts is None), f"{name}: {text or 'passed, but must fail'}"
        for part in parts or []:
            assert part in text, f"{name}: {part!r} is missing in:\n{text}"
        for report in re.findall(r"report: (/.*\.html)", text or ""):
            assert "odradek/report/1" in Path(report).read_text(), report
        left = [one for one in out.iterdir() if key_of(name) in key_of(one.name)]
        assert text is not None or not left, f"{name} passed, but left {left}"
