"""An ordinary integration test, which expects the Kafka of compose.yaml."""
import unittest

from confluent_kafka import Consumer, Producer

KAFKA = {"bootstrap.servers": "localhost:9092"}


class Orders(unittest.TestCase):
    def test_an_order_reaches_its_consumer(self) -> None:
        producer = Producer(KAFKA)
        producer.produce("orders", b"tea")
        self.assertEqual(producer.flush(30), 0)
        consumer = Consumer(KAFKA | {"group.id": "shipping", "auto.offset.reset": "earliest"})
        self.addCleanup(consumer.close)
        consumer.subscribe(["orders"])
        self.assertEqual([record.value() for record in consumer.consume(1, 30)], [b"tea"])
