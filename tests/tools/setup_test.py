"""tools/setup.sh respects a container's limits, and works without optional libraries."""

import pathlib
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
WITHOUT_ROOT = """
id() { echo 1000; }
package_manager() { echo apt-get; }
is_there() { case $1 in cmd:sudo | $missing) false ;; esac; }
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


if __name__ == "__main__":
    unittest.main()
