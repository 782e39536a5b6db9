"""The pages' output blocks are what the program really prints.

    readme_test.py [PAGE...]        default: the README, the manual and the English course

In a fenced block, a line `$ odradek ...` (or `$ ./tools/odradek ...`) is run, in an empty folder
as with an installed package, and what follows up to the next `$` line or the end of the
block must be its stdout. Commands of one page share the folder, in order, so a later one may read
what an earlier one wrote with --out.

    $ odradek run x.json --seed 7   # exit 1       the exit code to expect, where it is not 0
    $ odradek run x.json 2>&1                      stderr belongs to the output as well
    PASS in <...> s                                <...> stands for anything on its line
    ...                                            lines left out, any number of them

A block with other commands only, or without a `$`, is not run. ODRADEK_UPDATE=1 writes what the
program prints into the page; a line with <...> that still fits stays as it is.

A block that opens with ```json file=NAME is written to that file before the commands below it run.
A block that opens with ```diff file=NAME is a single hunk, without a header, that edits the file.
A block that opens with ```json from=PATH must equal that scenario, without its description.
"""

import difflib
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import unittest

from launcher import PROGRAM, ROOT

PAGES = ("README.md", "tools/manual/**/*.md", "scenarios/course/[0-9]*.md",
         "scenarios/course/README.md")
COMMAND = re.compile(r"\$ (?:\./tools/)?odradek\b(.*)")
EXIT = re.compile(r"\s+# exit (\d+)\s*$")
FILE = re.compile(r"```(\w+) file=([\w.-]+)")
ANYTHING = "<...>"
LEFT_OUT = "..."


def fits(pattern, line):
    """Whether a line of the page stands for this line of output."""
    parts = (re.escape(part) for part in pattern.rstrip().split(ANYTHING))
    return re.fullmatch(".*".join(parts), line.rstrip()) is not None


def same(expected, actual):
    """Whether the lines of the page stand for the lines of output."""
    if not expected:
        return not actual
    if expected[0] == LEFT_OUT:
        return any(same(expected[1:], actual[skip:]) for skip in range(len(actual) + 1))
    return bool(actual) and fits(expected[0], actual[0]) and same(expected[1:], actual[1:])


def likeness(expected, actual):
    """How much the lines of two texts of one length have in common."""
    return sum(difflib.SequenceMatcher(None, *pair).ratio() for pair in zip(expected, actual))


def shown_part(expected, actual):
    """Of the output what the page shows of it: the lines most like those between the dots."""
    parts = [[]]
    for line in expected:
        if line == LEFT_OUT:
            parts.append([])
        else:
            parts[-1].append(line)
    shown, at = [], 0
    for number, part in enumerate(parts):
        last = len(actual) - len(part)
        if number == 0:
            starts = [0]
        elif number == len(parts) - 1 and part:
            starts = [last]
        else:
            starts = range(at, max(at, last) + 1)
        start = max(starts, key=lambda s, part=part: likeness(part, actual[s:s + len(part)]))
        shown += [LEFT_OUT] if number else []
        shown += updated(part, actual[start:start + len(part)])
        at = start + len(part)
    return shown


def updated(expected, actual):
    """The output to write into the page: placeholders that still fit are kept, and so are dots."""
    if same(expected, actual):
        return expected
    if LEFT_OUT in expected:
        shown = shown_part(expected, actual)
        return shown if same(shown, actual) else actual
    kept = [line for line in expected if ANYTHING in line]
    return [next((old for old in kept if fits(old, line)), line) for line in actual]


def commands(lines):
    """Yields (its line, its text, first line of output, line after the output)."""
    fence = None
    at = 0
    while at < len(lines):
        mark = re.match(r"\s*(```+|~~~+)", lines[at])
        if mark and fence is None:
            fence = mark[1]
        elif mark and lines[at].strip() == fence:
            fence = None
        elif fence and COMMAND.match(lines[at].strip()):
            first = at
            text = lines[at].strip()
            while text.endswith("\\") and at + 1 < len(lines):
                at += 1
                text = text[:-1] + " " + lines[at].strip()
            end = at + 1
            while not lines[end].startswith("$ ") and lines[end].strip() != fence:
                end += 1
            yield first, text, at + 1, end
            at = end
            continue
        at += 1


