"""A producer with acks=1 loses records in a leader crash, and the verdict must name them."""
import toolchains
from programs import RECORDS_PER_COMMAND, Driver, leader_crash, running
from target import FAST_FAILOVER, eventually, scenario, started

TOPIC = "orders"


def read_to_end(driver):
    def has_last_record():
        driver.poll()
        return max(driver.expected) in driver.consumed

    eventually("the last record is consumed", has_last_record)


def lose_records(driver, target):
    """Returns the keys of the acknowledged records that the consumer misses."""
    driver.produce()
    read_to_end(driver)
    leader = target.leader(TOPIC)
    followers = [f"broker:{one}" for one in target.server.brokers if one != leader]
    target.server.step("partition", between=[f"broker:{leader}", followers])
    driver.produce()
    with leader_crash(target, TOPIC, restart=False):
        driver.produce()
    read_to_end(driver)
    return [key for key in driver.expected if key not in driver.consumed]


def test(arguments, logs):
    command = toolchains.python("with_acks_1.py")
    with started(arguments, logs, scenario(config=FAST_FAILOVER), exit_code=1) as target:
        target.create_topic(TOPIC, 1, {})
        with running([*command, target.bootstrap, TOPIC], logs / "program.log") as process:
            missed = lose_records(Driver(process, target, TOPIC), target)
    assert len(missed) == RECORDS_PER_COMMAND, f"the consumer missed {len(missed)} records"
    violations = {one["name"]: one for one in target.run["violations"]}
    assert violations.keys() == {"lost-write", "inconsistent-offsets"}, [*violations]
    lost = violations["lost-write"]
    keys = [one["key"] for one in lost["missingRecords"]]
    assert keys == missed, (keys, missed)
    assert lost["count"] == target.run["records"]["lost"] == len(missed), target.run["records"]
    return f"{len(missed)} records lost and named"
