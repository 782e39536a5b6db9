"""Copies of a simulation must give each property the verdict of a simulation without copies."""

import collections
import contextlib
import dataclasses
import functools
import itertools
import json
import os
import re
import sys
import types
import unittest
import unittest.mock
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import launcher

sys.path.insert(0, str(launcher.ROOT / "tools/integrations/python/src"))
import odradek
from odradek import Simulation

os.environ["ODRADEK_PROGRAM"] = launcher.PROGRAM
PAGE = (launcher.ROOT / "tools/manual/guides/properties.md").read_text()
SHOP = json.loads(re.findall(r"```json\n(.*?)```", PAGE[PAGE.index("## A first test"):], re.S)[0])
CODE = "\n".join(re.findall(r"```python\n(.*?)```", PAGE, re.S))
SHOP["run"] |= {"duration": "25s", "settle": "20s"}
SMALL = {"version": 1, "name": "small", "run": {"kafka": "4.4", "duration": "20s", "settle": "5s"},
         "cluster": {"controllers": {"count": 1}, "brokers": {"count": 2}},
         "topics": {"t": {"partitions": 1, "replicationFactor": 2}}}
CRASH = {"do": "crash", "target": "broker:2", "for": "1s"}

# The templates define `prop`, which is false once `seen(view)` has had three values. In them, STATE
# creates the state, and UPDATE changes it and sets `count`.
STATES = {
    "dict": ("state = {}", "state[seen(view)] = 1; count = len(state)"),
    "set": ("state = set()", "state.add(seen(view)); count = len(state)"),
    "nested": ("state = collections.defaultdict(lambda: collections.deque())",
               "state[0].append(seen(view)); count = len(set(state[0]))"),
    "namespace": ("state = types.SimpleNamespace(all=())",
                  "state.all += (seen(view),); count = len(set(state.all))"),
    "closures": ("state = [recorder()]", "count = state[0](seen(view))"),
    "method": ("known = set(); state = (known.add, known.__len__)",
               "state[0](seen(view)); count = state[1]()"),
}
BODY = "UPDATE; return count < 3"
COPIED = {
    "global": f"STATE\ndef prop(view): {BODY}",
    "helper": f"STATE\ndef helper(view): {BODY}\n"
              "prop = lambda view: all(helper(one) for one in [view])",
    "closure": f"def make():\n STATE\n def prop(view): {BODY}\n return prop\nprop = make()",
    "recursive": "def make():\n STATE\n def prop(view, again=True):\n"
                 f"  if again: return prop(view, False)\n  {BODY}\n return prop\nprop = make()",
    "default": f"STATE\ndef prop(view, state=state): {BODY}",
    "keyword": f"STATE\ndef prop(view, *, state=state): {BODY}",
    "attribute": f"STATE\ndef prop(view): state = prop.kept; {BODY}\nprop.kept = state",
    "partial": f"STATE\ndef check(state, view): {BODY}\nprop = functools.partial(check, state)",
    "decorated": "STATE\nclass Timed(contextlib.ContextDecorator, contextlib.nullcontext): pass\n"
                 f"@Timed()\ndef prop(view): {BODY}",
    "object": f"STATE\nclass P:\n def __call__(self, view): state = self.kept; {BODY}\n"
              "prop = P(); prop.kept = state",
    "slots": "STATE\n@dataclasses.dataclass(slots=True)\nclass P:\n kept: object\n"
             f" def check(self, view): state = self.kept; {BODY}\nprop = P(state).check",
}
REBOUND = {
    "nonlocal": "def make():\n known = ()\n def prop(view):\n  nonlocal known\n"
                "  known += (seen(view),); return len(set(known)) < 3\n return prop\nprop = make()",
    "global": "known = ()\ndef prop(view):\n global known\n"
              " known += (seen(view),); return len(set(known)) < 3",
}
SHARED = {
    "class": f"STATE\nclass P:\n kept = state\n def __call__(self, view): state = self.kept; {BODY}"
             "\nprop = P()",
    "base": "STATE\nclass B: kept = state\nclass P(B): pass\n"
            f"def prop(view): state = P.kept; {BODY}",
    "global of a method": "STATE\nclass P:\n def __call__(self, view): return self.check(view)\n"
                          f" @staticmethod\n def check(view): {BODY}\nprop = P()",
    "module": "STATE\nhelpers = types.ModuleType('helpers'); helpers.kept = state\n"
              f"def prop(view): state = helpers.kept; {BODY}",
    "test case": "STATE\ncase = unittest.TestCase(); case.kept = state\n"
                 f"def prop(view): state = case.kept; {BODY}",
}


def recorder():
    known = set()

    def record(value):
        known.add(value)
        return len(known)

    return record


def down(view):
    return tuple(broker.id for broker in view.brokers() if broker.state == "down")


def define(template, state=("", "")):
    modules = (collections, contextlib, dataclasses, functools, types, unittest)
    names = {"recorder": recorder, "seen": down} | {module.__name__: module for module in modules}
    exec(template.replace("STATE", state[0]).replace("UPDATE", state[1]), names)
    return names["prop"]


def started(function):
    cluster = Simulation(SMALL)
    cluster.run_for(3)
    cluster.always("p", function)
    return cluster


