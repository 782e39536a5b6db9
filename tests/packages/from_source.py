"""Tests pip and tools/package in a copy of the checkout, without compiling."""
import os
import sys
import unittest

from machines import ROOT, call, temporary_folder
from subject import FIRST_FAILURE, add_build, checkout_digest, copy_checkout, digest, program

PROJECT = "tools/integrations/python"


class Source(unittest.TestCase):
    def setUp(self):
        self.folder = temporary_folder(self.addCleanup)
        self.checkout = self.folder / "my clone"
        copy_checkout(self.checkout)

    def pip_install(self, requirement, status=0, **variables):
        # CXX=false makes an unwanted build fail at once.
        environment = {name: value for name, value in os.environ.items()
                       if not name.startswith(("ODRADEK", "PYTHON"))}
        return call(sys.executable, "-m", "pip", "install", "--target", self.folder / "site",
                    requirement, status=status, env={**environment, "CXX": "false", **variables})

    def assert_installed(self):
        done = call(sys.executable, "-m", "odradek", *FIRST_FAILURE, cwd=self.folder / "site",
                    status=1)
        self.assertEqual(digest(done), checkout_digest())

    def test_pip_reuses_the_optimized_build_and_leaves_the_sources_alone(self):
        add_build(self.checkout, "optimized")
        before = set(self.checkout.glob("tools/**/*"))
        self.pip_install(self.checkout / PROJECT, ODRADEK_INSTALL="no")
        self.assert_installed()
        self.assertEqual(set(self.checkout.glob("tools/**/*")), before)
        call(self.checkout / "tools/odradek", "--is-optimized")
        (self.checkout / "tools/cli/app/main.cpp").touch()
        call(self.checkout / "tools/odradek", "--is-optimized", status=1)

    def test_pip_installs_from_a_git_url(self):
        git = ["git", "-C", self.checkout, "-c", "user.name=test", "-c", "user.email=",
               "-c", "commit.gpgSign=false"]
        for command in ["init"], ["add", "."], ["commit", "-m", "test"]:
            call(*git, *command)
        self.pip_install(f"git+{self.checkout.as_uri()}#subdirectory={PROJECT}",
                         ODRADEK_WHEEL_PROGRAM=str(program()), ODRADEK_INSTALL="no")
        self.assert_installed()

    def test_pip_names_the_system_packages_that_it_cannot_install(self):
        # The compiler has the right version, but finds no header.
        for name, script in [("id", "echo 1000"), ("sudo", "exit 1"),
                             ("compiler", '[ "$1" = -dumpversion ] && echo 16')]:
            (self.folder / name).write_text(f"#!/bin/sh\n{script}\n")
            (self.folder / name).chmod(0o755)
        done = self.pip_install(self.checkout / PROJECT, status=1, CXX="compiler",
                                PATH=f"{self.folder}:{os.environ['PATH']}")
        self.assertRegex(done.stderr, "sudo needs a password; please install .*libfmt-dev")
        self.assertNotIn("Traceback", done.stderr)

    def test_package_rejects_bad_arguments_and_a_build_of_another_version(self):
        add_build(self.checkout, "release")
        (self.checkout / "meson.build").write_text("project('odradek', version: '99.0')")
        for arguments, status, message in [
                ("", 64, "output folder is missing"),
                ("--only rpm out", 64, "archive, deb, wheel or image"),
                ("--arch sparc out", 64, "x86_64 or aarch64"),
                ("--arch aarch64 --only deb out", 64, "needs this machine's compiler"),
                ("--build sim out", 64, "not a Meson build directory"),
                ("LICENSE", 1, "cannot write to the folder"),
                ("--only archive --build build/release out", 1, "is not odradek 99.0")]:
            done = call("tools/package", *arguments.split(), cwd=self.checkout, status=status)
            self.assertIn(message, done.stderr)
        self.assertEqual(os.listdir(self.checkout / "out"), [])

    def test_library_with_an_unknown_licence_is_an_error(self):
        done = call(sys.executable, ROOT / "tools/packaging/licences.py", program().parents[1],
                    self.folder / "licences", input="/opt/libown.so\n", status=1)
        self.assertIn("the licence of /opt/libown.so is unknown", done.stderr)
