#include "model/client/share/request_manager.h"

#include <algorithm>

#include "model/base/switches/hits.h"
#include "model/base/switches/rules/share_leader.h"
#include "model/client/membership/coordinator_request_manager.h"

namespace odradek::kafka::share_client {

namespace {

bool is_known_broker(Context const& context, NodeId node)
{
    return context.metadata.view().broker_at(node) != no_broker;
}

// Adjacent ranges form one batch, with one type per offset if they differ. A long run of one
// type gets its own batch.
void add_acknowledgement(std::vector<AcknowledgementBatch>& batches, RecordRange range)
{
    if (batches.empty() || batches.back().last_offset + 1 < range.first)
        return batches.push_back({range.first, range.last, {range.type}});
    AcknowledgementBatch& batch = batches.back();
    range.first = batch.last_offset + 1;  // An offset can have been delivered twice.
    if (range.size() <= 0)
        return;
    if (batch.types != std::vector{range.type}) {
        constexpr std::int64_t short_run = 10;
        if (range.size() > short_run ||
            (batch.types.size() == 1 && range.first - batch.first_offset > short_run))
            return batches.push_back({range.first, range.last, {range.type}});
        AcknowledgeType const type = batch.types.front();
        batch.types.resize(static_cast<std::size_t>(range.first - batch.first_offset), type);
        batch.types.insert(batch.types.end(), static_cast<std::size_t>(range.size()), range.type);
    }
    batch.last_offset = range.last;
}

void add_acknowledgements(std::vector<ShareRequestPartition>& partitions, RecordRanges ranges)
{
    std::stable_sort(ranges.begin(), ranges.end(),
                     [](RecordRange const& a, RecordRange const& b) { return a.first < b.first; });
    for (RecordRange const& range : ranges) {
        auto entry = std::find_if(partitions.begin(), partitions.end(), [&](auto const& each) {
            return each.partition == range.partition;
        });
        if (entry == partitions.end())
            entry = partitions.insert(entry, ShareRequestPartition{range.partition});
        add_acknowledgement(entry->acknowledgements, range);
    }
}

}  // namespace

RequestManager::RequestManager(ShareConsumer::Setup const& setup, std::string member_id)
    : member_id_(std::move(member_id)),
      caches_leaders_(setup.version >= KafkaVersion{4, 4}),
      network_(network_of(setup.config, Channel::client))
{
}

void RequestManager::fetch(RecordRanges const& acknowledged)
{
    fetching_ = true;
    for (RecordRange const& range : acknowledged)
        sessions_[range.node].for_next_fetch.push_back(range);
}

void RequestManager::commit(Context const& context, CommitKind kind, RecordRanges acknowledged)
{
    Commit const empty{kind, context.env.now + context.config().default_api_timeout};
    if (kind == CommitKind::close) {
        fetching_ = false;
        for (auto& [node, session] : sessions_) {
            for (RecordRange const& range : std::exchange(session.for_next_fetch, {}))
                acknowledged.push_back(range);
            session.commits.push_back(empty);
        }
    }
    for (RecordRange const& range : acknowledged) {
        if (!can_commit(context, kind, range))
            continue;
        std::vector<Commit>& commits = sessions_[range.node].commits;
        if (commits.empty() || commits.back().kind != kind || commits.back().attempts > 0)
            commits.push_back(empty);
        commits.back().ranges.push_back(range);
    }
}

bool RequestManager::can_commit(Context const& context, CommitKind kind, RecordRange const& range)
{
    bool const has_session =
        is_known_broker(context, range.node) &&
        (kind == CommitKind::close ||
         std::ranges::contains(sessions_[range.node].partitions, range.partition));
    if (!has_session &&
        !fixed_or_hit(context.setup.switches[rule::share_unsent_acknowledgements_fail],
                      "share-unsent-acknowledgements-fail", {range.partition})) {
        context.trace("discards an acknowledgement that it cannot send, without a callback");
        return false;
    }
    if (caches_leaders_ || (has_session && !leader_changed(context, range)))
        return true;
    complete(context, {range}, Error::not_leader_or_follower);
    return false;
}

bool RequestManager::is_committing(CommitKind kind) const
{
    for (auto const& [node, session] : sessions_)
        for (Commit const& commit : session.commits)
            if (commit.kind == kind)
                return true;
    return false;
}

Instant RequestManager::advance(Context const& context, std::vector<TopicPartition> const& assigned)
{
    NextOf next{context.env.now};
    bool committing = false;
    for (auto& [node, session] : sessions_) {
        prepare_commit(context, node, session);
        if (session.pending == Pending::nothing)
            next.consider(session.next_fetch);
        if (session.commits.empty())
            continue;
        committing = true;
        next.consider(session.commits.front().retry_at);
    }
    // An unfinished commit to any broker holds back the fetches to all of them.
    if (fetching_ && !committing)
        prepare_fetches(context, assigned);
    context.metadata.maybe_update(context.env, network_, context.out);
    for (auto& [node, session] : sessions_)
        send(context, node, session);
    return next.at;
}

void RequestManager::prepare_commit(Context const& context, NodeId node, Session& session)
{
    while (session.pending == Pending::nothing && !session.commits.empty()) {
        Commit& commit = session.commits.front();
        if (context.env.now < commit.retry_at)
            return;
        if (commit.attempts > 0 && context.env.now >= commit.deadline) {
            complete(context, commit.ranges, Error::request_timed_out);
        } else if (session.epoch == 0 || !is_known_broker(context, node)) {
            fail_unsent(context, commit.ranges, Error::share_session_not_found);
        } else if (in_backoff(context, node)) {
            session.epoch = 0;
            complete(context, commit.ranges, Error::unknown_server_error);
        } else {
            if (commit.kind == CommitKind::close)
                session.epoch = -1;
            ShareAcknowledgeRequest request{
                context.spec().group, member_id_, session.epoch, false, {}};
            for (RecordRange const& range : commit.ranges)
                request.is_renew_ack |= range.type == AcknowledgeType::renew;
            add_acknowledgements(request.partitions, commit.ranges);
            ++commit.attempts;
            session.pending = Pending::commit;
            session.unsent = std::move(request);
            return;
        }
        session.commits.erase(session.commits.begin());
    }
}

void RequestManager::prepare_fetches(Context const& context,
                                     std::vector<TopicPartition> const& assigned)
{
    std::vector<TopicPartition> order = assigned;
    std::rotate(order.begin(), std::upper_bound(order.begin(), order.end(), last_turn_),
                order.end());
    std::map<NodeId, std::vector<TopicPartition>> wanted;
    for (TopicPartition const id : order) {
        std::optional<NodeId> const node = leader_of(context, id);
        if (!node || !sessions_[*node].can_fetch(context.env.now))
            continue;
        wanted[*node].push_back(id);
        if (context.config().share_record_limit && !acquiring_node_ &&
            !in_backoff(context, *node)) {
            acquiring_node_ = node;
            last_turn_ = id;
        }
    }
    for (auto& [node, session] : sessions_) {
        if (!session.can_fetch(context.env.now))
            continue;
        if (is_known_broker(context, node)) {
            prepare_fetch(context, node, session, std::move(wanted[node]));
        } else if (caches_leaders_) {
            complete(context, session.for_next_fetch, Error::network_exception);
            session = {};
        }
    }
}

void RequestManager::prepare_fetch(Context const& context, NodeId node, Session& session,
                                   std::vector<TopicPartition> wanted)
{
    for (RecordRange const& range : std::exchange(session.for_next_fetch, {}))
        if (session.epoch == 0 || leader_changed(context, range))
            fail_unsent(context, {range}, Error::invalid_share_session_epoch);
        else
            session.in_fetch.push_back(range);
    bool const is_idle = wanted.empty() && session.in_fetch.empty();
    if (is_idle && (!caches_leaders_ || session.epoch == 0))
        return;
    if (in_backoff(context, node)) {
        session.epoch = 0;
        complete(context, std::exchange(session.in_fetch, {}), Error::network_exception);
        return;
    }
    if (is_idle && session.partitions.empty())
        session.epoch = -1;
    ShareFetchRequest request = empty_fetch(context, node);
    request.session_epoch = session.epoch;
    for (TopicPartition const id : session.partitions)
        if (!std::ranges::contains(wanted, id))
            (session.epoch == 0 ? wanted : request.forgotten).push_back(id);
    for (TopicPartition const id : wanted)
        if (session.epoch == 0 || !std::ranges::contains(session.partitions, id))
            request.partitions.push_back({id});
    add_acknowledgements(request.partitions, session.in_fetch);
    for (ShareRequestPartition const& entry : request.partitions)
        if (caches_leaders_ && !std::ranges::contains(wanted, entry.partition) &&
            !std::ranges::contains(request.forgotten, entry.partition))
            request.forgotten.push_back(entry.partition);
    if (request.max_records == 0 && request.partitions.empty() && request.forgotten.empty() &&
        session.epoch != -1)
        return;
    // Unlike Kafka: after 10 fetches without records, the following ones are spaced by up to 50 ms.
    // Kafka's client repeats a failing fetch without any delay, which takes thousands of events per
    // second.
    session.fruitless_fetches = std::min(session.fruitless_fetches + 1, 60);
    session.next_fetch = context.env.now + Duration{1'000'000} * (session.fruitless_fetches - 10);
    session.partitions = std::move(wanted);
    session.pending = Pending::fetch;
    session.unsent = std::move(request);
}

ShareFetchRequest RequestManager::empty_fetch(Context const& context, NodeId node) const
{
    ConsumerConfig const& config = context.config();
    bool const acquires = !config.share_record_limit || acquiring_node_ == node;
    ShareFetchRequest request;
    request.group = context.spec().group;
    request.member_id = member_id_;
    request.record_limit = config.share_record_limit;
    request.max_wait = acquires ? config.fetch_max_wait : Duration{};
    request.min_bytes = acquires ? config.fetch_min_bytes : 0;
    request.max_bytes = acquires ? config.fetch_max_bytes : 0;
    request.max_records = request.batch_size = acquires ? config.max_poll_records : 0;
    return request;
}

void RequestManager::send(Context const& context, NodeId node, Session& session)
{
    if (session.unsent.index() == 0 || !network_.make_ready(context.env, node, context.out))
        return;
    auto request = std::exchange(session.unsent, {});
    if (auto* const fetch = std::get_if<ShareFetchRequest>(&request))
        requests_.send(network_, context.env, node, std::move(*fetch), Fetch{node}, context.out);
    else
        requests_.send(network_, context.env, node,
                       std::get<ShareAcknowledgeRequest>(std::move(request)), Acknowledge{node},
                       context.out);
}

// A request fails at once during the reconnect backoff. The network client's timer ends it.
bool RequestManager::in_backoff(Context const& context, NodeId node) const
{
    return !network_.open(node) && !network_.connecting(node) &&
           !network_.can_connect(context.env, node);
}

std::optional<NodeId> RequestManager::leader_of(Context const& context, TopicPartition id)
{
    ClusterView const& view = context.metadata.view();
    ClusterView::Partition& cached = leaders_[id];
    if (!caches_leaders_ || view.node_of(cached.leader) == nullptr)
        cached = view.partition(id);
    if (NodeId const* const node = view.node_of(cached.leader))
        return *node;
    cached = {};
    context.metadata.request_update();
    return std::nullopt;
}

bool RequestManager::leader_changed(Context const& context, RecordRange const& range)
{
    return leader_of(context, range.partition).value_or(range.node) != range.node;
}

// The session that acquired the records is gone. `before_fix` is the error before KAFKA-20330.
void RequestManager::fail_unsent(Context const& context, RecordRanges const& ranges,
                                 Error before_fix)
{
    Error const error = !context.setup.switches[rule::share_unsent_acknowledgements_fail]
                            ? before_fix
                        : caches_leaders_ ? Error::network_exception
                                          : Error::not_leader_or_follower;
    for (RecordRange const& range : ranges)
        complete(context, {range},
                 leader_changed(context, range) ? Error::not_leader_or_follower : error);
}

}  // namespace odradek::kafka::share_client
