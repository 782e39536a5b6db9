"""Add the program and its shared files to the wheel.

ODRADEK_WHEEL_PROGRAM names a prebuilt program; otherwise the launcher builds one. The wheel uses
this machine's libraries. For a portable wheel, tools/package instead passes the archive's folder in
ODRADEK_WHEEL_TREE, and its platform tag in ODRADEK_WHEEL_PLATFORM.
"""

import os
import re
import shutil
import subprocess
import sys
import sysconfig
import tempfile
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]


def launcher_environment(commands: Path) -> dict[str, str]:
    # pip never shows a password prompt in its output, so sudo must not ask.
    environment = {"ODRADEK_INSTALL": "unattended", **os.environ}
    # pip's build isolation would hide Meson's own modules from Meson.
    for name in "PYTHONPATH", "PYTHONNOUSERSITE":
        environment.pop(name, None)
    # The build uses pip's Python, because the first one on PATH may be too old.
    (commands / "python3").symlink_to(Path(sys.executable).resolve())
    # Meson records the paths of its tools, and build/ outlives a virtual environment.
    environment["PATH"] = os.pathsep.join([str(commands), *sorted(
        os.get_exec_path(), key=lambda folder: os.path.exists(f"{folder}/../pyvenv.cfg"))])
    return environment


def build_program() -> str:
    with tempfile.TemporaryDirectory() as commands:
        launcher = subprocess.run([ROOT / "tools/odradek", "--which"],
                                  env=launcher_environment(Path(commands)),
                                  stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
    if launcher.returncode != 0:
        sys.exit("odradek: cannot build the program; fix the problem above and install again")
    return launcher.stdout.rstrip("\n")


class ProgramHook(BuildHookInterface):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        shutil.rmtree(HERE / "__pycache__", ignore_errors=True)  # From loading this file.
        if (self.target_name, version) != ("wheel", "standard"):
            sys.exit("odradek: source distributions and editable installs cannot contain the "
                     "program; build a wheel, or install without --editable")
        self.staging = tempfile.TemporaryDirectory(prefix="odradek-wheel-")
        tree = Path(os.environ.get("ODRADEK_WHEEL_TREE") or self.staging.name)
        if not (tree / "bin").exists():
            program = os.environ.get("ODRADEK_WHEEL_PROGRAM") or build_program()
            if status := subprocess.call([sys.executable, "-B", "-m", "tools.packaging.stage",
                                          os.path.abspath(program), tree], cwd=ROOT):
                sys.exit(status)

        licences = f"odradek-{self.metadata.version}.dist-info/licenses"
        files = build_data["force_include"]
        files[str(ROOT / "LICENSE")] = f"{licences}/LICENSE"
        for source, target in {"bin": "odradek/bin", "lib": "odradek/lib",
                               "share/doc/odradek/third-party": f"{licences}/third-party"}.items():
            if (tree / source).exists():
                files[str(tree / source)] = target
        for folder in tree.glob("share/*"):
            if folder.name != "doc":
                build_data["shared_data"][str(folder)] = f"share/{folder.name}"
        build_data["pure_python"] = False
        platform = os.environ.get("ODRADEK_WHEEL_PLATFORM") or sysconfig.get_platform()
        build_data["tag"] = "py3-none-" + re.sub(r"\W", "_", platform)

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        self.staging.cleanup()
