"""Collects the oracle's input: successive views of a simulation, and the clients' history."""

import sys
from collections import defaultdict
from dataclasses import dataclass, field

import modes  # noqa: F401 (It makes the launcher importable.)
from launcher import PROGRAM, ROOT
from oracle_cases import GROUP

sys.path.insert(0, str(ROOT / "tools/integrations/python/src"))
from odradek import Simulation

CHECKPOINT_PERIOD = 2


@dataclass
class Checkpoint:
    """The state that determines the lag."""

    time: float
    group: object
    high_watermarks: dict  # By partition name; None while the partition has no leader.
    log_ends: dict  # The largest one among the replicas.


@dataclass
class Observed:
    partitions: dict = field(default_factory=lambda: defaultdict(list))  # Each one's states.
    groups: list = field(default_factory=list)  # The time and the view after each change.
    checkpoints: list = field(default_factory=list)  # The last one is the final state.
    history: list = field(default_factory=list)
    client_events: list = field(default_factory=list)
    digest: str = ""

    def see_partitions(self, view):
        for partition in view.partitions(internal=True):
            states = self.partitions[partition.name]
            if states[-1:] != [partition]:
                states.append(partition)
        return True

    def see_group(self, view):
        group = view.group(GROUP)
        # Reading the time causes a call after the next event, so it is read only after a change.
        if not self.groups or self.groups[-1][1] != group:
            self.groups.append((view.now, group))
        return True

    def add_checkpoint(self, view):
        checkpoint = Checkpoint(view.now, view.group(GROUP), {}, {})
        for partition in view.partitions():
            leader = view.leader(partition.topic, partition.index)
            replicas = view.replicas(partition.topic, partition.index)
            checkpoint.high_watermarks[partition.name] = leader and leader.high_watermark
            checkpoint.log_ends[partition.name] = max((one.log_end for one in replicas), default=0)
        self.checkpoints.append(checkpoint)


def observe(case):
    observed = Observed()
    scenario = case.scenario | {"expect": {"invariants": ["hw-monotonic"]}}
    simulation = Simulation(scenario, program=PROGRAM)
    simulation.always("partitions", observed.see_partitions)
    simulation.always("group", observed.see_group)
    for _ in range((case.seconds - 1) // CHECKPOINT_PERIOD):
        simulation.run_for(CHECKPOINT_PERIOD)
        observed.add_checkpoint(simulation.view)
    observed.digest = simulation.finish().digest
    observed.add_checkpoint(simulation.view)
    observed.history = simulation.view.history()
    return observed
