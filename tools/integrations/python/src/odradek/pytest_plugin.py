"""The pytest plugin: the `kafka_cluster` fixture, and scenario files as tests."""

import sys
from collections.abc import Generator, Iterator
from pathlib import Path
from typing import Any

import pytest

import odradek

from . import _unreported
from ._program import Failure, OdradekError, output_directory

_CLUSTER: pytest.StashKey[odradek.Cluster] = pytest.StashKey()
_EARLIER_SIMULATIONS: pytest.StashKey[set[_unreported.Key]] = pytest.StashKey()
_VERDICT_FAILED: pytest.StashKey[bool] = pytest.StashKey()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("odradek_scenarios", "Glob patterns of scenario files to collect as tests.",
                  type="args", default=["*.odradek.json"])


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "kafka_cluster(scenario, **options): configure the "
                                       "kafka_cluster fixture with arguments of odradek.Cluster.")


@pytest.fixture
def kafka_cluster(request: pytest.FixtureRequest) -> Iterator[odradek.Cluster]:
    """A new simulated Kafka cluster. The test fails if the run violates an invariant."""
    options: dict[str, Any] = {"name": request.node.nodeid,
                               "out": output_directory(request.config.rootpath)}
    for marker in reversed(list(request.node.iter_markers("kafka_cluster"))):
        if len(marker.args) > 1:
            raise TypeError("the kafka_cluster marker takes one positional argument, the scenario")
        settings = {**options.get("settings", {}), **marker.kwargs.get("settings", {})}
        options.update(zip(["scenario"], marker.args), **{**marker.kwargs, "settings": settings})
    if (beside_test := request.path.parent / (options.get("scenario") or "")).is_file():
        options["scenario"] = beside_test
    try:
        cluster = odradek.Cluster(**options)
    except OdradekError as error:
        raise pytest.fail.Exception(str(error), pytrace=False) from None
    with cluster:
        request.node.stash[_CLUSTER] = cluster
        yield cluster


def _check_clusters(item: pytest.Item, failed: bool) -> str:
    """Checks every cluster that is a fixture of the test, including the user's own fixtures."""
    if "odradek._cluster" not in sys.modules:
        return ""
    fixtures = getattr(item, "funcargs", None) or {}
    values: list[Any] = [item.stash.get(_CLUSTER, None), *fixtures.values()]
    # isinstance() would accept mocks and evaluate lazy proxies.
    clusters = dict.fromkeys(one for one in values if issubclass(type(one), odradek.Cluster))
    return "\n".join(filter(None, (one._after_test(failed) for one in clusters)))


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_setup(item: pytest.Item) -> Generator[None, Any]:
    """A fixture can still finish its simulation, so that one is checked after the last test."""
    yield
    item.stash[_EARLIER_SIMULATIONS] = _unreported.known()


@pytest.hookimpl(trylast=True)
def pytest_runtest_call(item: pytest.Item) -> None:
    """Runs after a test that raised nothing. Other fixtures still need the cluster to tear down."""
    if message := _check_clusters(item, failed=False):
        item.stash[_VERDICT_FAILED] = True
        pytest.fail(message, pytrace=False)
    if message := _unreported.take(item.stash[_EARLIER_SIMULATIONS]):
        pytest.fail(message, pytrace=False)


@pytest.hookimpl(trylast=True)
def pytest_runtest_teardown(nextitem: pytest.Item | None) -> None:
    """All fixtures have ended after the last test. pytest-xdist ignores a worker's exit code."""
    if nextitem is None and (message := _unreported.take(set())):
        pytest.fail(message, pytrace=False)


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, Any]:
    """Adds the verdict and the report to a test that failed by itself."""
    report = (yield).get_result()
    if report.when == "call":  # The test has failed or was skipped, if it left any.
        _unreported.take(item.stash.get(_EARLIER_SIMULATIONS, set()))
    already_shown = item.stash.get(_VERDICT_FAILED, False)
    item.stash[_VERDICT_FAILED] = False
    failed = report.failed or hasattr(report, "wasxfail")
    if report.when == "teardown" or not failed or already_shown:
        return
    if message := _check_clusters(item, failed=True):
        if hasattr(report.longrepr, "addsection"):
            report.longrepr.addsection("odradek", message)
        else:
            report.sections.append(("odradek", message))


def pytest_collect_file(file_path: Path, parent: pytest.Collector) -> pytest.Collector | None:
    if (any(map(file_path.match, parent.config.getini("odradek_scenarios")))
            and output_directory(parent.config.rootpath) not in file_path.parents):
        return ScenarioFile.from_parent(parent, path=file_path)
    return None


class ScenarioFile(pytest.File):
    """A file is a single test, because its expectations can span seeds and variants."""

    def collect(self) -> Iterator[pytest.Item]:
        yield ScenarioItem.from_parent(self, name="scenario")


class ScenarioItem(pytest.Item):
    def runtest(self) -> None:
        try:
            odradek.run(self.path).check(output_directory(self.config.rootpath))
        except (Failure, OdradekError) as error:
            raise pytest.fail.Exception(str(error), pytrace=False) from None

    def reportinfo(self) -> tuple[Path, int, str]:
        return self.path, 0, self.path.name
