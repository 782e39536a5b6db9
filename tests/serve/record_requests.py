"""Builds the fields of the requests that read and write partitions. A topic is (name, ID)."""


def produce(topic, records, **fields):
    """`records`: the bytes for partition 0, or a list of (partition, bytes)."""
    partitions = records if isinstance(records, list) else [(0, records)]
    return {"acks": -1, "timeout_ms": 30_000, **fields, "topic_data": [{
        "name": topic[0], "topic_id": topic[1],
        "partition_data": [{"index": index, "records": data} for index, data in partitions]}]}


def produced(response):
    return response["responses"][0]["partition_responses"][0]


def position(topic, offset=0, **fields):
    """An element of `topics` in a Fetch request."""
    return {"topic": topic[0], "topic_id": topic[1],
            "partitions": [{"fetch_offset": offset, "partition_max_bytes": 1 << 20, **fields}]}


def fetched(response):
    return response["responses"][0]["partitions"][0]


def list_offsets(topic, timestamp, replica_id=-1, **fields):
    return {"replica_id": replica_id,
            "topics": [{"name": topic[0], "partitions": [{"timestamp": timestamp, **fields}]}]}


def listed(response):
    return response["topics"][0]["partitions"][0]
