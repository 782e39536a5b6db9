"""`api` inserts an order and then publishes it. Any other argument is a consumer's statement."""
import json
import os
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg
from confluent_kafka import Consumer, Producer

config = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
database = psycopg.connect(host="postgres", autocommit=True)


class Api(BaseHTTPRequestHandler):
    def do_POST(self):  # noqa: N802 (the name is http.server's)
        body = self.rfile.read(int(self.headers["Content-Length"]))
        database.execute("INSERT INTO orders (id) VALUES (%(id)s)", json.loads(body))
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
        database.execute(sys.argv[1], json.loads(record.value()))
