"""tools/odradek starts the fastest program that is up to date."""

import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent


class Launcher(unittest.TestCase):
    """Uses a checkout with stub programs that print their own names."""

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = pathlib.Path(folder.name).resolve()
        for name in ("sim", "model", "tools"):
            (self.root / name).mkdir()
        for name in ("meson.build", "meson_options.txt", "model/broker.cpp"):
            (self.root / name).touch()
        shutil.copy(ROOT / "tools" / "odradek", self.root / "tools")
        for path in self.root.rglob("*"):
            os.utime(path, (1000, 1000))

    def built(self, name: str, at: int, where: pathlib.Path | None = None,
              target: str = "odradek") -> pathlib.Path:
        program = self.root / "build" / name / "tools" / target
        program.parent.mkdir(parents=True, exist_ok=True)
        program.write_text(f'#!/bin/sh\necho {name}{target.removeprefix("odradek")} "$@"\n',
                           encoding="utf-8")
        program.chmod(0o755)
        stamp = self.root / "build" / name / f"{target}.stamp"
        stamp.write_text(f"{where or self.root}\n", encoding="utf-8")
        os.utime(stamp, (at, at))
        return program

    def launch(self, *arguments: str) -> str:
        return subprocess.run([self.root / "tools" / "odradek", *arguments], check=True,
                              capture_output=True, text=True).stdout.strip()

    def test_the_optimized_build_is_preferred_to_the_release_build(self) -> None:
        release = self.built("release", at=3000)
        self.assertEqual(self.launch("run", "x"), "release run x")
        self.assertEqual(self.launch("--which"), str(release))
        optimized = self.built("optimized", at=2000)
        self.assertEqual(self.launch("run", "x"), "optimized run x")
        self.assertEqual(self.launch("--which"), str(optimized))

    def test_an_optimized_build_older_than_a_source_is_ignored(self) -> None:
        self.built("optimized", at=2000)
        os.utime(self.root / "model" / "broker.cpp", (2500, 2500))
        self.built("release", at=3000)
        self.assertEqual(self.launch("run"), "release run")

    def test_the_base_program_is_used_until_the_complete_one_is_built(self) -> None:
        self.built("release", at=3000, target="odradek-base")
        self.assertEqual(self.launch("run"), "release-base run")
        # A build is requested, and fails here.
        self.assertRaises(subprocess.CalledProcessError, self.launch, "--complete", "x")
        self.built("release", at=3000)
        self.assertEqual(self.launch("--complete", "x"), "release x")
        self.assertEqual(self.launch("run"), "release run")

    def test_an_optimized_build_from_another_checkout_is_ignored(self) -> None:
        self.built("optimized", at=2000, where=pathlib.Path("/elsewhere"))
        self.built("release", at=3000)
        self.assertEqual(self.launch("run"), "release run")


if __name__ == "__main__":
    unittest.main()
