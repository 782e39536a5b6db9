"""Build the packages from build/release, and test each in a minimal Debian 12 root."""
import argparse
import sys
import unittest
from pathlib import Path

from from_source import Source
from github import Action, Workflows
from image import Container, Image
from installed import Archive, Deb, Glibc, Wheel
from machines import ROOT, WORK
from subject import OPTIONS

PARTS = {part.__name__.lower(): part
         for part in (Archive, Glibc, Deb, Wheel, Image, Source, Action, Workflows)}


def folder(text):
    if not Path(text).is_dir():
        raise argparse.ArgumentTypeError(f"{text} is not a folder")
    return Path(text).resolve()


def parse_arguments():
    parser = argparse.ArgumentParser(prog="tools/test packages", description=__doc__,
                                     allow_abbrev=False)
    parser.add_argument("names", nargs="*", metavar="NAME", help=", ".join(PARTS))
    parser.add_argument("--short", action="store_true",
                        help="install into temporary folders, which needs no root privileges")
    parser.add_argument("--build", type=folder, help="use this Meson build directory as it is")
    parser.add_argument("--packages", type=folder, help="test the packages in this folder")
    parser.add_argument("--toolchains", action="store_true", help=argparse.SUPPRESS)
    parser.add_argument("--without", action="append", default=[], help=argparse.SUPPRESS)
    parser.parse_intermixed_args(namespace=OPTIONS)
    OPTIONS.names = OPTIONS.names or [name for name in PARTS if name != "glibc" or OPTIONS.packages]
    if unknown := set(OPTIONS.names) - set(PARTS):
        parser.error(f"unknown test {min(unknown)}; choose from {', '.join(PARTS)}")
    if not OPTIONS.build and not OPTIONS.packages:
        OPTIONS.build = ROOT / "build/release"


def main():
    parse_arguments()
    if OPTIONS.toolchains:
        print("go" if "workflows" in OPTIONS.names else "", "" if OPTIONS.short else "chroot")
        return 0
    WORK.mkdir(parents=True, exist_ok=True)
    if not OPTIONS.short and "chroot" not in OPTIONS.without:
        PARTS["image"] = Container
    suite = unittest.TestSuite(
        unittest.defaultTestLoader.loadTestsFromTestCase(PARTS[name]) for name in OPTIONS.names
        if name != "workflows" or "go" not in OPTIONS.without)
    result = unittest.TextTestRunner(sys.stdout, verbosity=2).run(suite)
    failed = [test for test, _ in result.failures + result.errors]
    # A failed installation is an error outside of any test.
    passed = result.testsRun - sum(isinstance(test, unittest.TestCase) for test in failed)
    print(f"{passed} passed, {len(failed)} failed")
    return int(bool(failed))


if __name__ == "__main__":
    sys.exit(main())
