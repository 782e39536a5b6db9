#include "model/check/judges.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "model/base/observations/clients.h"
#include "model/base/observations/quorum.h"
#include "model/base/observations/replicas.h"
#include "model/base/observations/wire.h"
#include "model/base/observations/zookeeper.h"
#include "model/check/clients/client_history.h"
#include "model/check/clients/key_order.h"
#include "model/check/clients/polls.h"
#include "model/check/clients/quotas.h"
#include "model/check/clients/run_history.h"
#include "model/check/clients/sequences.h"
#include "model/check/groups/group_accounts.h"
#include "model/check/groups/groups.h"
#include "model/check/groups/resets.h"
#include "model/check/metadata/ensemble.h"
#include "model/check/metadata/metadata.h"
#include "model/check/metadata/migration.h"
#include "model/check/metadata/quorum.h"
#include "model/check/metadata/registrations.h"
#include "model/check/metadata/zookeeper.h"
#include "model/check/replication/isr_laws.h"
#include "model/check/replication/ledger.h"
#include "model/check/replication/replication.h"
#include "model/check/replication/sessions.h"
#include "model/check/storage/compaction.h"
#include "model/check/storage/deletion.h"
#include "model/check/storage/recovery.h"
#include "model/check/storage/removals.h"
#include "model/check/storage/storage.h"
#include "model/check/storage/stored_records.h"
#include "model/check/transactions/fencing.h"
#include "model/check/transactions/open_transactions.h"
#include "model/check/transactions/transactions.h"
#include "model/check/transactions/transformations.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

struct Judges::Bench {
    explicit Bench(Options const& options) : has_programs(options.has_programs)
    {
        registrations.require_all_targets(options.reassignment_needs_all_targets);
        if (options.spreads_keys)
            key_order.check_every_key();
        auto const named = [](std::vector<std::string> const& list, std::string_view name) {
            return std::ranges::any_of(
                list, [&](std::string const& entry) { return covers_invariant(entry, name); });
        };
        for (std::size_t i = 0; i < std::size(laws); ++i) {
            bool const on_request = laws[i].judged == Law::Judged::on_request;
            verdicts.hear(LawId{i},
                          named(options.skip, laws[i].name) ? Verdicts::Heard::nothing
                          : named(options.only, laws[i].name) || (options.all && !on_request)
                              ? Verdicts::Heard::violation
                          : on_request ? Verdicts::Heard::aside
                                       : Verdicts::Heard::nothing);
        }
    }

    bool see_frequent(Fact const& fact, Names const& names);

    bool has_programs;
    Verdicts verdicts;
    Ledger ledger;
    Removals removals;
    ReplicationLaws replication;
    RegistrationLaws registrations;
    QuorumLaws quorum;
    EnsembleLaws ensemble;
    MetadataLaws metadata;
    IsrLaws isr;
    ClientHistory clients;
    SequenceLaws sequences;
    SessionLaws sessions;
    QuotaLaws quotas;
    StorageLaws storage;
    StoredRecords stored;
    RecordAccount account;
    CompactionLaws compaction;
    RecoveryLaws recovery;
    DeletionLaws deletion;
    TransactionLaws transactions;
    OpenTransactionLaws open_transactions;
    FencingLaws fencing;
    GroupLaws groups;
    GroupProgress progress;
    std::vector<Account> consumer_accounts;
    TransformationLaws transformations;
    std::optional<RunHistory> run;  // Nothing: nobody will ask for it.
    PollLaws polls;
    KeyOrderLaws key_order;
    ResetLaws resets;
    ZooKeeperLaws zookeeper;
    MigrationLaws migration;
};

Judges::Judges() : Judges(Options{}) {}
Judges::Judges(Options options) : bench_(std::make_unique<Bench>(options)) {}
Judges::Judges(Judges const& other) : bench_(std::make_unique<Bench>(*other.bench_)) {}
Judges::Judges(Judges&&) noexcept = default;
Judges& Judges::operator=(Judges other) noexcept
{
    std::swap(bench_, other.bench_);
    return *this;
}
Judges::~Judges() = default;

