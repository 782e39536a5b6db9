"""Every relative link in the documentation leads to an existing file and heading."""

import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
FOLDERS = ("model", "scenarios", "sim", "tests", "tools")


def pages() -> list[Path]:
    nested = (page for folder in FOLDERS for page in (ROOT / folder).rglob("*.md"))
    return sorted([*ROOT.glob("*.md"), *(p for p in nested if "node_modules" not in p.parts)])


def prose(page: Path) -> str:
    return re.sub(r"(?ms)^(```+|~~~+).*?^\1$", "", page.read_text(encoding="utf-8"))


def anchors(page: Path) -> set[str]:
    """The anchors that GitHub generates for the page's headings."""
    headings = re.findall(r"(?m)^#+ (.*)", prose(page))
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def resolves(page: Path, link: str) -> bool:
    path, _, anchor = link.partition("#")
    target = page.parent / path if path else page
    return target.exists() and (not anchor or anchor in anchors(target))


class Links(unittest.TestCase):
    def test_a_missing_file_or_heading_is_detected(self) -> None:
        self.assertFalse(resolves(ROOT / "README.md", "missing.md"))
        self.assertFalse(resolves(ROOT / "README.md", "CONTRIBUTING.md#missing"))

    def test_the_index_links_every_page_of_the_manual(self) -> None:
        index = ROOT / "tools/manual/README.md"
        linked = {index.parent / path for path in re.findall(r"\]\(([^)#]+)", prose(index))}
        self.assertEqual(set(index.parent.rglob("*.md")) - linked, {index})

    def test_all_links_resolve(self) -> None:
        links = [
            (page, link)
            for page in pages()
            for link in re.findall(r"\]\(([^):\s]+)\)", re.sub(r"`[^`\n]*`", "", prose(page)))
        ]
        self.assertTrue(links)
        broken = [f"{page}: {link}" for page, link in links if not resolves(page, link)]
        if broken:
            self.fail("broken links:\n" + "\n".join(broken))


if __name__ == "__main__":
    unittest.main()
