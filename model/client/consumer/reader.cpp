#include "model/client/consumer/reader.h"

#include <algorithm>

#include "model/base/messages/metadata.h"
#include "model/base/observations/clients.h"
#include "model/base/process/owners.h"
#include "model/base/switches/rules/groups.h"
#include "model/client/consumer/reader_group.h"
#include "model/client/librdkafka_brokers.h"

namespace odradek::kafka {

namespace {

Metadata::Config metadata_config(std::uint32_t client, ConsumerConfig const& config,
                                 ReaderWorkload const& workload)
{
    return {.client = client,
            .timer = TimerKind::reader_metadata,
            .retry_backoff = config.retry_backoff,
            .retry_backoff_max = config.retry_backoff_max,
            .max_age = config.metadata_max_age,
            .rebootstrap = config.patience.rebootstraps,
            .rebootstrap_trigger = config.patience.rebootstrap_trigger,
            .all_topics = !workload.topic_pattern.empty(),
            .keeps_replicas = workload.group.has_value(),
            .creates = config.allow_auto_create_topics ? config.creates : TopicsByAsking{}};
}

}  // namespace

Reader::Reader(std::uint32_t client, std::string name, ConsumerConfig config,
               ReaderWorkload workload, Instant start, Instant stop, std::vector<NodeId> bootstrap,
               ProtocolSwitches const& switches, ManualShare share)
    : client_(client),
      name_(std::move(name)),
      config_(std::move(config)),
      workload_(std::move(workload)),
      active_{start, stop},
      bootstrap_(std::move(bootstrap)),
      metadata_config_(metadata_config(client, config_, workload_)),
      network_(network_of(config_, Channel::client)),
      metadata_(metadata_config_, workload_.topics, bootstrap_),
      positions_(switches[rule::position_validated]),
      fetcher_(switches[rule::buffered_stay_in_session]),
      work_(client, workload_)
{
    workload_.config.clear();  // Resolved already.
    if (!workload_.group)
        return;
    std::vector<std::string> topics = workload_.topics;
    std::sort(topics.begin(), topics.end());
    group_.emplace(config_,
                   GroupPlan{client_, name_, workload_.group->group, std::move(topics),
                             workload_.topic_pattern, switches,
                             workload_.group->pattern == GroupSpec::Pattern::at_most_once,
                             workload_.poll_timeout,
                             workload_.group->assigns ? std::optional{share} : std::nullopt});
}

// -- Inputs -------------------------------------------------------------------------------------
void Reader::on_start(Env const& env, Out& out)
{
    network_ = NetworkClient(network_of(config_, Channel::client));
    requests_ = {};
    metadata_ = Metadata(metadata_config_, workload_.topics, bootstrap_);
    positions_.forget();
    fetcher_.forget();
    work_.forget();
    exits_ = false;
    restarts_ = false;
    metadata_seen_ = 0;
    busy_until_ = active_.from;
    wake_armed_ = Instant::never();
    stage_ = Stage::polling;
    call_ = {};
    if (script_) {
        script_ = ScriptState{};
        close_until_ = Instant::never();
        leave_poll();
    }
    if (group_) {
        Group group(*this, env, out);
        group_->start(group.call());
    }
    run(env, out);
}

// Who is told what has come of what it has asked.
struct Reader::Answers {
    Reader& reader;
    ReaderTurn at;

    void answered(Metadata::Asked, MetadataResponse const& answer) const
    {
        if (reader.stopped())
            return;
        if (!at.config.is_librdkafka)
            return at.metadata.on_response(at.env, answer, at.out);
        for (NodeId const node : update_brokers(at.metadata, at.env, answer, at.out)) {
            at.unpark(node);
            if (at.network.open(node) || at.network.connecting(node))
                disconnected(at.network.disconnect(at.env, node, at.out));
            if (reader.group_)
                reader.group_->forget_broker(Group(reader, at.env, at.out).call(), node);
        }
    }
    void lost(Metadata::Asked, Error) const {}

