"""Runs generated call sequences with Kafka's Java clients and with the scripted clients.

    tools/test real --calls              sequences 1 to 100
    tools/test real --calls 101..200     other sequences
    tools/test real --calls --short      a sample of six
    tools/test real --calls --show 37    prints a sequence, with the simulator's results

A sequence agrees if every step has the same result. Only known differences may remain.
"""
import argparse
import json
import sys
from collections.abc import Iterable
from pathlib import Path
from typing import Any, NamedTuple

from real_kafka import run_on_kafka
from script import Step
from sequences import digest, generate
from simulated import Result, simulate

Recording = dict[str, Any]  # A sequence's `number` and `digest`, and Kafka's `results`.

RECORDED = Path(__file__).resolve().with_name("recorded.ndjson")
SAMPLE = [2, 7, 8, 9, 10, 27]


class Difference(NamedTuple):
    text: str
    is_known: bool = False


def known_reason(steps: list[Step], real: list[Result], index: int, simulated: Result) -> str:
    step = steps[index]
    error = "NoOffsetForPartitionException"
    if step["call"] == "read" and real[index].get("thrown") == error and "thrown" not in simulated:
        earlier = [pair for pair in zip(steps[:index], real)
                   if [pair[0].get("client")] == step["clients"]]
        if (any(one.get("config", {}).get("group.protocol") == "consumer" for one, _ in earlier)
                and any(result.get("thrown") == error for _, result in earlier)):
            return "Java's KIP-848 consumer throws an error again after a seek"
    return ""


def difference(recording: Recording) -> Difference | None:
    """Describes the first step whose result differs."""
    sequence = generate(recording["number"])
    if recording["digest"] != digest(sequence):
        return Difference("the generator has changed; record the results again with --save")
    results = zip(sequence["steps"], recording["results"], simulate(sequence), strict=True)
    for index, (step, real, simulated) in enumerate(results):
        if real == simulated and "stuck" not in real:
            continue
        if reason := known_reason(sequence["steps"], recording["results"], index, simulated):
            return Difference(f"step {index}: {reason}", is_known=True)
        return Difference(f"step {index}: {json.dumps(step)[:300]}" + "".join(
            f"\n    {key}\n      Kafka:   {real.get(key)}\n      Odradek: {simulated.get(key)}"
            for key in sorted(real | simulated)
            if real.get(key) != simulated.get(key) or key == "stuck"))
    return None


def load(file: Path) -> list[Recording]:
    return [json.loads(line) for line in file.read_text().splitlines()]


def record(numbers: Iterable[int]) -> list[Recording]:
    sequences = {number: generate(number) for number in numbers}
    results = {one["number"]: one["results"] for one in run_on_kafka(list(sequences.values()))}
    return [{"number": number, "digest": digest(sequence), "results": results[number]}
            for number, sequence in sequences.items()]


def report(recordings: list[Recording]) -> bool:
    different = {one["number"]: found for one in recordings if (found := difference(one))}
    for number, found in different.items():
        print(f"{'known' if found.is_known else 'FAIL':5} sequence {number}, {found.text}")
    print(f"{len(recordings) - len(different)} of {len(recordings)} call sequences agree")
    return all(found.is_known for found in different.values())


def number_range(text: str) -> range:
    first, _, last = text.partition("..")
    if not (numbers := range(int(first), int(last or first) + 1)):
        raise argparse.ArgumentTypeError(f"{text} is empty; write the smaller number first")
    return numbers


def main() -> int:
    parser = argparse.ArgumentParser(prog="tools/test real --calls", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    source = parser.add_mutually_exclusive_group()
    source.add_argument("numbers", nargs="?", type=number_range, metavar="FIRST..LAST")
    source.add_argument("--short", action="store_true", help="run only the sample")
    source.add_argument("--load", type=Path, metavar="FILE", help="use saved results, not Kafka")
    source.add_argument("--show", type=int, metavar="N", help="print a sequence")
    parser.add_argument("--save", type=Path, metavar="FILE", help="save Kafka's results")
    given = parser.parse_args()
    if given.show is not None:
        sequence = generate(given.show)
        for index, pair in enumerate(zip(sequence["steps"], simulate(sequence))):
            print(index, *map(json.dumps, pair))
        return 0
    recordings = (load(given.load) if given.load
                  else record(SAMPLE if given.short else given.numbers or range(1, 101)))
    if given.save:
        given.save.write_text("".join(json.dumps(one, separators=(",", ":")) + "\n"
                                      for one in recordings))
    return 0 if report(recordings) else 1


if __name__ == "__main__":
    sys.exit(main())
