// Every invariant is declared here, once. Its checker names it: law("hw-monotonic"). Include this
// header only from the source files of checkers, so that a new invariant recompiles little else.
// The "settle phase" ends a run: all faults are healed, and the cluster must recover.
#pragma once

#include <array>
#include <cstddef>
#include <string_view>

#include "model/base/catalog/laws.h"

namespace odradek::kafka {

inline constexpr auto law_table = std::to_array<Law>({
    // -- Replication
    {.name = "leader-epoch-unique",
     .sentence = "a partition has at most one leader in each leader epoch"},
    {.name = "isr-contains-leader",
     .sentence = "a partition's leader is in the ISR, and every ISR member is an assigned replica"},
    {.name = "hw-monotonic",
     .sentence = "the high watermark of a partition leader never decreases while it is leader"},
    {.name = "committed-prefix-agree",
     .sentence = "any two replicas of a partition have the same records below the lower of their "
                 "high watermarks, except for records that an unclean election discarded",
     .counts = "record"},
    {.name = "leader-has-committed",
     .sentence = "a cleanly elected leader has every record that was acknowledged with acks=all, "
                 "except for records that an earlier unclean election discarded",
     .counts = "record"},
    {.name = "replicas-identical-after-settle",
     .sentence = "at the end of the run, every assigned replica exists and all replicas of a "
                 "partition have the same log, apart from deleted or compacted records and appends "
                 "in the last second",
     .kind = sim::PropertyKind::eventually},
    // -- Registrations of brokers and partitions
    {.name = "elr-holds-committed",
     .sentence =
         "every replica in a partition's eligible leader replicas (ELR) has all committed records; "
         "a restarted broker is checked when it is unfenced"},
    {.name = "isr-elr-disjoint",
     .sentence = "no replica is in both the ISR and the eligible leader replicas (ELR)"},
    {.name = "elr-keeps-minimum",
     .sentence = "the combined size of the ISR and ELR falls below min.insync.replicas only "
                 "through a broker registration or unregistration, an unclean election, a "
                 "reassignment or a change to that setting"},
    {.name = "elected-leader-alive",
     .sentence = "the controller never elects a fenced broker as partition leader"},
    {.name = "isr-members-alive",
     .sentence =
         "the controller never adds a fenced broker to the ISR of a partition that has a leader"},
    {.name = "reassignment-keeps-copies",
     .sentence =
         "a reassignment completes only when its added replicas are in the ISR; before Kafka 4.3, "
         "or if the replication factor decreases, all target replicas must be in the ISR"},
    {.name = "incarnation-keeps-epoch",
     .sentence =
         "a broker that registers again with the same incarnation id keeps its broker epoch"},
    // -- The metadata quorum
    {.name = "controller-unique-per-epoch",
     .sentence = "the metadata quorum elects at most one leader in each epoch",
     .traits = Law::of_quorum_election},
    {.name = "vote-once-per-epoch",
     .sentence = "a KRaft voter votes for at most one candidate in each epoch, even across "
                 "restarts, unless it loses its disk"},
    {.name = "quorum-epoch-monotonic",
     .sentence = "a KRaft node's quorum epoch never decreases, even across restarts, unless the "
                 "node loses its disk"},
    {.name = "metadata-log-agree",
     .sentence = "any two replicas of the metadata log have the same records below the lower of "
                 "their high watermarks"},
    {.name = "metadata-committed-kept",
     .sentence = "a new quorum leader has every metadata record committed in earlier epochs, and "
                 "no node truncates its metadata log below its high watermark",
     .counts = "record",
     .traits = Law::of_quorum_election},
    {.name = "metadata-hw-monotonic",
     .sentence =
         "the high watermark of a node's metadata log never decreases while the node is running"},
    {.name = "majority-reached-hw",
     .sentence = "the quorum leader advances its high watermark only to an offset that a majority "
                 "of the voters has replicated"},
    {.name = "snapshot-at-log-start",
     .sentence = "a node always has a snapshot that covers all records below the start offset of "
                 "its metadata log"},
    {.name = "leader-never-loads-snapshot",
     .sentence = "the quorum leader never loads a snapshot fetched from another node"},
    {.name = "deposed-leader-steps-down",
     .sentence = "a quorum leader that has been replaced and has lost contact with the majority "
                 "stops appending within twice the check-quorum timeout plus 1 s"},
    {.name = "lone-voter-keeps-leading",
     .sentence =
         "the leader of a single-voter quorum never resigns because of the check-quorum timeout"},
    {.name = "healthy-leader-not-deposed",
     .sentence = "a quorum leader that a majority is fetching from is not deposed by a candidate "
                 "that lacked the support of a majority"},
    {.name = "quorum-led-after-settle",
     .sentence = "at the end of the run, the latest epoch of the metadata quorum has a leader that "
                 "has advanced the high watermark",
     .kind = sim::PropertyKind::eventually},
    // -- A ZooKeeper ensemble
    {.name = "znodes-one-order",
     .sentence =
         "all servers of a ZooKeeper ensemble commit the same transactions in the same order"},
    {.name = "znodes-committed-kept",
     .sentence = "a new ZooKeeper leader has every transaction that the ensemble has committed"},
    {.name = "znodes-never-older",
     .sentence =
         "a ZooKeeper session never reads state with a lower zxid than it has already seen"},
    {.name = "session-takes-ephemerals",
     .sentence = "when a ZooKeeper session ends, all its ephemeral znodes are deleted"},
    // -- Metadata
    {.name = "broker-epoch-monotonic",
     .sentence = "a broker never registers with a lower broker epoch than before, except when the "
                 "cluster moves between ZooKeeper and KRaft"},
    {.name = "metadata-image-agree",
     .sentence = "at the end of the run, nodes at the same metadata offset have the same metadata "
                 "image, and that image matches a replay of the metadata log"},
    {.name = "metadata-followed",
     .sentence = "after a settle phase of at least 25 s, every running KRaft node has applied all "
                 "metadata that was committed more than 10 s earlier",
     .kind = sim::PropertyKind::eventually},
    {.name = "led-when-possible",
     .sentence = "after a settle phase of at least 25 s, a partition has a leader if a broker in "
                 "its ISR (or in its ELR, if the ISR is empty) is running",
     .kind = sim::PropertyKind::eventually},
    // -- A cluster with ZooKeeper
    {.name = "controller-epoch-once",
     .sentence =
         "in ZooKeeper mode, at most one broker is elected controller in each controller epoch"},
    {.name = "deposed-controller-fenced",
     .sentence = "in ZooKeeper mode, a controller writes no partition state after its successor is "
                 "elected"},
    {.name = "partition-state-forward",
     .sentence = "the leader epoch in a partition's state znode never decreases"},
    {.name = "metadata-cache-agrees",
     .sentence = "in ZooKeeper mode, after a settle phase of at least 25 s, every running broker "
                 "has the same partition leaders in its metadata cache as the controller",
     .kind = sim::PropertyKind::eventually},
    {.name = "deleted-topic-gone",
     .sentence = "in ZooKeeper mode, after a settle phase of at least 25 s, every topic that was "
                 "marked for deletion has been deleted",
     .kind = sim::PropertyKind::eventually},
    // -- Migration from ZooKeeper to KRaft
    {.name = "log-before-zookeeper",
     .sentence =
         "during the dual-write phase of a KRaft migration, partition states are written to "
         "ZooKeeper in log order, and only after they are committed to the metadata log"},
    {.name = "zookeeper-agrees-with-log",
     .sentence = "if a run ends in the dual-write phase of a KRaft migration, after 10 s without "
                 "faults or partition changes, ZooKeeper and the metadata log have the same topics "
                 "and partition states",
     .kind = sim::PropertyKind::eventually},
    // -- The ISR and committed records
    {.name = "isr-has-committed",
     .sentence =
         "every replica in the controller's ISR has all records below the highest high watermark "
         "that any leader has reached; a restarted broker is exempt until it registers again"},
    {.name = "isr-within-maximal",
     .sentence = "the leader's maximal ISR, which determines its high watermark, includes every "
                 "replica in the controller's ISR for the same leader epoch"},
    {.name = "offset-epoch-unique",
     .sentence = "a partition leader assigns each offset at most once in a leader epoch"},
    {.name = "log-offsets-ordered",
     .sentence = "every replica satisfies log start offset <= high watermark <= log end offset"},
    {.name = "uncommitted-read",
     .sentence = "a cleanly elected leader has every record that a consumer has read, except for "
                 "records that an earlier unclean election discarded",
     .seen = Law::Seen::by_clients},
    {.name = "hw-regress",
     .sentence = "the current leader never reports a latest offset lower than one that clients "
                 "have already seen, unless its log has lost those records",
     .seen = Law::Seen::by_clients},
    // -- Records that clients sent and read
    {.name = "lost-write",
     .sentence =
         "every acknowledged record up to the highest offset read from its partition is readable "
         "at the end of the run, unless retention, compaction or an operator removed it",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "an acknowledged record was never read, although later records in the same log were",
     .traits = Law::missing_record | Law::backdated | Law::loses_work},
    {.name = "unseen",
     .sentence = "every acknowledged record above the highest offset read from its partition, or "
                 "with an unknown offset, is readable at the end of the run, unless retention, "
                 "compaction or an operator removed it",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .kind = sim::PropertyKind::eventually,
     .broken = "an acknowledged record had not been read when the history ended",
     .traits = Law::missing_record | Law::backdated | Law::loses_work},
    {.name = "duplicate",
     .sentence = "a record that the application sent once appears at no more than one offset",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "a record appears in the log more than once"},
    {.name = "inconsistent-offsets",
     .sentence = "all acknowledgements and reads of an offset refer to the same record",
     .counts = "offset",
     .seen = Law::Seen::by_clients,
     .broken = "clients observed different records at the same offset"},
    {.name = "phantom-read",
     .sentence = "every record that is read was sent by a producer, and its send was not reported "
                 "as a definite failure",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "a client read a record that no client sent"},
    {.name = "nonmonotonic-send",
     .sentence =
         "a producer's acknowledged records appear in each partition in the order they were sent",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "a record appears in the log before one that the same process sent earlier"},
    {.name = "sequences-contiguous",
     .sentence = "in an uncompacted partition, a producer's epoch never decreases, and its "
                 "sequence numbers are consecutive and restart at 0 in each new epoch"},
    {.name = "fetch-session-agrees",
     .sentence =
         "an incremental fetch in a fetch session returns the same data as a full fetch would"},
    {.name = "client-quota-held",
     .sentence = "client traffic on a broker exceeds its byte-rate quota by at most a burst: the "
                 "quota for the full measurement window plus two requests per client"},
    // -- Storage
    {.name = "flushed-kept",
     .sentence = "after a restart, the recovered log has every record that was flushed and not "
                 "later truncated or deleted"},
    {.name = "recovery-point-durable",
     .sentence = "after a restart, the recovered log extends at least to its checkpointed recovery "
                 "point, unless it was truncated"},
    {.name = "retention-not-early",
     .sentence = "time-based retention deletes a segment only if its largest timestamp is older "
                 "than retention.ms by the broker's clock"},
    {.name = "retention-below-hw",
     .sentence = "retention deletes only segments that are entirely below the high watermark"},
    {.name = "indexes-agree",
     .sentence = "at the end of the run, the indexes of every replica match its log"},
    {.name = "leader-epochs-recovered",
     .sentence = "after a restart, the leader epoch cache has the start offset of every epoch in "
                 "the recovered log"},
    {.name = "nothing-behind-failed-append",
     .sentence = "after an append fails with a disk error, the log accepts no more appends until "
                 "it is recovered"},
    {.name = "compaction-keeps-latest",
     .sentence = "compaction keeps the latest committed record of each key, except for expired "
                 "tombstones, and never adds, changes or reorders records"},
    {.name = "compaction-below-high-watermark",
     .sentence = "compaction uses only records below the high watermark to decide which records "
                 "are obsolete"},
    {.name = "compaction-keeps-markers",
     .sentence = "compaction removes a transaction marker only after all records of the "
                 "transaction are removed and delete.retention.ms has passed"},
    {.name = "compaction-drops-empty",
     .sentence = "compaction keeps at most one empty batch per producer, apart from markers with "
                 "the same producer epoch and the last batch of the cleaned range"},
    {.name = "recovered-was-written",
     .sentence = "after a restart, an uncompacted log contains only batches that were appended to "
                 "that replica"},
    {.name = "offsets-contiguous",
     .sentence =
         "after a restart, an uncompacted log has no gaps between the offsets of its batches"},
    {.name = "log-start-asked",
     .sentence = "the log start offset advances only as far as DeleteRecords or retention "
                 "requires, and never beyond the high watermark"},
    {.name = "deleted-stays-deleted",
     .sentence = "records whose deletion was acknowledged by DeleteRecords are not readable at the "
                 "end of the run",
     .counts = "record"},
    // -- Transactions
    {.name = "G1a",
     .sentence = "records of an aborted transaction are never visible to read_committed "
                 "consumers, and no group processes them as the input or output of an "
                 "exactly-once pipeline",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "a client read a record from an operation that definitely failed (aborted read)"},
    {.name = "precommitted-read",
     .sentence = "a read_committed consumer never receives a transactional record before its "
                 "producer calls commitTransaction()",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "a transaction read its own record before it committed"},
    {.name = "txn-atomic",
     .sentence = "if a transaction was reported as committed, or any of its records is visible to "
                 "read_committed consumers, all its records and consumer offsets are committed",
     .counts = "record",
     .traits = Law::spans_partitions},
    {.name = "zombie-never-commits",
     .sentence = "a commit never succeeds if it starts after another producer has completed "
                 "initTransactions() with the same transactional.id"},
    {.name = "hanging-transaction",
     .sentence = "at the end of the run, every transaction that is open in a partition is tracked "
                 "by its coordinator; after a settle phase of at least 10 s, none is still in "
                 "PrepareCommit or PrepareAbort",
     .kind = sim::PropertyKind::eventually,
     .traits = Law::open_transaction},
    {.name = "one-open-transaction",
     .sentence = "while a producer has a transaction open in a partition, the leader appends no "
                 "batch from another epoch of that producer and no marker from an older epoch",
     .traits = Law::open_transaction},
    {.name = "coordinator-agrees-with-log",
     .sentence = "at the end of the run, each transaction coordinator's in-memory state matches "
                 "__transaction_state, apart from pending writes"},
    {.name = "lso-le-hw",
     .sentence =
         "at the end of the run, no replica's last stable offset exceeds its high watermark"},
    {.name = "fenced-is-told",
     .sentence = "a fenced producer receives a fencing error rather than INVALID_TXN_STATE or "
                 "INVALID_PRODUCER_ID_MAPPING"},
    {.name = "fenced-for-a-reason",
     .sentence = "a producer fails with PRODUCER_FENCED or INVALID_PRODUCER_ID_MAPPING only if its "
                 "coordinator fenced it or it has lost its transactional.id, and no two "
                 "producers keep fencing each other"},
    {.name = "epochs-not-wasted",
     .sentence = "a transaction state change increases the producer epoch by at most one, plus one "
                 "for each coordinator failover since the previous change"},
    {.name = "coordinator-epoch-regress",
     .sentence = "the coordinator epoch in a producer's transaction markers never decreases within "
                 "a partition"},
    // -- Groups
    {.name = "group-single-owner",
     .sentence = "at most one member of a consumer group owns a partition in each generation "
                 "(classic protocol) or at any time (KIP-848)"},
    {.name = "committed-offset-monotonic",
     .sentence = "a group's committed offset never decreases, and no member resumes below an "
                 "acknowledged commit, except after a seek, an offset reset, an offset deletion or "
                 "a detected log truncation"},
    {.name = "lost-processing",
     .sentence = "a group processes every record that it moves past after its starting offset, "
                 "unless a seek or an operator skipped it, or compaction removed it",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .traits = Law::loses_work | Law::of_processing | Law::spans_partitions},
    {.name = "early-commit",
     .sentence = "an at-least-once group commits a record only after it has processed it, so that "
                 "a crash cannot lose the record",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .precursor_of = "lost-processing"},
    {.name = "double-processing",
     .sentence = "with at-most-once or exactly-once semantics, a group processes no record twice, "
                 "unless it seeks back",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .traits = Law::of_processing | Law::spans_partitions},
    {.name = "group-owns-all",
     .sentence =
         "if a group has been stable for the last 20 s of the run, each of its partitions has an "
         "owner, unless the group is waiting for a departed member's session to expire",
     .kind = sim::PropertyKind::eventually},
    {.name = "offset-retention-kept",
     .sentence = "a committed offset never expires before offsets.retention.minutes has passed, "
                 "during a rebalance, or while a member owns the partition"},
    {.name = "group-rebalance-ends",
     .sentence = "after a settle phase of at least 40 s, no group has been in the same rebalance "
                 "state for 20 s or longer",
     .kind = sim::PropertyKind::eventually},
    {.name = "group-agrees-with-log",
     .sentence = "at the end of the run, each group coordinator's in-memory state matches "
                 "__consumer_offsets"},
    {.name = "group-moves-few",
     .sentence = "if all members of a KIP-848 group have the same subscription, the uniform "
                 "assignor moves no more partitions than needed to balance the group",
     .counts = "partition"},
    {.name = "poll-skip",
     .sentence = "a consumer outside a group skips no available non-transactional records between "
                 "consecutive polls of a partition, unless it seeks or resets its position",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "a process skipped records between two of its operations",
     .traits = Law::backdated},
    {.name = "int-poll-skip",
     .sentence = "a consumer outside a group skips no available non-transactional records within a "
                 "single poll of a partition",
     .counts = "record",
     .seen = Law::Seen::by_clients,
     .broken = "the polls within one operation skipped records"},
    {.name = "nonmonotonic-poll",
     .sentence = "a consumer outside a group never polls below the offset at which its previous "
                 "poll of the partition ended, unless it seeks or resets its position",
     .counts = "offset",
     .seen = Law::Seen::by_clients,
     .broken = "a process polled an offset that it had already passed in an earlier operation"},
    {.name = "int-nonmonotonic-poll",
     .sentence = "a consumer outside a group receives a partition's records in increasing offset "
                 "order within each poll",
     .counts = "offset",
     .seen = Law::Seen::by_clients,
     .broken = "the polls within one operation moved backward in the log"},
    {.name = "key-order",
     .sentence = "each consumer or group first receives a producer's records with the same key in "
                 "the order they were sent, even across partitions (checked on request)",
     .counts = "record",
     .judged = Law::Judged::on_request},
    {.name = "reset-skips-nothing",
     .sentence = "once a consumer has started reading, auto.offset.reset never moves it past "
                 "records that it has not received, even in new partitions (checked on request)",
     .counts = "offset",
     .judged = Law::Judged::on_request},
    // -- The success rate of workloads and flows
    {.name = "work-mostly-fails",
     .sentence =
         "at least half of the inputs of a workload or flow succeed, unless faults prevent it",
     .counts = "input",
     .traits = Law::loses_work | Law::failed_work},
    // -- Applications (`odradek test`)
    {.name = "work-not-resumed",
     .sentence = "the programs process new inputs again after all faults are healed",
     .counts = "input",
     .kind = sim::PropertyKind::eventually,
     .judged = Law::Judged::with_programs},
    {.name = "program-failed",
     .sentence = "a program exits only with status 0, or because it was stopped or killed, unless "
                 "its workload restarts it on failure",
     .judged = Law::Judged::with_programs},
    {.name = "check-failed",
     .sentence = "the check command exits with status 0 after the programs have finished",
     .judged = Law::Judged::with_programs},
    {.name = "output-missing",
     .sentence = "every input of an at-least-once or exactly-once flow has an output when the "
                 "programs have finished",
     .counts = "item",
     .kind = sim::PropertyKind::eventually,
     .judged = Law::Judged::with_programs},
    {.name = "output-duplicated",
     .sentence = "no input of an at-most-once or exactly-once flow yields more than one output",
     .counts = "item",
     .judged = Law::Judged::with_programs},
    {.name = "output-reordered",
     .sentence = "in a flow with keyOrder, the outputs for each key first appear in the order of "
                 "their inputs within a partition or instance",
     .counts = "item",
     .judged = Law::Judged::with_programs},
    {.name = "output-without-input",
     .sentence = "every output of a flow from a topic has an input with the same ID",
     .counts = "item",
     .judged = Law::Judged::with_programs},
    {.name = "output-undecodable",
     .sentence = "every output of a flow can be decoded, if its topic has a declared schema",
     .counts = "item",
     .judged = Law::Judged::with_programs},
    {.name = "commit-past-unfetched",
     .sentence = "a program never commits an offset past records that were not fetched",
     .counts = "record",
     .judged = Law::Judged::with_programs},
    {.name = "group-stuck",
     .sentence = "a program's consumer group makes progress after all faults are healed",
     .kind = sim::PropertyKind::eventually,
     .judged = Law::Judged::with_programs},
    {.name = "request-storm",
     .sentence = "a program does not keep repeating a request without progress more than "
                 "application.maxRepeatedRequests times per second",
     .judged = Law::Judged::with_programs},
    {.name = "authentication-failed",
     .sentence = "real clients use the cluster's security protocol, an enabled mechanism and valid "
                 "credentials, unless a password has just changed and they recover",
     .counts = "connection",
     .judged = Law::Judged::with_security},
    // -- Tiered storage
    {.name = "tiered-durability",
     .sentence = "every retained offset is on the disk of each in-sync replica, or in a completely "
                 "uploaded remote segment of the same leader epoch",
     .counts = "offset",
     .judged = Law::Judged::with_tiering},
    {.name = "tiered-log-start",
     .sentence = "the log start offset of a tiered partition advances only by DeleteRecords, by "
                 "disabling tiered storage, or by retention that counts each offset once",
     .counts = "offset",
     .judged = Law::Judged::with_tiering},
    {.name = "remote-read-correct",
     .sentence = "a remote read returns the records of the replica's own log, and no fetch of a "
                 "retained offset fails with OFFSET_OUT_OF_RANGE",
     .judged = Law::Judged::with_tiering},
    {.name = "tiered-offset-lookup",
     .sentence = "a ListOffsets request by timestamp finds a record in either tier",
     .judged = Law::Judged::with_tiering,
     .traits = Law::leaves_tiers_intact},
    {.name = "remote-upload-valid",
     .sentence = "only offsets below the last stable offset are uploaded, and a segment is in the "
                 "remote store when its copy is recorded as finished",
     .counts = "segment",
     .judged = Law::Judged::with_tiering},
    {.name = "remote-offset-covered",
     .sentence = "the remote store has a replica's records from its log start offset to its "
                 "highest remote offset, and its local log start offset matches its segments",
     .judged = Law::Judged::with_tiering},
    {.name = "tiered-replica-state",
     .sentence = "an in-sync replica knows the leader epochs and the producers of its remote "
                 "records",
     .judged = Law::Judged::with_tiering},
    {.name = "remote-garbage",
     .sentence = "after all faults are healed, the remote store deletes the segments that have "
                 "expired, belong to a deleted topic, or are partly deleted",
     .counts = "segment",
     .kind = sim::PropertyKind::eventually,
     .judged = Law::Judged::with_tiering,
     .traits = Law::stalled_tiering | Law::leaves_tiers_intact},
    {.name = "tiering-progress",
     .sentence = "after all faults are healed, uploads catch up, local logs shrink to their "
                 "retention, and new replicas complete their rebuild",
     .kind = sim::PropertyKind::eventually,
     .judged = Law::Judged::with_tiering,
     .traits = Law::stalled_tiering | Law::leaves_tiers_intact},
    // -- Moves between log directories
    {.name = "move-preserves-log",
     .sentence = "a promoted future log has all the records and the end offset of the log that it "
                 "replaces, and no lower log start offset or high watermark",
     .judged = Law::Judged::with_replica_moves},
    {.name = "move-completes",
     .sentence = "after all faults are healed, a move between log directories makes progress until "
                 "it is complete, unless the log is corrupt",
     .kind = sim::PropertyKind::eventually,
     .judged = Law::Judged::with_replica_moves},
    // -- Share groups
    {.name = "share-record-skipped",
     .sentence = "from its first start offset on, a share group moves past a readable record only "
                 "if it was accepted, was rejected or reached the delivery limit",
     .counts = "record",
     .judged = Law::Judged::with_share_groups,
     .traits = Law::loses_work},
    {.name = "share-acknowledged-final",
     .sentence = "after an ACCEPT or REJECT has succeeded, neither that leader nor a later one "
                 "delivers the record again",
     .counts = "record",
     .judged = Law::Judged::with_share_groups},
    {.name = "share-single-holder",
     .sentence = "a share partition locks only available records, and applies only the "
                 "acknowledgements of the member that holds the lock",
     .counts = "record",
     .judged = Law::Judged::with_share_groups},
    {.name = "share-delivery-count",
     .sentence = "each delivery by a share partition raises the delivery count by 1, up to the "
                 "limit, and a stored count never decreases",
     .judged = Law::Judged::with_share_groups},
    {.name = "share-start-offset",
     .sentence = "the start offset of a share partition never decreases, in memory or in storage, "
                 "and passes only finished or deleted records",
     .judged = Law::Judged::with_share_groups},
    {.name = "share-state-epoch",
     .sentence = "the share coordinator applies no write with an old leader or state epoch, or "
                 "from before an offset reset",
     .judged = Law::Judged::with_share_groups},
    {.name = "share-state-replay",
     .sentence = "a new share coordinator loads the state that its predecessor committed",
     .judged = Law::Judged::with_share_groups},
    {.name = "share-lock-released",
     .sentence = "an acquisition lock ends when it expires, or when its share session ends",
     .counts = "record",
     .judged = Law::Judged::with_share_groups},
    {.name = "share-window-bounded",
     .sentence = "a share partition exceeds group.share.partition.max.record.locks by less than "
                 "one producer batch; before Kafka 4.2, by at most one fetch",
     .judged = Law::Judged::with_share_groups},
    {.name = "share-isolation",
     .sentence = "a share group receives no record from above the high watermark, and with "
                 "read_committed none from an open or aborted transaction",
     .counts = "record",
     .judged = Law::Judged::with_share_groups},
    {.name = "share-group-drains",
     .sentence = "after all faults are healed, the polling members of a share group receive its "
                 "unfinished records",
     .counts = "record",
     .kind = sim::PropertyKind::eventually,
     .judged = Law::Judged::with_share_groups},
    {.name = "share-acknowledgement-completes",
     .sentence = "a running share consumer learns the outcome of every acknowledgement",
     .counts = "record",
     .kind = sim::PropertyKind::eventually,
     .judged = Law::Judged::with_share_groups},
    {.name = "share-dead-letter-written",
     .sentence = "a record that is rejected or reaches the delivery limit is written to its share "
                 "group's dead-letter topic, if there is one",
     .counts = "record",
     .judged = Law::Judged::with_share_groups},
    // -- Checked only in client histories (`odradek check`)
    {.name = "int-nonmonotonic-send",
     .sentence =
         "the records of a transaction appear in each partition in the order they were sent",
     .seen = Law::Seen::by_clients,
     .judged = Law::Judged::in_histories,
     .broken =
         "the records of one operation appear in the log in a different order than they were sent"},
    {.name = "int-send-skip",
     .sentence = "the records of a transaction are contiguous in each partition (not guaranteed by "
                 "Kafka, so reported but allowed)",
     .seen = Law::Seen::by_clients,
     .judged = Law::Judged::in_histories,
     .broken = "records from other operations appear between the records of one operation"},
    {.name = "G0",
     .sentence = "the write-write dependencies between transactions form no cycle (not guaranteed "
                 "by Kafka, so reported but allowed)",
     .seen = Law::Seen::by_clients,
     .judged = Law::Judged::in_histories,
     .broken =
         "the writes of several operations are ordered inconsistently in the logs (write cycle)"},
    {.name = "G1c",
     .sentence =
         "transactions form no dependency cycle in which one transaction reads another's records",
     .seen = Law::Seen::by_clients,
     .judged = Law::Judged::in_histories,
     .broken =
         "operations depend on each other's records in a cycle, so they have no serial order"},
});

// Looks up an invariant. A name that is not declared above does not compile.
consteval LawId law(std::string_view name)
{
    for (std::size_t i = 0; i < law_table.size(); ++i)
        if (law_table[i].name == name && law_table[i].is_judged_in_runs())
            return {i};
    throw "no invariant with this name is declared";
}

}  // namespace odradek::kafka
