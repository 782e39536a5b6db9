"""Bills each order. Bug: it commits an order before billing it. Run with --fixed to compare."""
import json
import os
import signal
import sys
import threading
import time

from confluent_kafka import Consumer, KafkaException


def bill(order):
    time.sleep(0.15)  # The call to the payment provider.
    print(f"billed {json.loads(order.value())['order']}", flush=True)


def commit(order):
    try:
        consumer.store_offsets(order)
        consumer.commit(asynchronous=False)
    except KafkaException as error:  # The client retries stored offsets in the background.
        print(error, file=sys.stderr)


stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())
consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "group.id": "billing", "auto.offset.reset": "earliest",
                     "enable.auto.offset.store": False, "session.timeout.ms": 10000})
consumer.subscribe(["orders"])

while not stopping.is_set():
    order = consumer.poll(1)
    if order is None:
        continue
    if order.error():
        print(order.error(), file=sys.stderr)
    elif "--fixed" in sys.argv:
        bill(order)
        commit(order)
    else:
        commit(order)
        bill(order)
consumer.close()
