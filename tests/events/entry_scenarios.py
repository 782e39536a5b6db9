"""Short scenarios that together reach every event, value and metric."""

import sys

from modes import (
    CLIENT_MODES,
    CLUSTER_MODES,
    Mode,
    consumer,
    group_config,
    producer,
    small_scenario,
    step,
)

from launcher import ROOT

KRAFT = Mode("kraft")
JAVA = Mode("kraft", "classic", "java")
CLEANUP = {
    "log.retention.check.interval.ms": 500,
    "log.initial.task.delay.ms": 500,
    "log.cleaner.backoff.ms": 500,
}


def topic(*replicas, **config):
    """Each argument lists a partition's brokers. An underscore in a key stands for a dot."""
    return {
        "assignment": {str(index): brokers for index, brokers in enumerate(replicas)},
        "config": {key.replace("_", "."): value for key, value in config.items()},
    }


def reader(name, config=None, **fields):
    return {
        "type": "reader",
        "topics": [name],
        "config": {"auto.offset.reset": "earliest", **(config or {})},
        **fields,
    }


def upon(event, where, action, target, lasting=None, count=1):
    return {
        "when": {"event": event, "where": where, "count": count},
        "do": action,
        "target": target,
    } | ({"for": f"{lasting}s"} if lasting else {})


def reassign(seconds, name, replicas):
    return step(
        seconds, "reassign", partitions=[{"topic": name, "partition": 0, "replicas": replicas}]
    )


def replication(mode):
    scenario = small_scenario(mode, "replication", 3, 20)
    scenario["topics"] = {
        "orders": topic([1, 2], unclean_leader_election_enable=True),
        "strict": topic([2, 3], min_insync_replicas=2),
        "moved": topic([3]),
        "doomed": topic([3]),
    }
    scenario["workloads"] = {
        "shop": producer(mode, "orders", {"acks": "1", "enable.idempotence": False}),
        "audit": reader("orders", {"auto.offset.reset": "none"}, **{"from": "beginning"}),
        "tail": reader("orders"),
    }
    scenario["timeline"] = [
        step(1, "config", topic="doomed", set={"retention.ms": 500}),
        step(2, "shutdown", "broker:2", 5),
        step(2.5, "partition", None, 2) | {"between": ["broker:1", "broker:3"]},
        reassign(3, "moved", [1]),
        step(4, "reassign", cancel=True, topic="moved"),
        step(5, "delete-topic", topic="doomed"),
        step(6, "power-loss", "broker:1", 8, powerLoss="keep-all"),
        reassign(11, "moved", [2]),
    ]
    if mode.is_kraft:
        scenario["timeline"].append(step(10, "unregister-broker", broker=1))
    return scenario


def recreated_topic(mode):
    """The new leader does not know the epoch of the reader's position."""
    scenario = small_scenario(mode, "recreated-topic", 2, 14, {"auto.create.topics.enable": False})
    scenario["topics"] = {"orders": topic([1])}
    scenario["workloads"] = {"shop": producer(mode, "orders"), "audit": reader("orders")}
    scenario["timeline"] = [
        *(reassign(1 + i, "orders", [2 - i % 2]) for i in range(3)),
        step(6, "pause", "client:audit", 4),
        step(6.5, "delete-topic", topic="orders"),
        step(7, "create-topic", topic="orders", assignment={"0": [2]}),
        reassign(8, "orders", [1]),
    ]
    return scenario


def quorum(mode):
    scenario = small_scenario(
        mode, "quorum", 1, 20, {"metadata.log.max.record.bytes.between.snapshots": 300}
    )
    scenario["cluster"]["controllers"]["count"] = 3
    scenario["topics"] = {"orders": topic([1])}
    scenario["timeline"] = [
        step(4, "isolate", "controller:active", 5),
        step(11, "pause", "controller:active", 2.5),
        step(17, "crash", "controller:0", 1),
    ]
    return scenario


def storage(mode):
    scenario = small_scenario(mode, "storage", 2, 10, CLEANUP)
    scenario["topics"] = {
        "orders": topic([1, 2], segment_ms=1000, flush_messages=1),
        "aged": topic([1], segment_ms=1000, retention_ms=1000),
        "sized": topic([1], segment_ms=1000, retention_bytes=500),
        "keyed": topic([1], segment_ms=1000, cleanup_policy="compact"),
    }
    scenario["workloads"] = {name: producer(mode, name) for name in scenario["topics"]}
    scenario["workloads"]["late"] = reader("orders", start="6s", **{"from": 0})
    scenario["timeline"] = [
        step(4, "delete-records", topic="orders", offset="high-watermark"),
        step(7, "disk-full", "broker:2", 1),
    ]
    return scenario


