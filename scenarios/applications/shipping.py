"""Writes an Avro parcel for each Avro order. Bug: it skips orders while the registry is down.

It means to skip only malformed orders. Run with --fixed to compare.
"""
import os
import signal
import sys
import threading
from pathlib import Path

from confluent_kafka import Consumer, KafkaException, Producer
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.serialization import MessageField, SerializationContext, SerializationError

MALFORMED = (SerializationError, EOFError) if "--fixed" in sys.argv else (Exception,)

cluster: dict = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
# Optional, such as KAFKA_SECURITY_PROTOCOL=SASL_SSL.
for setting in ("security.protocol", "sasl.mechanism", "sasl.username", "sasl.password",
                "ssl.ca.location", "ssl.certificate.location", "ssl.key.location"):
    if value := os.environ.get("KAFKA_" + setting.upper().replace(".", "_")):
        cluster[setting] = value

registry = SchemaRegistryClient({"url": os.environ["SCHEMA_REGISTRY_URL"],
                                 "cache.latest.ttl.sec": 2, "max.retries": 0})
read_order = AvroDeserializer(registry)
write_parcel = AvroSerializer(registry, Path(__file__).with_name("parcel.avsc").read_text(),
                              conf={"auto.register.schemas": False, "use.latest.version": True})
stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())


def on_delivery(error, _parcel):
    if error:
        raise KafkaException(error)


def parcel_for(message):
    order = read_order(message.value(), SerializationContext("orders", MessageField.VALUE))
    parcel = {"order": order["order"], "size": "LARGE" if order["grams"] > 2000 else "SMALL"}
    return write_parcel(parcel, SerializationContext("parcels", MessageField.VALUE))


def ship(message):
    """Returns False if the program must stop before the order is done."""
    while not stopping.is_set():
        try:
            parcel = parcel_for(message)
        except MALFORMED as error:
            print(f"skipping the malformed order at offset {message.offset()}: {error!r}")
            return True
        except Exception as error:
            print(f"waiting for the registry: {error!r}", file=sys.stderr)
            stopping.wait(1)
            continue
        producer.produce("parcels", parcel, message.key(), on_delivery=on_delivery)
        producer.flush()
        return True
    return False


producer = Producer({**cluster, "enable.idempotence": True})
consumer = Consumer({**cluster, "group.id": "shipping", "auto.offset.reset": "earliest",
                     "enable.auto.offset.store": False, "session.timeout.ms": 10000})
consumer.subscribe(["orders"])
while not stopping.is_set():
    received = consumer.poll(1)
    if received is None:
        continue
    if received.error():
        print(received.error(), file=sys.stderr)
    elif ship(received):
        try:
            consumer.store_offsets(received)
        except KafkaException as error:  # The partition now belongs to another instance.
            print(error, file=sys.stderr)
consumer.close()
