"""A reader of Kafka's log segments (record batch format v2, uncompressed or gzip)."""

import gzip
import io
import struct
from collections import defaultdict
from dataclasses import dataclass

# Base offset, length, attributes, last offset delta, producer id, record count.
BATCH_HEADER = struct.Struct(">qi9xhi16xq6xi")
CODEC, TRANSACTIONAL, CONTROL = 0x07, 0x10, 0x20
COMMIT_KEY = b"\0\0\0\1"


@dataclass
class Record:
    name: str  # As in the history: "first[0]#12".
    offset: int
    state: str  # committed, aborted or open


def varint(stream):
    value = shift = 0
    while True:
        byte = stream.read(1)[0]
        value |= (byte & 0x7F) << shift
        shift += 7
        if byte < 0x80:
            return (value >> 1) ^ -(value & 1)


def field(stream):
    return stream.read(max(varint(stream), 0))


def batch_records(body, count):
    """Yield the offset delta, key and name of each record."""
    stream = io.BytesIO(body)
    for _ in range(count):
        varint(stream)  # Length.
        stream.read(1)  # Attributes.
        varint(stream)  # Timestamp delta.
        delta, key, value = varint(stream), field(stream), field(stream)
        headers = {field(stream): field(stream) for _ in range(varint(stream))}
        name = headers.get(b"id", value).partition(b" ")[0]
        yield delta, key, name.decode("latin-1").replace(":", "#")


def log_start(directory):
    checkpoint = directory.parent / "log-start-offset-checkpoint"
    for line in checkpoint.read_text().splitlines()[2:] if checkpoint.exists() else []:
        topic, partition, offset = line.split()
        if f"{topic}-{partition}" == directory.name:
            return int(offset)
    return 0


def read_log(directory):
    """Return the data records of one replica, from its log start offset on."""
    records, transactions = [], defaultdict(list)
    for segment in sorted(directory.glob("*.log")):
        data, position = segment.read_bytes(), 0
        while position + BATCH_HEADER.size <= len(data):
            base, length, flags, _, producer, count = BATCH_HEADER.unpack_from(data, position)
            end = position + 12 + length
            if end > len(data):
                break  # A torn write on a broker that has not restarted.
            body, position = data[position + BATCH_HEADER.size : end], end
            if flags & CODEC:
                body = gzip.decompress(body)
            for delta, key, name in batch_records(body, count):
                if flags & CONTROL:
                    for record in transactions.pop(producer, []):
                        record.state = "committed" if key == COMMIT_KEY else "aborted"
                elif flags & TRANSACTIONAL:
                    records.append(Record(name, base + delta, "open"))
                    transactions[producer].append(records[-1])
                else:
                    records.append(Record(name, base + delta, "committed"))
    start = log_start(directory)
    return [record for record in records if record.offset >= start]


def final_log(data, partition):
    """Return the leader's records or, without a leader, those of all replicas."""
    brokers = [partition["leader"]] if partition["leader"] >= 0 else partition["replicas"]
    return [
        record
        for broker in brokers
        for directory in data.glob(f"*-{broker}/**/{partition['name']}")
        for record in read_log(directory)
    ]
