"""Run ninja, and show the finished steps and an estimate of the remaining time on stderr.

    build_progress.py FOLDER JOBS TARGET...

A terminal gets one line that is updated, and the compiler's messages. Otherwise a line is printed
for each 10 % of the steps, and the whole log if the build fails. FOLDER.log exists meanwhile.
"""

import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
STEP = re.compile(r"step (\d+) (\d+) .*?(\S*)$")  # A compilation ends with its output file.
HEADER_BYTES = 100_000  # The headers of a unit cost about as much as this amount of source.


def unit_size(source: Path) -> int:
    """A unity file counts with the sources that it includes. A generated one may not exist yet."""
    text = source.read_text("utf-8", "replace") if source.exists() else ""
    parts = [ROOT / name for name in re.findall(r'(?m)^#include ?["<](.*\.cpp)[">]', text)]
    return HEADER_BYTES + len(text) + sum(part.stat().st_size for part in parts if part.exists())


def planned_units(folder: Path, dry_run: str) -> dict[str, int]:
    """Return the size of each compilation in the output of `ninja -n`, by its object file."""
    outputs = {step[3] for step in map(STEP.match, dry_run.splitlines()) if step}
    database = folder / "compile_commands.json"
    entries = json.loads(database.read_text("utf-8")) if database.exists() else []
    return {entry["output"]: unit_size(folder / entry["file"])
            for entry in entries if entry["output"] in outputs}


def remaining_seconds(done: list[int], pending: list[int], jobs: int,
                      elapsed: float) -> float | None:
    """Extrapolate from the sizes of the units. None: too early, or only linking is left."""
    if not pending or sum(done) * 10 < sum(pending):
        return None
    # The other compilers are about halfway through a unit, but cannot be ahead of this one.
    partial = min(jobs - 1, len(pending)) * min(sum(pending) / len(pending) / 2, max(done))
    return elapsed * (sum(pending) - partial) / (sum(done) + partial)


def estimate_text(seconds: float | None) -> str:
    if seconds is None:
        return ""
    return ", less than a minute left" if seconds < 60 else f", about {seconds / 60:.0f} min left"


def build(folder: Path, jobs: int, targets: list[str]) -> int:
    os.environ["NINJA_STATUS"] = "step %f %t "
    ninja = ["ninja", "-C", str(folder), "-j", str(jobs)]
    # A dry run stops at an outdated build.ninja. The build reports any error of these two calls.
    subprocess.run([*ninja, "build.ninja"], capture_output=True, check=False)
    pending = planned_units(folder, subprocess.run(
        [*ninja, "-n", *targets], capture_output=True, errors="replace", check=False).stdout)
    done: list[int] = []
    path, start, shown = Path(f"{folder}.log"), time.monotonic(), 0
    clear = "\r\033[K" if sys.stderr.isatty() else ""
    with path.open("w", 1, "utf-8") as log, subprocess.Popen(
            [*ninja, *targets], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            errors="replace") as process:
        for line in process.stdout or []:
            log.write(line)
            if not (step := STEP.match(line)):
                print(clear and clear + line, end="", file=sys.stderr)
                continue
            finished, total = int(step[1]), int(step[2])
            if step[3] in pending:
                done.append(pending.pop(step[3]))
            if clear or (total >= 5 and 10 * finished // total > shown):
                shown = 10 * finished // total
                left = remaining_seconds(done, [*pending.values()], jobs, time.monotonic() - start)
                print(f"{clear}odradek: built {finished} of {total}{estimate_text(left)}",
                      end="" if clear else "\n", file=sys.stderr, flush=True)
    if process.returncode == 0:
        path.unlink()
    elif not clear:
        sys.stderr.write(path.read_text("utf-8"))
    sys.stderr.write(clear)
    return int(process.returncode != 0)


if __name__ == "__main__":
    try:
        sys.exit(build(Path(sys.argv[1]), int(sys.argv[2]), sys.argv[3:]))
    except KeyboardInterrupt:
        sys.exit(130)
