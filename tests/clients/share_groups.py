"""Runs Java's share consumer and admin client, and crashes the partition leader in between."""
import subprocess
import threading
import uuid

import toolchains
from target import FAST_FAILOVER, eventually, scenario, started

# A member cannot leave while its coordinator is unreachable, so its session must expire soon.
CONFIG = FAST_FAILOVER | {
    "group.share.heartbeat.interval.ms": 500, "group.share.min.heartbeat.interval.ms": 500,
    "group.share.session.timeout.ms": 10_000, "group.share.min.session.timeout.ms": 10_000}


def test(arguments, logs):
    command = toolchains.java("WithShareGroups")
    name = f"share-{uuid.uuid4().hex[:8]}"
    with (started(arguments, logs, scenario(config=CONFIG)) as target,
          open(logs / "client.log", "w") as log):
        target.create_topic(name, 1, {})
        with subprocess.Popen([*command, target.bootstrap, name], stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, stderr=log, text=True) as client:
            watchdog = threading.Timer(180, client.kill)
            watchdog.start()
            try:
                assert client.stdout.readline() == "ready for a crash\n", "see client.log"
                if target.server:
                    old = target.leader(name)
                    target.server.step("crash", f"broker:{old}")
                    eventually("a new leader", lambda: target.leader(name) not in (old, None))
                client.communicate("\n")
            finally:
                watchdog.cancel()
                client.kill()
        assert client.returncode == 0, "see client.log"
    return "both acknowledgement modes, and the admin calls"
