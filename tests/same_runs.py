"""A run is the same run in every build: whatever the compiler, the level or the allocator.

    same_runs.py [--seeds N|A..B] [--jobs N] [--scenario NAME]... PROGRAM PROGRAM...

Sweeps the scenarios (the whole gallery, unless some are named) over these seeds with each program,
and compares run by run: the digest, and everything that was counted. Exit code 1 if one differs;
then the first ones are named, with what repeats them. What tools/test builds is good for it:

    tools/test release clang debug
    python3 tests/same_runs.py --seeds 1..100 build/{release,clang,debug}/tools/odradek
"""

import argparse
import csv
import glob
import subprocess
import sys

NAMED_AT_MOST = 10


def runs_of(program, options):
    """(file, variant, seed) -> everything that a sweep's table says of the run."""
    command = [program, "sweep", *options.scenario, "--seeds", options.seeds, "--keep-going",
               "--format", "csv", "--quiet"]
    if options.jobs:
        command += ["--jobs", options.jobs]
    ran = subprocess.run(command, capture_output=True, text=True, check=False)
    rows = {(row["file"], row["variant"], row["seed"]): row
            for row in csv.DictReader(ran.stdout.splitlines())}
    if not rows:
        sys.exit(f"{program}: exit code {ran.returncode}\n{ran.stderr}")
    return rows


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("--seeds", default="1..10")
    parser.add_argument("--jobs")
    parser.add_argument("--scenario", action="append", default=[])
    parser.add_argument("programs", nargs="+", metavar="PROGRAM")
    options = parser.parse_args()
    if len(options.programs) < 2:
        parser.error("one program alone has nothing to be compared with")
    options.scenario = options.scenario or [
        path for path in sorted(glob.glob("scenarios/*.json") + glob.glob("scenarios/*/"))
        if path != "scenarios/applications/"] or ["scenarios"]
    first = runs_of(options.programs[0], options)
    different = set()
    for program in options.programs[1:]:
        runs = runs_of(program, options)
        found = sorted(key for key in first.keys() | runs.keys() if first.get(key) != runs.get(key))
        print(f"{len(first)} runs with {options.programs[0]} and {program}: {len(found)} differ")
        different.update(found)
    for file, variant, seed in sorted(different)[:NAMED_AT_MOST]:
        print(f"  {file} --seed {seed}" + (f" --variant '{variant}'" if variant else ""))
    return 1 if different else 0


if __name__ == "__main__":
    sys.exit(main())
