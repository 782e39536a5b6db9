"""A known client bug fails on the release that has it, and passes on the release that fixed it."""
import re
from pathlib import Path

from client_bugs.catalog import BUGS
from launch import HERE, command_of, describe, passed, require_passes


class Comparison:
    def __init__(self, name, bug):
        self.bug = bug
        self.scenario = {**bug.scenario, "name": name}
        file, *self.options = bug.program.split()
        self.source = HERE / "client_bugs" / file

    def sweep(self, launcher, version, seeds):
        """Without a version, uses the one that tests/clients pins."""
        command = command_of(self.source, version and self.bug.package + version)
        return launcher.test(version or "current", self.scenario, [*command, *self.options], seeds,
                             "--keep-going")

    def shows_bug(self, run):
        if passed(run) or not any(re.fullmatch(self.bug.violations, one["name"])
                                  for one in run["violations"]):
            return False
        log = (Path(run["folder"]) / "programs/app-0.log").read_text(errors="replace")
        return not self.bug.log or len(re.findall(self.bug.log, log)) >= self.bug.log_count

    def test(self, launcher, arguments):
        seeds = arguments.bug_seeds
        if arguments.current:
            require_passes(self.sweep(launcher, None, seeds))
            return f"the current release passes {seeds} seeds"
        figures = []
        if "buggy" not in arguments.skip:
            runs = self.sweep(launcher, self.bug.bad, seeds)
            failures = list(filter(self.shows_bug, runs))
            assert failures, "\n".join(["no seed showed the bug", *map(describe, runs[:5])])
            print(f"      {describe(failures[0])}", flush=True)
            assert all(run["repeat"] == "exact" for run in failures), "a rerun was not exact"
            figures.append(f"{self.bug.bad} fails {len(failures)} of {seeds} seeds")
        if "fixed" not in arguments.skip:
            require_passes(self.sweep(launcher, self.bug.fixed, seeds))
            figures.append(f"{self.bug.fixed} passes {seeds} seeds")
        return ", ".join(figures)


CASES = {name: Comparison(name, bug) for name, bug in BUGS.items()}
