"""Notifies each order's customer. Bug: it sets its deduplication key before it does the work."""
import os
import sys
import time

import redis
from confluent_kafka import Consumer, KafkaException

seen = redis.Redis.from_url(os.environ["REDIS_URL"])
consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "group.id": "notifying", "auto.offset.reset": "earliest",
                     "enable.auto.offset.store": False, "session.timeout.ms": 10000})


def notify(order: str) -> None:
    time.sleep(0.05)  # The call to the mail server.
    print(f"notified {order}", flush=True)


def notify_once(order: str) -> None:
    if "--fixed" not in sys.argv:
        if seen.set(order, 1, nx=True):
            notify(order)
    elif not seen.exists(order):
        notify(order)
        seen.set(order, 1)


consumer.subscribe(["orders"])
while True:
    record = consumer.poll(1)
    while record is not None and not record.error():
        try:
            notify_once((record.key() or b"").decode())
            consumer.store_offsets(record)
            break
        except KafkaException:  # The partition has moved, and its next owner gets the record.
            break
        except redis.RedisError as problem:
            print(problem, file=sys.stderr)
            time.sleep(1)
