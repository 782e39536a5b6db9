"""A minimal Kafka client that sends any served request in any version.

Messages are dicts with the field names of model/serving/wire/codec/apis.txt. Omitted fields get
their defaults, and fields that the version does not have are ignored.
"""
import gzip
import io
import socket
import struct
import sys
import time
import uuid
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "model/serving/wire/codec"))
from api_table import read_advertised_apis, read_apis  # noqa: E402, F401

APIS = read_apis()
NUMBERS = {"bool": "?", "int8": "b", "int16": "h", "uint16": "H", "int32": "i", "int64": "q",
           "float64": "d"}


def uvarint(number):
    out = bytearray()
    while number >= 0x80:
        out.append(number & 0x7F | 0x80)
        number >>= 7
    return bytes(out) + bytes([number])


def varint(number):
    return uvarint(number << 1 ^ number >> 63)


def read_uvarint(stream):
    byte = stream.read(1)[0]
    return byte if byte < 0x80 else byte & 0x7F | read_uvarint(stream) << 7


def read_number(stream, code):
    return struct.unpack(">" + code, stream.read(struct.calcsize(code)))[0]


def default_of(field):
    if field.default is not None:
        return {"null": None, "true": True}[field.default] if field.default.isalpha() else int(
            field.default, 0)
    if field.is_array:
        return []
    return {} if field.fields else {
        "string": "", "bytes": b"", "records": b"", "uuid": uuid.UUID(int=0)}.get(field.type, 0)


class Format:
    def __init__(self, api, version):
        self.version = version
        self.flexible = version in APIS[api].flexible

    def length(self, value, code):
        size = -1 if value is None else len(value)
        return uvarint(size + 1) if self.flexible else struct.pack(">" + code, size)

    def encode_element(self, field, value):
        if field.fields:
            return self.encode(field.fields, value)
        if field.type in NUMBERS:
            return struct.pack(">" + NUMBERS[field.type], value)
        if field.type == "uuid":
            return value.bytes
        value = value.encode() if isinstance(value, str) else value
        return self.length(value, "h" if field.type == "string" else "i") + (value or b"")

    def encode_field(self, field, value):
        if field.is_array:
            return self.length(value, "i") + b"".join(
                self.encode_element(field, one) for one in value or [])
        if field.fields and self.version in field.nullable:
            return b"\xff" if value is None else b"\1" + self.encode(field.fields, value)
        return self.encode_element(field, value)

    def encode(self, fields, values):
        assert set(values) <= {field.name for field in fields}, f"unknown field in {values}"
        out, tagged = b"", []
        for field in fields:
            if self.version not in field.versions:
                continue
            encoded = self.encode_field(field, values.get(field.name, default_of(field)))
            if field.tag is None:
                out += encoded
            elif field.name in values:
                tagged.append(uvarint(field.tag) + uvarint(len(encoded)) + encoded)
        return out + uvarint(len(tagged)) + b"".join(sorted(tagged)) if self.flexible else out

    def read_length(self, stream, code):
        return read_uvarint(stream) - 1 if self.flexible else read_number(stream, code)

    def decode_element(self, field, stream):
        if field.fields:
            return self.decode(field.fields, stream)
        if field.type in NUMBERS:
            return read_number(stream, NUMBERS[field.type])
        if field.type == "uuid":
            return uuid.UUID(bytes=stream.read(16))
        size = self.read_length(stream, "h" if field.type == "string" else "i")
        if size < 0:
            return None
        data = stream.read(size)
        return data.decode(errors="replace") if field.type == "string" else data

    def decode_field(self, field, stream):
        if field.is_array:
            size = self.read_length(stream, "i")
            return None if size < 0 else [self.decode_element(field, stream) for _ in range(size)]
        if field.fields and self.version in field.nullable and read_number(stream, "b") < 0:
            return None
        return self.decode_element(field, stream)

    def decode(self, fields, stream):
        values = {field.name: self.decode_field(field, stream) for field in fields
                  if self.version in field.versions and field.tag is None}
        for _ in range(read_uvarint(stream) if self.flexible else 0):
            tag = read_uvarint(stream)
            field = next(one for one in fields if one.tag == tag)
            data = io.BytesIO(stream.read(read_uvarint(stream)))
            values[field.name] = self.decode_field(field, data)
        return values