def violates(cluster, *brokers):
    """Each broker is down in turn, so the property sees one more value for each new one."""
    for broker in brokers:
        cluster.apply({**CRASH, "target": f"broker:{broker}"})
        cluster.run_for(1.5)
    return bool(cluster.view.violations())


class Unfinished(unittest.TestCase):
    def setUp(self):
        self.addCleanup(odradek._unreported.take, set())  # It forgets deliberate violations.


class Forms(Unfinished):
    def test_each_copy_has_the_state_of_its_own_past(self):
        cases = [*itertools.product(COPIED.values(), STATES.values()), *zip(REBOUND.values())]
        for case in launcher.rotating_sample(cases, launcher.CASE_STRIDE):
            with self.subTest(case):
                cluster = started(define(*case))
                other = cluster.copy()
                self.assertFalse(violates(cluster, 1))
                self.assertFalse(violates(other, 2))
                self.assertTrue(violates(other.copy(), 1))
                self.assertFalse(violates(other, 2))
                self.assertTrue(violates(cluster, 2))

    def test_state_that_all_copies_share_is_an_error_in_either_order(self):
        cases = list(itertools.product(SHARED.items(), STATES.values(), (0, 1)))
        for (place, template), state, first in launcher.rotating_sample(cases,
                                                                        launcher.CASE_STRIDE):
            with self.subTest(place, state=state, first=first):
                cluster = started(define(template, state))
                both = [cluster, cluster.copy()]
                with self.assertRaisesRegex(odradek.SimulationError, "'p' shares .* since copy"):
                    violates(both[first], 1)
                    violates(both[1 - first], 2)

    def test_state_that_cannot_be_copied_is_refused_unless_it_is_declared_independent(self):
        endless = (True for _ in itertools.count())
        cluster = started(lambda view: next(endless))
        with self.assertRaisesRegex(odradek.SimulationError, "'p' .*generator.*independent"):
            cluster.copy()
        self.assertTrue(cluster.finish())
        self.assertTrue(started(odradek.independent(lambda view: next(endless))).copy().finish())

    def test_properties_that_share_a_variable_still_do_in_the_copy(self):
        record = recorder()
        cluster = started(lambda view: record(down(view)) > 0)
        cluster.at_end("a broker was down", lambda view: record(()) == 2)
        other = cluster.copy()
        violates(other, 2)
        self.assertEqual((other.finish().held, cluster.finish().held), (True, False))

    def test_a_property_that_names_its_simulation_gets_the_copy(self):
        cluster = Simulation(SMALL)
        stored = cluster.view

        def has_own_view(view):
            self.assertIs(view, cluster.view)
            return view is stored

        cluster.always("p", has_own_view)
        other = cluster.copy()
        self.assertTrue(other.finish() and cluster.finish())

    def test_a_variable_that_the_test_changes_is_never_silently_stale(self):
        forbidden = []
        cluster = started(lambda view: down(view) not in forbidden)
        stale = cluster.copy().copy()
        other, its_forbidden = cluster.copy_with(forbidden)
        forbidden.append((1,))
        its_forbidden.append((2,))
        with self.assertRaisesRegex(odradek.SimulationError, "'p' since copy.*copy_with"):
            stale.finish()
        self.assertEqual([violates(other, 1), violates(cluster, 2)], [False, False])
        self.assertEqual([violates(other, 2), violates(cluster, 1)], [True, True])


class Guide(Unfinished):
    FUTURES = [
        [{"do": "crash", "target": "coordinator:billing", "for": "3s"}],
        [{"do": "crash", "target": "brokers", "for": "16s"}],
        [{"do": "kill-client", "target": "client:biller[0]", "for": "5s"}],
    ]

    def with_properties(self):
        """Runs the guide's tests only to collect their properties."""
        found = {}

        class Collector(unittest.mock.MagicMock):
            def always(self, name, function):
                found[name] = "always", function

            def at_end(self, name, function):
                found[name] = "at_end", function

        names = {}
        exec(CODE, names)
        names["Simulation"] = lambda *_, **__: Collector()
        for name, test in names.items():
            if name.startswith("test_") and {"always", "at_end"} & set(test.__code__.co_names):
                with contextlib.suppress(AssertionError, TypeError, ValueError):
                    test()
        self.assertEqual(set(found), set(re.findall(r'\.(?:always|at_end)\("(.*?)"', CODE)))
        cluster = Simulation(SHOP)
        cluster.run_for(3)
        for name, (method, function) in found.items():
            getattr(cluster, method)(name, function)
        cluster.run_for(5)
        return cluster

    def test_its_properties_have_the_same_verdicts_in_copies_that_diverge(self):
        def outcome(cluster, steps):
            cluster.apply(steps)
            run = cluster.finish()
            return run.digest, run.outcome, [(one.name, one.message) for one in run.violations]

        alone = [outcome(self.with_properties(), steps) for steps in self.FUTURES]
        self.assertEqual({one[1] for one in alone}, {"held", "violated"})
        cluster = self.with_properties()
        copies = [cluster.copy(), cluster, cluster.copy().copy()]
        self.assertEqual(list(map(outcome, copies, self.FUTURES)), alone)


if __name__ == "__main__":
    launcher.main()
