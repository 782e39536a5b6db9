"""Inserts five orders per second for 50 seconds, and knows nothing about Kafka."""
import time

import psycopg

database = None
for _ in range(250):
    try:
        if database is None or database.closed:
            database = psycopg.connect(autocommit=True)
        if database.execute("INSERT INTO orders SELECT coalesce(max(id), 0) + 1 FROM orders "
                            "RETURNING id").fetchone()[0] >= 250:
            break
    except psycopg.OperationalError as error:
        print(error)
    time.sleep(0.2)
