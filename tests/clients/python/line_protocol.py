"""The program's side of the protocol in ../README.md."""
import sys

BOOTSTRAP, TOPIC = sys.argv[1:3]


def commands():
    """Yields each command with its records (keyword arguments for a producer) or its offsets."""
    for line in sys.stdin:
        command, *words = line.split()
        pairs = [word.encode().split(b":") for word in words]
        if command in ("produce", "transact"):
            yield command, [{"key": key, "value": value, "headers": [("origin", pairs[0][0])]}
                            for key, value in pairs[1:]]
        else:
            yield command, [(int(partition), int(offset)) for partition, offset in pairs]
        print("done", flush=True)


def report(partition, offset, key, value, headers):
    print(partition, offset, key.decode(), value.decode(), dict(headers)["origin"].decode())
