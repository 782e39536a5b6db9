"""Convert the help of the program and of each command to one man page."""

import os
import re
import textwrap
import time
from collections.abc import Iterator

from tools.manual.generate import help_blocks, help_rows, output

ESCAPES = {"\\": r"\e", "-": r"\-", "'": r"\(aq", "`": r"\(ga", '"': r"\(dq", "~": r"\(ti",
           "^": r"\(ha"}


def escape(text: str) -> str:
    text = "".join(ESCAPES.get(c, c if c.isascii() else rf"\[u{ord(c):04X}]") for c in text)
    return re.sub(r"(?m)^\.", r"\\&.", text)


def breakable(text: str) -> str:
    """Allow line breaks in long lists of alternatives."""
    return escape(text).replace("|", r"|\:")


def definitions(block: str) -> Iterator[str]:
    for label, description in help_rows(block):
        yield f".TP\n.B {breakable(label)}\n{escape(description)}"


def command_section(program: str, name: str) -> Iterator[str]:
    summary, usage, options, *notes = help_blocks(program, name)
    yield f".SS odradek {escape(name)}\n{escape(summary)}\n.PP\n{breakable(usage)}"
    yield from definitions(options)
    for note in notes:
        for part in filter(None, re.split(r"(?m)((?:^  .*\n?)+)", note)):
            text = escape(textwrap.dedent(part).rstrip())
            yield f".IP\n.EX\n{text}\n.EE" if part.startswith("  ") else f".PP\n{text}"


def man_page(program: str) -> str:
    summary, usage, *groups, options = help_blocks(program)
    date = time.strftime("%F", time.gmtime(int(os.environ.get("SOURCE_DATE_EPOCH", time.time()))))
    lines = [f'.TH ODRADEK 1 {date} "{escape(output(program, "--version").strip())}"',
             ".nr HY 0\n.nh\n.ad l",  # Hyphenation would split option names.
             ".SH NAME", rf"odradek \- {escape(summary)}",
             ".SH SYNOPSIS", escape(usage.removeprefix("Usage: ")),
             ".SH OPTIONS", *definitions(options), ".SH COMMANDS"]
    for group in groups:
        lines += [f".SS {escape(group.splitlines()[0].rstrip(':'))}", *definitions(group)]
    lines.append(".SH COMMAND REFERENCE")
    for name, _ in help_rows("\n".join(groups)):
        lines += command_section(program, name)
    return "\n".join(lines) + "\n"
