"""Each example's bug is found and shrunk, and its fixed version passes."""
from dataclasses import dataclass
from pathlib import Path

from launch import EXAMPLES, describe, example_scenario, passed, require_passes


@dataclass
class Example:
    source: Path
    scenario: str
    violation: str
    max_faults: int = 3

    @property
    def needs(self):
        return [one["type"] for one in example_scenario(self.scenario).get("services", {}).values()]

    def command(self, launcher):
        return launcher.command_of(self.source, self.scenario)

    def scenario_json(self):
        return example_scenario(self.scenario)

    def find_bug(self, launcher, scenario, command, seeds):
        runs = launcher.test("buggy", scenario, command, seeds)
        run = next((run for run in runs if not passed(run)), None)
        assert run, f"{seeds} seeds missed the bug"
        print(f"      {describe(run)}", flush=True)
        assert self.violation in [one["name"] for one in run["violations"]], (
            f"expected {self.violation}")
        assert run["repeat"] == "exact", f"the rerun was {run['repeat']}, not exact"
        return run["seed"]

    def shrink(self, launcher, scenario, command, seed):
        _, result = launcher.call("shrink", "shrink", scenario,
                                  ["--seed", seed, "--violation", self.violation], command)
        faults = result["after"]["faults"]
        summary = f"shrunk from {result['before']['faults']} to {faults} in {result['runs']} runs"
        print(f"      faults: {summary}", flush=True)
        assert "chaos" not in result["scenario"], "the shrunk scenario still has random faults"
        assert result["violation"]["name"] == self.violation, result["violation"]
        assert 1 <= faults <= self.max_faults, f"expected 1 to {self.max_faults} faults"
        name = result["scenario"]["name"]
        assert name.startswith(f"{self.violation}-after-"), f"misleading scenario name {name}"
        return summary

    def test(self, launcher, arguments):
        scenario = self.scenario_json()
        command = self.command(launcher)
        figures = []
        if "no-faults" not in arguments.skip:
            require_passes(launcher.test("no-faults", {**scenario, "chaos": {"profile": "none"}},
                                         command, 1))
            figures.append("passes without faults")
        if "buggy" not in arguments.skip:
            seed = self.find_bug(launcher, scenario, command, arguments.seeds)
            figures.append(f"caught by seed {seed}")
            if "shrink" not in arguments.skip:
                figures.append(self.shrink(launcher, scenario, command, seed))
        if "fixed" not in arguments.skip:
            require_passes(launcher.test("fixed", scenario, [*command, "--fixed"],
                                         arguments.fixed_seeds, "--keep-going"))
            figures.append(f"the fixed version passes {arguments.fixed_seeds} seeds")
        return ", ".join(figures)


CASES = {
    "billing": Example(EXAMPLES / "billing.py", "chaos", "output-missing"),
    "forwarding": Example(EXAMPLES / "forwarding.py", "at-least-once", "output-missing"),
    "invoicing": Example(EXAMPLES / "invoicing/main.go", "at-least-once", "output-missing"),
    "payments": Example(EXAMPLES / "payments/main.go", "at-most-once", "output-duplicated"),
    "ledger": Example(EXAMPLES / "ledger/main.go", "exactly-once", "output-duplicated"),
    "accounting": Example(EXAMPLES / "Accounting.java", "exactly-once", "output-missing"),
    "orders": Example(EXAMPLES / "orders.py", "orders", "output-missing", 2),
    "outbox": Example(EXAMPLES / "outbox/main.go", "orders", "output-missing", 2),
    "crediting": Example(EXAMPLES / "crediting/Crediting.java", "crediting",
                         "output-duplicated", 2),
    "notifying": Example(EXAMPLES / "notifying.py", "notifying", "output-missing", 2),
}
