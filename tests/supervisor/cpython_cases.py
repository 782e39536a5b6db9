"""Runs the cases of one module of CPython's test suite, and prints the result of each.

    cpython_cases.py MODULE [LAST_CASE]

It continues after LAST_CASE. A case is skipped as soon as it names a host other than this one.
"""

import faulthandler
import importlib
import ipaddress
import os
import socket
import sys
import unittest

from test import support
from test.support import strace_helper

# These classes need other protocols than TCP over IPv4 and Unix sockets.
OTHER_PROTOCOLS = ("CAN", "ISOTP", "J1939", "RDS", "VSOCK", "Bluetooth", "TIPC", "SCTP", "UDP",
                   "QIPCRTR", "CryptoAPI", "HyperV")


def is_local(host):
    try:
        return host in (None, "", "localhost") or ipaddress.ip_address(host).is_loopback
    except ValueError:
        return False


def refuse_other_hosts(event, arguments):
    if event in ("socket.getaddrinfo", "socket.gethostbyname", "socket.gethostbyaddr"):
        host = arguments[0]
    elif event == "socket.getnameinfo":
        host = arguments[0][0]
    elif event in ("socket.connect", "socket.sendto", "socket.sendmsg", "socket.bind"):
        is_internet = arguments[0].family in (socket.AF_INET, socket.AF_INET6)
        host = arguments[1][0] if is_internet and isinstance(arguments[1], tuple) else None
    else:
        return
    if not is_local(host):
        raise unittest.SkipTest("another host")


def cases_of(suite):
    for test in suite:
        yield from cases_of(test) if isinstance(test, unittest.TestSuite) else [test]


class Results(unittest.TestResult):
    def report(self, *words):
        os.write(self.output, f"\ncase {' '.join(words)}\n".encode())

    def __init__(self):
        super().__init__()
        self.output = os.dup(1)
        self.process = os.getpid()

    def startTest(self, test):
        self.errors, self.failures, self.skipped = [], [], []
        self.report(test.id(), "started")

    def stopTest(self, test):
        if os.getpid() != self.process:
            os._exit(1)
        problems = [text for _, text in self.errors + self.failures]
        print(*problems, file=sys.stderr, end="")
        self.report(test.id(), "failed" if problems else "skipped" if self.skipped else "passed")


def load_suite(module: str, last_case: str) -> unittest.TestSuite:
    """Returns a suite that holds the only reference to each case, and so frees it after its run.

    Some cases poll a mock, which records millions of objects in virtual time. If they stayed alive,
    later garbage collections would exceed the spin limit.
    """
    suite = unittest.defaultTestLoader.loadTestsFromModule(importlib.import_module(module))
    cases = sorted((case for case in cases_of(suite)
                    if not any(name in type(case).__name__ for name in OTHER_PROTOCOLS)),
                   key=lambda case: case.id())
    return unittest.TestSuite(case for case in cases if case.id() > last_case)


def main(module, last_case=""):
    faulthandler.enable()
    support.use_resources, support.verbose = {}, 0
    # The original tries strace during the import of a module, and the supervisor refuses ptrace.
    strace_helper.requires_strace = lambda: unittest.skip("needs ptrace")
    sys.addaudithook(refuse_other_hosts)
    results = Results()
    load_suite(module, last_case).run(results)
    results.report(module, "finished")
    os._exit(0)


if __name__ == "__main__":
    main(*sys.argv[1:])
