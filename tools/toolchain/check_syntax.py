"""Check that the program's sources compile in a configured build, without generating code.

    check_syntax.py BUILD [FOLDER]

FOLDER, relative to BUILD, has the files to check. The default has the units of -Djumbo=true.
"""

import json
import os
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path


def check(entry: dict[str, str]) -> bool:
    compiler, *arguments = shlex.split(entry["command"])
    kept = [argument for argument in arguments
            if argument.startswith(("-I", "-isystem/", "-D", "-U", "-std", "-w"))]
    result = subprocess.run([compiler, *kept, "-fsyntax-only", entry["file"]], text=True,
                            cwd=entry["directory"], capture_output=True, check=False)
    sys.stderr.write(result.stderr)
    return result.returncode == 0


def main(build: Path, folder: str = "tools/compile") -> int:
    entries = [entry for entry in json.loads((build / "compile_commands.json").read_bytes())
               if entry["file"].startswith(folder) and entry["file"].endswith(".cpp")]
    targets = subprocess.check_output(["ninja", "-C", build, "-t", "targets", "rule",
                                       "CUSTOM_COMMAND"], text=True).split()
    subprocess.run(["ninja", "-C", build, "--quiet",
                    *(name for name in targets if name.endswith(".h"))], check=True)
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(check, entries))
    print(f"{sum(results)} passed, {results.count(False)} failed")
    return int(not results or not all(results))


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]), *sys.argv[2:]))
