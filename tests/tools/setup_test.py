"""tools/setup.sh checks versions, respects a container's limits, and needs no optional library."""

import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
WITHOUT_ROOT = """
id() { echo 1000; }
require() { :; }
package_manager() { echo apt-get; }
is_there() { case $1 in cmd:sudo | $missing) false ;; esac; }
"""
# Its environment has programs that print the requested package, and their arguments.
MICROMAMBA = r"""#!/bin/sh
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin"
for name in python3 "$(uname -m)-conda-linux-gnu-g++"; do
  printf '#!/bin/sh\necho %s "$@"\n' "$3" >"$2/bin/$name"
  chmod +x "$2/bin/$name"
done
"""


def run(commands):
    script = f'set -eu; root=$1; . "$root/tools/setup.sh"; unset ODRADEK_INSTALL\n{commands}'
    return subprocess.run(
        ["sh", "-c", script, "sh", ROOT], capture_output=True, text=True, check=False
    )


class Setup(unittest.TestCase):
    def compilers(self, files):
        return int(self.within_limits(files, "compilers /none"))

    def within_limits(self, files, command):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in files.items():
            (folder / name).parent.mkdir(exist_ok=True)
            (folder / name).write_text(text + "\n")
        return run(f"cgroup={folder}; nproc() {{ echo 2; }}; {command}").stdout.strip()

    def test_the_large_heap_needs_enough_memory_for_each_core(self):
        for gigabytes, expected in (11, "false"), (12, "true"):
            command = f"memory() {{ echo {gigabytes}; }}; large_heap"
            self.assertEqual(self.within_limits({}, command), expected)

    def test_a_containers_limits_reduce_the_number_of_compilers(self):
        self.assertEqual(self.compilers({"cpu.max": "max 100000", "memory.max": "max"}), 2)
        self.assertEqual(self.compilers({"cpu.max": "50000 100000"}), 1)
        self.assertEqual(self.compilers({"memory.max": "1500000000"}), 1)
        for quota, count in (("100000", 1), ("-1", 2)):
            files = {"cpu/cpu.cfs_quota_us": quota, "cpu/cpu.cfs_period_us": "100000"}
            self.assertEqual(self.compilers(files), count)

    def test_large_jobs_run_in_parallel_only_if_all_fit_into_memory(self):
        for gigabytes, expected in (2, "1"), (5, "1"), (6, "2"), (64, "2"):
            command = f"memory() {{ echo {gigabytes}; }}; job_count 3"
            self.assertEqual(self.within_limits({}, command), expected)

    def test_a_user_without_root_is_stopped_only_by_a_library_that_the_program_needs(self):
        for program, missing, code, named in (
            ("base", "hdr:mimalloc.h", 0, "libmimalloc-dev"),
            ("base", "hdr:openssl/ssl.h", 0, ""),
            ("base", "hdr:zlib.h", 1, "zlib1g-dev"),
            ("run", "hdr:avro.h", 0, "libavro-dev"),
            ("run", "hdr:openssl/ssl.h", 1, "libssl-dev"),
            ("run", "hdr:zlib.h", 1, "zlib1g-dev"),
        ):
            done = run(f"missing={missing}{WITHOUT_ROOT}need {program}")
            self.assertEqual((done.returncode, done.stderr.split()[-1:]), (code, named.split()))


class Requirements(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def stub(self, name, output):
        (self.folder / name).write_text(f"#!/bin/sh\necho '{output}'\n")
        (self.folder / name).chmod(0o755)

    def test_versions_are_compared_by_their_numbers(self):
        for command, output, is_accepted in (
            ("python3", "Python 3.9.18", False),
            ("python3", "Python 3.15.0rc1", True),
            ("python3", "Python 4.0.0", True),
            ("mvn", "Apache Maven 3.9.16 (0123abc)", False),
            ("mvn", "Apache Maven 3.10.0", True),
            ("go", "go version go1.26.9 linux/amd64", False),
            ("go", "go version go1.27 linux/amd64", True),
            ("node", "v8.17.0", False),
            ("node", "v100.0.0", True),
            ("node", "", False),
            ("c++", "15.3.0", False),
            ("c++", "16", True),
            ("c++", "clang 19.1.7", False),
            ("c++", "clang 22.1.8", True),
        ):
            with self.subTest(output):
                self.stub(command, output)
                done = run(f"unset CXX; PATH={self.folder}:$PATH; require {command}")
                self.assertEqual(done.returncode == 0, is_accepted, done.stderr)

    def test_the_launcher_stops_at_an_old_compiler_before_it_installs_or_builds(self):
        (self.folder / "tools").mkdir()
        for name in "odradek", "setup.sh":
            shutil.copy(ROOT / "tools" / name, self.folder / "tools")
        self.stub("old", "12")
        done = subprocess.run(
            [self.folder / "tools/odradek", "run", "first-run"], capture_output=True, text=True,
            env={**os.environ, "CXX": str(self.folder / "old")}, check=False)
        self.assertEqual(done.returncode, 70)
        self.assertRegex(done.stderr, r"\Aodradek: GCC 16 or newer is needed.* 12; install .*\n\Z")

    def test_the_installed_toolchain_meets_the_requirements_and_uses_the_system_headers(self):
        (self.folder / "micromamba").write_text(MICROMAMBA)
        (self.folder / "micromamba").chmod(0o755)
        target = self.folder / "my tools"
        done = run(f"""unset CXX; PATH={self.folder}:$PATH
            "$root/tools/toolchain/install" '{target}'
            PATH='{target}/bin'; c++ -c; python3""")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertRegex(done.stdout, r"\Agxx_impl_linux-\w+=16 --sysroot=/ -c\npython=3.15\n\Z")

    def test_every_file_requires_the_versions_of_the_install_page(self):
        page = (ROOT / "tools/manual/install.md").read_text()
        stated = dict(re.findall(r"(?m)^\| ([\w.]+)(?: \(.*\))? \| ([\d.]+) \|", page))
        rows = map(str.split, run('echo "$requirements"').stdout.split("\n"))
        checked = {row[2]: row[1] for row in rows if row and row[2] in stated}
        self.assertEqual(checked, stated)
        for name, files, pattern in (
            ("GCC", "meson.build", r"'gcc': '(\d+)'"),
            ("Python", "meson.build", r"'python3', version: '>=(.*?)'"),
            ("Python", "tools/integrations/python/pyproject.toml", r'requires-python = ">=(.*)"'),
            ("Java", "[st]*/**/pom.xml", r"<maven.compiler.release>(\d+)"),
            ("Java", ".github/**/*.yml", r"java-version: (\d+)"),
            ("Maven", ".github/**/*.yml", r"maven-version: (\d+\.\d+)"),
            ("Go", "[st]*/**/go.mod", r"(?m)^go (\d+\.\d+)"),
            ("Node.js", ".github/**/*.yml", r"node-version: (\d+)"),
            ("Node.js", "tools/cli/report/page/package.json", r'"node": ">=(\d+)'),
        ):
            found = {version for file in ROOT.glob(files)
                     for version in re.findall(pattern, file.read_text())}
            self.assertEqual(found, {stated[name]}, files)


if __name__ == "__main__":
    unittest.main()
