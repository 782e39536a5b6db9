"""Writes orders for 30 s with an idempotent producer, one in each batch."""
import json
import os
import time

from confluent_kafka import Producer

producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "enable.idempotence": True, "batch.num.messages": 1, "retry.backoff.ms": 10})
for number in range(150):
    print(f"accepted {number}", flush=True)
    producer.produce("orders", json.dumps({"order": number}))
    producer.poll(0)  # Raises fatal errors.
    time.sleep(0.2)
producer.flush()
