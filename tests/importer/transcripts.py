"""Builds the output of Kafka's tools for the importer's tests."""

import random

SHARE_OFFSETS = """
GROUP           TOPIC           PARTITION  START-OFFSET  LAG
workers         jobs            0          120           3
workers         jobs            1          -             -
"""
SHARE_STATE = """
GROUP           COORDINATOR (ID)          STATE           GROUP-EPOCH  ASSIGNMENT-EPOCH  #MEMBERS
workers         localhost:9092  (1)       Stable          4            4                 3
"""
LOG_DIRS = (
    "Querying brokers for log directories information\n"
    "Received log directory information from brokers 1\n"
    '{"brokers":[{"broker":1,"logDirs":[{"partitions":[{"partition":"jobs-0","size":7,'
    '"offsetLag":0,"isFuture":false}],"error":null,"logDir":"/b"},'
    '{"partitions":[],"error":null,"logDir":"/a"}]}],"version":1}\n')


def topic(name: str, assignment: list[str], configs: str = "") -> str:
    text = (f"Topic: {name}\tTopicId: q1Zr-8LwT0a_5mXcVb3NdA\tPartitionCount: {len(assignment)}"
            f"\tReplicationFactor: {assignment[0].count(',') + 1}\tConfigs: {configs}\n")
    for index, ids in enumerate(assignment):
        text += (f"\tTopic: {name}\tPartition: {index}\tLeader: {ids.split(',')[0]}"
                 f"\tReplicas: {ids}\tIsr: {ids}\tElr: \tLastKnownElr: \n")
    return text


def entry(key: str, value: object, *sources: str) -> str:
    """A line of kafka-configs. A source is a name such as STATIC_BROKER, or a whole synonym."""
    synonyms = (one if ":" in one else f"{one}_CONFIG:{key}={value}" for one in sources)
    return f"  {key}={value} sensitive=false synonyms={{{', '.join(synonyms)}}}\n"


def table(*rows: str) -> str:
    """Aligns rows whose cells are separated by `|`."""
    cells = [row.split("|") for row in rows]
    widths = [max(10, *map(len, column)) for column in zip(*cells)]
    return "".join("\n" + " ".join(map(str.ljust, row, widths)) for row in cells) + "\n"


def offsets(group: str, name: str, members: int) -> str:
    return table(
        "GROUP|TOPIC|PARTITION|CURRENT-OFFSET|LOG-END-OFFSET|LAG|CONSUMER-ID|HOST|CLIENT-ID",
        *(f"{group}|{name}|{i}|17|20|3|consumer-{group}-{i}-5f0c2a|/10.0.0.{i}|consumer-{group}-{i}"
          for i in range(members)))


def random_session(rng: random.Random) -> str:
    """A terminal session with every tool, which describes brokers 10 to 13."""
    brokers = ["10", "11", "12", "13"]
    names = [f"{'shop.' * rng.randrange(4)}events-{i}" for i in range(3)]
    group = "billing" + "-eu" * rng.randrange(4)

    def number() -> int:
        return rng.randrange(10**6, 10**rng.randint(7, 9))

    def configs() -> str:
        return ",".join(rng.sample([
            f"retention.ms={number()}", "cleanup.policy=compact,delete", "min.insync.replicas=2",
            f"delete.retention.ms={number()}", "compression.type=lz4"], rng.randrange(6)))

    outputs = [
        ("kafka-topics.sh --describe",
         "[2025-03-01 10:00:00,123] WARN [AdminClient clientId=adminclient-1] Node 10 is slow "
         "(org.apache.kafka.clients.NetworkClient)\n" + "".join(
            topic(name, [",".join(rng.sample(brokers, 3)) for _ in range(3)], configs())
            for name in names)),
        ("kafka-configs.sh --describe --entity-type topics", "".join(
            f"Dynamic configs for topic {name} are:\n"
            + entry("segment.ms", number(), "DYNAMIC_TOPIC")
            + entry("unclean.leader.election.enable", "true", "DYNAMIC_TOPIC",
                    "DEFAULT_CONFIG:unclean.leader.election.enable=false") for name in names)),
        ("kafka-configs.sh --describe --entity-type users",
         "Quota configs for user-principal 'app', the default client-id are "
         f"consumer_byte_rate={number()}.0, producer_byte_rate=1.048576E7\n"),
        ("kafka-consumer-groups.sh --describe --all-groups", offsets(group, names[0], 2)),
        ("kafka-consumer-groups.sh --describe --all-groups --state", table(
            "GROUP|COORDINATOR (ID)|ASSIGNMENT-STRATEGY|STATE|#MEMBERS",
            f"{group}|kafka-10:9092  (10)|cooperative-sticky|Stable|12")),
        ("kafka-reassign-partitions.sh --list", "Current partition reassignments:\n" + "".join(
            f"shop.moving.events-{i}: replicas: 11,12,10. adding: 11. removing: 10.\n"
            for i in range(2))),
        ("kafka-broker-api-versions.sh --bootstrap-server kafka-10:9092", "".join(
            f"kafka-{i}.internal:9092 (id: {i} rack: zone-{i} isFenced: false) -> (\n"
            "\tProduce(0): 0 to 13 [usable: 13],\n\tDescribeTransactions(65): 0 [usable: 0]\n)\n"
            for i in brokers)) if rng.random() < 0.5 else
        ("kafka-cluster.sh list-endpoints", table(
            "ID|HOST|PORT|RACK|STATE|ENDPOINT_TYPE",
            *(f"{i}|kafka-{i}|9092|zone-{i}|unfenced|broker" for i in brokers))),
        ("kafka-metadata-quorum.sh describe --status",
         "LeaderId:               100\nCurrentVoters:          [100,101,102,103,104]\n"),
        ("kafka-features.sh describe",
         "Feature: metadata.version\tSupportedMinVersion: 3.3-IV3\tSupportedMaxVersion: 4.1-IV1"
         "\tFinalizedVersionLevel: 4.0-IV3\tEpoch: 12\n"),
        ("cat config/server.properties",
         "# Managed by the platform team. Changes to this file are overwritten.\nnode.id=10\n"
         f"process.roles=broker\nlog.retention.bytes={number()}\n"
         "transaction.state.log.replication.factor=4\n"),
    ]
    rng.shuffle(outputs)
    prompt = rng.choice(["$ ", "ops@kafka-1:/opt/kafka$ ", "[ops@kafka-1 ~]$ ", "bash-5.1# ", ""])
    return "".join(f"{prompt}{command}\n" * bool(prompt) + text for command, text in outputs)
