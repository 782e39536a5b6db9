"""Runs the programs that a toolchain is made with."""

import subprocess
from pathlib import Path


def run(*command: str | Path, directory: Path | None = None) -> None:
    """The output is shown only if the command fails."""
    result = subprocess.run(command, cwd=directory, stdin=subprocess.DEVNULL, text=True,
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    if result.returncode != 0:
        raise OSError(f"{' '.join(map(str, command))} failed:\n{result.stdout}")
