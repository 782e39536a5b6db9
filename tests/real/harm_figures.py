"""The two published figures that compare the model's findings with Kafka's.

Each function takes one attempt of each scenario of harm_generator.py.
"""

import textwrap
from typing import Any

from harm_generator import has_overlap

Attempts = list[dict[str, Any]]
Share = tuple[int, int]  # The part and the whole.
USUAL_SEEDS = 11  # A usual finding is in most of the twenty seeds.


def findings(attempts: Attempts, *results: str) -> list[dict[str, Any]]:
    every = [one for attempt in attempts for one in attempt.get("findings", [])]
    return [one for one in every if one["result"] in results]


def usual(attempts: Attempts, *results: str) -> int:
    return sum(one["seeds"] >= USUAL_SEEDS for one in findings(attempts, *results))


def predicted(attempts: Attempts) -> Share:
    return len(findings(attempts, "confirmed")), len(findings(attempts, "confirmed", "onlyOnKafka"))


def usually_predicted(attempts: Attempts) -> Share:
    return usual(attempts, "confirmed"), predicted(attempts)[1]


def confirmed(attempts: Attempts) -> Share:
    return usual(attempts, "confirmed"), usual(attempts, "confirmed", "notConfirmed")


def share_text(share: Share) -> str:
    part, whole = share
    return f"{round(100 * part / whole)} % ({part} of {whole})" if whole else "-"


def headline(attempts: Attempts) -> str:
    return textwrap.fill(
        f"In {len(attempts)} new scenarios, twenty seeds predicted "
        f"{share_text(predicted(attempts))} of Kafka's findings. Kafka confirmed "
        f"{share_text(confirmed(attempts))} of the findings that most seeds had.",
        120,
    )


def harm_table(attempts: Attempts) -> str:
    groups = [attempts, [one for one in attempts if has_overlap(one["number"])]]
    shares = {
        "Kafka's findings that at least one seed predicts": predicted,
        "Kafka's findings that most seeds predict": usually_predicted,
        "Findings of most seeds that Kafka confirms": confirmed,
    }
    rows = [
        ["", f"All {len(groups[0])} scenarios", f"The {len(groups[1])} with overlapping faults"],
        ["---"] * 3,
        *([title, *(share_text(share(one)) for one in groups)] for title, share in shares.items()),
        [
            "Findings of most seeds that a real run cannot observe",
            *(str(usual(one, "notCompared")) for one in groups),
        ],
        [
            "Scenarios without a comparison",
            *(str(sum("findings" not in attempt for attempt in one)) for one in groups),
        ],
    ]
    return "\n".join(f"| {' | '.join(row)} |" for row in rows)