void Judges::relax_reassignments() { bench_->registrations.require_all_targets(false); }

void Judges::add_stored_records(TopicPartition partition, std::uint32_t client, Offset end)
{
    bench_->stored.add(partition, client, end);
    bench_->ledger.of(partition).has_stored_records = true;
}

void Judges::keep_history() { bench_->run.emplace(); }

history::History Judges::history(ClusterEnd const& end, Names const& names) const
{
    return bench_->run.value_or(RunHistory{}).compose(bench_->clients, end, names);
}

// What a batch brings about, and each round of the quorum. These are most facts by far, and few
// look at each. False: it is another one.
bool Judges::Bench::see_frequent(Fact const& fact, Names const& names)
{
    if (holds_alternative<FetchSessionUsed>(fact.is)) {
        sessions.see(fact, verdicts);
    } else if (auto const* used = get_if<ClientQuotaUsed>(&fact.is)) {
        if (!names.is_external(used->client))
            quotas.see(fact, verdicts);
    } else if (auto const* moved = get_if<HighWatermarkAdvanced>(&fact.is)) {
        compaction.see(*moved);
        replication.see(fact, ledger, names, verdicts);
        isr.see(fact, ledger, names, verdicts);
    } else if (holds_alternative<RecordsAppended>(fact.is)) {
        ledger.see(fact);
        groups.see(fact, names, verdicts);
        isr.see(fact, ledger, names, verdicts);
        storage.see(fact, names, verdicts);
        open_transactions.see(fact, ledger, names, verdicts);
        fencing.see(fact, names, verdicts);
    } else if (holds_alternative<RecordsSent>(fact.is)) {
        clients.see(fact, ledger, names, verdicts);
        transactions.see(fact, names, verdicts);
        key_order.see(fact);
        transformations.see(fact, removals);
    } else if (holds_alternative<RecordsAcknowledged>(fact.is)) {
        replication.see(fact, ledger, names, verdicts);
        clients.see(fact, ledger, names, verdicts);
        transactions.see(fact, names, verdicts);
        transformations.see(fact, removals);
    } else if (auto const* consumed = get_if<RecordsConsumed>(&fact.is)) {
        polls.see(fact, removals, names, verdicts);
        isr.see(fact, ledger, names, verdicts);
        clients.see(fact, ledger, names, verdicts);
        transactions.see(fact, names, verdicts);
        if (names.is_external(consumed->client))
            return true;
        key_order.see(fact);
        groups.see(*consumed);
        progress.see(fact);
        resets.see(fact, names, verdicts);
        transformations.see(fact, removals);
    } else if (holds_alternative<MetadataAppended>(fact.is) ||
               holds_alternative<MetadataHighWatermarkAdvanced>(fact.is)) {
        quorum.see(fact, verdicts);
    } else if (holds_alternative<ZnodesCommitted>(fact.is)) {
        ensemble.see(fact, verdicts);
        registrations.see_znodes(fact);
        zookeeper.see(fact, names, verdicts);
        migration.see(fact, names, verdicts);
    } else {
        return holds_alternative<ExternalRequest>(fact.is) ||
               holds_alternative<ServiceRequest>(fact.is);
    }
    return true;
}

