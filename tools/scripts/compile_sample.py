"""Compiles a sample of sources alone, for tools/lint: compile_sample.py BUILD-FOLDER FILE-LIST

Unity builds and precompiled headers hide a missing include. A file's contents decide whether it is
in the sample, which therefore changes only with the code.
"""

import json
import os
import shlex
import subprocess
import sys
import zlib
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ONE_IN = 80


def main() -> int:
    build, listed = Path(sys.argv[1]), Path(sys.argv[2]).read_text().splitlines()
    sources = {Path(file).resolve() for file in listed if file.endswith(".cpp")}
    sample = {source for source in sources if zlib.crc32(source.read_bytes()) % ONE_IN == 0}
    commands = {(build / entry["file"]).resolve(): entry["command"]
                for entry in json.loads((build / "compile_commands.json").read_text())}

    def compiles(source: Path) -> bool:
        flags = shlex.split(commands[source].partition(" -MD ")[0])  # Without the output files.
        done = subprocess.run([*flags, "-fsyntax-only", str(source)], cwd=build, check=False)
        return done.returncode == 0

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(compiles, sorted(sample & commands.keys())))
    return int(not all(results))


if __name__ == "__main__":
    sys.exit(main())
