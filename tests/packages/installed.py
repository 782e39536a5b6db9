"""Installs each package and uses it without a checkout."""
import gzip
import json
import os
import re
import shlex
import shutil
import subprocess
import time
import unittest
from pathlib import Path

from machines import ROOT, Host, MinimalDebian, call, temporary_folder
from subject import FIRST_FAILURE, OPTIONS, checkout_digest, digest, package


class Installed(unittest.TestCase):
    """The tests that every package must pass."""
    pattern: str
    bundled_libraries = "lib"
    # The libraries that may come from the system.
    system_libraries = r"lib(c|m|dl|rt|pthread)\.so"
    machine: Host
    prefix: Path
    first_run: subprocess.CompletedProcess

    @classmethod
    def prepare(cls):
        """Install what the package needs, outside of the measured time."""

    @classmethod
    def install(cls, name):
        """Install the package file, and return the folder that has bin/ and share/."""
        raise NotImplementedError

    @classmethod
    def setUpClass(cls):
        minimal = not OPTIONS.short and "chroot" not in OPTIONS.without
        cls.machine = (MinimalDebian if minimal else Host)(temporary_folder(cls.addClassCleanup))
        cls.prepare()
        file = package(cls.pattern)
        shutil.copy(file, cls.machine.path("."))
        start = time.monotonic()
        cls.prefix = cls.install(file.name)
        cls.first_run = cls.odradek(*FIRST_FAILURE, status=1)
        print(f"{file.name}: first verdict after {time.monotonic() - start:.1f} s", flush=True)

    @classmethod
    def odradek(cls, *arguments, variables=(), **options):
        return cls.machine.run(*variables, cls.prefix / "bin/odradek", *arguments, **options)

    def file(self, pattern):
        paths = list(self.machine.path(self.prefix).glob(pattern))
        self.assertEqual(len(paths), 1, f"the package must contain {pattern}")
        return paths[0]

    def executable(self):
        return self.file("bin/odradek")

    def licences(self):
        return self.file("share/doc/odradek/third-party")

    def test_first_failure_has_the_digest_of_the_checkout(self):
        self.assertEqual(digest(self.first_run), checkout_digest())

    def test_checksum_matches(self):
        file = package(self.pattern)
        self.assertIn(f"{file.name}: OK", call("sha256sum", "--check", "SHA256SUMS",
                                               cwd=file.parent, env={"LC_ALL": "C"}).stdout)

    def test_copied_example_runs_and_writes_a_report(self):
        self.odradek("examples", "copy", "leader-crash")
        self.odradek("run", "leader-crash.json", "--report", "html=report.html")
        self.assertIn("leader-crash", self.machine.path("report.html").read_text())

    def test_printed_commands_need_no_checkout(self):
        hint = re.search(r"next: odradek (.*)", self.odradek("run", "first-failure",
                                                             status=1).stdout)[1]
        self.assertIn("lost-write", self.odradek(*shlex.split(hint), status=None).stdout)
        lesson = re.search(r"\$ odradek (.*)", self.odradek("course", "1", "--terminal").stdout)[1]
        self.assertIn("PASS", self.odradek(*shlex.split(lesson)).stdout)

    def test_real_kafka_without_java_names_the_package(self):
        done = self.odradek("run", "first-failure", "--real", "4.4.0", variables=["PATH=/none"],
                            status=74)
        self.assertIn("openjdk-25-jdk-headless", done.stderr)

    def test_serves_a_real_client(self):
        command = self.machine.as_user(self.prefix / "bin/odradek", "serve", "--port", "0", "-q",
                                       "--format", "json", "--stop-on-stdin-close")
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
            address = json.loads(server.stdout.readline())["bootstrapServers"]
            kcat = ["kcat", "-b", address, "-t", "orders"]
            call(*kcat, "-P", input="first order\n")
            self.assertEqual(call(*kcat, "-C", "-e").stdout, "first order\n")
            self.assertEqual(json.loads(server.communicate()[0])["verdict"], "PASS")

    def test_mimalloc_replaces_malloc(self):
        log = self.odradek("--version", variables=["LD_DEBUG=bindings", "LD_BIND_NOW=1"]).stderr
        providers = re.findall(r"file .*/libstdc\+\+.* to .*/(lib[a-z]+).*symbol `malloc'", log)
        self.assertEqual(set(providers), {"libmimalloc"})

    def test_only_the_c_library_comes_from_the_system(self):
        inner = "/" / self.executable().relative_to(self.machine.root)
        for path in re.findall(r"=> (.*) \(0x", self.machine.run("ldd", inner).stdout):
            if not path.startswith(str(self.machine.home)):
                self.assertRegex(path, self.system_libraries)

    def test_the_cpp_runtime_and_its_licence_come_from_the_package(self):
        inner = "/" / self.executable().relative_to(self.machine.root)
        linked = dict(re.findall(r"(\S+) => (.*) \(0x", self.machine.run("ldd", inner).stdout))
        folder = self.executable().parent.parent / self.bundled_libraries
        for name in "libstdc++.so.6", "libgcc_s.so.1":
            self.assertTrue(self.machine.path(linked[name]).samefile(folder / name), linked[name])
        self.assertIn("GCC RUNTIME LIBRARY EXCEPTION",
                      (self.licences() / "gcc-runtime.txt").read_text())
        self.assertTrue((self.licences() / "licenses/GPL-3").is_file())

    def test_man_page_covers_every_command(self):
        page = self.file("share/man/man1/odradek.1*")
        source = gzip.decompress(page.read_bytes()) if page.suffix == ".gz" else page.read_bytes()
        done = call("groff", "-man", "-ww", "-Tascii", "-P-cbou", input=source.decode())
        self.assertEqual(done.stderr, "")
        listed = self.odradek("--help").stdout.replace(
            "  kafka-*", self.odradek("help", "kafka").stdout)
        self.assertEqual(re.findall(r"(?m)^   odradek (\S+)$", done.stdout),
                         re.findall(r"(?m)^  (?!odradek )(\w\S*)", listed))
        self.assertIn("--stop-on-stdin-close", done.stdout)
        self.assertNotIn("tools/odradek", done.stdout)

    def test_completions_and_sources_are_included(self):
        for shell in "bash", "fish", "zsh":
            self.assertEqual(self.file(f"share/{shell}*/*/*odradek*").read_text(),
                             self.odradek("completions", shell).stdout)
        for name in ("scenarios/applications/billing.py", "scenarios/course/your-own.md",
                     "tools/integrations/go/go.mod", "tools/integrations/junit/pom.xml",
                     "tools/integrations/examples/junit/pom.xml"):
            self.assertEqual(self.file("share/odradek/" + name.partition("/")[2]).read_bytes(),
                             (ROOT / name).read_bytes())

    def test_storage_plugin_example_runs_with_the_command_of_the_guide(self):
        """The host's compiler builds the plugin, and the machine verifies it."""
        guide = (ROOT / "tools/manual/guides/storage-backends.md").read_text()
        build, verify = re.search(r"(?m)^(c\+\+ .*) &&\n +odradek (.*)$", guide).groups()
        call("sh", "-c", build, cwd=self.machine.path("."),
             env={"PATH": os.environ["PATH"], "SRC": str(self.file("share/odradek"))})
        self.machine.require("liblmdb0")
        # CI has no time for all the seeds with each package.
        self.assertIn("PASS", self.odradek(*verify.replace("1000", "5").split()).stdout)

    def test_licences_cover_libraries_headers_and_scripts(self):
        notices = {path.stem: path.read_text(errors="replace")
                   for path in self.licences().glob("*.txt")}
        for name in "libseccomp", "ncurses", "cli11", "nlohmann", "librdkafka", "mongo-c-driver":
            self.assertIn(name, " ".join(notices))
        self.assertIn("preact", notices["report-page"])
        cited = set(re.findall(r"common-licenses/([\w.-]*\w)", "".join(notices.values())))
        self.assertIn("LGPL-2.1", cited)
        self.assertLessEqual(cited, set(os.listdir(self.licences() / "licenses")))

    # This name sorts last, so that kcat's libraries cannot hide a missing one from other tests.
    def test_virtual_time_runs_a_client_under_faults(self):
        self.machine.require("kcat")
        billing = (r"kcat -C -u -t orders -b $KAFKA_BOOTSTRAP_SERVERS | "
                   r"sed -uE 's/.*order[^0-9]*([0-9]+).*/billed \1/'")
        done = self.odradek("test", self.prefix / "share/odradek/applications/chaos.json",
                            "--seed", "1", "--format", "json", "--", "sh", "-c", billing)
        self.assertEqual(json.loads(done.stdout)["verdict"], "PASS")


