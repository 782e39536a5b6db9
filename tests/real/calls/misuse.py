"""Episodes in which calls fail. They follow the same rules as those in episodes.py."""
from episodes import join, member_config, produce
from script import MAX_MESSAGE_BYTES, NEVER_MS, Config, Script

TRANSACTION_CALLS = ["init_transactions", "begin_transaction", "commit_transaction",
                     "abort_transaction", "send_offsets_to_transaction"]
SHORT_TIMEOUT_MS = 4000


def transaction_call(s: Script, producer: str, call: str) -> None:
    if call == "send_offsets_to_transaction":
        s.call(producer, call, offsets=s.offsets(s.partitions(s.input)), group=s.group)
    else:
        s.call(producer, call)


def carry_on(s: Script, producer: str) -> None:
    """Draws calls for a transactional producer that may have failed, and closes it."""
    for call in s.rng.choices([*TRANSACTION_CALLS, "send", "send", "commit_transaction",
                               "abort_transaction"], k=s.rng.randint(3, 6)):
        if call == "send":
            # Outside of a transaction, the record would block flush() until it expires.
            s.call(producer, "begin_transaction")
            s.send(producer)
            s.flush_failure(producer)
        else:
            transaction_call(s, producer, call)
    s.call(producer, "close")
    s.await_markers()


def fenced_producer(s: Script) -> None:
    old = s.transactional()
    if s.chance(0.75):
        s.call(old, "begin_transaction")
        s.sends(old)
        s.call(old, "flush")
    new = s.transactional()
    if s.chance(0.5):
        s.call(new, "begin_transaction")
        s.sends(new)
        s.end_transaction(new)
    s.await_markers()
    carry_on(s, old)
    s.call(new, "close")


def expired_transaction(s: Script) -> None:
    with s.healthy_cluster():
        producer = s.transactional({"transaction.timeout.ms": SHORT_TIMEOUT_MS})
        s.call(producer, "begin_transaction")
        s.send(producer)
        s.call(producer, "flush")
        s.await_markers(expired=True)
        carry_on(s, producer)


def wrong_transaction_state(s: Script) -> None:
    producer = s.transactional(init=s.chance(0.6)) if s.chance(0.75) else s.producer()
    for call in s.rng.choices(TRANSACTION_CALLS, k=s.rng.randint(4, 8)):
        transaction_call(s, producer, call)
    s.call(producer, "close")
    s.await_markers()


def send_outside_transaction(s: Script) -> None:
    """The next transaction writes to the same partition, because Java keeps the record."""
    is_initialized = s.chance(0.6)
    with s.healthy_cluster():
        producer = s.transactional(init=is_initialized)
        s.send(producer, s.output, 0)
        if not is_initialized:
            s.call(producer, "init_transactions")
        s.call(producer, "begin_transaction")
        s.send(producer, s.output, 0)
        s.end_transaction(producer, 0.8)
    s.call(producer, "close")
    s.await_markers()


def abort_unsent_records(s: Script) -> None:
    producer = s.transactional({"linger.ms": NEVER_MS, "delivery.timeout.ms": 2 * NEVER_MS})
    s.call(producer, "begin_transaction")
    if s.chance(0.5):
        s.sends(producer)
        s.call(producer, "flush")
    s.send(producer)
    s.call(None, "sleep", ms=500)  # The sender thread, woken by the send, must be idle again.
    s.call(producer, "abort_transaction")
    carry_on(s, producer)


def invalid_record(s: Script, config: Config, record: Config) -> None:
    is_transactional = s.chance(0.5)
    producer = s.transactional(config) if is_transactional else s.producer(config)
    if is_transactional:
        s.call(producer, "begin_transaction")
    if s.chance(0.7):
        s.sends(producer)
        s.call(producer, "flush")
    s.call(producer, "send", **record)
    s.flush_failure(producer)
    if is_transactional:
        carry_on(s, producer)
    else:
        s.sends(producer)
        s.call(producer, "close")


