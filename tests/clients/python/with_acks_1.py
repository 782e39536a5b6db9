"""The `produce` and `poll` commands on confluent-kafka, with acks=1 and one batch per command."""
from confluent_kafka import Consumer, Producer, TopicPartition
from line_protocol import BOOTSTRAP, TOPIC, commands, report

producer = Producer({"bootstrap.servers": BOOTSTRAP, "client.id": "acks-1", "acks": 1,
                     "linger.ms": 60000})
consumer = Consumer({"bootstrap.servers": BOOTSTRAP, "group.id": TOPIC,
                     "enable.auto.commit": False})
consumer.assign([TopicPartition(TOPIC, 0, 0)])


def send(records):
    errors = []
    for record in records:
        producer.produce(TOPIC, **record, on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    assert errors == [None] * len(records), errors


for command, items in commands():
    if command == "produce":
        send(items)
        continue
    for one in consumer.consume(500, 0.2):
        assert not one.error(), one.error()
        report(one.partition(), one.offset(), one.key(), one.value(), one.headers())
consumer.close()
