"""Two sweeps of a correct relay, with kills and on a busy machine, have equal digests."""
import os
from dataclasses import dataclass
from pathlib import Path

from launch import HERE, example_scenario, passed, require_passes

RELAYS = HERE / "relays"
MIN_RECORDS = 100
KILLS = [{"at": f"{second}s", "do": "kill-client", "target": f"client:app[{instance}]", "for": "2s"}
         for instance, second in enumerate([12, 24])]
# A run passes only if both instances were restarted.
RECORD_START = ["sh", "-c",
                ': >"$ODRADEK_DATA/start-$ODRADEK_INSTANCE-$ODRADEK_INCARNATION"; exec "$@"', "sh"]
CHECK_RESTARTS = 'ls "$ODRADEK_DATA/start-0-1" "$ODRADEK_DATA/start-1-1" >/dev/null'


@dataclass
class Relay:
    source: Path
    scenario: str = "at-least-once"
    required: bool = True  # If False, a failure is printed but does not fail the suite.

    def test(self, launcher, arguments):
        scenario = example_scenario(self.scenario)
        scenario["run"]["duration"] = "30s"
        scenario["timeline"] = KILLS
        scenario["expect"] = {"allow": [{"violation": "step-met-nobody",
                                         "because": "chaos may have killed the instance already"}]}
        command = [*RECORD_START, *launcher.command_of(self.source)]
        seeds = arguments.determinism_seeds
        launcher.jobs = launcher.jobs or os.cpu_count() + 2
        first, second = (launcher.test(label, scenario, command, seeds, "--keep-going",
                                       "--check", CHECK_RESTARTS)
                         for label in ("sweep-1", "sweep-2"))
        # A run that ended in an error has no digest.
        different = [one["seed"] for one, other in zip(first, second)
                     if not one["digest"] or one["digest"] != other["digest"]]
        distinct = len({run["digest"] for run in first})
        summary = (f"{seeds - len(different)} of {seeds} digests equal, {distinct} distinct, "
                   f"{sum(map(passed, first))} runs passed")
        print(f"      {summary}", flush=True)
        assert not different, f"these seeds did not repeat: {different}"
        assert distinct == seeds, "different seeds have the same digest"
        require_passes(first + second)
        records = min(run["flows"][0]["outputs"] for run in first)
        assert records >= MIN_RECORDS, f"one run relayed only {records} records"
        return summary


CASES = {
    "confluent-kafka": Relay(RELAYS / "confluent_relay.py"),
    "kafka-python": Relay(RELAYS / "kafka_python_relay.py"),
    "franz-go": Relay(RELAYS / "franz_relay/main.go"),
    "java": Relay(RELAYS / "JavaRelay.java"),
    "kafka-streams": Relay(RELAYS / "StreamsRelay.java", "exactly-once"),
    "kafkajs": Relay(RELAYS / "kafkajs_relay.cjs", required=False),
    "spring-kafka": Relay(RELAYS / "SpringRelay.java", required=False),
}
