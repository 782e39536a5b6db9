#include "model/causes/suspects.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/switches/table.h"
#include "model/causes/invariant_sets.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka::explain {

namespace {

// Additions to the row of a protocol switch. A switch without an entry is a suspect too, for the
// invariants that its row names.
struct BugDetails {
    std::string_view name;
    std::string_view summary;
    std::string_view also_breaks{};
    std::string_view companion{};  // A second switch that the fix needs.
    std::string_view ticket{};     // Instead of the one in the row.
};

constexpr BugDetails bug_details[] = {
    {.name = "former-life-leaves-isr",
     .summary = "A broker that restarts uncleanly within its session stays in the ISR, although it "
                "may have lost unflushed records.",
     .also_breaks = broken_by_log_loss},
    {.name = "unclean-shutdown-detected",
     .summary = "A broker that lost unflushed records stays an eligible leader replica.",
     .also_breaks = broken_by_log_loss},
    {.name = "last-known-leader-must-be-acceptable",
     .summary = "With an empty ISR and ELR, the controller elects the last known leader even if it "
                "is fenced."},
    {.name = "proposal-outlives-equal-epoch",
     .summary = "A metadata update makes the leader forget a pending ISR expansion, so it commits "
                "records without the new member.",
     .also_breaks = broken_by_log_loss},
    {.name = "reelected-leader-forgets-followers",
     .summary = "A re-elected leader that missed an epoch trusts the log end offsets that its "
                "followers had before they truncated.",
     .also_breaks = broken_by_log_loss},
    {.name = "recovery-stops-at-a-gap",
     .summary = "Log recovery accepts a gap between two segments, so a replica that lacks records "
                "counts as in sync.",
     .also_breaks = "isr-has-committed move-preserves-log offsets-contiguous"},
    {.name = "startup-keeps-current-log",
     .summary = "A broker that restarts during a move between log directories replaces its log "
                "with the incomplete copy, if the controller has already recorded the move.",
     .also_breaks = broken_by_log_loss},
    {.name = "removed-replica-not-eligible",
     .summary = "A replica that a reassignment removed stays in the ELR. It blocks the election "
                "of the last known leader, and can be elected with an empty log.",
     .also_breaks = "leader-has-committed led-when-possible"},
    {.name = "last-in-sync-not-called-off",
     .summary = "With ZooKeeper, cancelling a reassignment deletes the only in-sync replica.",
     .also_breaks = "unseen led-when-possible isr-contains-leader"},
    {.name = "stale-epoch-registers-again",
     .summary = "A delayed registration from a previous process replaces the current one, and the "
                "broker never registers again.",
     .also_breaks = broken_by_stale_metadata},
    {.name = "log-start-written-at-once",
     .summary = "DeleteRecords is acknowledged before the new log start offset is checkpointed, so "
                "a crash brings the records back."},
    {.name = "written-isr-recognized",
     .summary = "The controller retries a successful ZooKeeper write and reports it as failed, so "
                "the leader and ZooKeeper disagree on the ISR.",
     .also_breaks = "isr-within-maximal isr-has-committed"},
    {.name = "copy-found-in-log",
     .summary = "The migration stalls if the KRaft controller fails after copying the metadata and "
                "before recording that in ZooKeeper.",
     .also_breaks = broken_by_stale_metadata},
    {.name = "driver-begins-anew",
     .summary =
         "The migration driver drops metadata changes after a lost ZooKeeper response or session.",
     .also_breaks = broken_by_stale_metadata},
    {.name = "states-in-zookeepers-epoch",
     .summary = "After a migration is rolled back, partition states carry a KRaft epoch that stops "
                "the ZooKeeper controller from electing leaders.",
     .also_breaks = broken_by_stale_metadata},
    {.name = "bump-waits-for-earlier",
     .summary = "An idempotent producer bumps its epoch while an earlier batch is in flight, and "
                "writes that batch again.",
     .also_breaks = "nonmonotonic-send"},
    {.name = "producer-begins-at-zero",
     .summary = "A partition accepts any first sequence number from an unknown producer, so the "
                "second batch can overtake the first.",
     .also_breaks = "key-order duplicate",
     .ticket = "KAFKA-15591"},
    {.name = "first-sequence-in-transaction",
     .summary = "A partition accepts any first sequence number in a transaction."},
    {.name = "shared-quota-is-owed",
     .summary = "The throttle time ignores other clients that share the quota, so together they "
                "exceed it."},
    {.name = "late-commit-is-fenced",
     .summary = "A commit that arrives after the coordinator aborted the transaction, on a timeout "
                "or for a new producer, gets INVALID_TXN_STATE instead of PRODUCER_FENCED."},
    {.name = "epoch-before-verification",
     .summary = "A batch from a fenced producer gets INVALID_TXN_STATE instead of "
                "INVALID_PRODUCER_EPOCH."},
    {.name = "producer-ids-in-log",
     .summary = "The transaction log omits the previous and next producer id, so a new coordinator "
                "rejects a producer whose epochs ran out.",
     .also_breaks = "fenced-for-a-reason"},
    {.name = "fence-takes-new-id",
     .summary = "A transaction that starts in the last producer epoch can never end.",
     .also_breaks = "hanging-transaction"},
    {.name = "marker-epoch-strictly-newer",
     .summary = "A delayed transaction marker ends the next transaction of the same producer.",
     .also_breaks = broken_by_wrong_marker,
     .companion = "marker-retry-idempotent"},
    {.name = "coordinator-loads-what-is-committed",
     .summary = "A new transaction coordinator acts on a decision that is not yet replicated, and "
                "its successor decides differently.",
     .also_breaks = broken_by_wrong_marker},
    {.name = "coordinator-awaits-its-record",
     .summary = "The transaction coordinator treats a timed-out write as failed, although it is "
                "replicated later.",
     .also_breaks = broken_by_wrong_marker},
    {.name = "unclean-leader-cuts-to-stable",
     .summary =
         "An unclean election loses a transaction marker, and no coordinator writes it again."},
    {.name = "commits-in-order",
     .summary = "An offset commit that the consumer had given up on is applied after a later one.",
     .also_breaks = broken_by_stale_offset},
    {.name = "deposed-coordinator-is-silent",
     .summary = "A group coordinator that has been replaced and does not know it returns outdated "
                "committed offsets.",
     .also_breaks = broken_by_stale_offset},
    {.name = "forgotten-member-owns-nothing",
     .summary = "A KIP-848 group readmits an expelled classic member, which keeps partitions that "
                "others now own.",
     .also_breaks = "group-single-owner double-processing"},
    {.name = "every-member-has-a-session",
     .summary = "A member whose join or leave was not replicated in time has no session timer and "
                "stays in the group forever.",
     .also_breaks = "group-owns-all"},
    {.name = "answers-before-leaving-ignored",
     .summary = "A KIP-848 consumer applies a heartbeat response from before it left the group.",
     .also_breaks = broken_by_stale_offset},
    {.name = "target-counts-as-owned",
     .summary =
         "The coordinator reassigns a partition that a KIP-848 member is still about to take.",
     .also_breaks = broken_by_stale_offset},
    {.name = "static-rejoin-heeds-subscription",
     .summary = "A static member that rejoins with a new subscription triggers no rebalance."},
    {.name = "downgrade-heeds-subscription",
     .summary = "A group that returns to the classic protocol ignores a changed subscription."},
    {.name = "rebuild-accepts-empty-store",
     .summary = "With KIP-1023, an empty follower needs the remote segment before the log start "
                "offset, which does not exist.",
     .also_breaks = "replicas-identical-after-settle"},
    {.name = "max-timestamp-searches-remote",
     .summary = "ListOffsets for the largest timestamp ignores remote segments.",
     .ticket = "KAFKA-17552"},
    {.name = "full-group-takes-replacement",
     .summary = "A full group rejects a static member that replaces its own previous instance."},
    {.name = "retried-commit-is-worked-on",
     .summary = "A retried auto-commit before a rebalance includes records that the application is "
                "still processing."},
    {.name = "auto-commit-omits-current-poll",
     .summary = "Since 4.2, the auto-commit of a KIP-848 consumer includes the records that poll() "
                "has just returned. Commit manually, or use group.protocol=classic."},
};

// "KAFKA-20785" from "KAFKA-20785, which is open".
std::string ticket_in(std::string_view source)
{
    for (std::string_view const prefix : {"KAFKA-", "KIP-"})
        if (std::size_t const begin = source.find(prefix); begin != std::string_view::npos) {
            std::string_view const rest = source.substr(begin);
            return std::string{rest.substr(0, rest.find_first_not_of("0123456789", prefix.size()))};
        }
    return {};
}

std::string release_with(SwitchValue const& value)
{
    KafkaVersion const oldest = simulated_versions().front();
    if (value.since == no_release)
        return {};
    return value.since < oldest ? "before " + to_string(oldest) : to_string(value.since);
}

Suspect switch_suspect(Switch const& rule, Scenario const& scenario)
{
    auto const* const entry =
        std::find_if(std::begin(bug_details), std::end(bug_details),
                     [&](BugDetails const& bug) { return bug.name == rule.name; });
    BugDetails const details = entry != std::end(bug_details) ? *entry : BugDetails{};
    std::size_t const value = rule.get(scenario.protocol);
    std::size_t const released = rule.get(default_switches(scenario.run.kafka));
    SwitchValue const& next = rule.values[value + 1];
    Suspect suspect;
    suspect.cause = {
        .name = std::string{rule.name},
        .summary = details.summary.empty()
                       ? fmt::format("{} Without the fix: {}.", rule.doc, rule.values[value].rule)
                       : std::string{details.summary},
        .ticket = ticket_in(details.ticket.empty() ? next.source : details.ticket),
        .fixed_in = release_with(next)};
    suspect.injected = value < released;
    if (suspect.injected && suspect.cause.fixed_in.empty())  // The next value was never released.
        suspect.cause.fixed_in = release_with(rule.values[released]);
    suspect.invariants = fmt::format("{} {}", rule.judge, details.also_breaks);
    for (Exhibit const& exhibit : scenario.exhibits)
        if (exhibit.changed == rule.name)
            suspect.invariants += fmt::format(" {}", fmt::join(exhibit.judges, " "));
    if (lists_name(suspect.invariants, "leader-has-committed") ||
        lists_name(suspect.invariants, "isr-has-committed"))
        suspect.invariants += broken_by_log_loss;
    if (uses_tiered_storage(scenario) && (lists_name(suspect.invariants, "tiered-log-start") ||
                                          lists_name(suspect.invariants, "tiered-durability")))
        suspect.invariants += fmt::format("{}{}", broken_by_tiered_loss, broken_in_tiers);
    std::vector<Switch const*> rules{&rule};
    if (!details.companion.empty())
        rules.push_back(find_switch(details.companion));
    for (Switch const* each : rules)
        suspect.fix_text += fmt::format("{}--set /protocol/{}={}", each == &rule ? "" : " ",
                                        each->name, each->values.back().name);
    suspect.fix = [rules](Scenario& fixed) {
        for (Switch const* each : rules)
            each->set(fixed.protocol, each->values.size() - 1);
    };
    return suspect;
}

void rewind_after_abort(Scenario& scenario)
{
    for (Workload& workload : scenario.workloads)
        if (auto* const transform = std::get_if<TransformWorkload>(&workload.is))
            transform->rewinds = true;
}

void process_between_polls(Scenario& scenario)
{
    for (Workload& workload : scenario.workloads)
        if (auto* const reader = std::get_if<ReaderWorkload>(&workload.is);
            reader != nullptr && reader->work != Work::between_polls && reader->group &&
            reader->group->commit == GroupSpec::Commit::automatic)
            reader->work = Work::between_polls;
}

void verify_partitions(Scenario& scenario)
{
    scenario.cluster.config.erase("transaction.partition.verification.enable");
}

void delete_migration_znode(Scenario& scenario)
{
    for (kafka::Step& step : scenario.timeline)
        if (auto* const migrate = std::get_if<MigrateDetails>(&step.action.with))
            migrate->leaves_migration = false;
}

void remove_disk_capacities(Scenario& scenario)
{
    scenario.storage.by_default.capacity_bytes.reset();
    for (auto* const disks : {&scenario.storage.brokers, &scenario.storage.controllers})
        for (auto& disk : *disks)
            disk.second.capacity_bytes.reset();
    for (auto& directory : scenario.storage.directories)
        directory.is.capacity_bytes.reset();
}

std::vector<Suspect> usage_suspects()
{
    using Kind = Cause::Kind;
    return {
        {{Kind::setting, "goes-on-after-an-abort",
          "Aborting a transaction does not rewind the consumer; the application must seek to the "
          "committed offsets.",
          "KAFKA-17582"},
         "lost-processing",
         rewind_after_abort,
         "a rewind after each abort"},
        {{Kind::setting, "work-handed-over-and-committed-by-the-clock",
          "Auto-commit covers all polled records, including those that other threads are still "
          "processing."},
         "lost-processing",
         process_between_polls,
         "processing in the polling thread"},
        {{Kind::setting, "batch-from-the-last-transaction",
          "Without partition verification, a delayed batch opens a transaction that no coordinator "
          "knows.",
          "KAFKA-14402"},
         std::string{broken_by_wrong_marker},
         verify_partitions,
         "transaction.partition.verification.enable=true"},
        {{Kind::setting, "disk-too-small",
          "A full disk takes its log directory offline, and a restart frees no space. Enlarge the "
          "disk, or lower the retention limits."},
         fmt::format("{} {} all-partitions-online controller-present isr-full",
                     broken_by_stale_metadata, broken_by_dead_member),
         remove_disk_capacities,
         "disks without a capacity limit"},
        {{Kind::known_bug, "migration-znode-left",
          "If a rollback leaves /migration in ZooKeeper, the next migration copies no metadata.",
          "KAFKA-17146"},
         fmt::format("{} lost-write all-partitions-online controller-present replicas-identical",
                     broken_by_stale_metadata),
         delete_migration_znode,
         "/migration deleted during the rollback"},
    };
}

}  // namespace

std::vector<Suspect> suspects_of(Scenario const& scenario)
{
    std::vector<Suspect> suspects = usage_suspects();
    std::erase_if(suspects, [&](Suspect const& suspect) {
        Scenario fixed = scenario;
        suspect.fix(fixed);
        return fixed == scenario;
    });
    for (Switch const& rule : all_switches())
        if (rule.get(scenario.protocol) + 1 < rule.values.size())
            suspects.push_back(switch_suspect(rule, scenario));
    for (Suspect& suspect : suspects)
        for (char const* const stall : {"isr-full", "metadata-cache-agrees"})
            if (lists_name(suspect.invariants, stall))
                suspect.invariants += " not-recovered";
    for (Suspect& suspect : suspects)
        if (lists_name(suspect.invariants, "lost-processing"))
            suspect.invariants += " early-commit";
    if (!tracks_log_directories(scenario) || scenario.external)
        std::erase_if(suspects, [](Suspect const& suspect) {
            return suspect.cause.name == "startup-keeps-current-log";
        });
    return suspects;
}

}  // namespace odradek::kafka::explain
