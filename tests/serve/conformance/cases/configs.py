"""DescribeConfigs, AlterConfigs, IncrementalAlterConfigs and ListConfigResources."""
from probe import eventually

TOPIC, BROKER, GROUP = 2, 4, 32
SET, DELETE, APPEND, SUBTRACT = range(4)


def resource(kind, name, **fields):
    return {"resource_type": kind, "resource_name": name, **fields}


def fetch_configs(probe, kind, name, keys, version=None, synonyms=True):
    return probe.call(3, "DescribeConfigs", version, include_synonyms=synonyms,
                      resources=[resource(kind, name, configuration_keys=keys)])


def describe(probe, kind, name, keys=None, version=4, synonyms=True):
    """Records each config as a list of its fields, to keep the expected file small."""
    response = fetch_configs(probe, kind, name, keys, version, synonyms)
    for result in response["results"]:
        for config in result["configs"]:
            config["synonyms"] = [list(one.values()) for one in config["synonyms"]]
        result["configs"] = sorted(list(one.values()) for one in result["configs"])
    probe.record(f"DescribeConfigs v{version}: {keys}", response)


def await_value(probe, kind, name, key, value):
    eventually(lambda: [value] == [
        one["value"] for one in fetch_configs(probe, kind, name, [key])["results"][0]["configs"]])


def alter(probe, kind, name, *changes, version=None, **fields):
    configs = [dict(zip(("name", "value", "config_operation"), one)) for one in changes]
    probe.check(str(changes), 3, "IncrementalAlterConfigs", version, **fields,
                resources=[resource(kind, name, configs=configs)])


def replace(probe, kind, name, *pairs, version=None, **fields):
    configs = [{"name": key, "value": value} for key, value in pairs]
    probe.check(str(pairs), 3, "AlterConfigs", version, **fields,
                resources=[resource(kind, name, configs=configs)])


def case_describe_topic(probe):
    name, _ = probe.create_topic("t", [[1]], {"segment.bytes": " 2000000"})
    describe(probe, TOPIC, name)
    describe(probe, TOPIC, name, ["segment.bytes"], synonyms=False)
    for version in probe.versions("DescribeConfigs"):
        describe(probe, TOPIC, name, ["segment.bytes", "retention.ms", "no.such.key"], version)
    probe.record("empty list", len(fetch_configs(probe, TOPIC, name, [])["results"][0]["configs"]))


def case_describe_broker(probe):
    describe(probe, BROKER, "3", [
        "node.id", "broker.id", "process.roles", "broker.rack", "log.retention.ms",
        "log.retention.hours", "log.cleanup.policy", "offsets.topic.num.partitions",
        "min.insync.replicas", "ssl.key.password", "log.cleaner.io.max.bytes.per.second",
        "auto.create.topics.enable", "principal.builder.class", "message.max.bytes",
        "share.coordinator.state.topic.min.isr"])
    describe(probe, BROKER, "", ["min.insync.replicas", "message.max.bytes"])
    configs = fetch_configs(probe, BROKER, "3", None)["results"][0]["configs"]
    # case_broker_precedence runs at the same time, and adds this key for a moment.
    configs = [one for one in configs if one["name"] != "plugin.key"]
    probe.record("number of writable keys", sum(not one["read_only"] for one in configs))


def case_invalid_resources(probe):
    for kind, name in ((TOPIC, probe.name("unknown")), (TOPIC, ""), (TOPIC, "a b"), (BROKER, "1"),
                       (BROKER, "x"), (BROKER, "-1"), (GROUP, ""), (0, "x"), (99, "x")):
        describe(probe, kind, name)
        alter(probe, kind, name)
    replace(probe, TOPIC, probe.name("unknown"))
    alter(probe, TOPIC, probe.name("unknown"), ("retention.ms", "x"))
    for api in ("AlterConfigs", "IncrementalAlterConfigs"):
        probe.check("no resources", 1, api)
    # Kafka 4.4.0 throws an exception and never responds if AlterConfigs has a duplicate.
    probe.check("duplicate", 1, "IncrementalAlterConfigs",
                resources=[resource(TOPIC, probe.name(suffix)) for suffix in "aba"])


def case_topic_values(probe):
    name, _ = probe.create_topic("t", [[1]])
    for key, values in {
        "retention.ms": ["", "1.0", "-02", str(2**63), str(2**63 - 1), None],
        "segment.bytes": ["1", str(2**31)], "min.insync.replicas": ["0", "99"],
        "min.cleanable.dirty.ratio": ["x", "1.2.3", "-1", "2", "1e-5", "1e+1"],
        "cleanup.policy": ["x", "", "Compact", "delete,delete", "delete,"],
        "compression.type": ["x", "GZIP"], "message.timestamp.type": ["x"], "preallocate": ["1"],
        "compression.gzip.level": ["0", "10", "x"], "compression.lz4.level": ["18"],
        "leader.replication.throttled.replicas": ["*", "0:1, 1:2", "0", "*,0:1"],
        "message.format.version": ["3.0"], "log.retention.ms": ["1"],
        "remote.storage.enable": ["false"], "local.retention.ms": ["1000"],
    }.items():
        for value in values:
            alter(probe, TOPIC, name, (key, value), validate_only=True)
    describe(probe, TOPIC, name, ["retention.ms"])


