// The known bugs of share groups.
#include "model/base/catalog/causes/cause_table.h"

namespace odradek::kafka {

constexpr CauseRow share_cause_rows[] = {
    {.name = "share-start-persisted",
     .title = "the first start offset is not stored",
     .summary = "The start offset from share.auto.offset.reset is not stored before the first "
                "acknowledgement, so the next load of the share partition resolves it again.",
     .pattern =
         "a leader finds no stored start offset, and resolves a higher one than its predecessor",
     .settings = "share.auto.offset.reset",
     .workaround = "set share.auto.offset.reset=earliest for the group",
     .scope = CauseScope::group},
    {.name = "share-added-partitions-start-at-zero",
     .title = "a share group skips the start of new partitions",
     .breaks = "share-record-skipped",
     .settings = "share.auto.offset.reset",
     .workaround = "set share.auto.offset.reset=earliest for the group",
     .scope = CauseScope::group},
    {.name = "share-truncation-resets-start",
     .title = "a share group ignores log truncation",
     .summary = "A share group does not detect log truncation, and applies the state of the lost "
                "records to the new records at their offsets.",
     .pattern = "a new leader's log ends below the offsets that the group has reached"},
    {.name = "share-aborted-batch-spans-start",
     .title = "a fetch inside an aborted batch fails",
     .summary = "A fetch that begins inside an aborted batch fails after it has acquired the "
                "records, which uses up their delivery attempts.",
     .pattern = "a record reaches the delivery limit undelivered, after a fetch failed while "
                "filtering aborted records",
     .breaks = "share.delivery-count share-record-skipped"},
    {.name = "share-aborted-moves-start",
     .title = "aborted records fill the window",
     .summary = "Archiving aborted records does not advance the start offset, so an aborted "
                "transaction that fills the window stops the share group.",
     .breaks = "share-group-drains share.records.accepted share.lag"},
    {.name = "share-start-passes-filled-gap",
     .title = "the start offset stops at a filled gap",
     .summary = "The start offset does not pass the stored ranges after a gap until new records "
                "are acquired, which a full window prevents.",
     .breaks = "share-group-drains share.records.accepted share.lag"},
    {.name = "share-compaction-blocks-start",
     .title = "the start offset stops at compacted records",
     .summary = "The start offset of a share partition does not pass an unfinished batch that "
                "compaction has removed, so the window fills.",
     .pattern = "the window stays full, and begins with offsets that compaction removed"},
    {.name = "share-gap-follows-log-start",
     .title = "the leader keeps reading a deleted gap",
     .summary = "If the log start offset moves into a gap between stored ranges, the leader keeps "
                "reading at the deleted beginning of the gap.",
     .breaks = "share-group-drains share.records.accepted share.lag"},
    {.name = "share-stale-epoch-reloads",
     .title = "a share partition keeps an old leader epoch",
     .summary = "A share partition keeps its first leader epoch while its broker stays leader, so "
                "it cannot look up a new log start offset.",
     .breaks = "share-group-drains share.records.accepted share.lag"},
    {.name = "share-start-survives-clearing",
     .title = "clearing the state lowers the start offset",
     .summary = "When the last tracked record finishes, the start offset moves to the next offset, "
                "even if that is below the log start offset. Clients are not affected. This "
                "follows from Kafka's source, and was not observed on real brokers.",
     .pattern =
         "the start offset falls below the log start offset when the last tracked record finishes"},
    {.name = "share-initialization-idempotent",
     .title = "a repeated initialization erases progress",
     .summary = "The share coordinator applies a repeated initialization with the stored state "
                "epoch, which erases the group's progress.",
     .pattern = "a state that is in use is initialized again with the same state epoch"},
    {.name = "share-initialization-changes-start",
     .title = "a repeated initialization changes the start",
     .summary = "Two attempts to initialize a share partition can choose different start offsets, "
                "0 or share.auto.offset.reset, and the later one replaces the earlier. Simulated "
                "only; not confirmed on real brokers.",
     .pattern = "an unused state with start offset 0 is initialized again without a start offset"},
    {.name = "share-deleted-group-overwrites",
     .title = "a deleted group overwrites its successor",
     .summary = "A recreated share group starts its epochs over, so it does not fence a leader "
                "that still has the state of the deleted group.",
     .pattern = "a write changes a recreated group's state before any leader has loaded it"},
    {.name = "share-late-deletion",
     .title = "a delayed deletion removes new state",
     .summary = "A delayed DeleteShareGroupState deletes a newer state, which the group "
                "coordinator never initializes again.",
     .pattern = "a delayed deletion removes a newly initialized state"},
    {.name = "share-stored-start-never-falls",
     .title = "a delayed write lowers the stored start offset",
     .summary = "The share coordinator stores the start offset of a delayed write, even if it is "
                "lower than the stored one.",
     .pattern = "a write lowers the stored start offset",
     .breaks = "share-start-offset share-acknowledged-final"},
    {.name = "share-reset-bumps-epoch",
     .title = "an offset reset does not fence old writes",
     .breaks = "share-state-epoch"},
    {.name = "share-acknowledgement-awaits-broker",
     .title = "acknowledgements wait for a missing broker",
     .summary = "Acknowledgements for the next fetch have no outcome while their broker is missing "
                "from the consumer's metadata.",
     .ticket = "KAFKA-20736",
     .fixed_in = "4.4",
     .pattern = "an acknowledgement waits for a broker that returned after the consumer's last "
                "metadata update"},
    {.name = "share-unsent-acknowledgements-fail",
     .title = "unsent acknowledgements get no result",
     .breaks = "share-acknowledgement-completes"},
    {.name = "share-gaps-tracked",
     .title = "a new leader skips the gaps in the stored state",
     .breaks = "share-record-skipped"},
    {.name = "share-rollback-checks-lock",
     .title = "a rollback leaves records locked",
     .breaks = "share-lock-released"},
    {.name = "share-gap-stops-at-range",
     .title = "an acquisition overlaps tracked records",
     .breaks = "share-acknowledged-final share-single-holder"},
    {.name = "share-start-keeps-log-start",
     .title = "the start offset falls below the log start",
     .breaks = "share-start-offset"},
    {.name = "share-release-skips-other-members",
     .title = "a closed session keeps some locks",
     .breaks = "share-lock-released"},
    {.name = "share-acquire-from-start-offset",
     .title = "an acquisition begins below the start offset",
     .breaks = "share-acknowledged-final share-start-offset"},
    {.name = "share-session-end-keeps-count",
     .title = "a closed session lowers the delivery count",
     .breaks = "share-delivery-count"},
    {.name = "share-window-limits-fetch",
     .title = "a fetch exceeds the limit of record locks",
     .breaks = "share-window-bounded"},
};

std::span<CauseRow const> share_causes() { return share_cause_rows; }

}  // namespace odradek::kafka
