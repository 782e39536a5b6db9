"""A client of the built-in schema registry, and the schemas that its tests share."""
import http.client
import json
from contextlib import closing
from pathlib import Path

FILES = Path(__file__).resolve().parent / "schemas"
# Entries for a scenario's "schemas". They describe the same order.
ORDER_SCHEMAS: dict = {
    "avro": {"file": str(FILES / "order.avsc"), "references": [str(FILES / "address.avsc")]},
    "protobuf": {"file": str(FILES / "order.proto"), "message": "Order"},
    "json": {"file": str(FILES / "order.json")},
}
ORDER = {"order": "{id}", "customer": "{id}", "state": "{pick:NEW|PAID}", "placed": "{time}",
         "address": {"city": "Zürich"}, "weights": [1.5], "flags": {"gift": True}}


def call(url, method, path, body=None, headers=None, timeout=30):
    """Returns the status and the JSON of the response."""
    with closing(http.client.HTTPConnection(url.removeprefix("http://"), timeout=timeout)) as one:
        one.request(method, path, None if body is None else json.dumps(body), headers or {})
        response = one.getresponse()
        return response.status, json.loads(response.read())


def register(url, subject, schema, **fields):
    text = schema if isinstance(schema, str) else json.dumps(schema)
    return call(url, "POST", f"/subjects/{subject}/versions", {"schema": text, **fields})


def framed(schema_id, payload):
    return b"\0" + schema_id.to_bytes(4, "big") + payload
