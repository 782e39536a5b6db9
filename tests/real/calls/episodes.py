"""Correct uses of the clients. An episode closes its clients and leaves no transaction open."""
from script import Config, Script

ASSIGNORS = ["RangeAssignor", "RoundRobinAssignor", "CooperativeStickyAssignor"]
# A listener records its calls. "commit" also commits when partitions are revoked, and "rewind" and
# "seek" move assigned partitions to their beginning or to offset 1.
LISTENERS = [None, "record", "commit", "commit", "rewind", "seek"]


def fill(s: Script) -> None:
    """Gives each input partition at least two records."""
    producer = s.producer()
    for index, partition in enumerate(s.partitions(s.input)):
        for _ in range(s.rng.randint(2, 3)):
            s.send(producer, s.input, index)
            s.sizes[partition] += 1
    s.call(producer, "close")


def produce(s: Script, topic: str | None = None) -> None:
    choices: list[Config] = [
        {}, {"linger.ms": 0}, {"linger.ms": 200}, {"batch.size": 100},
        {"enable.idempotence": False, "max.in.flight.requests.per.connection": 1}]
    config = s.rng.choice(choices)
    producer = s.producer(config)
    s.sends(producer, topic)
    if s.chance(0.6):
        s.call(producer, s.rng.choice(["flush", "get"]))
        s.sends(producer, topic)
    s.call(producer, "close")
    if s.chance(0.2):
        s.producer(config, producer)
        s.sends(producer, topic)
        s.call(producer, "close")


def transactions(s: Script) -> None:
    """A consumer reads during and after some of the transactions."""
    everything = s.partitions(*s.topics)
    producer = s.transactional()
    consumer = s.consumer({"group.id": None})
    s.call(consumer, "assign", partitions=everything)
    for _ in range(s.rng.randint(1, 3)):
        s.call(producer, "begin_transaction")
        if s.chance(0.85):
            s.sends(producer)
        if s.chance(0.4):
            s.call(producer, "flush")
            s.await_markers()
            s.read([consumer], everything)
        s.end_transaction(producer)
    if s.chance(0.25):  # Closing aborts the transaction.
        s.call(producer, "begin_transaction")
        s.sends(producer)
        s.call(producer, "flush")
    s.call(producer, "close")
    s.await_markers()
    s.read([consumer], everything)
    s.call(consumer, "close")


def commit(s: Script, consumer: str, partitions: list[str]) -> None:
    arguments = {"offsets": s.offsets(partitions)} if s.chance(0.4) else {}
    if s.chance(0.6):
        s.call(consumer, "commit_sync", **arguments)
    else:
        with s.known_coordinator(consumer):
            s.call(consumer, "commit_async", **arguments)
            s.call(consumer, "commit_sync", offsets={})  # Waits for the asynchronous commit.
    s.committed(consumer)


def use(s: Script, consumer: str, partitions: list[str]) -> None:
    """Draws calls for a consumer that owns these partitions, and reads them to the end."""
    for _ in range(s.rng.randint(2, 6)):
        match s.rng.choice(["seek", "reset", "pause", "resume", "positions", "read", "commit",
                            "commit", "produce"]):
            case "seek":
                for partition, offset in s.offsets(partitions).items():
                    s.call(consumer, "seek", partition=partition, offset=offset)
            case "reset":
                s.call(consumer, s.rng.choice(["seek_to_beginning", "seek_to_end"]),
                       partitions=s.some(partitions) if s.chance(0.7) else [])
            case "pause" | "resume" as call:
                s.call(consumer, call, partitions=s.some(partitions))
                s.call(consumer, "paused")
            case "positions":
                s.call(consumer, "positions")
            case "read":
                s.read([consumer], partitions)
            case "commit":
                commit(s, consumer, partitions)
            case "produce":
                produce(s)
    s.read([consumer], partitions)
    s.call(consumer, "positions")


def reader_config(s: Script) -> Config:
    return {"auto.offset.reset": s.rng.choice(["earliest", "earliest", "latest"]),
            "enable.auto.commit": s.chance(0.3), "max.poll.records": s.rng.choice([2, 500])}


def assigned(s: Script) -> None:
    consumer = s.consumer(reader_config(s))
    for _ in range(s.rng.randint(1, 2)):
        partitions = s.some(s.partitions(*s.topics))
        s.call(consumer, "assign", partitions=partitions)
        s.call(consumer, "assignment")
        use(s, consumer, partitions)
    s.leave(consumer)


