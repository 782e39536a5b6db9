#!/usr/bin/env python3
"""Generates a C++ source that embeds the HTML template of reports in the program.

usage: embed_page.py PAGE OUTPUT
"""

import sys

from embed_scenarios import literal

# The elements that tools/cli/report/page.cpp fills in for each report.
PLACES = (
    "<title>odradek</title>",
    '<pre id="text"></pre>',
    '<script type="application/json" id="report"></script>',
)


def main(path, output):
    """Writes OUTPUT from PAGE. Fails unless each of PLACES occurs exactly once in PAGE."""
    with open(path, encoding="utf-8") as file:
        page = file.read()
    for place in PLACES:
        found = page.count(place)
        if found != 1:
            raise SystemExit(f"{path}: {place} must stand there once, and does {found} times")
    with open(output, "w", encoding="utf-8") as out:
        out.write("// Made by tools/scripts/embed_page.py from tools/cli/report/page.html.\n")
        out.write('#include "tools/cli/report/page.h"\n')
        out.write("\nnamespace odradek::report {\n\n")
        out.write("std::string_view empty_page()\n{\n")
        out.write(f"    static constexpr std::string_view page{{{literal(page)}}};\n")
        out.write("    return page;\n}\n\n}  // namespace odradek::report\n")


if __name__ == "__main__":
    main(*sys.argv[1:])
