"""Simulated Kafka clusters for tests.

`Cluster` serves real clients, `run` runs a scenario, and `Simulation` checks a test's properties.
"""

from importlib import import_module
from typing import TYPE_CHECKING

__all__ = ["Cluster", "Consumer", "ConsumerRecord", "Counterexample", "Failure", "Future",
           "GroupMetadata", "KafkaError", "OdradekError", "Producer", "PropertyError",
           "RecordMetadata", "Result", "Run", "Simulation", "SimulationError", "SimulationRun",
           "TopicPartition", "View", "Violation", "WaitTimeout", "find_counterexample",
           "find_program", "independent", "run"]

if TYPE_CHECKING:
    from ._clients import (Consumer, ConsumerRecord, Future, GroupMetadata, KafkaError, Producer,
                           RecordMetadata, TopicPartition)
    from ._cluster import Cluster
    from ._program import Failure, OdradekError, find_program
    from ._property_state import independent
    from ._scenario import Result, Run, Violation, run
    from ._session import PropertyError, SimulationError, WaitTimeout
    from ._simulation import Counterexample, Simulation, SimulationRun, find_counterexample
    from ._view import View
else:
    # Every pytest process and the `odradek` command import this package, so it loads lazily.
    def __getattr__(name: str) -> object:
        if name in __all__:
            for module in ("._program", "._scenario", "._session", "._property_state",
                           "._clients", "._simulation", "._cluster"):
                if found := getattr(import_module(module, __name__), name, None):
                    return found
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")

    def __dir__() -> list[str]:
        return [*globals(), *__all__]
