"""Reports the coverage of model/ after the tests have run: report.py BUILD-FOLDER

Prints a row for each folder, and writes the annotated sources to BUILD-FOLDER/html.
"""

import json
import subprocess
import sys
from collections import Counter, defaultdict
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MEASURES = ("lines", "branches")


def rows_of(source: Path) -> list[Path]:
    """Returns the folders whose rows count a source. Each server role has its own row."""
    folders = list(reversed(source.resolve().relative_to(ROOT).parents))[1:]
    return folders[:3 if Path("model/kafka") in folders else 2]


def main(build: Path) -> None:
    profile = build / "profiles/merged.profdata"
    subprocess.run(["llvm-profdata", "merge", "-o", profile, *profile.parent.glob("*.profraw")],
                   check=True)
    # The complete program links all of model/, so it also maps the counts of the unit tests.
    # Without a path mapping, llvm-cov misses the sources whose recorded path contains "..".
    inputs = [f"--instr-profile={profile}", f"--path-equivalence={ROOT},{ROOT}",
              f"{build}/tools/odradek", f"{ROOT}/model"]
    subprocess.run(["llvm-cov", "show", "--format=html", "--show-branches=count",
                    "--show-instantiations=false", f"--output-dir={build}/html", *inputs],
                   check=True)
    summary = json.loads(subprocess.check_output(["llvm-cov", "export", "--summary-only", *inputs]))
    covered: dict[Path, Counter[str]] = defaultdict(Counter)
    total: dict[Path, Counter[str]] = defaultdict(Counter)
    for file in summary["data"][0]["files"]:
        for folder in rows_of(Path(file["filename"])):
            for measure in MEASURES:
                covered[folder][measure] += file["summary"][measure]["covered"]
                total[folder][measure] += file["summary"][measure]["count"]
    for folder, counts in sorted(total.items()):
        print(f"{folder!s:24}", *(
            f"{covered[folder][measure] / max(counts[measure], 1):8.1%} of "
            f"{counts[measure]:6} {measure}" for measure in MEASURES))
    print(f"The annotated sources are in {build}/html/index.html")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
