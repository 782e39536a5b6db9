"""Copies orders to invoices at least once, with kafka-python."""
import itertools
import logging
import os
import signal
import threading

from kafka import KafkaConsumer, KafkaProducer
from kafka.errors import KafkaError, RetriableError

logging.basicConfig()
stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())
servers = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
producer = KafkaProducer(bootstrap_servers=servers, enable_idempotence=True)
# During the reconnect backoff of its coordinator, kafka-python 3.0.13 repeats FindCoordinator
# without a pause. A short backoff ends that loop, and retry_backoff_ms then paces the attempts.
consumer = KafkaConsumer("orders", bootstrap_servers=servers, group_id="relay",
                         auto_offset_reset="earliest", enable_auto_commit=False,
                         session_timeout_ms=10000, reconnect_backoff_ms=2,
                         reconnect_backoff_max_ms=2)

uncommitted = False
while not stopping.is_set():
    try:
        orders = list(itertools.chain(*consumer.poll(1000).values()))
    except RetriableError as error:  # From a metadata refresh during a coordinator lookup.
        logging.warning("poll failed: %s", error)
        continue
    for sent in [producer.send("invoices", order.value, order.key) for order in orders]:
        sent.get()
        uncommitted = True
    try:
        if uncommitted:
            consumer.commit()
            uncommitted = False
    except KafkaError as error:
        logging.warning("commit failed: %s", error)
consumer.close()
producer.close()