def member_config(s: Script) -> Config:
    if s.protocol == "consumer":
        return {}
    return {"partition.assignment.strategy":
            f"org.apache.kafka.clients.consumer.{s.rng.choice(ASSIGNORS)}"}


def join(s: Script, config: Config, others: list[str]) -> str:
    """Adds a member that subscribes to the input topic, and waits for the rebalance."""
    consumer = s.consumer(config)
    s.call(consumer, "subscribe", topics=[s.input], listener=s.rng.choice(LISTENERS))
    s.read([*others, consumer], s.partitions(s.input))
    return consumer


def subscribed(s: Script) -> None:
    consumer = join(s, reader_config(s) | member_config(s), [])
    use(s, consumer, s.partitions(s.input))
    if s.chance(0.4):
        topics = s.rng.choice([[s.output], [s.input, s.output]])
        s.call(consumer, "subscribe", topics=topics, listener="record")
        s.read([consumer], s.partitions(*topics))
        use(s, consumer, s.partitions(*topics))
    s.leave(consumer)


def unsubscribing(s: Script) -> None:
    """A consumer gives up its partitions, and then subscribes again or assigns some."""
    config = reader_config(s) | member_config(s)
    partitions = s.partitions(s.input)
    others = [join(s, config, [])] if s.chance(0.4) else []
    consumer = join(s, config, others)
    with s.known_coordinator(consumer):
        call, arguments = s.rng.choice([("unsubscribe", {}), ("unsubscribe", {}),
                                        ("assign", {"partitions": []})])
        s.call(consumer, call, **arguments)
    s.call(consumer, "assignment")
    s.committed(consumer)
    for other in others:
        s.read([other], partitions)
        s.leave(other)
    if s.chance(0.5):
        s.call(consumer, "subscribe", topics=[s.input], listener="record")
    else:
        s.call(consumer, "assign", partitions=partitions)
    s.read([consumer], partitions)
    use(s, consumer, partitions)
    s.leave(consumer)


def two_members(s: Script) -> None:
    config = reader_config(s) | member_config(s)
    partitions = s.partitions(s.input)
    members = [join(s, config, [])]
    if s.chance(0.5):
        use(s, members[0], partitions)
    members.append(join(s, config, members))
    produce(s, s.input)
    s.read(members, partitions)
    for member in members:
        s.call(member, "assignment")
        s.call(member, "paused")
        if s.chance(0.5):
            s.call(member, "commit_sync")
    s.leave(members.pop(s.rng.randrange(2)))
    s.read(members, partitions)
    s.leave(members[0])


def partial_read(s: Script) -> None:
    """A consumer commits in the middle of a fetch, and its successor continues there."""
    config: Config = {"group.id": s.name("g"), "max.poll.records": 1}
    partitions = [s.rng.choice(s.partitions(s.input))]
    for limit in ({"limit": s.rng.randint(1, 2)}, {}):
        consumer = s.consumer(config)
        s.call(consumer, "assign", partitions=partitions)
        s.read([consumer], partitions, **limit)
        s.call(consumer, "position", partition=partitions[0])
        s.call(consumer, "commit_sync")
        s.leave(consumer)


def transform(s: Script) -> None:
    """Consumes, produces, and commits the offsets in the transaction."""
    consumer = join(s, member_config(s), [])
    producer = s.transactional()
    for _ in range(s.rng.randint(1, 2)):
        produce(s, s.input)
        s.read([consumer], s.partitions(s.input))
        s.call(producer, "begin_transaction")
        if s.chance(0.8):
            s.sends(producer, s.output)
        s.call(consumer, "group_metadata")
        s.call(producer, "send_offsets_to_transaction", positions_of=consumer,
               **({"metadata_of": consumer} if s.chance(0.75) else {"group": s.group}))
        s.end_transaction(producer)
        s.committed(consumer)
    s.call(producer, "close")
    s.await_markers()
    s.leave(consumer)


def audit(s: Script) -> None:
    """Reads the final logs with both isolation levels, and the group's offsets."""
    everything = s.partitions(*s.topics)
    s.call(None, "await_recovery")
    for level in ("read_committed", "read_uncommitted"):
        consumer = s.consumer({"isolation.level": level})
        s.call(consumer, "assign", partitions=everything)
        s.call(consumer, "seek_to_beginning", partitions=everything)
        s.read([consumer], everything)
        s.leave(consumer)


EPISODES = [produce, transactions, transactions, assigned, subscribed, two_members, two_members,
            partial_read, transform, transform, unsubscribing]
