#!/usr/bin/env python3
"""Generates a C++ source that embeds the pages of the course in the program.

usage: embed_course.py COURSE OUTPUT DEPFILE
"""

import os
import sys

from embed_scenarios import literal, write_depfile


def pages_of(root):
    """Paths of the lessons below root, in order, and of the folders they lie in."""
    pages, folders = [], [root]
    for folder, names, found in os.walk(root):
        folders += [os.path.join(folder, name) for name in names]
        pages += [os.path.join(folder, name) for name in found
                  if name.endswith(".md") and name[0].isdigit()]
    return sorted(pages), sorted(folders)


def main(root, output, depfile):
    """DEPFILE lists the folders as well as the pages, so that a new page triggers a rebuild."""
    pages, folders = pages_of(root)
    with open(output, "w", encoding="utf-8") as out:
        out.write("// Made by tools/scripts/embed_course.py from scenarios/course/.\n")
        out.write('#include "tools/cli/commands/course/pages.h"\n')
        out.write("\nnamespace odradek::lessons {\n\n")
        out.write("std::vector<CarriedPage> const& carried_pages()\n{\n")
        out.write("    static std::vector<CarriedPage> const all{\n")
        for path in pages:
            name = os.path.relpath(path, root)[: -len(".md")].replace(os.sep, "/")
            with open(path, encoding="utf-8") as file:
                out.write(f'{{"{name}",\n{literal(file.read())}}},\n')
        out.write("    };\n    return all;\n}\n\n}  // namespace odradek::lessons\n")
    write_depfile(depfile, output, pages + folders)


if __name__ == "__main__":
    main(*sys.argv[1:])
