"""Load for tools/bench/serve.py: `load.py BOOTSTRAP TOPIC RECORDS [RECORDS-PER-SECOND]`.

Produces records of 100 bytes with idempotence. With a rate, a group also consumes them.
"""
import random
import sys
import time

from confluent_kafka import Consumer, Producer, TopicPartition

bootstrap, topic, count = sys.argv[1], sys.argv[2], int(sys.argv[3])
rate = int(sys.argv[4]) if len(sys.argv) > 4 else None
producer = Producer({"bootstrap.servers": bootstrap, "enable.idempotence": True,
                     "batch.size": 16384, "linger.ms": 5, "enable.metrics.push": False})
consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": topic,
                     "auto.offset.reset": "earliest", "enable.metrics.push": False})
partitions = producer.list_topics(topic, 60).topics[topic].partitions


def consume(seconds):
    return sum(not one.error() for one in consumer.consume(10000, seconds))


if rate:
    consumer.subscribe([topic])
start, consumed = time.monotonic(), 0
for number in range(count):
    producer.produce(topic, random.randbytes(100), partition=number % len(partitions))
    if number % 100 == 0:
        producer.poll(0)
        while len(producer) > 50000:
            producer.poll(0.01)
        if rate:
            consumed += consume(max(0, start + number / rate - time.monotonic()))
assert producer.flush(120) == 0, "records are still in flight"
stored = sum(consumer.get_watermark_offsets(TopicPartition(topic, one), 60)[1]
             for one in partitions)
assert stored == count, f"the topic has {stored} of {count} records"
while rate and consumed < count:
    more = consume(5)
    assert more, f"the group has consumed {consumed} of {count} records"
    consumed += more
consumer.close()
