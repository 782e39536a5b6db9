"""tools/lint reports errors in each language that it supports.

A case is skipped if its linter is missing; `tools/lint` itself installs them.
"""

import os
import shutil
import subprocess
import tempfile
import unittest

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
LINT = os.path.join(ROOT, "tools", "lint")

MOVED = """#include <string>
#include <utility>
std::size_t f(std::string a)
{
    std::string const b = std::move(a);
    return a.size() + b.size();
}
"""


class Lint(unittest.TestCase):
    def setUp(self):
        os.makedirs(os.path.join(ROOT, "build"), exist_ok=True)
        folder = tempfile.TemporaryDirectory(dir=os.path.join(ROOT, "build"), prefix="lint-test-")
        self.addCleanup(folder.cleanup)
        self.folder = folder.name

    def write(self, name, text):
        path = os.path.join(self.folder, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def lint(self, name, text, *others, **env):
        return subprocess.run([LINT, self.write(name, text), *others], text=True,
                              capture_output=True, check=False, timeout=300,
                              env={**os.environ, "ODRADEK_INSTALL": "no", **env})

    def finds(self, what, name, text):
        done = self.lint(name, text)
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        self.assertIn(what, done.stdout)

    @unittest.skipUnless(shutil.which("shellcheck"), "shellcheck is not installed")
    def test_shell_scripts_are_recognized_by_extension_or_shebang(self):
        self.finds("SC2086", "script.sh", "#!/bin/sh\nfile=$1\nrm $file\n")
        self.finds("SC2086", "script", "#!/bin/sh\nfile=$1\nrm $file\n")
        done = self.lint("script", '#!/bin/sh\nfile=$1\nrm "$file"\n')
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_types_of_python_are_checked_in_every_function(self):
        self.finds("incompatible type", "script.py",
                   'def half(number: int):\n    return number / 2\n\n\n'
                   'def test():\n    return half("4")\n')

    @unittest.skipUnless(shutil.which("clang-tidy"), "clang-tidy is not installed")
    def test_a_use_after_move_is_found(self):
        self.finds("bugprone-use-after-move", "moved.cpp", MOVED)

    @unittest.skipUnless(shutil.which("clang-tidy"), "clang-tidy is not installed")
    def test_files_that_do_not_compile_together_are_linted_separately(self):
        done = self.lint("moved.cpp", MOVED, self.write("same_name.cpp", MOVED))
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        self.assertIn("/moved.cpp:6:12: error: 'a' used after it was moved", done.stdout)
        self.assertIn("/same_name.cpp:6:12: error: 'a' used after it was moved", done.stdout)
        self.assertNotIn("redefinition", done.stdout)

    @unittest.skipUnless(shutil.which("clang-tidy"), "clang-tidy is not installed")
    def test_compiler_warnings_and_layout_are_enforced(self):
        done = self.lint("cast.cpp", "int  f(long a) { return (int)a; }\n")
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        self.assertIn("clang-diagnostic-old-style-cast", done.stdout)
        self.assertIn("clang-format-violations", done.stdout)

    @unittest.skipUnless(shutil.which("clang-tidy"), "clang-tidy is not installed")
    def test_a_name_is_shadowed_only_within_its_own_file(self):
        outer, inner = "int size = 0;\n", "int f(int size) { return size; }\n"
        done = self.lint("a.cpp", outer, self.write("b.cpp", inner),
                         self.write("c.cpp", (outer + inner).replace("f(", "g(").replace("si", "")))
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        self.assertIn("/c.cpp:2:11: error: declaration shadows", done.stdout)
        self.assertNotIn("/b.cpp", done.stdout)

    @unittest.skipUnless(shutil.which("javac"), "javac is not installed")
    def test_java_is_linted_without_downloaded_kafka_jars(self) -> None:
        done = self.lint("Clean.java", "class Clean {}\n", XDG_CACHE_HOME=self.folder)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        done = self.lint("Raw.java", "class Raw { java.util.List all; }\n",
                         XDG_CACHE_HOME=self.folder)
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        self.assertIn("rawtypes", done.stdout + done.stderr)

    def test_a_linter_that_cannot_run_is_a_failure(self):
        os.chmod(self.write("shellcheck", "#!/bin/sh\nexit 127\n"), 0o755)
        done = self.lint("script.sh", "#!/bin/sh\n",
                         PATH=self.folder + os.pathsep + os.environ["PATH"])
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        self.assertIn("shellcheck found something, or could not look", done.stderr)


if __name__ == "__main__":
    unittest.main(verbosity=2)
