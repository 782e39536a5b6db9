"""Generates variables that refer to each other, with the values that Compose gives them."""

import random
from dataclasses import dataclass

OPERATORS = ["-", ":-", "+", ":+", "?", ":?"]


@dataclass
class Value:
    written: str
    text: str
    is_certain: bool = True  # False if an unset variable without a default contributes to it.


class Chains:
    """All values are numbers or empty. Every required variable has a value."""

    def __init__(self, seed, names=("X_A", "X_B", "X_C", "X_D")):
        self.draws = random.Random(seed)
        self.names = names

    def reference(self, scope, depth):
        name = self.draws.choice([*self.names, *scope, *scope, "UNSET"])
        value = scope.get(name)
        operator = self.draws.choice([*OPERATORS, "", ""])
        is_set = value is not None and (value.text != "" or not operator.startswith(":"))
        if not operator or (operator.endswith("?") and not is_set):
            return Value(f"${{{name}}}", value.text if value else "",
                         value is not None and value.is_certain)
        argument = self.value(scope, depth + 1)
        if operator.endswith("+"):
            chosen = argument if is_set else Value("", "")
        else:
            chosen = value if is_set else argument
        return Value(f"${{{name}{operator}{argument.written}}}", chosen.text,
                     chosen.is_certain and (value is None or value.is_certain))

    def value(self, scope, depth=0):
        parts = []
        for _ in range(self.draws.choice([0, 1, 1, 2, 2, 2])):
            digit = str(self.draws.randint(1, 9))
            is_literal = depth > 1 or self.draws.random() < 0.35
            parts.append(Value(digit, digit) if is_literal else self.reference(scope, depth))
        return Value("".join(part.written for part in parts), "".join(part.text for part in parts),
                     all(part.is_certain for part in parts))

    def number(self, scope):
        value = self.reference(scope, 0)
        return Value("1" + value.written, "1" + value.text, value.is_certain)

    def define(self, outer, own, names=None):
        """Adds variables to `own`, and returns their NAME=VALUE lines. `outer` hides `own`."""
        lines = []
        for name in self.draws.choices(names or self.names, k=self.draws.randint(1, 3)):
            own[name] = self.value(own | outer)
            lines.append(f"{name}={own[name].written}")
        return lines