def directories(mode):
    config = {"log.dirs": "/d0,/d1", "replica.fetch.max.bytes": 20000}
    if mode.is_kraft:
        config["metadata.log.dir"] = "/metadata"
    scenario = small_scenario(mode, "directories", 1, 34, config)
    scenario["storage"] = {"directories": {"*/*": {}}}
    scenario["topics"] = {"orders": topic([1])}
    scenario["workloads"] = {
        "shop": producer(mode, "orders", records=30, rate="30/s", value={"size": 10000})
    }
    throttle = "replica.alter.log.dirs.io.max.bytes.per.second"

    def move(seconds, **directory):
        return step(seconds, "move-replica", topic="orders", partition=0, broker=1, **directory)

    scenario["timeline"] = [
        move(2, directory=1),
        move(3, directory=0),
        step(4, "config", broker=1, set={throttle: 1000}),
        move(5, directory=1),
        move(6, directory=0),
        move(7, directory=1),
        step(8, "crash", "broker:1", 1),
        step(14, "disk-fail", "directory:1/1", 1),
        step(16, "clean-restart", "broker:1"),
    ]
    return scenario


def promotion_at_startup(mode):
    scenario = directories(mode) | {"name": "promotion-at-startup"}
    scenario["run"]["duration"] = "10s"
    scenario["timeline"] = [
        step(2, "move-replica", topic="orders", partition=0, broker=1),
        upon("ReplicaMoveChanged", {"state": "Queued"}, "pause", "controller:0", 1),
        step(2.5, "crash", "broker:1", 2),
    ]
    return scenario


def tiered_scenario(mode, name, brokers, seconds):
    prefix = "rlmm.config.remote.log.metadata."
    return small_scenario(
        mode,
        name,
        brokers,
        seconds,
        CLEANUP
        | {
            "remote.log.storage.system.enable": True,
            "remote.log.manager.task.interval.ms": 500,
            prefix + "topic.num.partitions": 1,
            prefix + "topic.replication.factor": 1,
        },
    )


def tiered_topic(replicas, **config):
    return topic(
        replicas,
        **{
            "remote_storage_enable": True,
            "segment_ms": 1000,
            "local_retention_bytes": 1,
            "retention_ms": -1,
            **config,
        },
    )


def tiers(mode):
    scenario = tiered_scenario(mode, "tiers", 2, 22)
    scenario["topics"] = {"orders": tiered_topic([1])}
    scenario["workloads"] = {
        "shop": producer(mode, "orders", stop="12s"),
        "audit": reader("orders", start="8s"),
    }
    scenario["timeline"] = [
        step(5, "remote-store", None, 1, outage=True),
        step(7.5, "remote-store", None, 2, stall=True),
        step(11, "remote-store", None, 2, outage=True),
        reassign(11.5, "orders", [1, 2]),
    ]
    return scenario


def remote_retention(mode):
    scenario = tiered_scenario(mode, "remote-retention", 2, 16)
    scenario["topics"] = {
        "orders": tiered_topic([1]),
        "doomed": tiered_topic([1]),
        "untiered": tiered_topic([1]),
        "aged": tiered_topic([1], retention_ms=3000, local_retention_ms=1000),
        "sized": tiered_topic([1], retention_bytes=1500),
    }
    scenario["workloads"] = {name: producer(mode, name, stop="12s") for name in scenario["topics"]}
    scenario["workloads"]["doomed"]["stop"] = "6s"
    scenario["timeline"] = [
        step(7, "delete-records", topic="orders", offset=10),
        step(7, "delete-topic", topic="doomed"),
        step(
            7,
            "config",
            topic="untiered",
            set={"remote.storage.enable": False, "remote.log.delete.on.disable": True},
        ),
        step(9, "remote-store", None, 2, outage=True, operations=["delete"]),
    ]
    return scenario


def half_built_replica(mode):
    """A replica restarts without its remote leader epochs, and then becomes the leader."""
    scenario = tiered_scenario(mode, "half-built-replica", 3, 24)
    scenario["cluster"]["config"]["rlmm.config.remote.log.metadata.topic.replication.factor"] = 3
    scenario["topics"] = {"orders": tiered_topic([1])}
    scenario["workloads"] = {"shop": producer(mode, "orders")}
    scenario["timeline"] = [
        reassign(3, "orders", [2]),
        step(10, "remote-store", None, 6, outage=True),
        reassign(10.5, "orders", [2, 3]),
        step(12, "clean-restart", "broker:3"),
        reassign(19, "orders", [3]),
    ]
    return scenario