class Archive(Installed):
    pattern = "odradek-*.tar.gz"

    @classmethod
    def install(cls, name):
        cls.machine.run("tar", "-xzf", name, "--one-top-level=my tools", "--strip-components=1")
        return cls.machine.home / "my tools"

    def test_junit_extension_has_the_version_of_the_program(self):
        pom = self.file("share/odradek/integrations/junit/pom.xml").read_text()
        self.assertEqual(re.search("<version>(.*?)<", pom)[1],
                         json.loads(self.first_run.stdout)["version"])

    def test_link_to_the_program_ignores_other_libraries(self):
        self.machine.run("ln", "-s", self.prefix / "bin/odradek", "link")
        for library in self.file("lib").iterdir():
            self.machine.path(library.name).touch()
        done = self.machine.run("LD_LIBRARY_PATH=.", "./link", *FIRST_FAILURE, status=1)
        self.assertEqual(digest(done), checkout_digest())


class Glibc(unittest.TestCase):
    """For an archive that a toolchain has built. Its sysroot has the oldest supported glibc."""

    def test_archive_runs_on_the_documented_glibc(self):
        folder = temporary_folder(self.addCleanup)
        call("tar", "-xzf", package(Archive.pattern), "-C", folder, "--strip-components=1")
        version = re.search(r"glibc (2\.\d+)", (ROOT / "tools/manual/install.md").read_text())[1]
        [loader] = ROOT.glob(f"build/toolchains/x86_64/compiler/*/sysroot/lib64/ld-{version}.so")
        done = call(loader, "--inhibit-cache", "--library-path", loader.parent,
                    folder / "bin/odradek", *FIRST_FAILURE, status=1, cwd=folder,
                    env={"LD_BIND_NOW": "1"})
        self.assertEqual(digest(done), checkout_digest())


