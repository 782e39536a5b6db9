"""Checks the result of a fuzzed run, and the commands that read its run folder."""
import json
import re
import subprocess

from fuzzing.knowledge import MARKUP, NEW_LINE
from server import PROGRAM

VERDICTS = (0, 1, 2)  # Exit codes. The clients misbehave, so violations are possible.
ACTIVE_TEXT = re.compile(f"[\0-\x08\x0b-\x1f\x7f-\x9f\udc80-\udcff]|{NEW_LINE}|runtime error:")


def inert_text(source, data):
    """Rejects control characters, invalid UTF-8, forged lines, and reports from UBSan."""
    text = data.decode(errors="surrogateescape")
    found = ACTIVE_TEXT.search(text)
    assert not found, f"{source}: {text[max(found.start() - 200, 0):found.end() + 100]!r}"
    return text


def odradek(*arguments, codes=VERDICTS):
    done = subprocess.run([PROGRAM, *map(str, arguments)], capture_output=True, timeout=300)
    assert done.returncode in codes, (arguments, done.returncode, done.stdout[-1500:], done.stderr)
    inert_text(arguments, done.stderr)
    return inert_text(arguments, done.stdout)


def check_explanation(folder):
    page = folder / "fuzz.html"
    odradek("explain", folder, f"--report=html={page}", codes=[0])
    html = page.read_text(encoding="utf-8")
    assert MARKUP not in html, "the report contains a client's markup"
    assert json.loads(re.findall(r'id="report">(.*?)</script>', html, re.S)[0])["runs"]
