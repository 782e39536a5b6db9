"""The state of a simulated cluster. The guide "Write your own properties" explains each field.

The program sends the fields of each class in this order.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, NamedTuple


@dataclass(frozen=True)
class Server:
    name: str
    state: str


@dataclass(frozen=True)
class Broker:
    id: int
    name: str
    rack: str
    state: str
    fenced: bool


@dataclass(frozen=True)
class Partition:
    """A partition in the controller's committed metadata. The numbers are broker IDs."""

    topic: str
    index: int
    leader: int | None
    leader_epoch: int
    replicas: list[int]
    isr: list[int]
    elr: list[int]
    reassigning: bool

    @property
    def name(self) -> str:
        return f"{self.topic}-{self.index}"


@dataclass(frozen=True)
class Replica:
    """A broker's own state of a partition. A broker that is down shows its last state."""

    broker: int
    running: bool
    is_leader: bool
    leader_epoch: int
    log_start: int
    log_end: int
    high_watermark: int
    last_stable_offset: int
    min_insync_replicas: int


class Header(NamedTuple):
    key: str
    value: str | None


@dataclass(frozen=True)
class Record:
    offset: int
    id: str
    key: str | None
    value: str | None
    timestamp_ms: int
    leader_epoch: int
    transaction: str
    headers: tuple[Header, ...] = ()


@dataclass(frozen=True)
class Member:
    id: str
    client_id: str
    partitions: list[str]


@dataclass(frozen=True)
class Group:
    id: str
    state: str
    coordinator: int | None
    generation: int
    assignor: str
    members: list[Member]
    offsets: dict[str, int]


@dataclass(frozen=True)
class Transaction:
    id: str
    state: str
    coordinator: int | None
    producer_id: int
    producer_epoch: int
    partitions: list[str]
    pending: bool


@dataclass(frozen=True)
class Client:
    name: str
    workload: str
    sent: int
    acknowledged: int
    failed: int
    unknown: int
    consumed: int


@dataclass(frozen=True)
class Operation:
    """An entry in the clients' history. `time` is in seconds."""

    time: float
    client: str
    kind: str
    record: str
    partition: str
    offset: int | None
    key: str | None
    error: str
    group: str = ""


def _record(fields: list[Any]) -> Record:
    fields[7] = tuple(Header(*header) for header in fields[7])
    return Record(*fields)


def _operation(fields: list[Any]) -> Operation:
    return Operation(fields[0] / 1e9, *fields[1:])


def _group(fields: list[Any]) -> Group:
    fields[5] = [Member(*member) for member in fields[5]]
    return Group(*fields)


class View:
    """Follows its simulation, and returns values that do not."""

    def __init__(self, query: Callable[..., Any]) -> None:
        self._query = query

    @property
    def now(self) -> float:
        """The virtual time in seconds."""
        return int(self._query("now")) / 1e9

    def servers(self) -> list[Server]:
        return [Server(*fields) for fields in self._query("servers")]

    def brokers(self) -> list[Broker]:
        return [Broker(*fields) for fields in self._query("brokers")]

    def broker(self, id: int) -> Broker:
        return Broker(*self._query("broker", _integer("broker ID", id)))

    def controller(self) -> str | None:
        name: str | None = self._query("controller")
        return name

    def has_topic(self, topic: str) -> bool:
        return bool(self._query("has_topic", _text("topic", topic)))

    def partitions(self, *, internal: bool = False) -> list[Partition]:
        """With `internal`, it includes topics such as __consumer_offsets."""
        return [Partition(*fields) for fields in self._query("partitions", bool(internal))]

    def partition(self, topic: str, index: int) -> Partition:
        return Partition(*self._query("partition", *_place(topic, index)))

    def replicas(self, topic: str, index: int) -> list[Replica]:
        return [Replica(*fields) for fields in self._query("replicas", *_place(topic, index))]

    def leader(self, topic: str, index: int) -> Replica | None:
        """Returns the leader's replica, if that broker runs and knows that it leads."""
        fields = self._query("leader", *_place(topic, index))
        return Replica(*fields) if fields else None

    def log(self, topic: str, index: int, broker: int | None = None,
            offset: int = 0) -> list[Record]:
        """Returns the records from `offset` on. The default broker is the leader."""
        replica = None if broker is None else _integer("broker ID", broker)
        records = self._query("log", *_place(topic, index), replica, _integer("offset", offset))
        return [_record(fields) for fields in records]

    def groups(self) -> list[Group]:
        return [_group(fields) for fields in self._query("groups")]

    def group(self, id: str) -> Group:
        return _group(self._query("group", _text("group ID", id)))

    def transactions(self) -> list[Transaction]:
        return [Transaction(*fields) for fields in self._query("transactions")]

    def transaction(self, id: str) -> Transaction:
        return Transaction(*self._query("transaction", _text("transactional ID", id)))

    def clients(self) -> list[Client]:
        return [Client(*fields) for fields in self._query("clients")]

    def client(self, name: str) -> Client:
        return Client(*self._query("client", _text("client name", name)))

    def history(self, start: int = 0) -> list[Operation]:
        """Returns the operations, oldest first, without the first `start`."""
        return self._operations("history", start)

    def processed(self, start: int = 0) -> list[Operation]:
        """Like `history`, for the records that applications have finished with."""
        return self._operations("processed", start)

    def transactional_offsets(self, start: int = 0) -> list[Operation]:
        """Like `history`, for the offsets that are sent to transactions, and their outcomes."""
        return self._operations("transactional_offsets", start)

    def input_of(self, record_id: str) -> Operation | None:
        """Returns the processed record that a transform made this record from."""
        fields = self._query("input_of", _text("record ID", record_id))
        return _operation(fields) if fields else None

    def assignment(self, client: str) -> list[str]:
        """Returns the partitions that the client itself considers its own."""
        return list(self._query("assignment", _text("client name", client)))

    def _operations(self, method: str, start: int) -> list[Operation]:
        if _integer("start", start) < 0:
            raise ValueError(f"the start of the history cannot be negative: {start}")
        return [_operation(fields) for fields in self._query(method, start)]

    @property
    def healthy(self) -> bool:
        return not self.health_problem()

    def health_problem(self) -> str:
        return str(self._query("health_problem"))

    def violations(self) -> list[str]:
        return list(self._query("violations"))

    def note(self, text: object) -> None:
        """Adds a line to the report if the property that is being evaluated returns False."""
        self._query("note", str(text))


def _integer(meaning: str, value: int) -> int:
    if not isinstance(value, int):
        raise TypeError(f"the {meaning} must be an int, not {value!r}")
    return value


def _text(meaning: str, value: str) -> str:
    if not isinstance(value, str):
        raise TypeError(f"the {meaning} must be a str, not {value!r}")
    return value


def _place(topic: str, index: int) -> tuple[str, int]:
    return _text("topic", topic), _integer("partition index", index)
