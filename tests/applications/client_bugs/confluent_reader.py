"""Prints the orders in partition 0. It joins no group, so no rebalance can repeat a record."""
import argparse
import json
import os
import sys

from confluent_kafka import OFFSET_BEGINNING, Consumer, TopicPartition

OFFSET_TAIL = -2000  # RD_KAFKA_OFFSET_TAIL_BASE, for offsets relative to the end.

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--rewind-after", type=int, metavar="RECORDS", help="seek back once")
parser.add_argument("config", nargs="*", metavar="KEY=VALUE")
arguments = parser.parse_args()
consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "group.id": "reader", "enable.auto.commit": False,
                     "auto.offset.reset": "earliest",
                     **dict(entry.split("=") for entry in arguments.config)})
# librdkafka asks its least idle brokers for metadata. The empty topic keeps two of them busy.
consumer.assign([TopicPartition(topic, partition, OFFSET_BEGINNING)
                 for topic, partition in [("orders", 0), ("invoices", 0), ("invoices", 1)]])

count = 0
while True:
    order = consumer.poll(1)
    if order is None:
        continue
    if order.error():
        print(order.error(), file=sys.stderr)
        continue
    print(f"read {json.loads(order.value())['order']}", flush=True)
    count += 1
    if count == arguments.rewind_after:
        consumer.seek(TopicPartition("orders", 0, OFFSET_TAIL - 50))