    void answered(asked::Fetch const& asked, FetchResponse const& answer) const
    {
        if (!reader.stopped())
            reader.fetcher_.on_response(at, asked.node, answer);
    }
    void lost(asked::Fetch const& asked, Error) const
    {
        if (!reader.stopped())
            reader.fetcher_.on_lost(asked.node);
    }
    // Only that it is over counts.
    void answered(asked::LastFetch, FetchResponse const&) const {}
    void lost(asked::LastFetch, Error) const {}

    void answered(asked::ListOffsets const& asked, ListOffsetsResponse const& answer) const
    {
        if (!reader.stopped())
            at.positions.on_list_offsets(at, asked, answer);
    }
    void lost(asked::ListOffsets const& asked, Error) const
    {
        at.positions.retry_later(at, asked.partitions);
    }
    void answered(asked::EpochEnds const& asked, OffsetsForLeaderEpochResponse const& answer) const
    {
        if (!reader.stopped() && !at.positions.on_epochs(at, asked, answer))
            reader.throw_from_poll(at.env, at.out);
    }
    void lost(asked::EpochEnds const& asked, Error) const
    {
        at.positions.retry_later(at, asked.partitions);
    }

    void answered(asked::FindCoordinator, FindCoordinatorResponse const& answer) const
    {
        if (!reader.stopped())
            reader.group_->on_found(Group(reader, at.env, at.out).call(), answer);
    }
    void lost(asked::FindCoordinator, Error) const
    {
        if (!reader.stopped())
            reader.group_->on_lookup_lost(Group(reader, at.env, at.out).call());
    }

    void disconnected(NetworkClient::Lost const& gone) const
    {
        bool asked_metadata = false;
        for (NetworkClient::Request const& request : gone.requests) {
            asked_metadata = asked_metadata || request.cookie == Metadata::cookie;
            at.requests.lose(request.cookie, gone.error(), *this);
        }
        // A fetch that waited for the connection has failed with it.
        at.positions.forget_replica(at.metadata.view().broker_at(gone.node));
        at.metadata.on_disconnected(at.env, asked_metadata);
    }
};

void Reader::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    if (owner_of(event.channel()) != Owner::group_member) {
        if (!requests_.on_event(network_, env, event, out, Answers{*this, turn(env, out)}))
            return;
    } else if (!stopped()) {
        Group group(*this, env, out);
        group_->on_channel(group.call(), event);
    } else {
        return;
    }
    run(env, out);
}

void Reader::on_timer(Env const& env, Timer which, Out& out)
{
    switch (static_cast<TimerKind>(which.kind)) {
    case TimerKind::group_heartbeat:
        if (stopped())
            return;
        group_->on_timer();
        break;
    case TimerKind::reader_poll:
        wake_armed_ = Instant::never();
        break;
    case TimerKind::application:
        return restarts_ ? on_start(env, out) : void();
    case TimerKind::reader_metadata:
        metadata_.on_timer();
        break;
    default:
        return;
    }
    run(env, out);
}

void Reader::on_parked(Env const& env, Peer peer, std::int32_t correlation, Out& out)
{
    network_.on_parked(peer, correlation);
    unpark_changed_fetches(env, out);
}

void Reader::on_unparked(Env const& env, Peer peer, sim::ParkedRound const& round, Out& out)
{
    fetcher_.on_unparked(turn(env, out), peer.node, round);
}

// A fetch stays parked only while the application would follow an empty response with a new fetch.
void Reader::unpark_changed_fetches(Env const& env, Out& out)
{
    bool const is_polling = stage_ == Stage::polling && !call_.waits && !is_in_listener() &&
                            (group_ ? !group_->holds_poll(Group(*this, env, out).call(), false)
                                    : env.now >= busy_until_);
    fetcher_.unpark_changed(turn(env, out), is_polling);
}

void Reader::update_metadata(Env const& env, Out& out)
{
    if (config_.is_librdkafka)
        for (AssignedPartition const& partition : positions_.all())
            if (NodeId const* const leader = metadata_.view().leader_node(partition.id))
                if (partition.fetchable() && partition.preferred == no_broker &&
                    stage_ != Stage::closing)
                    refresh_if_down(metadata_, network_, *leader);
    if (metadata_.update_due(env.now))
        fetcher_.unpark_changed(turn(env, out), false);
    metadata_.maybe_update(env, network_, out);
}

