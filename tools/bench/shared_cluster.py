#!/usr/bin/env python3
"""Measure how the cost of a test on a shared cluster grows with the number of earlier tests.

Each test creates a topic, writes 20 batches, reads them, deletes the topic and gets its verdict.
The cost is the server's CPU time. Needs Linux.
"""

import argparse
import os
import statistics
import sys
from pathlib import Path

WINDOW = 11  # The tests around the measured one, for a median.


def cpu_ms(pid: int) -> float:
    threads = Path(f"/proc/{pid}/task").glob("*/schedstat")
    return sum(int(thread.read_text().split()[0]) for thread in threads) / 1e6


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="the built program, not the launcher script")
    parser.add_argument("--tests", type=int, default=1000, help="default: 1000")
    parser.add_argument("--keep-topics", action="store_true", help="do not delete the topics")
    parser.add_argument("--commits", type=int, default=0, help="offset commits in each test")
    parser.add_argument("--fault", action="store_true",
                        help="pause a broker in the measured tests, so that the final checks run")
    arguments = parser.parse_args()
    os.environ["ODRADEK_PROGRAM"] = str(arguments.program.resolve())
    sys.path.append(str(Path(__file__).resolve().parents[2] / "tests/serve"))
    from server import Server
    from verdict_fixtures import Client
    from wire_client import record_batch

    costs = []
    with Server(None, "--fixture", "benchmark") as server:
        for test in range(1, arguments.tests + WINDOW // 2 + 1):
            start = cpu_ms(server.process.pid)
            client = Client(server)
            for _ in range(20):
                assert client.produce(record_batch([bytes(100)] * 5)) == 0
            assert len(client.fetch()) == 20
            for offset in range(arguments.commits):
                client.commit(offset * 100 // arguments.commits)
            if arguments.fault and min(abs(test - 10), abs(test - arguments.tests)) <= WINDOW // 2:
                server.step("pause", "broker:3", **{"for": "1ms"})
            if not arguments.keep_topics:
                # delete_topic() probes with invalid batches, whose notice forces the final checks.
                client.call(1, "DeleteTopics", 5, topic_names=[client.topic], timeout_ms=30000)
            client.disconnect()
            finished = cpu_ms(server.process.pid)
            assert server.control("/v1/check", {"endOfTest": True})["test"]["passed"]
            end = cpu_ms(server.process.pid)
            costs.append((end - start, end - finished))
    print("| Test | Whole test, CPU ms | Its verdict, CPU ms |\n|---|---|---|")
    for number in (10, arguments.tests):
        window = costs[number - 1 - WINDOW // 2:][:WINDOW]
        print(f"| {number} |", *(f"{statistics.median(column):.2f} |" for column in zip(*window)))


if __name__ == "__main__":
    main()
