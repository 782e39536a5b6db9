"""Derives a call sequence from a number. Every third has a crash, and about 60 % have misuse."""
import hashlib
import json
from typing import Any

from episodes import EPISODES, audit, fill
from misuse import MISUSES
from script import Script

Sequence = dict[str, Any]


def generate(number: int) -> Sequence:
    s = Script(number)
    episodes = s.rng.choices(EPISODES, k=2)
    if s.chance(0.6):
        episodes[1:] = s.rng.choices(MISUSES, k=2)
        s.rng.shuffle(episodes)
    fill(s)
    for episode in episodes:
        episode(s)
    if number % 3 == 0:
        s.steps.insert(s.rng.choice(s.crash_points), {"call": "crash"})
    audit(s)
    return {"number": number, "episodes": [episode.__name__ for episode in episodes],
            "topics": s.topics, "steps": s.steps}


def digest(sequence: Sequence) -> str:
    """Stored with Kafka's results, which are useless after a change of the generator."""
    return hashlib.sha256(json.dumps(sequence).encode()).hexdigest()[:12]