// Its application finishes what it is at, closes the consumer and exits.
void Reader::on_shutdown(Env const& env, Out& out)
{
    if (finished())
        return out.exit();
    exits_ = true;
    if (stopped())
        return;
    if (!group_)
        return stop(env, words::StopReason::asked, out);
    run(env, out);
}

// -- The application's loop ---------------------------------------------------------------------
// The end of every handler: poll() when the application has time for it, else what the background
// does.
void Reader::run(Env const& env, Out& out)
{
    if (stopped())
        return end_sessions(env, out);
    if (group_)
        return poll_group(env, out);
    if (env.now >= active_.until || exits_)
        return stop(env, exits_ ? words::StopReason::asked : words::StopReason::time_over, out);
    ReaderTurn const at = turn(env, out);
    if (metadata_seen_ != metadata_.updates()) {
        metadata_seen_ = metadata_.updates();
        positions_.follow_topics(at);
        assign(at);
        positions_.look_at_leaders(at);
    }
    update_metadata(env, out);
    bool has_asked = false;  // For all there is to ask, by the last poll().
    while (env.now >= busy_until_ && !has_asked) {
        std::uint64_t const read = statistics_.records;
        FetchRequestManager::Polled const polled =
            fetcher_.poll(at, script_ ? &work_.given() : nullptr, script_.has_value());
        if (polled == FetchRequestManager::Polled::throws)
            throw_from_poll(env, out);
        else if (polled == FetchRequestManager::Polled::records && script_)
            leave_poll();
        if (polled != FetchRequestManager::Polled::records || script_)
            break;
        has_asked = !fetcher_.has_buffered();
        busy_until_ = env.now;
        for (std::uint64_t works = work_.per_record() ? statistics_.records - read : 1; works > 0;
             --works)
            busy_until_ = busy_until_ + work_.takes(env);
    }
    // Without records a poll() is waiting, and while the application is busy nothing is asked for
    // that the last poll() has not asked for already.
    if (!stopped() && (env.now >= busy_until_ || needs_positions()) && !positions_.all_known()) {
        positions_.send_epochs(at);
        if (positions_.reset_missing(at))
            positions_.send_list_offsets(at);
        else
            throw_from_poll(env, out);
    }
    if (stopped())
        return;
    if (env.now >= busy_until_ && !has_asked)
        fetcher_.send_fetches(at);
    update_metadata(env, out);
    arm_wake(env, out);
}

// The partitions that the metadata shows, all of them or those that it is to have.
void Reader::assign(ReaderTurn const& at)
{
    std::vector<std::int32_t> const& only = workload_.partitions;
    for (std::string const& name : workload_.topics) {
        ClusterView::Topic const* const topic = metadata_.view().topic(name);
        if (topic == nullptr)
            continue;
        for (std::size_t p = 0; p < topic->partitions.size(); ++p) {
            TopicPartition const id{topic->id, static_cast<std::int32_t>(p)};
            bool const wanted =
                only.empty() || std::find(only.begin(), only.end(), id.partition) != only.end();
            if (!wanted || positions_.find(id) != nullptr)
                continue;
            AssignedPartition& added = positions_.add(id);
            if (!workload_.from)
                continue;
            std::int64_t const from = workload_.from->offset;
            if (from < 0) {
                added.await_reset(from, words::ResetReason::begins_there);
                continue;
            }
            added.seek_validated({Offset{from}, no_epoch, at.leader_of(id)});
            at.out.observe(PositionMoved{client_, id, no_offset, Offset{from}, false});
        }
    }
}

void Reader::allow_creation(std::string const& topic)
{
    metadata_config_.creates.allow(topic);
    metadata_.allow_creation(topic);
}

void Reader::set_paused(Env const& env, bool paused, Out& out)
{
    if (stopped() || paused == positions_.paused())
        return;
    positions_.set_paused(paused);
    out.note(words::Pauses{paused, positions_.all().size()});
    run(env, out);
}

