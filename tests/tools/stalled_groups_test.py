"""A group that has stopped consuming fails its final states, and the result gives the reason."""


from causes_test import scenario
from harness import Case, main

FINAL_STATES = ["groups-stable", "lag-zero"]


def group(config, timeline, **fields):
    """The arguments for a group with one member, whose offsets are stored only on broker 3."""
    return scenario({
        "topics/__consumer_offsets": {"assignment": {"0": [3]}},
        "workloads/g": {"type": "consumer-group", "group": "g", "topics": ["t"],
                        "config": {"auto.offset.reset": "earliest", **config}, **fields},
        "timeline": timeline, "run/duration": "40s", "expect": {"final": FINAL_STATES}})


class StalledGroups(Case):
    def failed_run(self, *arguments):
        return self.loads(1, "run", *arguments, "--format", "json")["variants"][0]["runs"][0]

    def assert_stalled(self, run, reason):
        unmet = [each for each in run["expectations"] if not each["held"]]
        self.assertEqual(len(unmet), len(FINAL_STATES))
        for each in unmet:
            self.assertIn(reason, each["detail"])

    def assert_cause(self, run, name):
        self.assertEqual({each["cause"]["name"] for each in run["violations"]}, {name})

    def test_a_missing_group_stops_only_kip_848_consumers(self):
        outage = [{"at": "15s", "do": "power-loss", "target": "broker:3", "for": "1s"}]
        run = self.failed_run(*group({"group.protocol": "consumer"}, outage))
        self.assert_stalled(run, "GROUP_ID_NOT_FOUND")
        self.assert_cause(run, "offsets-replication-factor-1")
        self.exits(0, "run", *group({}, outage), "--set", '/expect/invariants=["group-owns-all"]')

    def test_a_lost_join_response_stalls_a_member_for_its_poll_interval(self):
        steps = [{"at": "15s", "do": "kill-client", "target": "client:g[0]", "for": "1s"},
                 {"at": "18s", "do": "power-loss", "target": "broker:3", "for": "1s"}]
        run = self.failed_run(*group({}, steps), "--set", "/run/maxSettleExtension=0s")
        self.assert_stalled(run, "JoinGroup")

    def test_a_group_that_stops_on_schedule_is_not_stalled(self):
        run = self.loads(2, "run", *group({}, [], stop="20s"), "--format", "json")
        states = run["variants"][0]["runs"][0]["expectations"]
        self.assertEqual([each["vacuous"] for each in states], [True, True])

    def test_the_commit_of_a_former_member_is_named(self):
        name = "former-member-commits"
        self.assert_cause(self.failed_run("--exhibit", name), name)


if __name__ == "__main__":
    main()
