"""Uses confluent-kafka's serializers and deserializers of one format on `odradek serve`.

Arguments: the bootstrap servers, the registry's URL, the format, and the folder of the schemas.
It reads three orders that a template wrote, and writes them again under a new and a known subject.
"""
import importlib
import sys
import tempfile
from pathlib import Path

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf.json_format import MessageToDict
from grpc_tools import protoc

BOOTSTRAP, URL, FORMAT, FOLDER = sys.argv[1:]


def registry():
    """A new client has no cache, so each step asks the server."""
    return SchemaRegistryClient({"url": URL})


def with_reference(file, kind, name, referenced):
    registered = registry().register_schema_full_response(
        name, Schema(Path(FOLDER, referenced).read_text(), kind))
    return Schema(Path(FOLDER, file).read_text(), kind,
                  [SchemaReference(name, name, registered.version)])


def order_message():
    with tempfile.TemporaryDirectory() as out:
        includes = Path(protoc.__file__).with_name("_proto")
        assert protoc.main(["protoc", f"-I{FOLDER}", f"-I{includes}", f"--python_out={out}",
                            "order.proto", "places/address.proto"]) == 0
        sys.path.insert(0, out)
        return importlib.import_module("order_pb2").Order


def serdes():
    """Returns functions that make a serializer for a configuration, and a deserializer."""
    if FORMAT == "protobuf":
        message = order_message()
        return (lambda conf: ProtobufSerializer(message, registry(), conf),
                lambda: ProtobufDeserializer(message, {}, registry()))
    if FORMAT == "avro":
        schema = with_reference("order.avsc", "AVRO", "shop.common.Address", "address.avsc")
        return (lambda conf: AvroSerializer(registry(), schema, conf=conf),
                lambda: AvroDeserializer(registry()))
    schema = with_reference("order.json", "JSON", "address.json", "address.json")
    return (lambda conf: JSONSerializer(schema, registry(), conf=conf),
            lambda: JSONDeserializer(None, schema_registry_client=registry()))


def read(topic, deserializer, count):
    consumer = Consumer({"bootstrap.servers": BOOTSTRAP, "group.id": topic,
                         "enable.auto.commit": False})
    consumer.assign([TopicPartition(topic, 0, 0)])
    messages = consumer.consume(count, 60)
    consumer.close()
    context = SerializationContext(topic, MessageField.VALUE)
    return [deserializer(one.value(), context) for one in messages]


def main():
    make_serializer, make_deserializer = serdes()
    orders = read("orders", make_deserializer(), 3)
    plain = [MessageToDict(one) if FORMAT == "protobuf" else one for one in orders]
    assert [(int(one["order"]), one["customer"], one["address"], one["weights"], one["flags"])
            for one in plain] == [(number, str(number), {"city": "Zürich"}, [1.5], {"gift": True})
                                  for number in (1, 2, 3)], plain
    assert all(str(one["placed"]).startswith("20") for one in plain), plain

    producer = Producer({"bootstrap.servers": BOOTSTRAP})
    for subject_of, conf in (("invoices", {}), ("orders", {"auto.register.schemas": False}),
                             ("orders", {"auto.register.schemas": False,
                                         "use.latest.version": True})):
        serializer = make_serializer(conf)
        for order in orders:
            producer.produce("invoices", serializer(
                order, SerializationContext(subject_of, MessageField.VALUE)))
    assert producer.flush(60) == 0
    assert read("invoices", make_deserializer(), 9) == orders * 3
    assert registry().get_versions("invoices-value") == [1]


main()
