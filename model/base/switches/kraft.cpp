// Switches of the metadata quorum: elections, what is durable when, what is committed.
#include "model/base/switches/rules/kraft.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

void add_kraft_switches(std::vector<Switch>& switches)
{
    switches.push_back(row(
        rule::pre_vote,
        {.name = "pre-vote",
         .doc = "Whether a voter requests pre-votes before it starts an election.",
         .source = "KIP-996, Kafka 4.0",
         .read_in = "KafkaRaftClient.handleVoteRequest",
         .since = {4, 0},
         .off = "a voter that loses contact with the leader bumps its epoch and requests votes",
         .on = "a voter first requests pre-votes, which change no epoch, and starts an election "
               "only if a majority grants them",
         .judge = "healthy-leader-not-deposed: a voter that cannot reach the leader, or that "
                  "rejoins the quorum, deposes a leader that a majority follows"}));
    switches.push_back(row(
        rule::pre_vote_refused_by_followers,
        {.name = "pre-vote-refused-by-followers",
         .doc = "Whether a follower that is in contact with the leader grants a pre-vote.",
         .source = "KAFKA-17642, Kafka 4.0",
         .read_in = "FollowerState.canGrantVote",
         .since = {4, 0},
         .off = "a follower grants a pre-vote to any voter whose log is at least as up to date as "
                "its own",
         .on = "a follower rejects pre-votes once it has fetched from the leader of its epoch",
         .judge = "healthy-leader-not-deposed: a voter that can reach the followers but not the "
                  "leader wins their pre-votes, and leadership keeps changing"}));
    switches.push_back(row(
        rule::check_quorum,
        {.name = "check-quorum",
         .doc = "Whether the quorum leader resigns when it loses contact with a majority of the "
                "voters.",
         .source = "KAFKA-15489, Kafka 3.7",
         .read_in = "LeaderState.timeUntilCheckQuorumExpires",
         .off = "the leader stays active until it learns of a higher epoch",
         .on =
             "the leader resigns if a majority has not fetched within 1.5 times the fetch timeout",
         .judge = "deposed-leader-steps-down: an isolated leader stays active alongside the new "
                  "one, and the brokers connected to it receive no metadata updates"}));
    switches.push_back(
        row(rule::check_quorum_not_alone,
            {.name = "check-quorum-not-alone",
             .doc = "Whether the check-quorum timeout applies to a quorum with a single voter.",
             .source = "KAFKA-16144, Kafka 3.7",
             .read_in = "LeaderState.timeUntilCheckQuorumExpires",
             .off = "the single voter resigns repeatedly, because no other voter fetches from it",
             .on = "the timeout does not apply to a single voter",
             .judge = "lone-voter-keeps-leading"}));
    switches.push_back(row(
        rule::check_quorum_without_leader,
        {.name = "check-quorum-without-leader",
         .doc = "How many voters must fetch from a quorum leader that has been removed from the "
                "voter set.",
         .source = "KAFKA-16531, Kafka 3.9",
         .read_in = "LeaderState.updateCheckQuorumForFollowingVoter",
         .off = "the leader still counts itself, so it needs one voter fewer than a majority",
         .on = "the leader needs fetches from a majority of the voters",
         .judge = "deposed-leader-steps-down"}));
    switches.push_back(row(
        rule::resigned_after_restart,
        {.name = "resigned-after-restart",
         .doc = "The state in which a former quorum leader restarts.",
         .source = "KAFKA-10527, KAFKA-10661, Kafka 2.7",
         .read_in = "QuorumState.initialize",
         .off = "the voter resumes leadership in the same epoch, possibly with a shorter log",
         .on =
             "the voter restarts in the Resigned state, and neither leads nor votes in that epoch",
         .judge = "controller-unique-per-epoch, metadata-log-agree: the same epoch starts twice, "
                  "and two different batches get the same offset and epoch"}));
    switches.push_back(row(
        rule::voter_may_fall_back,
        {.name = "voter-may-fall-back",
         .doc =
             "How the quorum leader handles a voter whose fetch offset decreases within an epoch.",
         .source = "KAFKA-12181, Kafka 2.8",
         .read_in = "LeaderState.updateReplicaState",
         .off = "the leader rejects the voter's fetches until the next leader change",
         .on = "the leader resends the records that the voter has lost",
         .judge = "quorum-led-after-settle: a voter that lost the tail of its log cannot rejoin "
                  "the quorum"}));
    switches.push_back(row(
        rule::flush_before_fetch,
        {.name = "flush-before-fetch",
         .doc = "Whether a voter flushes appended records before its next fetch acknowledges them.",
         .source = "KAFKA-10533, Kafka 2.7",
         .read_in = "KafkaRaftClient.appendAsFollower",
         .off = "the voter sends its next fetch before the records are flushed",
         .on = "the voter flushes the records before it sends its next fetch",
         .judge = "metadata-committed-kept: a power loss destroys records that a majority had "
                  "acknowledged"}));
    switches.push_back(row(
        rule::commit_in_own_epoch,
        {.name = "commit-in-own-epoch",
         .doc = "When a new quorum leader can commit records from earlier epochs.",
         .source = "KAFKA-12619, Kafka 2.8",
         .read_in = "LeaderState.maybeUpdateHighWatermark",
         .off = "the records are committed when a majority has replicated all earlier epochs",
         .on = "the records are committed when a majority has replicated the first record of the "
               "leader's own epoch",
         .judge = "metadata-committed-kept: a leader commits records from an earlier epoch, and a "
                  "later leader that lacks them overwrites them"}));
    switches.push_back(row(
        rule::leader_counts_if_voter,
        {.name = "leader-counts-if-voter",
         .doc = "Whether a quorum leader that was removed from the voter set counts its own log "
                "toward a majority.",
         .source = "KAFKA-16530, Kafka 3.9",
         .read_in = "LeaderState.maybeUpdateHighWatermark",
         .off = "the leader's own log always counts toward a majority",
         .on = "the leader's own log counts only while the leader is a voter",
         .judge = "majority-reached-hw: the leader commits records that a majority has not "
                  "replicated"}));
    switches.push_back(row(
        rule::unknown_voters_accepted,
        {.name = "unknown-voters-accepted",
         .doc = "How a node responds to a candidate that is not in the node's voter set.",
         .source = "KIP-853, Kafka 3.9",
         .read_in = "KafkaRaftClient.handleVoteRequest",
         .off = "the node returns INCONSISTENT_VOTER_SET, and never votes unless it considers "
                "itself a voter",
         .on = "the node votes based only on the log and epoch, because its voter set may be out "
               "of date",
         .judge = "quorum-led-after-settle: voters that have not yet replicated a voter set change "
                  "cannot elect a leader"}));
    switches.push_back(
        row(rule::voter_directory,
            {.name = "voter-directory",
             .doc = "How the metadata quorum identifies a voter.",
             .source = "KIP-853, Kafka 3.9",
             .read_in = "UnattachedState.canGrantVote",
             .off = "a voter is identified by its node id, so it still votes and counts toward a "
                    "majority after losing its disk",
             .on = "a voter is identified by its node id and directory id (kraft.version 1 only)",
             .judge = "controller-unique-per-epoch, metadata-committed-kept: a voter with an empty "
                      "disk helps to form a second majority"}));
    switches.push_back(row(rule::durable_vote,
                           {.name = "durable-vote",
                            .doc = "Whether a voter persists its vote.",
                            .source = "KIP-595, Kafka 2.7",
                            .read_in = "QuorumState.durableTransitionTo",
                            .off = "the vote is lost when the voter restarts",
                            .on = "the voter persists its vote before it responds to the candidate",
                            .judge = "vote-once-per-epoch, controller-unique-per-epoch"}));
    switches.push_back(row(
        rule::snapshot_fsync,
        {.name = "snapshot-fsync",
         .doc = "Whether a metadata snapshot is flushed before it is renamed to its final name.",
         .source = "KAFKA-15312, Kafka 3.6",
         .read_in = "FileRawSnapshotWriter.freeze",
         .off = "the snapshot is renamed before it is flushed",
         .on = "the snapshot is flushed before it is renamed",
         .judge = "snapshot-at-log-start: after a power loss, the snapshot that should precede the "
                  "log start offset is missing"}));
    switches.push_back(row(
        rule::flush_before_commit,
        {.name = "flush-before-commit",
         .doc = "When the quorum leader counts its own appends toward the high watermark.",
         .source = "KIP-595",
         .read_in = "KafkaRaftClient.flushLeaderLog",
         .off = "an append counts before it is flushed, so a single-voter quorum commits records "
                "that are not on disk",
         .on = "an append counts after it is flushed",
         .judge = "metadata-committed-kept: a power loss destroys committed records"}));
}

}  // namespace odradek::kafka
