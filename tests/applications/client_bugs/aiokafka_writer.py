"""Writes one order in each transaction, and fails if a transaction takes 20 s."""
import asyncio
import json
import os
import sys

from aiokafka import AIOKafkaProducer


async def write(producer, number):
    async with producer.transaction():
        await producer.send("orders", json.dumps({"order": number}).encode())


async def main():
    async with AIOKafkaProducer(bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                                transactional_id="writer") as producer:
        for number in range(75):
            print(f"accepted {number}", flush=True)
            transaction = asyncio.create_task(write(producer, number))
            await asyncio.wait([transaction], timeout=20)
            if not transaction.done():
                print("the transaction is stuck", file=sys.stderr, flush=True)
                os._exit(1)  # Closing the producer would wait for the transaction.
            transaction.result()
            await asyncio.sleep(0.2)


asyncio.run(main())
