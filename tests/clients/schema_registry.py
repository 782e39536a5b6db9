"""Real serializers and registry clients work with the built-in schema registry."""
import sys

import toolchains
from target import scenario, started

sys.path.append(str(toolchains.HERE.parent / "serve"))
from registry_client import FILES, ORDER, ORDER_SCHEMAS  # noqa: E402


def python_with_serializers(script):
    """Like toolchains.python(). The other tests do not need these large packages."""
    requirements = toolchains.HERE / "python/serializer-requirements.txt"
    packages = toolchains.cached(
        f"{sys.implementation.cache_tag}-serializers", [requirements],
        lambda folder: toolchains.output_of(
            sys.executable, "-m", "pip", "install", "--target", folder, "-r", requirements))
    return ["env", f"PYTHONPATH={packages}", sys.executable, "-B", str(script)]


def serializers(arguments, logs):
    assert not arguments.real, "this tests the built-in registry; run it without --real"
    command = python_with_serializers(toolchains.HERE / "python/with_serializers.py")
    for name, schema in ORDER_SCHEMAS.items():
        description = scenario(
            schemas={"orders-value": schema},
            topics={topic: {"partitions": 1, "replicationFactor": 3}
                    for topic in ("orders", "invoices")},
            workloads={"shop": {"type": "producer", "topic": "orders", "records": 3,
                                "template": {"value": ORDER}}})
        (logs / name).mkdir()
        with started(arguments, logs / name, description) as target:
            toolchains.output_of(*command, target.bootstrap, target.server.ready["schemaRegistry"],
                                 name, FILES, timeout=300)
    return ", ".join(ORDER_SCHEMAS)


def franz_go(arguments, logs):
    assert not arguments.real, "this tests the built-in registry; run it without --real"
    command = toolchains.go("registry")
    with started(arguments, logs, scenario(), "--schema-registry") as target:
        toolchains.output_of(*command, target.server.ready["schemaRegistry"], timeout=300)
    return "three formats with references"


CASES = {"serializers": ("python", serializers), "franz-go-registry": ("go", franz_go)}
