"""Usage: ROLE STATEMENT... The role `api` runs the statements before it publishes an order, and any
other one after it consumes the order. A statement is SQL, or a MongoDB command in JSON."""
import json
import os
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

from confluent_kafka import Consumer, Producer

config = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
database: Any = None


def execute(statement):
    global database
    if "MONGODB_URI" in os.environ:
        import pymongo
        database = database or pymongo.MongoClient("db")
        database.test.command(json.loads(statement))
    else:
        import psycopg
        if not database or database.closed:
            database = psycopg.connect(host="db", autocommit=True)
        database.execute(statement)


def store(order):
    for statement in sys.argv[2:]:
        while True:
            try:
                execute(statement.replace("@id", json.loads(order)["id"]))
                break
            except Exception as error:
                print(error, file=sys.stderr)
                time.sleep(5)


class Api(BaseHTTPRequestHandler):
    def do_POST(self):  # noqa: N802 (the name is http.server's)
        body = self.rfile.read(int(self.headers["Content-Length"]))
        store(body)
        producer.produce("orders", body)
        producer.flush()
        self.send_response(201)
        self.end_headers()


if sys.argv[1] == "api":
    producer = Producer(config)
    HTTPServer(("127.0.0.1", 8000), Api).serve_forever()
consumer = Consumer({**config, "group.id": "sink", "auto.offset.reset": "earliest",
                     "allow.auto.create.topics": True})
consumer.subscribe(["orders"])
while True:
    if (record := consumer.poll(1)) is not None and not record.error():
        store(record.value())
