"""The test program on kcat: one group consumer, and a new producer for each command."""
import itertools
import queue
import subprocess
import threading
import time

from line_protocol import BOOTSTRAP, TOPIC, commands

KCAT = ["kcat", "-F", "/dev/null", "-b", BOOTSTRAP, "-m", "60"]


def read_records():
    for line in consumer.stdout:
        consumed.put(line.replace(" origin=", " "))


# kcat only commits automatically, so `commit-offsets` has nothing to do.
consumer = subprocess.Popen(
    [*KCAT, "-G", TOPIC, "-u", "-f", r"%p %o %k %s %h\n", "-X", "auto.offset.reset=earliest",
     "-X", "check.crcs=true", TOPIC], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
consumed: queue.Queue = queue.Queue()
threading.Thread(target=read_records, daemon=True).start()
# The first and last commands are not transactional: after a marker, the committed offset would
# be higher than the driver expects.
modes = itertools.cycle(["enable.idempotence=true", *[f"transactional.id={TOPIC}"] * 2])

for command, records in commands():
    if command == "produce":
        header = records[0]["headers"][0][1].decode()
        subprocess.run(
            [*KCAT, "-P", "-t", TOPIC, "-K:", "-z", "snappy", "-H", f"origin={header}",
             "-X", next(modes)],
            input=b"".join(b"%s:%s\n" % (one["key"], one["value"]) for one in records), check=True)
    elif command == "poll":
        time.sleep(0.2)
        assert consumer.poll() is None, "the consumer has exited"
        while not consumed.empty():
            print(consumed.get(), end="")
consumer.terminate()
assert consumer.wait() == 0
