"""The test program on kafka-python."""
import itertools
import logging

from kafka import KafkaConsumer, KafkaProducer, OffsetAndMetadata, TopicPartition
from line_protocol import BOOTSTRAP, TOPIC, commands, report


def send(sender, records):
    for future in [sender.send(TOPIC, **record) for record in records]:
        future.get()


logging.basicConfig()
config = {"bootstrap_servers": BOOTSTRAP, "enable_idempotence": True, "compression_type": "gzip"}
producer = KafkaProducer(**config)
transactional = KafkaProducer(**config, transactional_id=TOPIC)
transactional.init_transactions()
consumer = KafkaConsumer(TOPIC, bootstrap_servers=BOOTSTRAP, group_id=TOPIC,
                         auto_offset_reset="earliest", enable_auto_commit=False,
                         isolation_level="read_committed")

for command, items in commands():
    if command == "produce":
        send(producer, items)
    elif command == "transact":
        transactional.begin_transaction()
        send(transactional, items)
    elif command == "poll":
        for one in itertools.chain(*consumer.poll(5000).values()):
            report(one.partition, one.offset, one.key, one.value, one.headers)
    else:
        offsets = {TopicPartition(TOPIC, partition): OffsetAndMetadata(offset, "", -1)
                   for partition, offset in items}
        if command == "commit-offsets":
            consumer.commit(offsets)
            continue
        transactional.send_offsets_to_transaction(offsets, consumer.group_metadata())
        if command == "commit":
            transactional.commit_transaction()
        else:
            transactional.abort_transaction()
for client in (consumer, producer, transactional):
    client.close()
