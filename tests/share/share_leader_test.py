#!/usr/bin/env python3
"""The leader of a share partition, in combination with other features of the broker."""

import json
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from launcher import SCENARIOS, first_run, main, overrides

GROUP = "/groups/workers/config/"
BROKER = "/cluster/config/"
SOURCE = "/workloads/source/"
WORKER = "/workloads/worker/"


def run_scenario(scenario, settings):
    path = SCENARIOS / f"share/{scenario}.json"
    return first_run(path, *overrides(settings), code=0)["shareGroups"]


def run(settings):
    return run_scenario("share-one-partition", {"/expect/metrics": [], **settings})


class ShareLeaderTest(unittest.TestCase):
    def expect(self, result, **counts):
        self.assertEqual({name: result["groups"][0][name] for name in counts}, counts)

    def test_proposed_fixes_let_the_group_finish(self):
        for name in ("aborted-moves-start", "gap-follows-log-start", "stale-epoch-reloads",
                     "start-passes-filled-gap", "aborted-batch-spans-start",
                     "start-survives-clearing"):
            with self.subTest(name):
                scenario = json.loads((SCENARIOS / f"share/found/share-{name}.json").read_bytes())
                settings = {scenario["exhibit"]["set"]: scenario["exhibit"]["value"],
                            f"/protocol/share-{name}": "on"}
                self.expect(run_scenario(f"found/share-{name}", settings), unfinished=0, skipped=0)

    def test_smaller_redeliveries_isolate_a_poison_record(self):
        poison = {WORKER + "rules": [{"offsets": 7, "do": "crash"}]}
        self.expect(run(poison), accepted=19, exhausted=1)
        self.expect(run({**poison, "/protocol/share-redeliveries-shrink": "off",
                         "/expect/require": [{"violation": "work-mostly-fails"}]}), exhausted=20)

    def test_dead_letters_create_their_topic_and_span_batches(self):
        self.expect(run({BROKER + "errors.deadletterqueue.auto.create.topics.enable": True,
                         BROKER + "message.max.bytes": 2500,
                         GROUP + "errors.deadletterqueue.topic.name": "dlq.jobs",
                         GROUP + "errors.deadletterqueue.copy.record.enable": True,
                         WORKER + "rules": [{"offsets": "1-19", "do": "reject"}]}),
                    rejected=19, deadLetters=19)

    def test_a_throttled_response_loses_its_acquired_records(self):
        quota = {"clientId": "<default>", "config": {"consumer_byte_rate": 3000}}
        result = run({"/quotas": [quota],
                      SOURCE + "records": 400,
                      SOURCE + "config/batch.size": 4000,
                      WORKER + "config/max.poll.records": 10,
                      GROUP + "share.record.lock.duration.ms": 15000,
                      "/expect/metrics": [{"metric": "share.delivery-count", "max": {"min": 2}}]})
        self.expect(result, accepted=400, redelivered=0)

    def test_tiered_offsets_are_read_from_the_remote_store(self):
        metadata = BROKER + "rlmm.config.remote.log.metadata.topic."
        result = run({BROKER + "remote.log.storage.system.enable": True,
                      BROKER + "remote.log.manager.task.interval.ms": 1000,
                      BROKER + "log.retention.check.interval.ms": 1000,
                      metadata + "num.partitions": 1,
                      "/topics/jobs/config": {"remote.storage.enable": True,
                                              "segment.bytes": 1048576, "local.retention.bytes": 1},
                      SOURCE + "value": {"size": 200000},
                      WORKER + "start": "40s",
                      "/expect/metrics": [{"metric": "tiered.local-start", "window": ["39s", "40s"],
                                           "min": {"min": 15}}]})
        self.expect(result, accepted=20, redelivered=0)

    def test_a_reset_by_duration_skips_older_records(self):
        result = run({GROUP + "share.auto.offset.reset": "by_duration:PT20S",
                      "/workloads/late": {"type": "producer", "topic": "jobs", "start": "28s",
                                          "records": 5},
                      WORKER + "start": "30s"})
        self.expect(result, accepted=5, beforeStart=20)


if __name__ == "__main__":
    main()
