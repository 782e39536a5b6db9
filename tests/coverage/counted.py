"""Runs one test of the coverage build, as Meson's wrapper: counted.py COMMAND...

The counters are not atomic. So the test and its children are pinned to one free core, and count in
that core's files.
"""

import fcntl
import os
import subprocess
import sys
from pathlib import Path

PROFILES = Path(__file__).resolve().parents[2] / "build/coverage/profiles"


def main(command: list[str]) -> int:
    PROFILES.mkdir(exist_ok=True)
    for core in sorted(os.sched_getaffinity(0)):
        with (PROFILES / f"{core}.lock").open("w") as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                continue
            os.sched_setaffinity(0, {core})
            # %m gives each program its own file, and %c updates it continuously.
            os.environ["LLVM_PROFILE_FILE"] = f"{PROFILES}/{core}-%m%c.profraw"
            return subprocess.call(command)
    sys.exit("more tests are running than there are cores; lower MESON_TESTTHREADS")


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
