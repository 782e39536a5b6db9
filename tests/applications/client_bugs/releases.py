"""A known client bug fails on the release that has it, and passes on the release that fixed it."""
import re
import shutil
import sys
from pathlib import Path

from client_bugs.catalog import BUGS
from launch import HERE, command_of, describe, passed, require_passes, toolchains

# The newest interpreter for which all the old releases of the Python clients have wheels. A wheel
# of confluent-kafka contains the librdkafka with the bug; a build from source would not.
OLD_PYTHON = "python3.11"


def old_python_command(script, release):
    """`release` is a requirement, such as "aiokafka==0.12.0"."""
    assert shutil.which(OLD_PYTHON), f"{release} needs {OLD_PYTHON} in PATH"
    # A version manager's wrapper script should not run in virtual time.
    python = toolchains.output_of(OLD_PYTHON, "-c", "import sys; print(sys.executable)").strip()

    def install(folder):
        toolchains.output_of(sys.executable, "-m", "pip", "--python", python, "install",
                             "--only-binary=:all:", "--target", folder, release)

    packages = toolchains.cached(f"{OLD_PYTHON}-{release.replace('==', '-')}", [], install)
    return ["env", f"PYTHONPATH={packages}", python, "-B", str(script)]


class Comparison:
    def __init__(self, name, bug):
        self.bug = bug
        self.scenario = {**bug.scenario, "name": name}
        file, *self.options = bug.program.split()
        self.source = HERE / "client_bugs" / file

    def sweep(self, launcher, version, seeds):
        """Without a version, uses the one that tests/clients pins."""
        if not version:
            command = command_of(self.source)
        elif self.source.suffix == ".py":
            command = old_python_command(self.source, self.bug.package + version)
        else:
            command = command_of(self.source, self.bug.package + version)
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
