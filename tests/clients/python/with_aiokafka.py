"""The test program on aiokafka."""
import asyncio
import itertools

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition
from line_protocol import BOOTSTRAP, TOPIC, commands, report


async def send(sender, records):
    await asyncio.gather(*[await sender.send(TOPIC, **record) for record in records])


async def execute(producer, transactional, consumer, command, items):
    if command == "produce":
        await send(producer, items)
    elif command == "transact":
        await transactional.begin_transaction()
        await send(transactional, items)
    elif command == "poll":
        for one in itertools.chain(*(await consumer.getmany(timeout_ms=200)).values()):
            report(one.partition, one.offset, one.key, one.value, one.headers)
    else:
        offsets = {TopicPartition(TOPIC, partition): offset for partition, offset in items}
        if command == "commit-offsets":
            await consumer.commit(offsets)
            return
        await transactional.send_offsets_to_transaction(offsets, TOPIC)
        await (transactional.commit_transaction() if command == "commit"
               else transactional.abort_transaction())


async def main():
    config = {"bootstrap_servers": BOOTSTRAP, "enable_idempotence": True,
              "compression_type": "gzip"}
    producer = AIOKafkaProducer(**config)
    transactional = AIOKafkaProducer(**config, transactional_id=TOPIC)
    consumer = AIOKafkaConsumer(TOPIC, bootstrap_servers=BOOTSTRAP, group_id=TOPIC,
                                auto_offset_reset="earliest", enable_auto_commit=False,
                                isolation_level="read_committed")
    lines = commands()
    async with producer, transactional, consumer:
        while line := await asyncio.to_thread(lambda: next(lines, None)):
            await execute(producer, transactional, consumer, *line)


asyncio.run(main())
