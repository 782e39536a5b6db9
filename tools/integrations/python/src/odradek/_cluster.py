"""A simulated Kafka cluster for real clients, with faults, waits and a verdict."""

import json
import sys
import warnings
from collections.abc import Mapping, Sequence
from typing import Any

from ._program import (Failure, OdradekError, StrPath, find_program, output_directory,
                       scenario_arguments)
from ._server import Server

# librdkafka's keys, and the fields of the server's "security" that have their values.
_SECURITY_KEYS = {"security.protocol": "protocol", "ssl.ca.location": "caFile",
                  "ssl.certificate.location": "clientCertificate",
                  "ssl.key.location": "clientCertificate"}


def _duration(seconds: float) -> str:
    return f"{round(seconds * 1e9)}ns"


class Cluster:
    """Starts a cluster on free loopback ports. Leaving a `with` block stops and checks it.

    Args:
        scenario: A scenario file or a built-in example. The default has three brokers.
        settings: Scenario fields by JSON pointer, such as {"/cluster/brokers/count": 5}.
        seed: Replaces the scenario's seed.
        allow: Violations that do not fail the test, such as ["lost-write"].
        users: Passwords by user name. With any, the brokers require SASL.
        tls: Whether the brokers require TLS, with a certificate from a generated CA.
        schema_registry: Whether to serve a schema registry.
        timeout: The limit for each step and wait, in seconds.
        arguments: Further options of `odradek serve`.
        program: The odradek program; see `find_program`.
        name: The name of the folder that a failure leaves in `out`.
        out: The default is ODRADEK_OUT, or ./odradek-runs.

    Attributes:
        bootstrap_servers: The value for a client's bootstrap.servers.
        clients: The bootstrap servers of each external client that the scenario declares.
        control_url: The address of the control API, for `odradek ctl --url`.
        schema_registry_url: The registry's address, or None without one.
    """

    def __init__(self, scenario: StrPath | None = None, *,
                 settings: Mapping[str, object] | None = None, seed: int | None = None,
                 allow: str | Sequence[str] = (), users: Mapping[str, str] | None = None,
                 tls: bool = False, schema_registry: bool = False, timeout: float = 60,
                 arguments: Sequence[str] = (), program: StrPath | None = None,
                 name: str = "cluster", out: StrPath | None = None) -> None:
        __tracebackhide__ = True
        words = scenario_arguments(scenario, settings, seed=seed, port=0, fixture=name[:1000],
                                   out=out or output_directory())
        words += [f"--allow={one}" for one in ([allow] if isinstance(allow, str) else allow)]
        self._users = dict(users or {})
        words += [f"--user={user}:{password}" for user, password in self._users.items()]
        words += ["--tls"] * tls + ["--schema-registry"] * schema_registry
        self._timeout = _duration(timeout)
        self._failure_reported = False
        self._allowed_in_test: list[str] = []
        self._server = Server([find_program(program), "serve", *words, *arguments], timeout)
        self.bootstrap_servers: str = self._server.ready["bootstrapServers"]
        self.clients: dict[str, str] = self._server.ready["clients"]
        self.control_url: str = self._server.ready["controlUrl"]
        self.schema_registry_url: str | None = self._server.ready.get("schemaRegistry")

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        __tracebackhide__ = True
        # Ctrl-C also stops the server.
        self._failure_reported |= isinstance(error, KeyboardInterrupt)
        self._stop("always" if isinstance(error, Exception) else "on-failure")

    def client_config(self, user: str | None = None, password: str | None = None) -> dict[str, Any]:
        """Returns a new configuration for confluent-kafka, with the brokers and their security.

        The defaults are the first of `users`, and the password that `users` has for the user.
        """
        __tracebackhide__ = True
        security = self._server.ready.get("security", {})
        config = {key: security[name] for key, name in _SECURITY_KEYS.items() if name in security}
        if "mechanisms" in security:
            user = user or next(iter(self._users), "")
            password = password or self._users.get(user)
            if not user or not password:
                raise OdradekError("the cluster requires SASL; pass a user and a password to "
                                   "client_config(), or add them to the cluster's `users`")
            config.update({"sasl.mechanism": security["mechanisms"][0], "sasl.username": user,
                           "sasl.password": password})
        return {"bootstrap.servers": self.bootstrap_servers, **config}

    def create_topic(self, topic: str, partitions: int = 1, replication_factor: int = 3) -> None:
        """Creates a topic and waits for the controller's response."""
        __tracebackhide__ = True
        self.step("create-topic", parameters={"topic": topic, "partitions": partitions,
                                              "replicationFactor": replication_factor})

    def crash(self, target: str, duration: float | None = None) -> None:
        """Crashes a target, such as "leader:orders-0", and restarts it after `duration` seconds."""
        __tracebackhide__ = True
        self.step("crash", target, duration=duration)

    def step(self, action: str, target: str | Sequence[str] | None = None, *,
             duration: float | None = None, parameters: Mapping[str, object] | None = None,
             **fields: object) -> None:
        """Adds a timeline step. Raises `Failure` if it matches nothing or is refused.

        `duration` is the step's `for` in seconds, and `parameters` is its `with`. Other fields,
        such as `between`, `when` and `id`, have the same names as in a scenario.
        """
        __tracebackhide__ = True
        step = {"do": action, "target": target, "with": parameters,
                "for": None if duration is None else _duration(duration), **fields}
        step = {key: value for key, value in step.items() if value is not None}
        added = self._server.request("/v1/steps", step)
        for warning in added["warnings"]:
            warnings.warn(warning, stacklevel=2)
        shown = action if action == "change-password" else json.dumps(step)  # Hides the password.
        self._wait(f"step {shown}", "step-accepted", step=added["steps"][0]["index"])

    def wait_healthy(self) -> None:
        """Waits until all servers run and all ISRs are full."""
        __tracebackhide__ = True
        self._wait("waiting for a healthy cluster", "healthy")

    def wait_group_stable(self, group: str, members: int) -> None:
        """Waits until the group is stable with this number of members."""
        __tracebackhide__ = True
        self._wait(f"waiting for group {group}", "group-stable", group=group, members=members)

    def wait_step_fired(self, step_id: str) -> None:
        """Waits until the step with this `id` has fired."""
        __tracebackhide__ = True
        self._wait(f"waiting for step {step_id}", "step-fired", step=step_id)

    def wait_until(self, condition: Mapping[str, object]) -> None:
        """Waits for a condition such as {"event": "LeaderElected"}. Earlier events do not count."""
        __tracebackhide__ = True
        self._wait(f"waiting for {condition}", dict(condition))

    def status(self) -> dict[str, Any]:
        """Returns the servers, topics, groups and violations, as `GET /v1/cluster` does."""
        return self._server.request("/v1/cluster")

    def leader(self, topic: str, partition: int = 0) -> int:
        """Returns the broker ID of a partition's leader, or -1 if it has none."""
        for one in self.status()["topics"]:
            if one["name"] == topic and 0 <= partition < len(one["partitions"]):
                return int(one["partitions"][partition]["leader"])
        raise OdradekError(f"partition {topic}-{partition} does not exist")

    def allow_in_test(self, *names: str) -> None:
        """Accepts violations or causes, such as "lost-write", until the current test ends."""
        self._allowed_in_test += names

    def check(self) -> None:
        """Raises `Failure` unless the test passes so far. The cluster keeps running."""
        __tracebackhide__ = True
        self._verdict("/v1/check", "on-failure")

    def stop(self) -> None:
        """Stops the cluster, and raises `Failure` unless the run passes. Later calls do nothing."""
        __tracebackhide__ = True
        self._stop("on-failure")

    def _stop(self, report: str) -> None:
        __tracebackhide__ = True
        if self._server.closed:
            return
        try:
            message = self._verdict("/v1/stop", "never" if self._failure_reported else report)
            if report == "always":
                sys.stderr.write(message)
        except (Failure, OdradekError):
            if not self._failure_reported:
                raise
        finally:
            self._server.close()

    def _after_test(self, failed: bool) -> str:
        """Returns the text that the caller must report, or "" if the test and the run passed."""
        if self._server.closed:
            return ""
        try:
            message = self._verdict("/v1/check", "always" if failed else "on-failure",
                                    endOfTest=True)
        except (Failure, OdradekError) as error:
            self._failure_reported = True
            return str(error)
        finally:
            self._allowed_in_test = []
        self._failure_reported = False
        return message if failed else ""

    def _wait(self, description: str, until: object, **fields: object) -> None:
        __tracebackhide__ = True
        wait = self._server.request("/v1/wait", dict(fields, until=until, timeout=self._timeout))
        if not wait["met"]:
            raise Failure(f"{description} failed: {wait['reason']}")

    def _verdict(self, route: str, report: str, **fields: object) -> str:
        __tracebackhide__ = True
        body = dict(fields, report=report, allow=self._allowed_in_test)
        test = self._server.request(route, body)["test"]
        if report == "on-failure":  # pytest captures no output while it reports a failed test.
            sys.stderr.write(self._server.read_log())
        if not test["passed"]:
            raise Failure(test["message"], test["report"])
        return str(test["message"])
