"""Fails a test that ends without `finish()`, although a property is violated or unchecked."""

import atexit
import contextlib
import os
import sys

# By session and simulation. An entry outlives its simulation, which a test has usually dropped.
Key = tuple[object, int]
_messages: dict[Key, str] = {}


def update(key: Key, message: str) -> None:
    _messages[key] = message


def forget(key: Key) -> None:
    """Ignores a simulation until its next command."""
    _messages.pop(key, None)


def known() -> set[Key]:
    return set(_messages)


def take(except_for: set[Key]) -> str:
    """Returns the messages of all other simulations, which the caller must report."""
    messages = [_messages.pop(key, "") for key in list(_messages) if key not in except_for]
    return "\n".join(filter(None, messages))


@atexit.register
def _fail_at_exit() -> None:
    """Covers scripts and the frameworks without a plugin, such as unittest."""
    if message := take(set()):
        with contextlib.suppress(OSError, ValueError):
            sys.stdout.flush()
        os.write(2, f"odradek: {message}\n".encode(errors="replace"))
        os._exit(1)  # An exit handler has no other way to set the exit code.


os.register_at_fork(after_in_child=_messages.clear)