def file_blocks(lines: list[str]) -> list[tuple[int, str, str, list[str]]]:
    """(line index, language, file name, contents) of each block that creates or edits a file."""
    return [(at, mark[1], mark[2], lines[at + 1:lines.index("```", at)])
            for at, line in enumerate(lines) if (mark := FILE.fullmatch(line))]


def write_block(path: pathlib.Path, language: str, block: list[str]) -> bool:
    """Creates or edits the file. Returns False if a diff does not match exactly once."""
    text = "\n".join(block) + "\n"
    if language == "diff":
        old, new = ("".join(line[1:] + "\n" for line in block if not line.startswith(sign))
                    for sign in "+-")
        text = path.read_text(encoding="utf-8") if path.exists() else ""
        if text.count(old) != 1:
            return False
        text = text.replace(old, new)
    path.write_text(text, encoding="utf-8")
    return True


def misquoted_scenarios(text: str, root: str) -> list[str]:
    """The paths of the scenarios that differ from the page's copy."""
    paths = []
    for path, block in re.findall(r"(?s)```json from=(\S+)\n(.*?)```", text):
        scenario = json.loads(pathlib.Path(root, path).read_text(encoding="utf-8"))
        scenario.pop("description", None)
        if json.loads(block) != scenario:
            paths.append(path)
    return paths


def run(program, text, folder):
    """(output lines, complaint or None) of one `$ odradek` line."""
    words = COMMAND.match(text)[1]
    wanted = EXIT.search(words)
    words = shlex.split(EXIT.sub("", words))
    both = "2>&1" in words
    words = [word for word in words if word != "2>&1"]
    for word in words:
        if word in ("|", ">", ">>", "<", "&&", ";", "&"):
            return [], f"'{word}' needs a shell; a page shows plain commands"
    environment = {
        "PATH": os.environ.get("PATH", "/usr/bin:/bin"),
        "HOME": folder,
        "LC_ALL": "C",
        "NO_COLOR": "1",
        "CI": "1",
    }
    done = subprocess.run(
        [program, *words],
        cwd=folder,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT if both else subprocess.PIPE,
        timeout=120,
        check=False,
    )
    lines = done.stdout.decode().splitlines()
    code = int(wanted[1]) if wanted else 0
    if done.returncode == code:
        return lines, None
    errors = "" if both else "\n" + done.stderr.decode()
    return lines, f"exit code {done.returncode}, the page says {code}{errors}"


def check_page(program, page, root, update):
    """(commands run, complaints) of one page; rewrites it if asked."""
    with open(page, encoding="utf-8") as file:
        lines = file.read().split("\n")
    name = os.path.relpath(page, root)
    complaints = [f"{name}: the copy of {path} differs from that file"
                  for path in misquoted_scenarios("\n".join(lines), root)]
    edits = []
    count = 0
    with tempfile.TemporaryDirectory() as folder:
        files = file_blocks(lines)
        for first, text, start, end in commands(lines):
            while files and files[0][0] < first:
                at, language, target, block = files.pop(0)
                if not write_block(pathlib.Path(folder, target), language, block):
                    complaints.append(f"{name}:{at + 1}: the diff must match {target} exactly once")
            count += 1
            actual, complaint = run(program, text, folder)
            expected = lines[start:end]
            while expected and not expected[-1].strip():
                expected.pop()
            while actual and not actual[-1].strip():
                actual.pop()
            if complaint:
                complaints.append(f"{name}:{first + 1}: {text[2:]}: {complaint}")
            elif update:
                edits.append((start, start + len(expected), updated(expected, actual)))
            elif not same(expected, actual):
                shown = "\n".join("  | " + line for line in actual)
                complaints.append(
                    f"{name}:{first + 1}: {text[2:]}: prints something else than the page; "
                    f"ODRADEK_UPDATE=1 takes over what it prints:\n{shown}"
                )
    for start, end, text in reversed(edits):
        lines[start:end] = text
    if edits:
        with open(page, "w", encoding="utf-8") as file:
            file.write("\n".join(lines))
    return count, complaints


