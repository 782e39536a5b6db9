"""Inserts each order and then applies $CHANGE. After an error, it writes a dead letter."""
import json
import os

import psycopg
from confluent_kafka import Consumer, Producer

config = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
consumer = Consumer({**config, "group.id": "sink", "auto.offset.reset": "earliest"})
consumer.subscribe(["orders"])
producer = Producer(config)
database = psycopg.connect(host="localhost", port=5433, autocommit=True)
database.execute("CREATE TABLE IF NOT EXISTS orders (id text, status text)")
while True:
    if (record := consumer.poll(1)) is None or record.error():
        continue
    order = json.loads(record.value())
    try:
        database.execute("INSERT INTO orders VALUES (%(id)s, %(status)s)", order)
        database.execute(f"UPDATE orders SET {os.environ['CHANGE']}")
    except psycopg.Error:
        producer.produce("orders-dlq", json.dumps({"original": order}))
        producer.flush()
