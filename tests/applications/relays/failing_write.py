"""Stores each order in the database of its argument, and ignores the error of a second write."""
import contextlib
import os
import sys
from typing import Any

from confluent_kafka import Consumer

database: Any
if sys.argv[1] == "redis":
    import redis
    database = redis.Redis("db")
elif sys.argv[1] == "mongodb":
    import pymongo
    database = pymongo.MongoClient("db").test
    database.history.replace_one({"_id": 1}, {}, upsert=True)
elif sys.argv[1] == "mariadb":
    import pymysql
    database = pymysql.connect(host="db", user="app", database="app", autocommit=True).cursor()
else:
    import psycopg
    database = psycopg.connect(host="db", autocommit=True).cursor()


def store(order):
    if sys.argv[1] == "redis":
        database.sadd("orders", order)
        database.incr("orders")
    elif sys.argv[1] == "mongodb":
        database.orders.insert_one({"_id": order})
        database.history.insert_one({"_id": 1})
    else:
        for table in "orders", "history":
            database.execute(f"CREATE TABLE IF NOT EXISTS {table} (id text NOT NULL)")
        database.execute("INSERT INTO orders VALUES (%s)", [order])
        database.execute("INSERT INTO history VALUES (NULL)")


consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "group.id": "sink", "auto.offset.reset": "earliest"})
consumer.subscribe(["orders"])
while True:
    if (record := consumer.poll(1)) is not None and not record.error():
        with contextlib.suppress(Exception):
            store((record.key() or b"").decode())
