"""Writes an invoice for each order. Bug: it commits without flushing the producer.

Run with --fixed to compare.
"""
import os
import signal
import sys
import threading

from confluent_kafka import Consumer, KafkaException, Producer


def on_delivery(error, _invoice):
    if error:
        raise KafkaException(error)


stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())
cluster: dict = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
producer = Producer({**cluster, "enable.idempotence": True, "linger.ms": 500})
consumer = Consumer({**cluster, "group.id": "forwarding", "auto.offset.reset": "earliest",
                     "enable.auto.offset.store": False, "session.timeout.ms": 10000})
consumer.subscribe(["orders"])

while not stopping.is_set():
    producer.poll(0)
    order = consumer.poll(1)
    if order is None:
        continue
    if order.error():
        print(order.error(), file=sys.stderr)
        continue
    producer.produce("invoices", order.value(), order.key(), on_delivery=on_delivery)
    if "--fixed" in sys.argv:
        producer.flush()
    try:
        consumer.store_offsets(order)
        consumer.commit(asynchronous=False)
    except KafkaException as error:  # The client retries stored offsets in the background.
        print(error, file=sys.stderr)
producer.flush()
consumer.close()
