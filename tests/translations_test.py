"""Checks that each translated page of the course matches the English one.

    translations_test.py

readme_test.py runs the English pages. A translation has the same commands and output, so it is
compared instead of run. ODRADEK_UPDATE=1 copies the fenced blocks from the English page if only
their contents differ.
"""

import os
import pathlib
import re
import unittest

from launcher import ROOT

COURSE = ROOT / "scenarios" / "course"
FENCE = "```"
WIDTH = 120

Block = list[str]


def parts(page: pathlib.Path) -> tuple[Block, list[Block]]:
    """Returns the page's lines with FENCE in place of each fenced block, and those blocks."""
    prose: Block = []
    blocks: list[Block] = []
    fence = ""
    for line in page.read_text(encoding="utf-8").splitlines():
        mark = re.match(r"\s*(```+|~~~+)", line)
        if fence:
            blocks[-1].append(line)
            fence = "" if line.strip() == fence else fence
        elif mark:
            fence = mark[1]
            prose.append(FENCE)
            blocks.append([line])
        else:
            prose.append(line)
    return prose, blocks


def outline(page: pathlib.Path) -> Block:
    """The page's structure without its text. `odradek course` navigates by it."""
    found: Block = []
    for line in parts(page)[0]:
        if line.startswith("|"):
            found.append(f"row of {line.count('|') - 1}")
        elif mark := re.match(r"#+ (\d+\.)?|```|\d+\. |- |</?details>|<summary>", line):
            found.append(mark[0])
    return found


def anchor(heading: str) -> str:
    """The address that GitHub gives a heading."""
    return re.sub(r"[^\w\- ]", "", heading.lstrip("#").strip().lower()).replace(" ", "-")


def links(page: pathlib.Path) -> list[tuple[pathlib.Path, str]]:
    """(file, anchor or nothing) of each link to a file."""
    found = re.findall(r"\]\((?!https?:)([^)#]*)#?([^)]*)\)", "\n".join(parts(page)[0]))
    return [((page.parent / path).resolve() if path else page, place) for path, place in found]


def replace_blocks(page: pathlib.Path, blocks: list[Block]) -> None:
    """Replaces the page's fenced blocks."""
    prose = parts(page)[0]
    left = iter(blocks)
    lines = [line for text in prose for line in (next(left) if text == FENCE else [text])]
    page.write_text("\n".join(lines) + "\n", encoding="utf-8")


class Translations(unittest.TestCase):
    def pairs(self) -> list[tuple[pathlib.Path, pathlib.Path]]:
        """(English page, translation) pairs. An untranslated page is shown in English."""
        found = [(COURSE / page.name, page) for page in sorted(COURSE.glob("*/*.md"))]
        self.assertTrue(found)
        for english, page in found:
            self.assertTrue(english.is_file(), f"{page.relative_to(ROOT)} has no English page")
        return found

    def test_commands_and_output_are_those_of_the_english_page(self) -> None:
        for english, page in self.pairs():
            with self.subTest(page.relative_to(ROOT)):
                wanted, blocks = parts(english)[1], parts(page)[1]
                if os.environ.get("ODRADEK_UPDATE") == "1" and len(blocks) == len(wanted):
                    replace_blocks(page, wanted)
                    blocks = parts(page)[1]
                self.assertEqual(wanted, blocks, "ODRADEK_UPDATE=1 takes over the English blocks")

    def test_headings_questions_answers_and_tables_stand_in_the_same_order(self) -> None:
        for english, page in self.pairs():
            with self.subTest(page.relative_to(ROOT)):
                self.assertEqual(outline(english), outline(page))

    def test_links_lead_to_a_heading_or_file_that_is_there(self) -> None:
        for page in sorted(COURSE.rglob("*.md")):
            for target, place in links(page):
                with self.subTest(page.relative_to(ROOT), target=target.name, place=place):
                    self.assertTrue(target.is_file())
                    if place:
                        headings = (line for line in parts(target)[0] if line.startswith("#"))
                        self.assertIn(place, map(anchor, headings))

    def test_the_same_scenarios_are_linked(self) -> None:
        for english, page in self.pairs():
            with self.subTest(page.relative_to(ROOT)):
                wanted, found = (
                    [target for target, _ in links(each) if target.suffix == ".json"]
                    for each in (english, page)
                )
                self.assertEqual(wanted, found)

    def test_prose_lines_fit_the_width_limit(self) -> None:
        for page in sorted(COURSE.rglob("*.md")):
            for line in parts(page)[0]:
                if not line.startswith("|"):
                    self.assertLessEqual(len(line), WIDTH, f"{page.relative_to(ROOT)}: {line}")


if __name__ == "__main__":
    unittest.main()
