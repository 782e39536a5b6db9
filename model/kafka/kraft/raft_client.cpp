// Inputs, the disk, and what the owner is told.
#include "model/kafka/kraft/raft_client.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/quorum.h"
#include "model/base/process/jvm.h"
#include "model/base/switches/rules/kraft.h"
#include "model/base/words/quorum.h"
#include "model/kafka/kraft/election_file.h"
#include "model/kafka/log/meta_properties.h"
#include "sim/ensure.h"

namespace odradek::kafka {

using namespace sim::literals;

namespace {

constexpr Duration clean_interval = 60_s;  // RaftMetadataLogCleanerManager

std::vector<Voter> without_directories(std::vector<Voter> voters)
{
    for (Voter& voter : voters)
        voter.key.directory = migrating_directory;
    return voters;
}

}  // namespace

bool RaftClient::serves(FetchRequest const& request)
{
    return request.partitions.size() == 1 &&
           request.partitions[0].partition == TopicPartition{metadata_topic, 0};
}

RaftClient::RaftClient(RaftConfig config)
    : config_(std::move(config)),
      requests_(config_.request_timeout, config_.retry_backoff),
      log_(config_),
      quorum_(config_.self),
      snapshots_(config_.bytes_between_snapshots, config_.snapshot_interval)
{
    bool const directories_count =
        config_.kraft_version > 0 && config_.switches[rule::voter_directory];
    VoterSet voters(directories_count ? config_.voters : without_directories(config_.voters));
    if (config_.kraft_version == 0)
        history_.set_static(std::move(voters));
    else
        history_.set_bootstrap(std::move(voters));
}

void RaftClient::start(Env const& env, Out& out)
{
    quorum_.listens_at(env.self);
    find_directory(env, out);
    quorum_state_file_ = env.open(config_.directory + "__cluster_metadata-0/quorum-state");
    std::string const error = log_.recover(env, out);
    if (!error.empty()) {
        out.note_exit_reason(words::MetadataLogUnusable{error});
        out.observe(MetadataLogCleaned{stated(), log_.start_offset(), no_offset, false});
        halt(out);
        return;
    }
    Offset history_from{0};
    if (SnapshotRef const snapshot = log_.latest_snapshot()) {
        history_.load(*snapshot);
        history_from = snapshot->id.end_offset;
    }
    for (BatchRef const& batch : log_.batches())
        if (batch->base_offset >= history_from)
            history_.append(*batch);
    snapshots_.begin(env.now);
    clean_deadline_ = env.now + clean_interval;
    initialize(env, out);
    settle(env, out);
}

// Where the log is to be: formatted by an earlier life, or now.
void RaftClient::find_directory(Env const& env, Out& out)
{
    identity_file_ = env.open(config_.directory + "meta.properties");
    if (auto const* known = whole_file<MetaPropertiesFile>(env.read(identity_file_))) {
        directory_ = known->id;
    } else {
        bool const planned = config_.kraft_version > 0 && env.incarnation == 1;
        directory_ = planned ? quorum_.self().directory
                             : new_directory_id(config_.cluster_id, env.self, env.incarnation);
        if (config_.kraft_version > 0 && !planned)
            out.note(words::MetadataLogFormatted{directory_});
        if (env.disk->answers(identity_file_))
            out.replace(identity_file_, sim::share<MetaPropertiesFile>(
                                            config_.cluster_id, quorum_.self().id, directory_));
    }
    if (config_.kraft_version > 0)
        quorum_.set_directory(config_.switches[rule::voter_directory] ? directory_
                                                                      : migrating_directory);
}

bool RaftClient::owns(sim::FileId file) const
{
    return file == quorum_state_file_ || file == identity_file_ || log_.owns(file);
}

void RaftClient::on_connected(Env const& env, Peer peer, Out& out)
{
    if (halted_)
        return;
    requests_.on_connected(env, peer, out);
    settle(env, out);
}

void RaftClient::on_disconnected(Env const& env, Peer peer, Out& out)
{
    if (halted_)
        return;
    std::vector<RequestManager::Failed> all;
    requests_.on_disconnected(env, peer, all, out);
    for (RequestManager::Failed const& failed : all)
        failed_api_versions(failed.node, out);
    settle(env, out);
}

void RaftClient::on_response(Env const& env, Peer peer, std::int32_t correlation,
                             Message const& message, Out& out)
{
    if (halted_)
        return;
    if (std::optional<std::uint64_t> const cookie =
            requests_.on_response(env, peer, correlation, out))
        take(env, {std::nullopt, peer.node, *cookie, &message}, out);
}

void RaftClient::on_timer(Env const& env, Timer which, Out& out)
{
    if (halted_)
        return;
    if (which == timer(TimerKind::quorum))
        alarm_.armed = Instant::never();
    else {
        std::vector<RequestManager::Failed> all;
        requests_.on_timer(env, all, out);
        for (RequestManager::Failed const& failed : all)
            failed_api_versions(failed.node, out);
    }
    settle(env, out);
}

void RaftClient::on_flushed(Env const& env, sim::FileId file, Out& out)
{
    if (halted_)
        return;
    if (SnapshotRef const snapshot = log_.on_snapshot_written(file, out);
        snapshot && writing_.snapshot != snapshot) {
        on_snapshot_made(snapshot, out);  // Beside all that is done.
        return;
    }
    ENSURE(waits(), "a completed flush was requested");
    if (--writing_.flushes != 0)
        return;
    if (SnapshotRef const snapshot = std::exchange(writing_.snapshot, {}))
        begin_behind(env, snapshot, out);
    if (std::exchange(writing_.state, false))
        out.observe(QuorumEpochChanged{stated(), quorum_.epoch(), leader()});
    // Fetches that were parked before a slow flush do not say that their senders follow still.
    bool const lost_quorum =
        is_leader() && env.now >= quorum_.get<LeaderState>().check_quorum_deadline();
    if (std::exchange(writing_.appended, false) && !lost_quorum)
        local_end_moved(env, out);
    settle(env, out);
}

void RaftClient::on_disk_error(Env const&, sim::FileId file, sim::DiskError error, Out& out)
{
    if (SnapshotRef const snapshot = log_.on_snapshot_failed(file);
        snapshot && writing_.snapshot != snapshot) {
        out.note(words::SnapshotStep{.step = words::SnapshotStep::Step::not_written,
                                     .snapshot = snapshot->id,
                                     .disk_error = sim::to_string(error)});
        snapshots_.over();
        return;
    }
    out.note_exit_reason(words::MetadataDiskFailed{sim::to_string(error)});
    halt(out);
}

void RaftClient::on_request(Env const& env, RequestId request, Message const& message, Out& out)
{
    if (!halted_)
        take(env, {request, {}, 0, &message}, out);
}

void RaftClient::take(Env const& env, Inbound inbound, Out& out)
{
    inbox_.push_back(std::move(inbound));
    settle(env, out);
    if (!inbox_.empty())
        inbox_.back().kept.get() = *std::exchange(inbox_.back().lent, nullptr);
}

// What is due goes first: after a pause a leader that has lost its quorum answers nobody.
void RaftClient::settle(Env const& env, Out& out)
{
    while (!halted_ && !waits()) {
        poll(env, out);
        if (halted_ || waits() || inbox_.empty())
            break;
        Inbound const inbound = std::move(inbox_.front());
        inbox_.pop_front();
        handle(env, inbound, out);
        wrote_last_ = false;
    }
    if (halted_ || waits())
        return;
    publish_committed(env, out);
    publish_leader();
    arm(env, out);
}

void RaftClient::handle(Env const& env, Inbound const& inbound, Out& out)
{
    if (inbound.request) {
        handle_request(env, *inbound.request, inbound.message(), out);
        return;
    }
    // A change of state may have made it meaningless while it waited.
    if (!requests_.expects(inbound.source, inbound.cookie))
        return;
    bool const good = handle_response(env, inbound.source, inbound.message(), out);
    requests_.done(env, inbound.source, inbound.cookie, good);
}

bool RaftClient::handle_response(Env const& env, NodeId source, Message const& message, Out& out)
{
    if (auto const* fetch = get_if<FetchResponse>(&message))
        return on_fetch_response(env, *fetch, out);
    if (auto const* vote = get_if<VoteResponse>(&message))
        return on_vote_response(env, source, *vote, out);
    if (auto const* begin = get_if<BeginQuorumEpochResponse>(&message)) {
        if (begin->leader_epoch == no_epoch)
            return false;
        LeaderClaim const claim{begin->leader, begin->leader_epoch, begin->leader_node};
        return common_response(env, begin->error, claim, out).value_or(begin->error == Error::none);
    }
    if (auto const* end = get_if<EndQuorumEpochResponse>(&message))
        return on_end_response(env, source, *end, out);
    if (auto const* piece = get_if<FetchSnapshotResponse>(&message))
        return on_fetch_snapshot_response(env, *piece, out);
    if (auto const* versions = get_if<ApiVersionsResponse>(&message))
        return on_api_versions_response(env, source, *versions, out);
    if (auto const* added = get_if<AddRaftVoterResponse>(&message))
        return on_auto_join_response(env, added->error);
    if (auto const* removed = get_if<RemoveRaftVoterResponse>(&message))
        return on_auto_join_response(env, removed->error);
    if (auto const* update = get_if<UpdateRaftVoterResponse>(&message)) {
        LeaderClaim const claim{update->leader, update->leader_epoch, update->leader_node};
        return common_response(env, update->error, claim, out).value_or(true);
    }
    return false;
}

// Kafka's raft thread sleeps until the disk is done; we take no input until then.
void RaftClient::wait_for(sim::FileId file, Out& out)
{
    out.flush(file, true);
    ++writing_.flushes;
}

void RaftClient::halt(Out& out)
{
    halted_ = true;
    out.halt(jvm_halt_time);
}

// KafkaRaftClient.updateListenersProgress
void RaftClient::publish_committed(Env const& env, Out& out)
{
    if (!high_watermark_)
        return;
    if (SnapshotRef const snapshot = listener_.missing(log_)) {
        out.note(words::SnapshotStep{.step = words::SnapshotStep::Step::loaded,
                                     .snapshot = snapshot->id});
        out.observe(
            MetadataSnapshotLoaded{stated(), snapshot->id, is_leader(), listener_.has_read()});
        listener_.load(snapshot);
    }
    snapshots_.committed(listener_.commit(
        log_, *high_watermark_, is_leader() ? std::optional{quorum_.epoch()} : std::nullopt));
    look_for_snapshot(env);
}

void RaftClient::publish_leader()
{
    if (quorum_.is<Resigned>())
        return;
    auto const* const leading = quorum_.as<LeaderState>();
    listener_.change_leader({leader(), leader_node(), quorum_.epoch()},
                            leading != nullptr ? std::optional{leading->epoch_start()}
                                               : std::nullopt);
}

ReplicaKey RaftClient::stated() const
{
    return {quorum_.self().id,
            config_.kraft_version > 0 ? quorum_.self().directory : migrating_directory};
}

void RaftClient::arm(Env const& env, Out& out)
{
    if (alarm_.next >= alarm_.armed)
        return;
    alarm_.armed = alarm_.next;
    out.arm(timer(TimerKind::quorum), alarm_.next - env.now);
}

}  // namespace odradek::kafka