void Reader::seek(Env const& env, std::string const& topic, std::optional<std::int32_t> partition,
                  SeekTo to, Out& out)
{
    if (stopped())
        return;
    ReaderTurn const at = turn(env, out);
    ClusterView::Topic const* const known = metadata_.view().topic(topic);
    for (AssignedPartition& mine : positions_.change_all())
        if ((topic.empty() || (known != nullptr && known->id == mine.id.topic)) &&
            (!partition || *partition == mine.id.partition))
            positions_.seek(at, mine, to.offset);
    fetcher_.forget_corrupt();
    run(env, out);
}

std::optional<Offset> Reader::position(TopicPartition partition) const
{
    // Who has left its group in a hurry may still know where it was.
    if (group_ && stopped())
        return std::nullopt;
    AssignedPartition const* const known = positions_.find(partition);
    return known != nullptr && known->has_position() ? std::optional(known->position.offset)
                                                     : std::nullopt;
}

ConsumerActivity Reader::activity(Instant now) const
{
    switch (stage_) {
    case Stage::polling:
        return !group_ && busy_until_ > now ? ConsumerActivity::processing
                                            : ConsumerActivity::polling;
    case Stage::processing:
        return ConsumerActivity::processing;
    case Stage::handed_over:
        return script_ ? ConsumerActivity::processing : ConsumerActivity::producing;
    case Stage::committing:
    case Stage::committing_first:
        return ConsumerActivity::committing;
    default:
        return ConsumerActivity::closing;
    }
}

// -- The end ------------------------------------------------------------------------------------
// consumer.close(), once it is no member of a group any more: ClassicKafkaConsumer.close,
// AsyncKafkaConsumer.close.
void Reader::stop(Env const& env, words::StopReason why, Out& out)
{
    constexpr Duration default_close_timeout{30'000'000'000};
    Instant const begun =
        stage_ == Stage::closing ? close_until_ - config_.request_timeout : env.now;
    close_until_ = std::min(begun + default_close_timeout, env.now + config_.request_timeout);
    stage_ = Stage::ending_sessions;
    unpark_changed_fetches(env, out);
    if (why == words::StopReason::no_member)
        out.observe(ClientError{client_, "poll", to_string(*group_->failed()), true});
    out.note(words::ConsumerStops{why, statistics_.records});
    if (group_)
        group_->close_connections(out);
    end_sessions(env, out);
}

void Reader::end_sessions(Env const& env, Out& out)
{
    if (finished())
        return;
    if (env.now >= close_until_ || fetcher_.end_sessions(turn(env, out)))
        return finish(out);
    wake_at(env, close_until_, out);
}

void Reader::finish(Out& out)
{
    stage_ = Stage::finished;
    network_.close_all(out);
    out.cancel(timer(TimerKind::reader_poll));
    out.cancel(timer(TimerKind::reader_metadata));
    out.cancel(timer(TimerKind::network_client, static_cast<std::uint32_t>(Channel::client)));
    out.observe(ClientFinished{client_});
    constexpr Duration restart_delay{1'000'000'000};
    if (exits_)
        out.exit();
    else if (restarts_)
        out.arm(timer(TimerKind::application), restart_delay);
}

// -- When it has something to do next -----------------------------------------------------------
void Reader::arm_wake(Env const& env, Out& out)
{
    unpark_changed_fetches(env, out);
    Instant next = active_.until > env.now ? active_.until : Instant::never();
    // Work that finishes during commitSync() is collected when that call returns.
    if (stage_ == Stage::polling || work_.next_done() > env.now)
        next = std::min(next, work_.next_done());
    if (busy_until_ > env.now) {
        next = std::min(next, busy_until_);
        if (config_.is_librdkafka || needs_positions())
            next = std::min(next, positions_.next_retry(env.now));
    } else {
        next = std::min(next, positions_.next_retry(env.now));
        if (group_)
            next = std::min(next, group_->wake_at(env.now));
        if (call_.waits)
            next = std::min(next, call_.ends);
    }
    if (close_until_ > env.now)
        next = std::min(next, close_until_);
    wake_at(env, next, out);
}

void Reader::wake_at(Env const& env, Instant when, Out& out)
{
    if (when == wake_armed_)
        return;
    wake_armed_ = when;
    if (when == Instant::never())
        out.cancel(timer(TimerKind::reader_poll));
    else
        out.arm(timer(TimerKind::reader_poll), when - env.now);
}

}  // namespace odradek::kafka
