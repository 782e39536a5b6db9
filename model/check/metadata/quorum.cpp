#include "model/check/metadata/quorum.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/metadata/records.h"
#include "model/base/record/search_near.h"
#include "sim/trace/describe.h"
#include "sim/trace/note.h"

namespace odradek::kafka::check {

namespace {

bool same_metadata(RecordBatch const& a, RecordBatch const& b)
{
    return &a == &b || (a.base_offset == b.base_offset && a.leader_epoch == b.leader_epoch &&
                        a.record_count == b.record_count && a.contents && b.contents &&
                        static_cast<MetadataRecords const&>(*a.contents).digest ==
                            static_cast<MetadataRecords const&>(*b.contents).digest);
}

// "offset 7 (epoch 2)", "offsets 7..9 (epoch 2)"
std::string describe(RecordBatch const& batch)
{
    return fmt::format("{} (epoch {})",
                       offsets_text(batch.base_offset.value, batch.end_offset().value),
                       batch.leader_epoch.value);
}

Violation violation_at(Fact const& fact, std::string what, std::vector<Proof> proofs = {})
{
    return check::violation_at(fact, {metadata_topic, 0}, std::move(what), std::move(proofs));
}

std::size_t majority_of(std::size_t voters) { return voters / 2 + 1; }

}  // namespace

std::string QuorumLaws::name_of(BrokerId node) const
{
    auto const found = names_.find(node);
    return found != names_.end() ? found->second : sim::nobody_known()->member(node.value);
}

void QuorumLaws::see(Fact const& fact, Verdicts& verdicts)
{
    if (auto const* appended = get_if<MetadataAppended>(&fact.is))
        on_appended(fact, *appended, verdicts);
    else if (auto const* moved = get_if<MetadataHighWatermarkAdvanced>(&fact.is))
        on_high_watermark(fact, *moved, verdicts);
    else if (auto const* change = get_if<QuorumEpochChanged>(&fact.is))
        on_epoch(fact, *change, verdicts);
    else if (auto const* vote = get_if<VoteGranted>(&fact.is))
        on_vote(fact, *vote, verdicts);
    else if (auto const* candidacy = get_if<QuorumCandidacy>(&fact.is))
        on_candidacy(fact, *candidacy, verdicts);
    else if (auto const* elected = get_if<QuorumLeaderElected>(&fact.is))
        on_elected(fact, *elected, verdicts);
    else if (auto const* resigned = get_if<QuorumLeaderResigned>(&fact.is))
        on_resigned(fact, *resigned, verdicts);
    else if (auto const* deposed = get_if<QuorumLeaderDeposed>(&fact.is))
        on_deposed(fact, *deposed, verdicts);
    else if (auto const* truncated = get_if<MetadataTruncated>(&fact.is))
        on_truncated(fact, *truncated, verdicts);
    else if (auto const* cleaned = get_if<MetadataLogCleaned>(&fact.is))
        on_cleaned(fact, *cleaned, verdicts);
    else if (auto const* started = get_if<QuorumNodeStarted>(&fact.is))
        on_started(fact, *started, verdicts);
    else if (auto const* loaded = get_if<MetadataSnapshotLoaded>(&fact.is)) {
        verdicts.exercised(law("leader-never-loads-snapshot"));
        if (loaded->as_leader && loaded->fetched)
            verdicts.violated(
                law("leader-never-loads-snapshot"),
                violation_at(fact, fmt::format("{} is the quorum leader, but loaded a snapshot "
                                               "with end offset {} from another node",
                                               name_of(loaded->node.id),
                                               loaded->snapshot.end_offset.value)));
    }
}

// -- Epochs and votes ----------------------------------------------------------------------------

void QuorumLaws::on_started(Fact const& fact, QuorumNodeStarted const& started, Verdicts& verdicts)
{
    if (fact.process != nullptr)
        names_[started.node.id] = *fact.process;
    Node& node = nodes_[started.node.id];
    bool const is_empty = started.epoch <= Epoch{0} && started.log_end == Offset{0};
    if (is_empty && node.stored > Epoch{0})
        lost_[node.is.key] = std::max(lost_[node.is.key], node.log_end());
    bool const is_known = node.stored != no_epoch && node.is.key == started.node;
    bool const lost_its_disk = is_known && is_empty && node.stored > Epoch{0};
    if (lost_its_disk)
        ++node.is.disk;
    else if (is_known) {
        verdicts.exercised(law("quorum-epoch-monotonic"));
        if (started.epoch < node.stored)
            verdicts.violated(
                law("quorum-epoch-monotonic"),
                violation_at(
                    fact,
                    fmt::format("{} restarted in epoch {}, but had already reached epoch {}",
                                name_of(started.node.id), started.epoch.value, node.stored.value)));
    }
    for (Epoch const epoch : node.unwritten_votes)
        votes_.erase({node.is, epoch});
    if (node.unwritten_election)
        elected_.erase(*node.unwritten_election);
    Identity const is{started.node, node.is.disk};
    Epoch const stored = is_known && !lost_its_disk ? node.stored : no_epoch;
    node = Node{};
    node.is = is;
    node.epoch = started.epoch;
    node.stored = std::min(stored, started.epoch);  // Less than before: said once.
    node.agreed = started.log_start;
    node.rest.assign(started.log.begin(), started.log.end());
    agree(node);
    if (started.log_start > Offset{0}) {
        verdicts.exercised(law("snapshot-at-log-start"));
        if (started.snapshot < started.log_start)
            verdicts.violated(
                law("snapshot-at-log-start"),
                violation_at(fact, fmt::format("the metadata log of {} starts at offset {}, but "
                                               "its latest snapshot ends at offset {}",
                                               name_of(started.node.id), started.log_start.value,
                                               started.snapshot.value)));
    }
}

void QuorumLaws::on_epoch(Fact const& fact, QuorumEpochChanged const& change, Verdicts& verdicts)
{
    Node& node = nodes_[change.node.id];
    verdicts.exercised(law("quorum-epoch-monotonic"));
    if (change.epoch < node.epoch)
        verdicts.violated(
            law("quorum-epoch-monotonic"),
            violation_at(fact, fmt::format("the quorum epoch of {} decreased from {} to {}",
                                           name_of(change.node.id), node.epoch.value,
                                           change.epoch.value)));
    node.epoch = change.epoch;
    node.stored = change.epoch;
    node.unwritten_votes.clear();
    node.unwritten_election.reset();
    if (change.leader != no_broker)
        name_leader(fact, change.epoch, change.leader, verdicts);
}

void QuorumLaws::name_leader(Fact const& fact, Epoch epoch, BrokerId leader, Verdicts& verdicts)
{
    verdicts.exercised(law("controller-unique-per-epoch"));
    auto const [known, is_new] = named_.insert({epoch, leader});
    if (!is_new && known->second != leader)
        verdicts.violated(
            law("controller-unique-per-epoch"),
            violation_at(
                fact, fmt::format("{} is recognized as the quorum leader in epoch {}, but so is {}",
                                  name_of(leader), epoch.value, name_of(known->second))));
}

void QuorumLaws::cast(Fact const& fact, Identity const& voter, Epoch epoch, ReplicaKey candidate,
                      Verdicts& verdicts)
{
    verdicts.exercised(law("vote-once-per-epoch"));
    Moment const now{fact.time, fact.event};
    auto const [known, is_new] = votes_.insert({{voter, epoch}, {candidate, now}});
    if (is_new)
        nodes_[voter.key.id].unwritten_votes.push_back(epoch);
    else if (ReplicaKey const& before = known->second.first; before != candidate) {
        auto const name = [&](ReplicaKey const& whom) {
            return whom == voter.key ? "itself" : name_of(whom.id);
        };
        auto const votes = [&](ReplicaKey const& whom) {
            return fmt::format("{} votes for {} in epoch {}", name_of(voter.key.id), name(whom),
                               epoch.value);
        };
        verdicts.violated(
            law("vote-once-per-epoch"),
            violation_at(fact,
                         fmt::format("{}, although it has already voted for {} in that epoch",
                                     votes(candidate), name(before)),
                         {{known->second.second, votes(before)}, {now, votes(candidate)}}));
    }
}

void QuorumLaws::on_vote(Fact const& fact, VoteGranted const& vote, Verdicts& verdicts)
{
    if (!vote.pre_vote)
        cast(fact, nodes_[vote.node.id].is, vote.epoch, vote.candidate, verdicts);
    else if (!vote.follows_leader)
        consents_[{vote.candidate.id, vote.epoch}].insert(vote.node.id);
}

void QuorumLaws::on_candidacy(Fact const& fact, QuorumCandidacy const& candidacy,
                              Verdicts& verdicts)
{
    cast(fact, nodes_[candidacy.node.id].is, candidacy.epoch, candidacy.node, verdicts);
    std::set<BrokerId>& consents = consents_[{candidacy.node.id, Epoch{candidacy.epoch.value - 1}}];
    consents.insert(candidacy.node.id);
    auto const willing =
        std::count_if(candidacy.voters.begin(), candidacy.voters.end(),
                      [&](ReplicaKey const& voter) { return consents.count(voter.id) != 0; });
    if (static_cast<std::size_t>(willing) < majority_of(candidacy.voters.size()))
        unasked_.insert(candidacy.epoch);
}

// -- Leaders -------------------------------------------------------------------------------------

void QuorumLaws::on_elected(Fact const& fact, QuorumLeaderElected const& elected,
                            Verdicts& verdicts)
{
    verdicts.exercised(law("controller-unique-per-epoch"));
    auto const [known, is_new] = elected_.insert({elected.epoch, {elected.node.id, fact.time}});
    if (!is_new)
        verdicts.violated(
            law("controller-unique-per-epoch"),
            violation_at(fact, fmt::format("{} was elected quorum leader in epoch {}, but that "
                                           "epoch had already started at {} with {} as leader",
                                           name_of(elected.node.id), elected.epoch.value,
                                           sim::to_string(known->second.second),
                                           known->second.first == elected.node.id
                                               ? "the same node"
                                               : name_of(known->second.first))));
    name_leader(fact, elected.epoch, elected.node.id, verdicts);
    Node& leader = nodes_[elected.node.id];
    if (is_new)
        leader.unwritten_election = elected.epoch;
    verdicts.exercised(law("metadata-committed-kept"));
    agree(leader);
    // Its votes may reach it late, when a later epoch has committed already.
    if (leader.agreed < committed_before(elected.epoch)) {
        BatchRef const* const lost = committed_at(leader.agreed);
        verdicts.violated(
            law("metadata-committed-kept"),
            violation_of(
                {metadata_topic, 0}, {fact.time, fact.event},
                static_cast<std::uint64_t>(committed_end_ - leader.agreed),
                fmt::format("{} was elected quorum leader in epoch {} with log end offset "
                            "{}, although {} had been committed",
                            name_of(elected.node.id), elected.epoch.value, leader.log_end().value,
                            lost != nullptr ? describe(**lost) : std::string("later records"))));
        // Said once: what it lacks is given up.
        while (!committed_.empty() && committed_.back()->end_offset() > leader.agreed)
            committed_.pop_back();
        committed_in_.resize(committed_.size());
        committed_end_ = leader.agreed;
        for (auto& [id, node] : nodes_)
            node.agreed = std::min(node.agreed, committed_end_);
    }
    for (auto& [id, node] : nodes_)
        if (id != elected.node.id && node.leads && *node.leads < elected.epoch && !node.superseded)
            node.superseded = fact.time;
    leader.leads = elected.epoch;
    leader.check_quorum = elected.check_quorum;
    leader.superseded.reset();
    if (elected_.upper_bound(elected.epoch) != elected_.end())
        leader.superseded = fact.time;
    leader.has_committed = false;
}

void QuorumLaws::on_resigned(Fact const& fact, QuorumLeaderResigned const& resigned,
                             Verdicts& verdicts)
{
    nodes_[resigned.node.id].leads.reset();
    if (resigned.voters != 1)
        return;
    verdicts.exercised(law("lone-voter-keeps-leading"));
    if (resigned.lacks_majority)
        verdicts.violated(
            law("lone-voter-keeps-leading"),
            violation_at(fact, fmt::format("{} is the only voter, but resigned in epoch {}: {}",
                                           name_of(resigned.node.id), resigned.epoch.value,
                                           resigned.reason)));
}

void QuorumLaws::on_deposed(Fact const& fact, QuorumLeaderDeposed const& deposed,
                            Verdicts& verdicts)
{
    nodes_[deposed.node.id].leads.reset();
    if (!deposed.followed)
        return;
    verdicts.exercised(law("healthy-leader-not-deposed"));
    auto const unasked = unasked_.upper_bound(deposed.epoch);
    if (unasked == unasked_.end() || *unasked > deposed.by)
        return;
    verdicts.violated(
        law("healthy-leader-not-deposed"),
        violation_at(
            fact, fmt::format("{} was deposed as leader of epoch {} while a majority was fetching "
                              "from it: a candidate without majority support started epoch {}",
                              name_of(deposed.node.id), deposed.epoch.value, unasked->value)));
}

// -- Logs ----------------------------------------------------------------------------------------

BatchRef const* QuorumLaws::committed_at(Offset offset) const
{
    std::size_t const at = search_back(
        committed_, [offset](BatchRef const& batch) { return batch->end_offset() <= offset; });
    return at == committed_.size() ? nullptr : &committed_[at];
}

// Where that ends which a leader of this epoch must have: committed in earlier ones.
Offset QuorumLaws::committed_before(Epoch epoch) const
{
    std::size_t count = committed_.size();
    while (count > 0 && committed_in_[count - 1] >= epoch)
        --count;
    return count == committed_.size() ? committed_end_
           : count == 0               ? committed_.front()->base_offset
                                      : committed_[count - 1]->end_offset();
}

// Takes from the rest what is known to be committed and equal.
void QuorumLaws::agree(Node& node)
{
    while (!node.rest.empty() && node.rest.front()->end_offset() <= committed_end_) {
        BatchRef const* const known = committed_at(node.rest.front()->base_offset);
        if (known == nullptr || !same_metadata(**known, *node.rest.front()))
            return;
        node.agreed = node.rest.front()->end_offset();
        node.rest.pop_front();
    }
}

void QuorumLaws::on_appended(Fact const& fact, MetadataAppended const& appended, Verdicts& verdicts)
{
    Node& node = nodes_[appended.node.id];
    node.rest.push_back(appended.batch);
    if (!appended.as_leader)
        return;
    verdicts.exercised(law("deposed-leader-steps-down"));
    if (!node.leads || !node.superseded)
        return;
    // The check-quorum timer may restart just after the new election, so two periods can pass.
    constexpr sim::Duration resignation_margin{1'000'000'000};  // Our choice.
    sim::Duration const bound = 2 * node.check_quorum + resignation_margin;
    // A slow disk may make it long to get to the messages that a majority sent before.
    if (fact.time - *node.superseded > bound && appended.majority_heard > bound)
        verdicts.violated(
            law("deposed-leader-steps-down"),
            violation_at(
                fact,
                fmt::format("{} is still appending as leader of epoch {}, {} after a new leader "
                            "was elected and {} after its last contact with a majority",
                            name_of(appended.node.id), node.leads->value,
                            to_ms(fact.time - *node.superseded), to_ms(appended.majority_heard))));
}

void QuorumLaws::on_truncated(Fact const& fact, MetadataTruncated const& truncated,
                              Verdicts& verdicts)
{
    Node& node = nodes_[truncated.node.id];
    verdicts.exercised(law("metadata-committed-kept"));
    if (truncated.high_watermark != no_offset && truncated.to < truncated.high_watermark) {
        verdicts.violated(
            law("metadata-committed-kept"),
            violation_of({metadata_topic, 0}, {fact.time, fact.event},
                         static_cast<std::uint64_t>(truncated.high_watermark - truncated.to),
                         fmt::format("{} attempted to truncate its metadata log from offset {} to "
                                     "{}, below its high watermark {}",
                                     name_of(truncated.node.id), truncated.from.value,
                                     truncated.to.value, truncated.high_watermark.value)));
    }
    while (!node.rest.empty() && node.rest.back()->end_offset() > truncated.to)
        node.rest.pop_back();
    node.agreed = std::min(node.agreed, truncated.to);
}

void QuorumLaws::on_high_watermark(Fact const& fact, MetadataHighWatermarkAdvanced const& moved,
                                   Verdicts& verdicts)
{
    Node& node = nodes_[moved.node.id];
    verdicts.exercised(law("metadata-hw-monotonic"));
    if (moved.to < node.high_watermark) {
        verdicts.violated(
            law("metadata-hw-monotonic"),
            violation_at(fact,
                         fmt::format("the metadata high watermark of {} decreased from {} to {}",
                                     name_of(moved.node.id), node.high_watermark.value,
                                     moved.to.value)));
        return;
    }
    node.high_watermark = moved.to;
    if (moved.as_leader)
        node.has_committed = true;
    while (!node.rest.empty() && node.rest.front()->end_offset() <= moved.to) {
        RecordBatch const& batch = *node.rest.front();
        verdicts.exercised(law("metadata-log-agree"));
        BatchRef const* const known =
            batch.base_offset < committed_end_ ? committed_at(batch.base_offset) : nullptr;
        if (batch.base_offset == committed_end_) {
            committed_.push_back(node.rest.front());
            committed_in_.push_back(moved.epoch);
            committed_end_ = batch.end_offset();
        } else if (known != nullptr && (*known)->base_offset <= batch.base_offset &&
                   !same_metadata(**known, batch))
            verdicts.violated(
                law("metadata-log-agree"),
                violation_at(fact, fmt::format("{} has {} below its high watermark "
                                               "{}, where {} was committed",
                                               name_of(moved.node.id), describe(batch),
                                               moved.to.value, describe(**known))));
        node.agreed = batch.end_offset();
        node.rest.pop_front();
    }
    if (!moved.as_leader)
        return;
    verdicts.exercised(law("majority-reached-hw"));
    auto const reached =
        std::count_if(moved.voters.begin(), moved.voters.end(), [&](ReplicaKey const& voter) {
            auto const lost = lost_.find(voter);
            if (lost != lost_.end() && lost->second >= moved.to)
                return true;  // It had it when it said so.
            auto const known = nodes_.find(voter.id);
            return known != nodes_.end() &&
                   (voter.directory == migrating_directory || known->second.is.key == voter) &&
                   known->second.log_end() >= moved.to;
        });
    if (static_cast<std::size_t>(reached) < majority_of(moved.voters.size()))
        verdicts.violated(
            law("majority-reached-hw"),
            violation_at(fact, fmt::format("quorum leader {} advanced its high watermark to {}, "
                                           "but only {} of the {} voters have reached that offset",
                                           name_of(moved.node.id), moved.to.value, reached,
                                           moved.voters.size())));
}

void QuorumLaws::on_cleaned(Fact const& fact, MetadataLogCleaned const& cleaned, Verdicts& verdicts)
{
    verdicts.exercised(law("snapshot-at-log-start"));
    if (cleaned.snapshot < cleaned.log_start)
        verdicts.violated(
            law("snapshot-at-log-start"),
            violation_at(fact, fmt::format("the metadata log of {} starts at offset {}, but no "
                                           "snapshot covers the earlier records",
                                           name_of(cleaned.node.id), cleaned.log_start.value)));
    Node& node = nodes_[cleaned.node.id];
    if (cleaned.emptied) {
        node.rest.clear();
        node.agreed = cleaned.log_start;
    }
}

void QuorumLaws::finish(sim::Instant end, Verdicts& verdicts)
{
    if (nodes_.empty())
        return;
    verdicts.exercised(law("quorum-led-after-settle"));
    Epoch newest{0};
    for (auto const& [id, node] : nodes_)
        newest = std::max(newest, node.epoch);
    for (auto const& [id, node] : nodes_)
        if (node.leads == newest && node.has_committed)
            return;
    Violation violation;
    violation.partition = {metadata_topic, 0};
    violation.what = fmt::format(
        "the metadata quorum has no leader that has committed records in its latest epoch, {}",
        newest.value);
    violation.time = end;
    verdicts.violated(law("quorum-led-after-settle"), std::move(violation));
}

}  // namespace odradek::kafka::check