def too_large_record(s: Script) -> None:
    invalid_record(s, {"max.request.size": MAX_MESSAGE_BYTES} if s.chance(0.5) else {},
                   {"topic": s.input, "partition": 0, "value": "x" * (MAX_MESSAGE_BYTES + 100)})


def missing_partition(s: Script) -> None:
    topic, partition = s.rng.choice([(s.input, 9), (s.input, 9), (s.input, -1), (s.name("t"), 0)])
    with s.healthy_cluster():
        invalid_record(s, {"max.block.ms": SHORT_TIMEOUT_MS},
                       {"topic": topic, "partition": partition, "value": "lost"})


def closed_producer(s: Script) -> None:
    producer = s.transactional() if s.chance(0.6) else s.producer()
    s.call(producer, "close")
    for call in s.rng.sample([*TRANSACTION_CALLS, "send", "flush", "close"], 5):
        if call == "send":
            s.send(producer)
        else:
            transaction_call(s, producer, call)


def consumer_calls(s: Script, consumer: str, calls: list[str], partition: str) -> None:
    """Makes some of these calls, each about this partition."""
    arguments: dict[str, Config] = {
        "poll": {"ms": 100}, "subscribe": {"topics": [s.input]},
        "seek": {"partition": partition, "offset": s.rng.choice([0, 0, -1])},
        "position": {"partition": partition},
        **dict.fromkeys(["commit_sync", "commit_async"], {"offsets": {partition: 0}}),
        **dict.fromkeys(["assign", "seek_to_beginning", "seek_to_end", "pause", "resume",
                         "committed"], {"partitions": [partition]})}
    for call in s.rng.sample(calls, min(len(calls), 6)):
        s.call(consumer, call, **arguments.get(call, {}))


NEED_ASSIGNMENT = ["seek", "seek_to_beginning", "seek_to_end", "pause", "resume", "position"]
NEED_GROUP = ["subscribe", "commit_sync", "commit_async", "committed", "group_metadata"]


def closed_consumer(s: Script) -> None:
    consumer = join(s, {}, [])
    s.leave(consumer)
    consumer_calls(s, consumer, [*NEED_ASSIGNMENT, *NEED_GROUP, "poll", "assign", "assignment",
                                 "paused", "close"], s.partitions(s.input)[0])


def wrong_consumer_state(s: Script) -> None:
    owned, other = s.partitions(s.input), s.partitions(s.output)[0]
    state = s.rng.choice(["new", "assigned", "subscribed", "unsubscribed"])
    consumer = join(s, {}, []) if state.endswith("subscribed") else s.consumer()
    if state == "assigned":
        s.call(consumer, "assign", partitions=owned)
    if state == "unsubscribed":
        with s.known_coordinator(consumer):
            s.call(consumer, "subscribe", topics=[])
    invalid = {"assigned": "subscribe", "subscribed": "assign"}.get(state, "poll")
    consumer_calls(s, consumer, [invalid], other)
    consumer_calls(s, consumer, NEED_ASSIGNMENT, other)
    s.call(consumer, "assignment")
    s.leave(consumer)


def no_group(s: Script) -> None:
    consumer = s.consumer({"group.id": None})
    consumer_calls(s, consumer, NEED_GROUP, s.partitions(s.input)[0])
    s.call(consumer, "close")


def no_offset(s: Script) -> None:
    partitions = s.partitions(s.input)
    consumer = s.consumer({"group.id": s.name("g"), "auto.offset.reset": "none"})
    if s.chance(0.5):
        s.call(consumer, "assign", partitions=partitions)
    else:
        s.call(consumer, "subscribe", topics=[s.input])
    s.read([consumer], partitions)
    s.call(consumer, "position", partition=partitions[0])
    s.call(consumer, "seek_to_beginning", partitions=partitions)
    s.read([consumer], partitions)
    s.leave(consumer)