def request_frame(api, version, fields, correlation=1, client_id="test"):
    """Without the size prefix."""
    layout = Format(api, version)
    name = client_id.encode()
    return (struct.pack(">hhih", APIS[api].key, version, correlation, len(name)) + name
            + b"\0" * layout.flexible + layout.encode(APIS[api].request, fields))


class Connection:
    def __init__(self, address, client_id="test", timeout=60, tls=None):
        """`tls` is an ssl.SSLContext."""
        host, port = address.rsplit(":", 1)
        self.socket = socket.create_connection((host, int(port)), timeout)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_hostname=host)
        self.stream = self.socket.makefile("rb")
        self.client_id = client_id
        self.sent = []

    def close(self):
        self.stream.close()
        self.socket.close()

    def send_frame(self, frame):
        self.socket.sendall(struct.pack(">i", len(frame)) + frame)

    def send(self, api, version, /, **fields):
        self.send_frame(request_frame(api, version, fields, len(self.sent), self.client_id))
        self.sent.append((api, version))

    def receive_frame(self):
        """Raises ConnectionError if the broker has closed the connection."""
        prefix = self.stream.read(4)
        if len(prefix) < 4:
            raise ConnectionError("closed by the broker")
        return self.stream.read(int.from_bytes(prefix, "big"))

    def receive(self):
        stream = io.BytesIO(self.receive_frame())
        api, version = self.sent[read_number(stream, "i")]
        layout = Format(api, version)
        if api != "ApiVersions":
            layout.decode([], stream)
        response = layout.decode(APIS[api].response, stream)
        assert not stream.read(), f"{api} v{version} has trailing bytes"
        return response

    def call(self, api, version, /, **fields):
        self.send(api, version, **fields)
        return self.receive()


def crc_entry(value):
    for _ in range(8):
        value = value >> 1 ^ 0x82F63B78 * (value & 1)
    return value


CRC_TABLE = [crc_entry(byte) for byte in range(256)]


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc = CRC_TABLE[(crc ^ byte) & 0xFF] ^ crc >> 8
    return crc ^ 0xFFFFFFFF


def encode_record(index, record):
    def sized(data):
        return varint(-1) if data is None else varint(len(data)) + data

    record = record if isinstance(record, dict) else {"value": record}
    headers = record.get("headers", [])
    return sized(b"\0" + varint(record.get("time_delta", 0)) + varint(record.get("delta", index))
                 + sized(record.get("key")) + sized(record.get("value")) + varint(len(headers))
                 + b"".join(sized(key) + sized(value) for key, value in headers))


def record_batch(records, producer=(-1, -1), sequence=-1, attributes=0, timestamp=None):
    """A record is a value, or a dict of key, value, headers, time_delta and (offset) delta.

    `attributes`: 1 compresses with gzip, and 0x10 is transactional.
    """
    timestamp = int(time.time() * 1000) if timestamp is None else timestamp
    latest = max((one.get("time_delta", 0) for one in records if isinstance(one, dict)), default=0)
    body = b"".join(encode_record(index, one) for index, one in enumerate(records))
    checked = struct.pack(">hiqqqhii", attributes, len(records) - 1, timestamp, timestamp + latest,
                          *producer, sequence, len(records))
    checked += gzip.compress(body, mtime=0) if attributes & 7 == 1 else body
    return struct.pack(">qiibI", 0, len(checked) + 9, -1, 2, crc32c(checked)) + checked


def read_batches(data):
    """Decodes the complete batches, which must be uncompressed or compressed with gzip."""
    def number():
        value = read_uvarint(stream)
        return value >> 1 ^ -(value & 1)

    def sized():
        size = number()
        return None if size < 0 else stream.read(size)

    names = ("base_offset length leader_epoch magic crc attributes last_offset_delta "
             "base_timestamp max_timestamp producer_id producer_epoch base_sequence count").split()
    batches = []
    while len(data) >= 61 and (end := 12 + int.from_bytes(data[8:12], "big")) <= len(data):
        batch = dict(zip(names, struct.unpack(">qiibIhiqqqhii", data[:61])))
        batch["records"] = []
        assert batch.pop("crc") == crc32c(data[21:end])
        body, data = data[61:end], data[end:]
        stream = io.BytesIO(gzip.decompress(body) if batch["attributes"] & 7 else body)
        for _ in range(batch["count"]):
            number()
            stream.read(1)
            batch["records"].append({
                "time_delta": number(), "delta": number(), "key": sized(), "value": sized(),
                "headers": [(sized(), sized()) for _ in range(number())]})
        batches.append(batch)
    return batches
