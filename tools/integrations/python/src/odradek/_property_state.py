"""Gives each copy of a simulation its own state of the properties, and detects where that fails."""

import contextlib
import sys
import unittest
import weakref
from collections.abc import Callable, Iterator, Mapping, Sequence
from types import FunctionType, ModuleType
from typing import Any

from ._function_copies import Kept, PartialSnapshot, Snapshot, is_library
from ._session import Session, SimulationError
from ._view import View

Property = Callable[[View], bool]

_IMMUTABLE_TYPE = 1 << 8  # Py_TPFLAGS_IMMUTABLETYPE


class _Independent(Kept):
    def __init__(self, function: Property) -> None:
        self._function = function

    def __call__(self, view: View) -> bool:
        return self._function(view)


def independent(property: Property) -> Property:
    """Declares that the property changes no variable, so that all copies can share it."""
    if not callable(property):
        raise TypeError(f"independent() needs a function of the view, not {property!r}")
    return _Independent(property)


def _is_handle(value: object) -> bool:
    return isinstance(value, (Session, View))


def _owners(kept: object) -> list[Any]:
    """Returns the test's own classes, modules and test cases in which `kept` has attributes."""
    if isinstance(kept, ModuleType):
        return [] if is_library(vars(kept)) else [kept]
    if isinstance(kept, unittest.TestCase):
        return [kept, *_owners(type(kept))]
    return [base for base in (kept.__mro__ if isinstance(kept, type) else ())
            if not base.__flags__ & _IMMUTABLE_TYPE
            and (base.__module__ == "builtins"  # It was defined by exec().
                 or not is_library(getattr(sys.modules.get(base.__module__), "__dict__", {})))]


class _Uncopied:
    """The attributes of classes and modules that a property names, and that all copies share."""

    def __init__(self, snapshot: Snapshot) -> None:
        self._owners: dict[int, Any] = {}
        self._names: set[str] = set()
        # A method can name further attributes and classes.
        while True:
            size = len(self._owners) + len(self._names)
            self._names |= snapshot.names
            self._owners |= {id(owner): owner for kept in snapshot.kept.values()
                             for owner in _owners(kept)}
            if size == len(self._owners) + len(self._names):
                break
            snapshot = PartialSnapshot(self._attributes(), _is_handle)
        self._before = self._states()

    def changed(self) -> str | None:
        now = self._states()
        return next((name for name in now | self._before
                     if now.get(name) != self._before.get(name)), None)

    def _attributes(self) -> dict[str, list[object]]:
        found: dict[str, list[object]] = {}
        for owner in self._owners.values():
            title = getattr(owner, "__name__", "self")
            for name, value in list(vars(owner).items()):
                if name.startswith("__annotate"):  # It refers to all attributes, even caches.
                    continue
                is_special = name.startswith("__") and name.endswith("__")
                if isinstance(value, FunctionType) if is_special else name in self._names:
                    found.setdefault(f"{title}.{name}", []).append(value)
        return found

    def _states(self) -> dict[str, bytes]:
        return {name: PartialSnapshot(values, _is_handle).data
                for name, values in self._attributes().items()}


class _Originals:
    """Variables that a copy has copied. If the test changes one, it could mean either of them."""

    def __init__(self, functions: Mapping[str, Property], handed_over: Sequence[object]) -> None:
        self._functions = functions
        self._handed_over = {id(one): one for one in handed_over}
        self._before = self._states()
        self._changed: str | None = None

    def changed(self) -> str | None:
        """Returns the name of a property with a variable that the test has changed."""
        if self._changed is None:
            now = self._states()
            self._changed = next((name for name in now if now[name] != self._before[name]), None)
        return self._changed

    def accept_changes(self) -> None:
        self._before = self._states()

    def _states(self) -> dict[str, bytes]:
        def keeps(value: object) -> bool:
            return _is_handle(value) or id(value) in self._handed_over

        return {name: PartialSnapshot(function, keeps).data
                for name, function in self._functions.items()}


class Properties:
    """The functions of one simulation, by the numbers under which the program calls them."""

    def __init__(self) -> None:
        self.functions: dict[int, Property] = {}
        self._names: dict[int, str] = {}
        self._private: set[int] = set()  # Copies whose variables the test cannot reach.
        self._originals: list[_Originals] = []
        self._uncopied: list[tuple[str, _Uncopied]] = []
        self._copied: weakref.WeakSet[_Originals] = weakref.WeakSet()  # By unfinished copies.
        self._is_evaluating = False

    def add(self, number: int, name: str, function: Property) -> None:
        self.functions[number] = function
        self._names[number] = name

    def remove(self, number: int) -> None:
        del self.functions[number], self._names[number]

    def finish(self) -> None:
        """No function is called again."""
        self.functions, self._names, self._originals, self._uncopied = {}, {}, [], []

    @contextlib.contextmanager
    def evaluating(self) -> Iterator[None]:
        """Surrounds each command, in which the functions can change their variables."""
        if self._is_evaluating:  # A callback has made this command.
            yield
            return
        self._require_unchanged()
        watched = [originals for originals in self._copied if not originals.changed()]
        self._is_evaluating = True
        try:
            yield
        finally:
            self._is_evaluating = False
            for originals in watched:
                originals.accept_changes()
        self._require_unchanged()

    def _require_unchanged(self) -> None:
        for name, uncopied in self._uncopied:
            if attribute := uncopied.changed():
                raise SimulationError(
                    f"the property {name!r} shares {attribute} with another copy of the "
                    "simulation, and a variable in it has changed since copy(); keep the state in "
                    "a closure or in the attributes of an instance")
        for originals in self._originals:
            if changed := originals.changed():
                raise SimulationError(
                    f"the test has changed a variable of the property {changed!r} since copy(), "
                    "but this copy has its own; use copy_with(variable) to get that one, or wrap "
                    "the property in odradek.independent() if it changes no variable itself")

    def snapshot(self, variables: Sequence[object]) -> Snapshot:
        """Raises SimulationError if a function or variable cannot be copied."""
        try:
            return Snapshot((self.functions, variables), _is_handle)
        except Exception as error:
            for number, function in self.functions.items():
                try:
                    Snapshot(function, _is_handle)
                except Exception as cause:
                    raise SimulationError(
                        f"copy: the property {self._names[number]!r} has a variable that cannot "
                        f"be copied ({cause}); keep its state in values that pickle supports, or "
                        "wrap it in odradek.independent() if it changes no variable") from cause
            raise SimulationError(f"copy_with: a variable cannot be copied ({error})") from error

    def copy_to(self, other: Properties, snapshot: Snapshot, variables: Sequence[object],
                replacements: Mapping[int, object]) -> list[Any]:
        """Fills `other` from snapshot(variables), and returns its copies of the variables."""
        other.functions, copies = snapshot.load(replacements)
        other._names = dict(self._names)
        other._private = set() if variables else set(self.functions)
        other._uncopied = [(self._names[number], _Uncopied(Snapshot(function, _is_handle)))
                           for number, function in self.functions.items()]
        other._originals = list(self._originals)
        if reachable := {self._names[number]: function
                         for number, function in self.functions.items()
                         if number not in self._private}:
            other._originals.append(_Originals(reachable, variables))
            self._copied.add(other._originals[-1])
        return list(copies)