def offset_out_of_range(s: Script) -> None:
    partitions = [s.rng.choice(s.partitions(s.input))]
    consumer = s.consumer({"auto.offset.reset": s.rng.choice(["none", "earliest", "latest"])})
    s.call(consumer, "assign", partitions=partitions)
    for offset in (1000, 1):
        s.call(consumer, "seek", partition=partitions[0], offset=offset)
        s.read([consumer], partitions)
        s.call(consumer, "positions")
    s.leave(consumer)


def commit_from_outside(s: Script) -> None:
    """The consumer has not joined the group, which may have a member."""
    members = [join(s, {}, [])] if s.chance(0.6) else []
    partitions = s.partitions(s.input)
    outsider = s.consumer()
    if s.chance(0.5):
        s.call(outsider, "assign", partitions=partitions)
    else:
        s.call(outsider, "subscribe", topics=[s.input])
    with s.known_coordinator(outsider):
        s.call(outsider, "commit_async", offsets=s.offsets(partitions))
        s.call(outsider, "commit_sync", offsets=s.offsets(partitions))
    for consumer in [outsider, *members]:
        s.leave(consumer)


def send_stale_offsets(s: Script, consumer: str) -> None:
    producer = s.transactional()
    s.call(producer, "begin_transaction")
    s.sends(producer, s.output)
    s.call(producer, "flush")
    s.call(producer, "send_offsets_to_transaction", offsets=s.offsets(s.partitions(s.input)),
           metadata_of=consumer)
    carry_on(s, producer)


def stale_group_metadata(s: Script) -> None:
    config = member_config(s)
    first = join(s, config, [])
    s.call(first, "group_metadata")
    if s.chance(0.6):
        second = join(s, config, [first])
        send_stale_offsets(s, first)
        s.leave(second)
        s.read([first], s.partitions(s.input))
        s.leave(first)
    else:
        s.leave(first)
        send_stale_offsets(s, first)


def lost_membership(s: Script) -> None:
    """The consumer exceeds max.poll.interval.ms, commits, and then joins again."""
    with s.healthy_cluster():
        consumer = join(s, member_config(s) | {"max.poll.interval.ms": SHORT_TIMEOUT_MS}, [])
        s.call(consumer, "group_metadata")
        s.call(None, "sleep", ms=SHORT_TIMEOUT_MS + 2000)
        if s.chance(0.4):
            s.call(consumer, "commit_async")
        s.call(consumer, "commit_sync")
        if s.chance(0.4):
            send_stale_offsets(s, consumer)
        produce(s, s.output)
        s.read([consumer], s.partitions(s.input))
        s.call(consumer, "commit_sync")
        s.leave(consumer)


def pending_offsets(s: Script) -> None:
    """Offsets in an open transaction block committed(), position() and poll()."""
    partitions = s.partitions(s.input)
    with s.healthy_cluster():
        producer = s.transactional()
        s.call(producer, "begin_transaction")
        s.call(producer, "send_offsets_to_transaction", offsets=dict.fromkeys(partitions, 1),
               group=s.group)
        consumer = s.consumer({"default.api.timeout.ms": SHORT_TIMEOUT_MS})
        s.call(consumer, "assign", partitions=partitions)
        if s.chance(0.25):
            s.call(consumer, "poll", ms=SHORT_TIMEOUT_MS + 3000)
        else:
            consumer_calls(s, consumer, [s.rng.choice(["committed", "position"])], partitions[0])
        s.end_transaction(producer)
        s.call(producer, "close")
        s.await_markers()
        s.read([consumer], partitions)
        s.leave(consumer)


MISUSES = [fenced_producer, fenced_producer, fenced_producer, expired_transaction,
           wrong_transaction_state, send_outside_transaction, abort_unsent_records,
           too_large_record, too_large_record, missing_partition, closed_producer, closed_consumer,
           wrong_consumer_state, wrong_consumer_state, no_group, no_offset, offset_out_of_range,
           commit_from_outside, stale_group_metadata, stale_group_metadata, lost_membership,
           pending_offsets]
