"""Tests shell completions by invoking them as an interactive shell does."""

import os
import shutil
import subprocess
import tempfile
import unittest

from harness import Case, main

TAKE_PATHS = ("run", "sweep", "explain", "shrink", "replay", "diff", "debug", "check", "merge",
              "storage verify", "test", "test x.json -- python3")


class Completions(Case):
    @classmethod
    def setUpClass(cls):
        cls.temporary = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.temporary.cleanup)
        os.mkdir(os.path.join(cls.temporary.name, "folder-of-a-run"))

    def script(self, shell):
        return self.exits(0, "completions", shell).stdout

    def ask(self, shell, text):
        done = subprocess.run(
            [shell, "-c", text],
            cwd=self.temporary.name,
            env={**os.environ, "HOME": self.temporary.name},
            text=True,
            capture_output=True,
            check=False,
        )
        self.assertEqual(done.stderr, "", shell)
        return done.stdout.replace("/", "").split()

    def test_bash_completes_paths_of_every_verb_that_takes_one(self):
        script = self.script("bash")
        for verb in TAKE_PATHS:
            words = ["odradek", *verb.split(), "fold"]
            asked = (
                f"{script}\nCOMP_WORDS=({' '.join(words)}); COMP_CWORD={len(words) - 1}; _odradek; "
                'echo "${COMPREPLY[@]}"'
            )
            self.assertEqual(self.ask("bash", asked), ["folder-of-a-run"], verb)

    @unittest.skipUnless(shutil.which("fish"), "fish is not installed")
    def test_fish_completes_paths_and_options_without_errors(self):
        path = os.path.join(self.temporary.name, "odradek.fish")
        with open(path, "w", encoding="utf-8") as file:
            file.write(self.script("fish"))
        for verb in TAKE_PATHS:
            found = self.ask("fish", f'source {path}; complete -C "odradek {verb} fold"')
            self.assertEqual(found[:1], ["folder-of-a-run"], verb)
        found = self.ask("fish", f'source {path}; complete -C "odradek run --see"')
        self.assertEqual([word for word in found if word.startswith("--")], ["--seed", "--seeds"])

    def test_zsh_completes_files_for_commands_that_take_a_run(self):
        script = self.script("zsh")
        for verb in ("replay", "diff", "debug", "merge"):
            part = script[script.index(f"\n        {verb})\n") :]
            self.assertRegex(part[: part.index(";;")], r"'[1*]:[^:]*:_files", verb)


if __name__ == "__main__":
    main()