class Deb(Installed):
    pattern = "odradek_*.deb"
    bundled_libraries = "lib/odradek"
    system_libraries = "lib"

    @classmethod
    def install(cls, name):
        return cls.machine.install_deb(name)

    def test_manual_example_links_against_the_library(self):
        """The host's compiler links it, and it runs on the machine."""
        guide = (ROOT / "tools/manual/guides/cpp-library.md").read_text()
        pc = self.file("lib/**/odradek.pc")
        self.assertIn("prefix=/usr\n", pc.read_text())
        self.assertTrue(self.file("lib/**/odradekConfig.cmake").is_file())
        self.assertTrue(self.file("include/odradek/backend_plugin.h").is_file())
        flags = call("pkg-config", f"--define-variable=prefix={self.machine.path(self.prefix)}",
                     "--cflags", "--libs", pc).stdout.split()
        call("c++", "-std=c++23", "-x", "c++", "-", "-o", self.machine.path("example"), *flags,
             input=re.search(r"(?s)```cpp\n(.*?)```", guide)[1])
        # The machine has no compiler, so the package's runtime stands in for that of the host's.
        self.machine.run(f"LD_LIBRARY_PATH={self.prefix}/lib/odradek", "./example")


class Wheel(Installed):
    pattern = "odradek-*-py3-none-manylinux*.whl"
    python: Path

    @classmethod
    def prepare(cls):
        cls.python = cls.machine.add_python()

    @classmethod
    def install(cls, name):
        cls.machine.run(cls.python, "-m", "venv", "venv")
        cls.machine.run("venv/bin/pip", "install", "--no-index", name)
        return cls.machine.home / "venv"

    def executable(self):
        return self.file("lib/*/site-packages/odradek/bin/odradek")

    def licences(self):
        return self.file("lib/*/site-packages/odradek-*.dist-info/licenses/third-party")

    def test_tag_covers_every_glibc_symbol(self):
        files = [self.executable(), *self.executable().parent.parent.glob("lib/*")]
        needed = re.findall(r"GLIBC_2\.(\d+)", call("objdump", "--private-headers", *files).stdout)
        tag = re.search(r"manylinux_2_(\d+)", package(self.pattern).name)[1]
        self.assertLessEqual(max(map(int, needed)), int(tag))

    def test_python_uses_the_bundled_program_and_has_its_version(self):
        done = self.machine.run("venv/bin/python", input=(
            "import odradek, importlib.metadata as metadata\n"
            "print(metadata.version('odradek'), odradek.run('first-failure').runs[0].digest)"))
        self.assertEqual(done.stdout.split(),
                         [json.loads(self.first_run.stdout)["version"], checkout_digest()])
