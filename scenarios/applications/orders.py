"""Accepts orders over HTTP. Bug: it writes to PostgreSQL and to Kafka. --fixed uses an outbox."""
import json
import os
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

import psycopg
from confluent_kafka import KafkaError, Message, Producer

FIXED = "--fixed" in sys.argv
producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]})
database: psycopg.Connection | None = None


def sql(statement: str, *values: Any) -> psycopg.Cursor:
    global database
    if database is None or database.closed:
        database = psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)
    return database.execute(statement, values)


def mark_sent(error: KafkaError | None, record: Message) -> None:
    if error is None:
        sql("UPDATE orders SET sent = true WHERE id = %s", int(record.key() or 0))


class Orders(BaseHTTPRequestHandler):
    def do_POST(self) -> None:  # noqa: N802 (the name is http.server's)
        order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["order"]
        sql("INSERT INTO orders (id) VALUES (%s)", order)
        if not FIXED:
            producer.produce("orders", key=str(order))
        self.send_response(201)
        self.end_headers()


server = HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Orders)
server.timeout = 1
while True:
    server.handle_request()
    try:
        for (unsent,) in sql("SELECT id FROM orders WHERE NOT sent").fetchall() if FIXED else []:
            producer.produce("orders", key=str(unsent), on_delivery=mark_sent)
        producer.flush(1 if FIXED else 0)
    except psycopg.OperationalError as problem:
        print(problem, file=sys.stderr)
