"""The processing time of an application delays its sends, and counts towards its transactions."""

import unittest

from kafka_rules_test import PRODUCER, scenario, step

# isort: split
from launcher import first_run, main


def pipeline(*steps, **fields):
    case = scenario(*steps, seconds=60, p={**PRODUCER, "rate": "100/s", "records": 100}, app={
        "type": "transform", "group": "g", "topics": ["t"], "to": "out", "start": "8s",
        "consumerConfig": {"auto.offset.reset": "earliest"},
        "producerConfig": {"transaction.timeout.ms": 5000}, **fields})
    case["topics"]["out"] = {"replicationFactor": 3}
    return case


def happens(case, event):
    case["expect"] = {"sometimes": [{"name": event, "when": {"event": event}}]}
    return first_run(case)["expectations"][0]["held"]


class ProcessingTime(unittest.TestCase):
    def test_a_producer_needs_no_machine(self):
        case = scenario(seconds=10, p={**PRODUCER, "rate": "100/s", "processingPerRecord": "200ms"})
        self.assertEqual(first_run(case, "--check-reckoning", code=0)["records"]["sent"], 25)

    def test_the_backlog_counts_the_polled_records_that_the_lag_omits(self):
        for work in "between-polls", "handed-over":
            for metric, code in ("consumer.lag", 0), ("consumer.backlog", 1):
                case = scenario(seconds=40, p={**PRODUCER, "rate": "20/s", "records": 300}, app={
                    "type": "consumer-group", "group": "g", "topics": ["t"], "work": work,
                    "start": "25s", "commit": "sync", "processingPerRecord": "40ms",
                    "config": {"auto.offset.reset": "earliest"}})
                case["expect"] = {"metrics": [
                    {"metric": metric, "window": ["31s", "40s"], "max": {"max": 100}}]}
                with self.subTest(work=work, metric=metric):
                    first_run(case, code=code)

    def test_a_slow_transform_exceeds_its_transaction_timeout(self):
        self.assertFalse(happens(pipeline(processingPerRecord="200ms"), "TransactionCommitted"))
        first_run(pipeline(processingPerRecord="200ms"), code=(1, 2))

    def test_smaller_polls_or_processing_before_the_transaction_avoid_the_timeout(self):
        for case in pipeline(processingPerRecord="200ms", batch=10), pipeline(processing="20s"):
            self.assertEqual(first_run(case, code=0)["records"]["inLog"], 200)

    def test_a_kill_within_a_poll_keeps_each_guarantee(self):
        def outputs(pattern):
            case = pipeline(step(13, "kill-client", "client:app", 1), processingPerRecord="40ms",
                            pattern=pattern)
            return first_run(case, "--check-reckoning")["records"]["inLog"] - 100

        self.assertEqual(outputs("exactly-once"), 100)
        self.assertIn(outputs("at-least-once"), range(101, 200))
        self.assertIn(outputs("at-most-once"), range(1, 100))


if __name__ == "__main__":
    main()
