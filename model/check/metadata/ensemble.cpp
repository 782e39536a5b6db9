#include "model/check/metadata/ensemble.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"

namespace odradek::kafka::check {

using zookeeper::OpCode;
using zookeeper::Transaction;
using zookeeper::ZnodeChange;

namespace {

Violation ensemble_violation(Fact const& fact, std::string what)
{
    return check::violation_at(fact, {metadata_topic, 0}, std::move(what));
}

std::string server_of(Fact const& fact)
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
    auto const at =
        std::upper_bound(committed_.begin(), committed_.end(), zxid,
                         [](std::int64_t one, Step const& step) { return one < (*step)->zxid; });
    return static_cast<std::size_t>(at - committed_.begin());
}

void EnsembleLaws::on_committed(Fact const& fact, ZnodesCommitted const& committed,
                                Verdicts& verdicts)
{
    verdicts.exercised(law("znodes-one-order"));
    Step const step(static_cast<Transaction const*>(committed.transaction.get()));
    std::size_t const behind = index_after_zxid(committed.zxid);
    if (behind == committed_.size() &&
        (committed_.empty() || (*committed_.back())->zxid < committed.zxid))
        return take(fact, step, verdicts);
    if (behind == 0 || committed_[behind - 1] != step)
        verdicts.violated(
            law("znodes-one-order"),
            ensemble_violation(fact, fmt::format("{} committed a different transaction at zxid "
                                                 "{:#x} than the other ZooKeeper servers",
                                                 server_of(fact), committed.zxid)));
}

void EnsembleLaws::on_leader(Fact const& fact, EnsembleLeaderEstablished const& leader,
                             Verdicts& verdicts)
{
    verdicts.exercised(law("znodes-committed-kept"));
    std::vector<Step> history;
    for (sim::Ref<sim::Blob> const& step : leader.history)
        history.emplace_back(static_cast<Transaction const*>(step.get()));
    auto at = history.begin();
    std::uint64_t missing = 0;
    std::int64_t first = 0;
    for (std::size_t i = index_after_zxid(leader.after); i < committed_.size(); ++i) {
        at = std::find(at, history.end(), committed_[i]);
        if (at != history.end())
            continue;
        if (missing++ == 0)
            first = (*committed_[i])->zxid;
        at = history.begin();
    }
    if (missing != 0)
        verdicts.violated(
            law("znodes-committed-kept"),
            ensemble_violation(fact,
                               fmt::format("{} became ZooKeeper leader in epoch {} without {} that "
                                           "a majority had acknowledged, starting at zxid {:#x}",
                                           server_of(fact), leader.epoch,
                                           missing == 1 ? std::string("a transaction")
                                                        : fmt::format("{} transactions", missing),
                                           first)));
    // The new leader commits the rest of its history.
    for (Step const& step : history)
        if (committed_.empty() || (*committed_.back())->zxid < (*step)->zxid)
            take(fact, step, verdicts);
}

void EnsembleLaws::take(Fact const& fact, Step const& step, Verdicts& verdicts)
{
    committed_.push_back(step);
    Transaction::Is const& is = **step;
    for (ZnodeChange const& change : is.changes)
        if (change.verb == OpCode::create && change.ephemeral)
            ephemerals_[is.session].insert(change.path);
        else if (change.verb == OpCode::remove)
            for (auto& [session, paths] : ephemerals_)
                paths.erase(change.path);
    if (is.kind != Transaction::Kind::close_session)
        return;
    verdicts.exercised(law("session-takes-ephemerals"));
    std::set<std::string> const left = ephemerals_[is.session];
    ephemerals_.erase(is.session);
    if (!left.empty())
        verdicts.violated(
            law("session-takes-ephemerals"),
            ensemble_violation(
                fact,
                fmt::format("session {:#x} has ended, but its ephemeral znode {} still exists",
                            is.session, *left.begin())));
}

void EnsembleLaws::on_read(Fact const& fact, ZnodesRead const& read, Verdicts& verdicts)
{
    verdicts.exercised(law("znodes-never-older"));
    std::int64_t& seen = seen_[read.session];
    if (read.zxid < seen)
        verdicts.violated(
            law("znodes-never-older"),
            ensemble_violation(
                fact,
                fmt::format("{} read znodes as of zxid {:#x} after it had already seen zxid {:#x}",
                            server_of(fact), read.zxid, seen)));
    seen = std::max(seen, read.zxid);
}

}  // namespace odradek::kafka::check
