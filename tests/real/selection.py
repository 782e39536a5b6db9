"""Selects the scenarios of a pool that together reach the most rare branches of the model."""

import collections
import random
import re

VALUES = re.compile(
    r"\[[^]]*\]|\b(?:orders|invoices|shop|billing)\b|-?\w*\d[\w.]*(?: [mun]?s\b)?"
)
LISTS = re.compile(r"#(?:[ ,.]*(?:broker)?#)+")


def branches_of(story: str) -> set[str]:
    """The decisions in the output of `run --story`, without their numbers and names."""
    decisions = set(re.findall(r"^ +-> (.*)", story, re.MULTILINE))
    clauses = {clause for decision in decisions for clause in decision.split("; ")}
    return {LISTS.sub("#", VALUES.sub("#", clause)) for clause in clauses}


def select(pool: dict[int, set[str]], count: int) -> list[tuple[int, str]]:
    """Returns numbers with the reason for each. Every third is random, so any prefix is mixed.

    The model cannot point at the branches that it lacks. The random scenarios are therefore drawn
    first, from the whole pool. A branch weighs the inverse of the number of scenarios reaching it.
    """
    drawn = random.Random(min(pool)).sample(sorted(pool), count // 3)
    candidates = sorted(set(pool) - set(drawn))
    frequency = collections.Counter(branch for branches in pool.values() for branch in branches)
    reached: set[str] = set()

    def gain(number: int) -> int:
        return sum(len(pool) // frequency[branch] for branch in pool[number] - reached)

    chosen = []
    for position in range(1, count + 1):
        if position % 3 == 0:
            chosen.append((drawn.pop(), "random"))
        else:
            chosen.append((max(candidates, key=gain), "rare"))
            candidates.remove(chosen[-1][0])
        reached.update(pool[chosen[-1][0]])
    return chosen
