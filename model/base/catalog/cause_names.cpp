#include "model/base/catalog/cause_names.h"

#include "model/base/switches/table.h"

namespace odradek::kafka {

namespace {

constexpr std::string_view causes_without_switch[] = {
    "acks-0",
    "acks-1",
    "auto-commit-retries-deleted-topic",
    "batch-from-the-last-transaction",
    "broker-removed-with-replicas",
    "clean-restart-forgets-sequences",
    "commit-before-processing",
    "compaction-hides-divergence",
    "coordinator-loads-failed-log",
    "data-lost-on-disk",
    "deleted-batch-written-again",
    "deleted-topic-leaks-segments",
    "deletion-hides-divergence",
    "deletion-retry-waits-for-retention",
    "disk-too-small",
    "expired-batch-bumps-epoch",
    "fenced-replica-misses-deletion",
    "former-leader-expires-segments",
    "former-member-commits",
    "goes-on-after-an-abort",
    "half-built-replica-leads",
    "last-known-leader-lacks-records",
    "last-leader-disk-replaced",
    "late-end-without-epochs",
    "leader-moved-away",
    "lookup-stops-at-deleted-segment",
    "marker-skipped-without-metadata",
    "member-blocked-on-deleted-topic",
    "metadata-quorum-data-lost",
    "migration-znode-left",
    "min-insync-replicas-1",
    "missing-group-is-fatal",
    "no-idempotence",
    "offset-reset",
    "offset-reset-none",
    "offsets-min-insync-replicas-1",
    "offsets-replication-factor-1",
    "offsets-retention-too-short",
    "probe-restart-loop",
    "read-uncommitted",
    "reenabled-tiering-leaves-gap",
    "remote-deletion-blocks-metadata",
    "remote-metadata-lost",
    "remote-metadata-min-insync-replicas-1",
    "remote-metadata-offline",
    "remote-metadata-replication-factor-1",
    "remote-offset-survives-truncation",
    "remote-read-races-deletion",
    "remote-segment-shadowed",
    "replication-factor-1",
    "retention-too-short",
    "same-epoch-again",
    "share-acknowledgement-awaits-broker",
    "share-attempts-without-delivery",
    "share-compaction-blocks-start",
    "share-deleted-group-overwrites",
    "share-late-deletion",
    "share-state-min-insync-replicas-1",
    "share-state-replication-factor-1",
    "share-initialization-changes-start",
    "shared-transactional-id",
    "stale-coordinator-rejects-commit",
    "stray-replica-blocks-topic",
    "transaction-state-min-insync-replicas-1",
    "transaction-state-replication-factor-1",
    "truncation-forgets-remote-log",
    "unclean-election",
    "upload-outlives-deletion",
    "work-handed-over-and-committed-by-the-clock",
    "zookeeper-data-lost",
};

}  // namespace

std::vector<Word> const& known_causes()
{
    static std::vector<Word> const words = [] {
        std::vector<Word> all{{all_known_bugs, {}}};
        for (std::string_view const name : causes_without_switch)
            all.push_back({name, {}});
        for (Switch const& rule : all_switches())
            all.push_back({rule.name, {}});
        return all;
    }();
    return words;
}

}  // namespace odradek::kafka
