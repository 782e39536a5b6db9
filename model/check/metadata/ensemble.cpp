#include "model/check/metadata/ensemble.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"

namespace odradek::kafka::check {

using zookeeper::OpCode;
using zookeeper::Transaction;
using zookeeper::ZnodeChange;

namespace {

Violation ensemble_violation(Fact const& fact, std::string message)
{
    return check::violation_at(fact, {metadata_topic, 0}, std::move(message));
}

std::string reporting_server(Fact const& fact)
{
    return fact.process != nullptr ? *fact.process : std::string("a server");
}

}  // namespace

void EnsembleLaws::see(Fact const& fact, Verdicts& verdicts)
{
    if (auto const* const committed = get_if<ZnodesCommitted>(&fact.is))
        on_committed(fact, *committed, verdicts);
    else if (auto const* const read = get_if<ZnodesRead>(&fact.is))
        on_read(fact, *read, verdicts);
    else if (auto const* const leader = get_if<EnsembleLeaderEstablished>(&fact.is))
        on_leader(fact, *leader, verdicts);
}

std::size_t EnsembleLaws::index_after_zxid(std::int64_t zxid) const
{
    auto const position =
        std::upper_bound(committed_.begin(), committed_.end(), zxid,
                         [](std::int64_t value, TransactionRef const& transaction) {
                             return value < (*transaction)->zxid;
                         });
    return static_cast<std::size_t>(position - committed_.begin());
}

void EnsembleLaws::on_committed(Fact const& fact, ZnodesCommitted const& committed,
                                Verdicts& verdicts)
{
    verdicts.exercised(law("znodes-one-order"));
    TransactionRef const transaction(static_cast<Transaction const*>(committed.transaction.get()));
    std::size_t const next_index = index_after_zxid(committed.zxid);
    if (next_index == committed_.size() &&
        (committed_.empty() || (*committed_.back())->zxid < committed.zxid))
        return record_commit(fact, transaction, verdicts);
    if (next_index == 0 || committed_[next_index - 1] != transaction)
        verdicts.violated(
            law("znodes-one-order"),
            ensemble_violation(fact, fmt::format("{} committed a different transaction at zxid "
                                                 "{:#x} than the other ZooKeeper servers",
                                                 reporting_server(fact), committed.zxid)));
}

void EnsembleLaws::on_leader(Fact const& fact, EnsembleLeaderEstablished const& leader,
                             Verdicts& verdicts)
{
    verdicts.exercised(law("znodes-committed-kept"));
    std::vector<TransactionRef> history;
    for (sim::Ref<sim::Blob> const& transaction : leader.history)
        history.emplace_back(static_cast<Transaction const*>(transaction.get()));
    auto position = history.begin();
    std::uint64_t missing = 0;
    std::int64_t first = 0;
    for (std::size_t i = index_after_zxid(leader.after); i < committed_.size(); ++i) {
        position = std::find(position, history.end(), committed_[i]);
        if (position != history.end())
            continue;
        if (missing++ == 0)
            first = (*committed_[i])->zxid;
        position = history.begin();
    }
    if (missing != 0)
        verdicts.violated(
            law("znodes-committed-kept"),
            ensemble_violation(fact,
                               fmt::format("{} became ZooKeeper leader in epoch {} without {} that "
                                           "a majority had acknowledged, starting at zxid {:#x}",
                                           reporting_server(fact), leader.epoch,
                                           missing == 1 ? std::string("a transaction")
                                                        : fmt::format("{} transactions", missing),
                                           first)));
    // The new leader commits the rest of its history.
    for (TransactionRef const& transaction : history)
        if (committed_.empty() || (*committed_.back())->zxid < (*transaction)->zxid)
            record_commit(fact, transaction, verdicts);
}

void EnsembleLaws::record_commit(Fact const& fact, TransactionRef const& transaction,
                                 Verdicts& verdicts)
{
    committed_.push_back(transaction);
    Transaction::Is const& body = **transaction;
    for (ZnodeChange const& change : body.changes)
        if (change.verb == OpCode::create && change.ephemeral)
            ephemerals_[body.session].insert(change.path);
        else if (change.verb == OpCode::remove)
            for (auto& [session, paths] : ephemerals_)
                paths.erase(change.path);
    if (body.kind != Transaction::Kind::close_session)
        return;
    verdicts.exercised(law("session-takes-ephemerals"));
    std::set<std::string> const remaining = ephemerals_[body.session];
    ephemerals_.erase(body.session);
    if (!remaining.empty())
        verdicts.violated(
            law("session-takes-ephemerals"),
            ensemble_violation(
                fact,
                fmt::format("session {:#x} has ended, but its ephemeral znode {} still exists",
                            body.session, *remaining.begin())));
}

void EnsembleLaws::on_read(Fact const& fact, ZnodesRead const& read, Verdicts& verdicts)
{
    verdicts.exercised(law("znodes-never-older"));
    std::int64_t& last_seen = last_seen_zxids_[read.session];
    if (read.zxid < last_seen)
        verdicts.violated(
            law("znodes-never-older"),
            ensemble_violation(
                fact,
                fmt::format("{} read znodes as of zxid {:#x} after it had already seen zxid {:#x}",
                            reporting_server(fact), read.zxid, last_seen)));
    last_seen = std::max(last_seen, read.zxid);
}

}  // namespace odradek::kafka::check
