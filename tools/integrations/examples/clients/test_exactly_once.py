"""With Hypothesis: tests a consume-transform-produce loop against a reference model.

Two workers turn each order into one invoice. Hypothesis interleaves their calls with faults. The
loop is correct, unless MISTAKE names one of MISTAKES; the test then finds a loss or a duplicate.
"""

import os
from collections.abc import Callable, Iterator
from pathlib import Path

from hypothesis import HealthCheck, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule, run_state_machine_as_test
from odradek import Consumer, ConsumerRecord, KafkaError, Producer, Simulation

MISTAKES = {
    "commit-after": "commits the offsets with the consumer, after the transaction",
    "commit-before": "commits the offsets with the consumer, before the transaction",
    "own-offset": "commits a record's own offset instead of the next one",
    "no-rewind": "goes on with the next poll after an abort",
    "no-fencing": "sends the group's ID instead of the consumer's membership",
}
MISTAKE = os.environ.get("MISTAKE", "")
assert MISTAKE in ("", *MISTAKES), f"choose one of {list(MISTAKES)}"

PRODUCER = {"max.block.ms": 5000, "request.timeout.ms": 2000, "delivery.timeout.ms": 3000}
CONSUMER = {
    "group.id": "billing",
    "enable.auto.commit": False,
    "auto.offset.reset": "earliest",
    "isolation.level": "read_committed",
    "max.poll.records": 2,
    "session.timeout.ms": 6000,
    "heartbeat.interval.ms": 1000,
    "max.poll.interval.ms": 10000,
}


def invoice_for(order: str | None) -> str:
    return f"invoice for {order}"


# -- The code under test. It yields after each call, so that the test decides when it continues.


def until_done(call: Callable[[], None]) -> Iterator[None]:
    """Kafka requires the same call again after a timeout."""
    while True:
        try:
            call()
        except KafkaError as error:
            if not error.retriable:
                raise
            yield
        else:
            return (yield)


def bill(producer: Producer, consumer: Consumer, orders: list[ConsumerRecord]) -> Iterator[None]:
    step = 0 if MISTAKE == "own-offset" else 1
    offsets = {(order.topic, order.partition): order.offset + step for order in orders}
    if MISTAKE == "commit-before":
        yield consumer.commit_sync(offsets)
    yield producer.begin_transaction()
    for order in orders:
        producer.send("invoices", invoice_for(order.value))
        yield
    if MISTAKE not in ("commit-before", "commit-after"):
        group = "billing" if MISTAKE == "no-fencing" else consumer.group_metadata()
        yield producer.send_offsets_to_transaction(offsets, group)
    yield from until_done(producer.commit_transaction)
    if MISTAKE == "commit-after":
        yield consumer.commit_sync(offsets)


def work(producer: Producer, consumer: Consumer) -> Iterator[None]:
    while True:
        orders = consumer.poll(1)
        yield
        try:
            if orders:
                yield from bill(producer, consumer, orders)
        except KafkaError as error:
            if error.fatal:
                raise
            yield from until_done(producer.abort_transaction)
            if MISTAKE != "no-rewind":
                yield consumer.seek((orders[0].topic, orders[0].partition), orders[0].offset)


class Worker:
    """An application process. It starts again after any exception that its loop does not handle."""

    def __init__(self, cluster: Simulation, name: str) -> None:
        self.cluster = cluster
        self.name = name
        self.targets = [f"client:{name}-out", f"client:{name}-in"]
        self.loop = self.run()

    def run(self) -> Iterator[None]:
        while True:
            config = {**PRODUCER, "transactional.id": self.name}
            producer = self.cluster.producer(f"{self.name}-out", config)
            consumer = self.cluster.consumer(f"{self.name}-in", CONSUMER)
            try:
                consumer.subscribe(["orders"])
                yield from until_done(producer.init_transactions)
                yield from work(producer, consumer)
            except KafkaError:
                producer.close()
                consumer.close()

    def step(self) -> None:
        next(self.loop)


# -- The test

workers = st.integers(0, 1)


class ExactlyOnce(RuleBasedStateMachine):
    """Each rule is one call or one fault."""

    cluster: Simulation
    last_failure: Simulation | None = None  # It is the smallest one.

    @initialize(seed=st.integers(1, 20))
    def start(self, seed: int) -> None:
        self.cluster = Simulation(Path(__file__).with_name("billing.json"), seed)
        self.shop = self.cluster.producer("shop")
        self.workers = [Worker(self.cluster, "ada"), Worker(self.cluster, "bob")]
        self.expected: list[str] = []  # The reference model.
        self.order()
        for worker in self.workers:
            worker.step()

    @rule()
    def order(self) -> None:
        order = f"order {len(self.expected)}"
        self.shop.send("orders", order).get()
        self.expected.append(invoice_for(order))

    @rule(worker=workers)
    def call(self, worker: int) -> None:
        self.workers[worker].step()

    @rule(worker=workers)
    def kill(self, worker: int) -> None:
        victim = self.workers[worker]
        self.cluster.apply({"do": "kill-client", "target": victim.targets, "for": "1ms"})
        self.cluster.run_for("2ms")
        victim.loop = victim.run()

    @rule(worker=workers)
    def stall(self, worker: int) -> None:
        """The worker makes no call for longer than max.poll.interval.ms."""
        self.run_workers([self.workers[1 - worker]], 14)

    @rule(worker=workers)
    def cut_off_producer(self, worker: int) -> None:
        target = self.workers[worker].targets[0]
        self.cluster.apply({"do": "isolate", "target": target, "for": "4s"})

    @rule(api=st.sampled_from(["Produce", "TxnOffsetCommit", "EndTxn"]))
    def lose_response(self, api: str) -> None:
        self.cluster.apply({"do": "drop-response", "with": {"api": api}, "optional": True})

    @rule(broker=st.integers(1, 3))
    def restart_broker(self, broker: int) -> None:
        self.cluster.apply({"do": "crash", "target": f"broker:{broker}", "for": "1s"})

    def run_workers(self, running: list[Worker], seconds: float) -> None:
        end = self.cluster.view.now + seconds
        while self.cluster.view.now < end:
            for worker in running:
                worker.step()

    def invoices(self) -> list[str | None]:
        log = self.cluster.view.log("invoices", 0)
        return [record.value for record in log if record.transaction == "committed"]

    def teardown(self) -> None:
        if not hasattr(self, "cluster"):
            return
        # An open transaction of a dead worker can hold the group for a minute.
        for _ in range(6):
            self.run_workers(self.workers, 20)
            if self.invoices() == self.expected:
                break
        run = self.cluster.finish()
        if self.invoices() != self.expected or not run:
            ExactlyOnce.last_failure = self.cluster
        assert self.invoices() == self.expected
        run.check()


def test_each_order_gets_one_invoice() -> None:
    limits = settings(
        max_examples=int(os.environ.get("CASES", "500")),
        stateful_step_count=20,
        deadline=None,
        derandomize=True,
        report_multiple_bugs=False,
        suppress_health_check=[HealthCheck.too_slow],
    )
    try:
        run_state_machine_as_test(ExactlyOnce, settings=limits)
    finally:
        if ExactlyOnce.last_failure:
            ExactlyOnce.last_failure.save("wrong-invoices.json")