def share_scenario(mode, name, brokers, seconds):
    scenario = small_scenario(
        mode,
        name,
        brokers,
        seconds,
        CLEANUP
        | {
            "share.coordinator.state.topic.num.partitions": 1,
            "share.coordinator.state.topic.replication.factor": 1,
            "share.coordinator.state.topic.min.isr": 1,
            "group.share.min.heartbeat.interval.ms": 400,
            "group.share.heartbeat.interval.ms": 400,
            "group.share.min.record.lock.duration.ms": 1000,
        },
    )
    scenario["groups"] = {
        "workers": {
            "config": {
                "share.auto.offset.reset": "earliest",
                "share.record.lock.duration.ms": 2000,
                "share.delivery.count.limit": 2,
                "share.partition.max.record.locks": 100,
            }
        }
    }
    return scenario


def worker(rules=(), **fields):
    return {
        "type": "share-group",
        "group": "workers",
        "topics": ["orders"],
        "rules": list(rules),
        "config": {"share.acknowledgement.mode": "explicit"},
        **fields,
    }


def share_acknowledgements(mode):
    scenario = share_scenario(mode, "share-acknowledgements", 1, 14)
    scenario["topics"] = {
        "orders": topic([1]),
        "dlq.orders": topic([1], errors_deadletterqueue_group_enable=True),
    }
    scenario["groups"]["workers"]["config"] |= {
        "errors.deadletterqueue.topic.name": "dlq.orders",
        "share.isolation.level": "read_committed",
    }
    scenario["workloads"] = {
        "shop": producer(
            mode,
            "orders",
            {"transactional.id": "shop"},
            start="2s",
            stop="10s",
            transactions={"records": 3, "abort": 0.3},
        ),
        "first": producer(mode, "orders", records=6, rate="100/s"),
        "worker": worker(
            [
                {"offsets": 1, "do": "reject"},
                {"offsets": 2, "do": "release"},
                {"offsets": 3, "do": "renew", "for": "1s"},
                {"from": "5s", "until": "6s", "do": "hold", "for": "3s"},
                {"from": "9s", "do": "crash"},
            ],
            renewInterval="500ms",
        ),
    }
    return scenario


def share_window(mode):
    scenario = share_scenario(mode, "share-window", 1, 7)
    scenario["topics"] = {"orders": topic([1])}
    scenario["workloads"] = {
        "shop": producer(mode, "orders", rate="100/s", start="2s", stop="4s"),
        "holder": worker([{"until": "2500ms", "do": "hold", "for": "3s"}]),
        "worker": worker(start="2500ms"),
    }
    return scenario


def share_outage(mode):
    """Records are deleted unread, and then the coordinator is down until a write is given up."""
    scenario = share_scenario(mode, "share-outage", 2, 68)
    scenario["topics"] = {"orders": topic([1]), "__share_group_state": topic([2])}
    scenario["workloads"] = {
        "shop": producer(mode, "orders", start="2s", stop="9s"),
        "worker": worker([{"until": "2500ms", "do": "hold", "for": "3s"}], stop="10s"),
    }
    scenario["timeline"] = [
        step(4, "delete-records", topic="orders", offset="high-watermark"),
        step(8, "crash", "broker:2", 59),
    ]
    return scenario


def share_compaction(mode):
    scenario = share_scenario(mode, "share-compaction", 1, 14)
    scenario["topics"] = {
        "orders": topic(
            [1], segment_ms=1000, cleanup_policy="compact", min_cleanable_dirty_ratio=0.01
        )
    }
    scenario["workloads"] = {
        "shop": producer(
            mode,
            "orders",
            {"linger.ms": 300},
            rate="10/s",
            key={"gen": "uniform", "cardinality": 6},
        ),
        "worker": worker([{"until": "7s", "do": "hold", "for": "5s"}], start="2s"),
    }
    return scenario


def groups(mode):
    scenario = small_scenario(
        mode,
        "groups",
        1,
        14,
        {"offsets.retention.minutes": 1, "offsets.retention.check.interval.ms": 1000},
    )
    scenario["topics"] = {"orders": topic([1], [1])}
    scenario["workloads"] = {
        "shop": producer(mode, "orders"),
        "biller": consumer(mode, "billing", ["orders"], members=2, processing="150ms"),
        "batch": consumer(mode, "batch", ["orders"], stop="3s"),
    }
    scenario["timeline"] = [
        step(3, "pause", "client:biller[0]", 3.5),
        step(4, "delete-offsets", group="batch", topics=[{"topic": "orders", "partitions": [0]}]),
        step(8, "seek", "client:biller", to=0),
        step(9, "seek", "client:biller", to="end"),
        step(9, "set-workload", workload="biller", member=0, processing="4s"),
        step(10, "shutdown", "client:biller[1]", 1),
        step(12, "clock", "broker:1", skew="2m"),
    ]
    if mode.is_kraft:
        scenario["timeline"].append(
            step(1, "config", group="batch", set={"consumer.heartbeat.interval.ms": 500})
        )
    return scenario


