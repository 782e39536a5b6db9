"""Renames the topics, groups and clients of a scenario to words that Odradek itself uses."""

import re

KEYWORDS = (
    # ZooKeeper's paths
    *("state", "partitions", "topics", "brokers", "ids", "config", "changes", "admin"),
    *("controller", "controller_epoch", "delete_topics", "migration", "zookeeper", "0"),
    # files and folders of a broker
    *("log", "index", "txnindex", "snapshot", "quorum-state", "leader-epoch-checkpoint"),
    *("orders-delete", "orders-future", "orders-stray", "orders-0", "d0", "remote"),
    # selectors and processes
    *("all", "leader", "clients", "active", "there", "broker-1", "controller-3000", "zk-0"),
    # scenario fields, comment fields, templates and JSON
    *("rate", "with", "password", "users", "type", "name", "default", "timeline", "null", "true"),
    *("_why", "x-orders", "sender", "-"),
    # Kafka's own topics
    *("__audit", "__cluster_metadata2", "__cluster_metadata-0", "__transaction_state2"),
)
TOPIC_FIELDS = {"topic", "topics", "to"}
CLIENT_FIELDS = {"group", "groups", "workloads", "transactional.id", "client.id"}
SELECTOR_FIELDS = {"target", "between"}
PARTITION_SELECTOR = re.compile(r"(!?(?:leader|follower|isr|preferred|remote-metadata):)(.+)(-.+)")
CLIENT_SELECTOR = re.compile(r"(!?(?:client|coordinator|txn-coordinator):)([\w-]+)(.*)")
SHARE_SELECTOR = re.compile(r"(!?share-coordinator:)(.+)/(.+)(-.+)")


def renamed(value, topic, client, field=""):
    """`topic` and `client` map a name to its replacement. Groups count as clients."""
    rename = topic if field in TOPIC_FIELDS else client if field in CLIENT_FIELDS else None
    if isinstance(value, list):
        return [renamed(item, topic, client, field) for item in value]
    if isinstance(value, dict):
        if rename:
            return {rename(key): renamed(item, topic, client) for key, item in value.items()}
        return {key: renamed(item, topic, client, key) for key, item in value.items()}
    if not isinstance(value, str):
        return value
    if field in SELECTOR_FIELDS:
        if match := PARTITION_SELECTOR.fullmatch(value):
            return match[1] + topic(match[2]) + match[3]
        if match := CLIENT_SELECTOR.fullmatch(value):
            return match[1] + client(match[2]) + match[3]
        if match := SHARE_SELECTOR.fullmatch(value):
            return f"{match[1]}{client(match[2])}/{topic(match[3])}{match[4]}"
    return rename(value) if rename else value


def neutral(names):
    """Replace each keyword by a word with which Kafka does the same work in the same order."""
    ranked = sorted(names.values())

    def word(keyword):
        initial = ord("A" if keyword < "__consumer_offsets" else "a") + ranked.index(keyword)
        # With ZooKeeper, an underscore makes a broker look for a topic whose name would collide.
        return (chr(initial) + "_" * ("_" in keyword)).ljust(len(keyword), "q")

    return {old: word(keyword) for old, keyword in names.items()}


def colliding_and_neutral(scenario, first, rng):
    """Return two renamed copies. In the first, the topic `events` gets keyword number `first`."""
    topics, clients = {"events": KEYWORDS[first % len(KEYWORDS)]}, {}

    def drawing(names):
        def draw(old):
            if old not in names:
                names[old] = rng.choice([word for word in KEYWORDS if word not in names.values()])
            return names[old]

        return draw

    colliding = renamed(scenario, drawing(topics), drawing(clients))
    return colliding, renamed(scenario, neutral(topics).get, neutral(clients).get)