def case_incremental_operations(probe):
    name, _ = probe.create_topic("t", [[1]])
    alter(probe, TOPIC, name, ("retention.ms", "1"), ("retention.ms", "2"))
    alter(probe, TOPIC, name, ("retention.ms", "1"), ("segment.ms", "0"))
    for change in (("retention.ms", "1", APPEND), ("x", "1", SUBTRACT), ("x", None, DELETE),
                   ("retention.ms", "1", 9), ("cleanup.policy", "x", APPEND)):
        alter(probe, TOPIC, name, change)
    for version in probe.versions("IncrementalAlterConfigs"):
        for value, operation, result in (("compact", APPEND, "delete,compact"),
                                         ("delete", SUBTRACT, "compact"), (None, DELETE, "delete")):
            alter(probe, TOPIC, name, ("cleanup.policy", value, operation), version=version)
            await_value(probe, TOPIC, name, "cleanup.policy", result)
    describe(probe, TOPIC, name, ["cleanup.policy", "retention.ms"])


def case_replace(probe):
    name, _ = probe.create_topic("t", [[1]], {"segment.ms": "5000"})
    replace(probe, TOPIC, name, ("retention.ms", None), ("segment.ms", None))
    replace(probe, TOPIC, name, ("retention.ms", "x"))
    replace(probe, TOPIC, name, validate_only=True)
    describe(probe, TOPIC, name, ["segment.ms"])
    for version in probe.versions("AlterConfigs"):
        replace(probe, TOPIC, name, ("retention.ms", str(version)), version=version)
        await_value(probe, TOPIC, name, "retention.ms", str(version))
    describe(probe, TOPIC, name, ["segment.ms", "retention.ms"])


def case_broker_values(probe):
    for change in (
        ("num.partitions", "2"), ("num.partitions", None, DELETE), ("no.such.key", "1"),
        ("log.retention.ms", "x"), ("log.retention.ms", "0"), ("log.retention.ms", "-5"),
        ("log.roll.ms", "0"), ("log.roll.jitter.ms", "-1"), ("log.segment.bytes", "1"),
        ("num.io.threads", "100"), ("log.cleaner.threads", "3"), ("min.insync.replicas", "2"),
        ("log.cleaner.dedupe.buffer.size", "1"), ("ssl.key.password", "x"),
        ("log.retention.ms", "1", APPEND), ("x", "1", SUBTRACT), ("log.retention.ms", "1", 9),
        ("log.cleanup.policy", "compact", APPEND), ("leader.replication.throttled.rate", "-1"),
    ):
        alter(probe, BROKER, "3", change, validate_only=True)
    alter(probe, BROKER, "", ("min.insync.replicas", None, DELETE), validate_only=True)
    alter(probe, BROKER, "", ("listeners", "PLAINTEXT://127.0.0.1:0"), validate_only=True)
    replace(probe, BROKER, "", validate_only=True)


def case_broker_precedence(probe):
    key, rate = "log.cleaner.backoff.ms", "leader.replication.throttled.rate"
    for name, value in (("", "15001"), ("3", "15002")):
        alter(probe, BROKER, name, (key, value), (rate, "1000000000"), ("plugin.key", "x"))
        await_value(probe, BROKER, "3", key, value)
        describe(probe, BROKER, name, [key, rate, "plugin.key"])
    replace(probe, BROKER, "3")
    alter(probe, BROKER, "", *((one, None, DELETE) for one in (key, rate, "plugin.key")))
    await_value(probe, BROKER, "3", key, "15000")


def case_group(probe):
    name, key = probe.name("g"), "consumer.session.timeout.ms"
    for change in (("x", "1"), (key, "x"), (key, "0"), (key, "1000"), (key, "99999"),
                   ("consumer.heartbeat.interval.ms", "1"),
                   ("consumer.assignment.interval.ms", "99999"), (key, "50000")):
        alter(probe, GROUP, name, change)
    await_value(probe, GROUP, name, key, "50000")
    describe(probe, GROUP, name)


def case_list_resources(probe):
    def listed(version, types):
        response = probe.call(3, "ListConfigResources", version, resource_types=types)
        response["config_resources"] = [
            one for one in response["config_resources"]
            if one["resource_type"] == BROKER or one["resource_name"].startswith(probe.prefix)]
        return response

    probe.create_topic("t", [[1]])
    alter(probe, GROUP, probe.name("g"), ("consumer.session.timeout.ms", "50000"))
    eventually(lambda: listed(1, [GROUP])["config_resources"])
    for version, types in ((0, []), (1, []), (1, [TOPIC, TOPIC]), (1, [16]), (1, [TOPIC, 99])):
        probe.record(f"ListConfigResources v{version}: {types}", listed(version, types),
                     sort=["config_resources"])