def static_members(mode):
    scenario = small_scenario(mode, "static-members", 1, 12, {"group.max.size": 2})
    scenario["topics"] = {"orders": topic([1], [1])}
    static = {"group.instance.id": "first"}
    scenario["workloads"] = {
        "shop": producer(mode, "orders"),
        "first": consumer(mode, "billing", ["orders"], static),
        "twin": consumer(mode, "billing", ["orders"], static, start="2s"),
        "slow": consumer(mode, "crowd", ["orders"]),
        "extra": consumer(mode, "crowd", ["orders"], members=2, start="2s"),
    }
    return scenario


def sends(mode):
    scenario = small_scenario(mode, "sends", 2, 18)
    scenario["topics"] = {
        "orders": topic([1, 2], unclean_leader_election_enable=True),
        "bulk": topic([2]),
        "__consumer_offsets": topic([2]),
    }
    scenario["quotas"] = [{"clientId": "greedy", "config": {"producer_byte_rate": 100}}]
    scenario["workloads"] = {
        "shop": producer(
            mode,
            "orders",
            {
                "acks": "1",
                "enable.idempotence": False,
                "request.timeout.ms": 700,
                "delivery.timeout.ms": 1500,
            },
        ),
        "greedy": producer(mode, "bulk", {"client.id": "greedy"}, records=3, value={"size": 500}),
        "biller": consumer(mode, "billing", ["orders"], assign=True),
    }
    scenario["timeline"] = [
        step(1, "delete-records", topic="bulk", offset="high-watermark"),
        step(2, "partition", None, 14) | {"between": ["broker:1", "broker:2"]},
        step(6, "isolate", "broker:1", 3),
        step(9.5, "crash", "broker:1", 4),
        step(16, "power-loss", "broker:1", 1),
    ]
    return scenario


def transactions(mode):
    scenario = small_scenario(
        mode,
        "transactions",
        2,
        16,
        {
            "transaction.abort.timed.out.transaction.cleanup.interval.ms": 500,
            "transaction.remove.expired.transaction.cleanup.interval.ms": 500,
            "transactional.id.expiration.ms": 3000,
        },
    )
    scenario["topics"] = {"orders": topic([1, 2]), "invoices": topic([1, 2])}

    def writer(name, abort, **fields):
        return producer(
            mode,
            "orders",
            {"transactional.id": name},
            **fields,
            transactions={"records": 2, "abort": abort},
        )

    scenario["workloads"] = {
        "shop": writer("shop", 0.5),
        "zombie": writer("shared", 0, stop="4s"),
        "successor": writer("shared", 0, start="1100ms", stop="3s"),
    }
    if mode.library == "java":  # A transform always uses the Java client.
        scenario["workloads"]["invoicer"] = {
            "type": "transform",
            "group": "invoicing",
            "topics": ["orders"],
            "to": "invoices",
            "consumerConfig": group_config(mode),
            "stop": "4s",
        }
    scenario["timeline"] = [
        upon(
            "TransactionStateChanged",
            {"transactionalId": "shop", "state": state},
            "crash",
            "there",
            1,
            count,
        )
        for state, count in [("PrepareCommit", 5), ("PrepareAbort", 9)]
    ]
    return scenario


def programs(mode):
    scenario = small_scenario(mode, "programs", 1, 3)
    scenario["topics"] = {"orders": topic([1])}
    python = [sys.executable, "-B", "-S"]
    fixtures = ROOT / "tests/programs/fixtures"
    scenario["services"] = {
        "store": {
            "command": [*python, str(fixtures / "peers.py"), "--files", "{files}"],
            "port": 21300,
        }
    }
    script = (
        "import peers, small_client\n"
        "peers.ask('ECHO hello')\n"
        "small_client.SmallClient().produce('orders', 0, [(b'key', b'value')])"
    )
    scenario["workloads"] = {
        "app": {
            "type": "program",
            "command": [*python, "-c", script],
            "env": {"PYTHONPATH": f"{fixtures}:{ROOT}/tests/serve"},
        }
    }
    return scenario


SCENARIOS = [
    *((build, mode) for build in (groups, sends, transactions) for mode in CLIENT_MODES),
    *((static_members, mode) for mode in (JAVA, Mode("kraft", "consumer", "java"))),
    *(
        (build, mode)
        for build in (replication, storage, directories, programs)
        for mode in CLUSTER_MODES
    ),
    *(
        (build, KRAFT)
        for build in (
            quorum,
            promotion_at_startup,
            tiers,
            remote_retention,
            share_acknowledgements,
            share_window,
            share_outage,
            share_compaction,
            half_built_replica,
            recreated_topic,
        )
    ),
]