class Comparing(unittest.TestCase):
    """The comparison is tested first: one that accepts everything would keep no promise."""

    def test_a_line_fits_itself_and_its_placeholder(self):
        self.assertTrue(fits("PASS in <...> s", "PASS in 0.9 s"))
        self.assertFalse(fits("PASS in <...> s", "FAIL in 0.9 s"))
        self.assertFalse(fits("a.c", "abc"))

    def test_lines_left_out_may_be_none_or_many(self):
        self.assertTrue(same(["a", LEFT_OUT, "b"], ["a", "b"]))
        self.assertTrue(same(["a", LEFT_OUT, "b"], ["a", "x", "y", "b"]))
        self.assertFalse(same(["a", LEFT_OUT, "b"], ["a", "x"]))

    def test_missing_and_extra_lines_differ(self):
        self.assertFalse(same(["a"], ["a", "b"]))
        self.assertFalse(same(["a", "b"], ["a"]))
        self.assertTrue(same([], []))

    def test_an_update_keeps_placeholders_that_fit(self):
        self.assertEqual(updated(["x", "in <...> s"], ["y", "in 3 s"]), ["y", "in <...> s"])

    def test_an_update_leaves_out_what_the_page_leaves_out(self):
        page = ["...", "  leader 1 at 12 s", "...", "digest ab"]
        output = ["hello", "leader 3", "  leader 2 at 13 s", "more", "digest cd"]
        self.assertEqual(updated(page, output), ["...", "  leader 2 at 13 s", "...", "digest cd"])

    def test_commands_are_found_with_their_output(self):
        page = ["$ odradek a", "```", "$ odradek b \\", "  c", "out", "$ ls", "```", "after"]
        found = list(commands(page))
        self.assertEqual(found, [(2, "$ odradek b  c", 4, 5)])

    def test_a_page_is_held_and_updated(self):
        with tempfile.TemporaryDirectory() as folder:
            page = os.path.join(folder, "page.md")
            with open(page, "w", encoding="utf-8") as file:
                file.write("```\n$ odradek one two\nstale\n```\nend\n")
            _, complaints = check_page("/bin/echo", page, folder, False)
            self.assertEqual(len(complaints), 1)
            check_page("/bin/echo", page, folder, True)
            with open(page, encoding="utf-8") as file:
                self.assertEqual(file.read(), "```\n$ odradek one two\none two\n```\nend\n")
            self.assertEqual(check_page("/bin/echo", page, folder, False), (1, []))

    def test_a_quoted_scenario_must_match_its_file(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "a").write_text('{"version": 1, "description": "x"}', "utf-8")
            text = '```json from=a\n{"version": 1}\n```'
            self.assertEqual(misquoted_scenarios(text, folder), [])
            self.assertEqual(misquoted_scenarios(text.replace("1", "2"), folder), ["a"])

    def test_a_page_creates_and_edits_a_file_in_order(self):
        text = ("```text file=a\none\ntwo\n```\n```\n$ odradek a\none\ntwo\n```\n"
                "```diff file=a\n one\n-two\n+three\n```\n```\n$ odradek a\none\nthree\n```\n")
        with tempfile.TemporaryDirectory() as folder:
            page = pathlib.Path(folder, "page.md")
            page.write_text(text, encoding="utf-8")
            self.assertEqual(check_page("/bin/cat", page, folder, False), (2, []))
            page.write_text(text.replace("-two", "-four"), encoding="utf-8")
            self.assertIn("the diff must match", check_page("/bin/cat", page, folder, False)[1][0])


def main(pages):
    tests = unittest.defaultTestLoader.loadTestsFromTestCase(Comparing)
    if not unittest.TextTestRunner(verbosity=0).run(tests).wasSuccessful():
        return 1
    update = os.environ.get("ODRADEK_UPDATE") == "1"
    failed = False
    for page in pages:
        count, complaints = check_page(PROGRAM, page, ROOT, update)
        print(f"{os.path.relpath(page, ROOT)}: {count} commands, {len(complaints)} differ")
        for complaint in complaints:
            print(complaint)
        failed = failed or bool(complaints)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:] or [page for glob in PAGES for page in sorted(ROOT.glob(glob))]))
