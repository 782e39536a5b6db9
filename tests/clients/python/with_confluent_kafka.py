"""The test program on confluent-kafka."""
import os
import sys
import time

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition
from line_protocol import BOOTSTRAP, TOPIC, commands, report


def send(sender, records):
    errors = []
    for record in records:
        sender.produce(TOPIC, **record, on_delivery=lambda error, _: errors.append(error))
    sender.flush()
    assert errors == [None] * len(records), errors


def retry(call, *arguments):
    """librdkafka leaves some retries of the transactional calls to the application."""
    while True:
        try:
            return call(*arguments)
        except KafkaException as error:
            if not error.args[0].retriable():
                raise
            print(error, file=sys.stderr)
            time.sleep(0.2)


cluster: dict = {"bootstrap.servers": BOOTSTRAP}
if "SASL_MECHANISM" in os.environ:
    variables = {"sasl.mechanism": "SASL_MECHANISM", "sasl.username": "SASL_USER",
                 "sasl.password": "SASL_PASSWORD", "ssl.ca.location": "TLS_CA",
                 "ssl.certificate.location": "TLS_CLIENT", "ssl.key.location": "TLS_CLIENT"}
    cluster |= {key: os.environ[name] for key, name in variables.items()}
    cluster["security.protocol"] = "SASL_SSL"
config = {**cluster, "enable.idempotence": True, "compression.type": "zstd"}
producer = Producer(config)
consumer = Consumer({**cluster, "group.id": TOPIC, "check.crcs": True,
                     "auto.offset.reset": "earliest", "enable.auto.commit": False})
consumer.subscribe([TOPIC])

for command, items in commands():
    if command == "produce":
        send(producer, items)
    elif command == "transact":
        # A new producer has no cached group coordinator. See librdkafka #5511 in ../README.md.
        transactional = Producer({**config, "transactional.id": TOPIC})
        retry(transactional.init_transactions)
        transactional.begin_transaction()
        send(transactional, items)
    elif command == "poll":
        for one in consumer.consume(500, 0.2):
            assert not one.error(), one.error()
            report(one.partition(), one.offset(), one.key(), one.value(), one.headers())
    else:
        offsets = [TopicPartition(TOPIC, *item) for item in items]
        if command == "commit-offsets":
            consumer.commit(offsets=offsets, asynchronous=False)
            continue
        retry(transactional.send_offsets_to_transaction, offsets,
              consumer.consumer_group_metadata())
        retry(transactional.commit_transaction if command == "commit"
              else transactional.abort_transaction)
consumer.close()