void Judges::see(Fact const& fact, Names const& names)
{
    if (bench_->run)
        bench_->run->see(fact, names);
    if (bench_->see_frequent(fact, names))
        return;
    bench_->compaction.see(fact, bench_->ledger, names, bench_->verdicts);
    bench_->recovery.see(fact, bench_->ledger, names, bench_->verdicts);
    bench_->clients.see_removal(fact, bench_->ledger);
    bench_->ledger.see(fact);
    bench_->removals.see(fact);
    bench_->stored.see(fact, bench_->ledger, names);
    bench_->replication.see(fact, bench_->ledger, names, bench_->verdicts);
    bench_->registrations.see(fact, bench_->ledger, bench_->replication, names, bench_->verdicts);
    bench_->quorum.see(fact, bench_->verdicts);
    bench_->ensemble.see(fact, bench_->verdicts);
    bench_->metadata.see(fact, names, bench_->verdicts);
    bench_->migration.see(fact, names, bench_->verdicts);
    bench_->deletion.see(fact, names, bench_->verdicts);
    bench_->sequences.see(fact);
    bench_->groups.see(fact, names, bench_->verdicts);
    bench_->polls.see(fact, bench_->removals, names, bench_->verdicts);
    bench_->isr.see(fact, bench_->ledger, names, bench_->verdicts);
    bench_->clients.see(fact, bench_->ledger, names, bench_->verdicts);
    bench_->storage.see(fact, names, bench_->verdicts);
    if (auto const* cut = get_if<LogTruncated>(&fact.is))
        bench_->storage.truncated(*cut, bench_->removals.of(cut->partition));
    bench_->transactions.see(fact, names, bench_->verdicts);
    bench_->open_transactions.see(fact, bench_->ledger, names, bench_->verdicts);
    bench_->fencing.see(fact, names, bench_->verdicts);
    bench_->key_order.see(fact);
    bench_->progress.see(fact);
    bench_->resets.see(fact, names, bench_->verdicts);
    bench_->transformations.see(fact, bench_->removals);
}

// On the way to KRaft the cluster has gone back to ZooKeeper (KIP-866).
static bool is_without_quorum(ClusterEnd const& end)
{
    auto const runs = [&](bool reads_log) {
        return std::any_of(end.nodes.begin(), end.nodes.end(), [&](NodeEnd const& node) {
            return node.running && node.reads_log == reads_log;
        });
    };
    return runs(false) && !runs(true);
}

void Judges::finish(ClusterEnd const& end, Names const& names,
                    std::vector<Subscription> const& subscriptions)
{
    bench_->replication.finish(end, bench_->ledger, names, bench_->verdicts);
    if (!is_without_quorum(end))
        bench_->quorum.finish(end.time, bench_->verdicts);
    bench_->metadata.finish(end, names, bench_->verdicts);
    bench_->isr.finish(end, names, bench_->verdicts);
    bench_->clients.finish(end, bench_->ledger, names, bench_->verdicts);
    bench_->account = bench_->clients.account();
    bench_->account += bench_->stored.finish(end, names, bench_->verdicts);
    bench_->sequences.finish(end, bench_->ledger, names, bench_->verdicts);
    bench_->sessions.finish(end, names, bench_->verdicts);
    bench_->storage.finish(end, names, bench_->verdicts);
    bench_->transactions.finish(end, bench_->ledger, bench_->removals, names, bench_->verdicts);
    bench_->open_transactions.finish(end, bench_->ledger, names, bench_->verdicts);
    bench_->deletion.finish(end, bench_->ledger, names, bench_->verdicts);
    bench_->groups.finish(end, names, bench_->verdicts);
    bench_->transformations.finish(end, bench_->removals, names, bench_->verdicts);
    bench_->consumer_accounts = audit_consumers(
        subscriptions,
        {end, bench_->progress, bench_->clients, bench_->transformations, bench_->stored}, names,
        bench_->verdicts);
    bench_->polls.finish(end, names, bench_->verdicts);
    bench_->key_order.finish(end, names, bench_->verdicts);
    bench_->zookeeper.finish(end, names, bench_->verdicts);
    bench_->migration.finish(end, names, bench_->verdicts);
}

Verdicts& Judges::verdicts() { return bench_->verdicts; }
Ledger& Judges::ledger() { return bench_->ledger; }

PartitionAccount& Judges::account_of(TopicPartition partition)
{
    return bench_->clients.account_of(partition);
}

std::vector<Violation> const& Judges::asides() const { return bench_->verdicts.asides(); }

RecordAccount const& Judges::account() const { return bench_->account; }

SendOutcomes const& Judges::send_outcomes() const { return bench_->clients.outcomes(); }

std::vector<Account> const& Judges::consumer_accounts() const { return bench_->consumer_accounts; }

std::vector<Violation> const& Judges::violations() const { return bench_->verdicts.violations(); }

std::vector<sim::Property> Judges::properties() const
{
    return bench_->verdicts.properties(bench_->has_programs);
}

}  // namespace odradek::kafka::check
