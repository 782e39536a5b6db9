"""Copies orders to invoices at least once, with confluent-kafka."""
import os
import signal
import sys
import threading

from confluent_kafka import Consumer, KafkaException, Producer


def on_delivery(error, _record):
    if error:
        raise KafkaException(error)


stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())
cluster: dict = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
producer = Producer({**cluster, "enable.idempotence": True, "delivery.timeout.ms": 0})
consumer = Consumer({**cluster, "group.id": "relay", "auto.offset.reset": "earliest",
                     "session.timeout.ms": 10000, "enable.auto.offset.store": False})
consumer.subscribe(["orders"])

while not stopping.is_set():
    order = consumer.poll(1)
    if order is None:
        continue
    if order.error():
        print(order.error(), file=sys.stderr)
        continue
    producer.produce("invoices", order.value(), order.key(), on_delivery=on_delivery)
    producer.flush()
    try:
        consumer.store_offsets(order)
    except KafkaException as error:  # The partition's next owner repeats the order.
        print(error, file=sys.stderr)
consumer.close()
