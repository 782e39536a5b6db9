"""Copies functions together with their variables, which `copy.deepcopy` does not do.

It pickles them in memory. Classes, modules and other objects with an identity are not written, but
listed in `kept`, and a copy refers to the same ones.
"""

import contextlib
import functools
import io
import pickle
import sys
import threading
import unittest
from collections.abc import Callable, Iterator, Mapping
from pathlib import PurePath
from types import CellType, CodeType, FunctionType, MethodType, ModuleType
from typing import Any

Namespace = dict[str, Any]


class Kept:
    """An instance of a subclass is never copied."""


class _Globals(Kept):
    """The functions of one module get one copy of its namespace."""

    def __init__(self, original: Namespace) -> None:
        self.original = original

    @functools.cached_property
    def copy(self) -> Namespace:
        return self.original if is_library(self.original) else dict(self.original)


_KEPT_TYPES = (Kept, type, ModuleType, CodeType, io.FileIO, io.BufferedWriter, io.TextIOWrapper,
               type(threading.Lock()), type(threading.RLock()), type(functools.cache(id)),
               unittest.TestCase)


def is_library(namespace: Mapping[str, Any]) -> bool:
    """Whether a module belongs to Python, to this package or to another installed one."""
    return _is_library(namespace.get("__name__") or "", namespace.get("__file__") or "")


@functools.cache
def _is_library(name: str, file: str) -> bool:
    package = name.partition(".")[0]
    return (package == __package__
            or (package in sys.stdlib_module_names
                and (not file or file.startswith(sys.base_prefix)))
            or not {"site-packages", "dist-packages"}.isdisjoint(PurePath(file).parts))


def _names_in(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _names_in(constant)


def _new_function(code: CodeType, module: _Globals, cells: tuple[CellType, ...] | None) -> object:
    return FunctionType(code, module.copy, closure=cells)


def _fill_function(function: FunctionType, state: tuple[Namespace, Namespace]) -> None:
    attributes, used_globals = state
    for name, value in attributes.items():
        setattr(function, name, value)
    function.__globals__.update(used_globals)


def _fill_cell(cell: CellType, state: tuple[object]) -> None:
    [cell.cell_contents] = state


class Snapshot(pickle.Pickler):
    """The state of a value. It raises an exception if a part cannot be copied."""

    def __init__(self, value: object, keeps: Callable[[object], bool]) -> None:
        self._file = io.BytesIO()
        super().__init__(self._file, pickle.HIGHEST_PROTOCOL)
        self.kept: dict[int, object] = {}  # By ID.
        self.names: set[str] = set()  # The attributes and globals that the test's functions name.
        self._keeps = keeps
        self._numbers: dict[int, int] = {}
        self._modules: dict[int, _Globals] = {}
        self.dump(value)
        self.clear_memo()

    @property
    def data(self) -> bytes:
        """Stays the same while the value does."""
        return self._file.getvalue()

    def load(self, replacements: Mapping[int, object]) -> Any:
        """Returns a copy. `replacements` maps the IDs of kept objects to other objects."""
        kept = [replacements.get(key, one) for key, one in self.kept.items()]

        class Loader(pickle.Unpickler):
            def persistent_load(self, number: int) -> object:
                return kept[number]

        return Loader(io.BytesIO(self.data)).load()

    def persistent_id(self, value: Any) -> int | None:
        if not (isinstance(value, _KEPT_TYPES) or type(value) is object or self._keeps(value)
                or (isinstance(value, FunctionType) and value.__closure__ is None
                    and is_library(value.__globals__))):
            return None
        self.kept[id(value)] = value
        return self._numbers.setdefault(id(value), len(self._numbers))

    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, FunctionType):
            return self._reduce_function(value)
        if isinstance(value, MethodType):
            return MethodType, (value.__func__, value.__self__)
        if isinstance(value, CellType):
            with contextlib.suppress(ValueError):  # The variable has no value yet.
                return CellType, (), (value.cell_contents,), None, None, _fill_cell
            return CellType, ()
        return NotImplemented

    def _reduce_function(self, function: FunctionType) -> Any:
        module = function.__globals__
        names = [] if is_library(module) else list(_names_in(function.__code__))
        self.names.update(names)
        attributes = {name: getattr(function, name) for name in (
            "__name__", "__qualname__", "__defaults__", "__kwdefaults__", "__dict__")}
        used_globals = {name: module[name] for name in names if name in module}
        arguments = (function.__code__, self._modules.setdefault(id(module), _Globals(module)),
                     function.__closure__)
        return _new_function, arguments, (attributes, used_globals), None, None, _fill_function


class PartialSnapshot(Snapshot):
    """Omits the parts that cannot be copied. It serves only to detect changes."""

    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, (staticmethod, classmethod)):
            return list, ([value.__func__],)
        if isinstance(value, property):
            return list, ([value.fget, value.fset],)
        if (reduced := super().reducer_override(value)) is not NotImplemented:
            return reduced
        try:
            reduced = value.__reduce_ex__(pickle.HIGHEST_PROTOCOL)
        except Exception:
            return list, ()
        return (list, ()) if isinstance(reduced, str) else reduced
