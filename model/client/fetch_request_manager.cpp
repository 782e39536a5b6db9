#include "model/client/fetch_request_manager.h"

#include <algorithm>

namespace odradek::kafka {

using words::ReadReplica;

static FetchRequest request_of(ConsumerConfig const& config)
{
    FetchRequest request;
    request.max_wait = config.fetch_max_wait;
    request.min_bytes = config.fetch_min_bytes;
    request.max_bytes = config.fetch_max_bytes;
    request.read_committed = config.isolation_level == IsolationLevel::read_committed;
    request.rack = config.client_rack;
    return request;
}

// Of no_broker: beyond all.
static std::size_t bit_of(BrokerId broker) { return static_cast<std::uint32_t>(broker.value); }

void FetchRequestManager::forget()
{
    buffer_.clear();
    sessions_.clear();
    fetch_from_ = 0;
}

FetchSessionHandler& FetchRequestManager::session_of(NodeId node)
{
    for (auto& [known, session] : sessions_)
        if (known == node)
            return session;
    return sessions_.emplace_back(node, FetchSessionHandler{}).second;
}

// Finds the replicas that are not to be asked now: a fetch is under way to them, or what they gave
// was not taken yet.
void FetchRequestManager::mark_buffered(ReaderTurn const& at)
{
    std::vector<NodeId>& busy = round_.busy;
    busy.clear();
    at.requests.for_each<asked::Fetch>(
        [&](asked::Fetch const& fetch) { busy.push_back(fetch.node); });
    for (Fetched const& fetched : buffer_) {
        AssignedPartition* const mine = at.positions.find(fetched.partition);
        if (mine == nullptr)
            continue;
        mine->buffered = true;
        if (awaits_buffered_ && mine->fetchable())
            if (NodeId const* const node = read_replica(at, *mine))
                busy.push_back(*node);
    }
    std::sort(busy.begin(), busy.end());
    round_.busy_leaders.reset();
    for (NodeId const node : busy)
        if (std::size_t const id = bit_of(at.metadata.view().broker_at(node)); id < Round::ids)
            round_.busy_leaders[id] = true;
}

// One fetch to every replica that has none under way, for the partitions of which nothing is
// buffered; what is buffered is forgotten by the session until it is asked for again.
void FetchRequestManager::send_fetches(ReaderTurn const& at)
{
    mark_buffered(at);
    find_asks(at);
    for (Fetched const& fetched : buffer_)
        if (AssignedPartition* const mine = at.positions.find(fetched.partition))
            mine->buffered = false;
    for (NodeId const target : round_.targets)
        if (!at.metadata.update_due(at.env.now) && at.network.make_ready(at.env, target, at.out))
            send_fetch(at, target);
}

void FetchRequestManager::find_asks(ReaderTurn const& at)
{
    std::vector<NodeId> const& busy = round_.busy;
    std::vector<NodeId>& targets = round_.targets;
    targets.clear();
    round_.asks.clear();
    std::vector<AssignedPartition>& partitions = at.positions.all();
    std::size_t const count = partitions.size();
    std::size_t next = count == 0 ? 0 : fetch_from_ % count;
    for (std::size_t i = 0; i < count; ++i) {
        std::size_t const place = std::exchange(next, next + 1 == count ? 0 : next + 1);
        AssignedPartition& partition = partitions[place];
        // Mostly its leader has a fetch: that is seen first.
        std::size_t const leader = bit_of(partition.position.leader.leader);
        if (leader < Round::ids && round_.busy_leaders[leader] && partition.preferred == no_broker)
            continue;
        if (!partition.fetchable() || at.env.now < partition.retry_at || partition.buffered)
            continue;
        NodeId const* const replica = read_replica(at, partition);
        if (!replica) {
            at.metadata.request_update();
            continue;
        }
        if (std::binary_search(busy.begin(), busy.end(), *replica))
            continue;
        if (std::find(targets.begin(), targets.end(), *replica) == targets.end())
            targets.push_back(*replica);
        round_.asks.emplace_back(*replica, place);
    }
}

void FetchRequestManager::send_fetch(ReaderTurn const& at, NodeId target)
{
    FetchRequest message = request_of(at.config);
    FetchSessionHandler& session = session_of(target);
    session.begin(message);
    std::vector<TopicPartition>& wanted = round_.wanted;
    wanted.clear();
    for (auto const& [node, place] : round_.asks) {
        if (node != target)
            continue;
        AssignedPartition const& mine = at.positions.all()[place];
        FetchPartition asked;
        asked.partition = mine.id;
        asked.current_leader_epoch = mine.position.leader.epoch;
        asked.fetch_offset = mine.position.offset;
        asked.max_bytes = at.config.max_partition_fetch_bytes;
        session.ask(message, asked);
        wanted.push_back(mine.id);
    }
    // All of them are in it by now.
    if (session.size() != wanted.size()) {
        std::sort(wanted.begin(), wanted.end());
        session.forget_others(message, wanted);
    }
    ++at.statistics.fetches;
    // A response may be full before the last partition's turn: begin with another one next time.
    ++fetch_from_;
    at.send(target, std::move(message), asked::Fetch{target});
}

// AbstractFetch.selectReadReplica. A leader is needed all the same.
NodeId const* FetchRequestManager::read_replica(ReaderTurn const& at, AssignedPartition& partition)
{
    ClusterView const& view = at.metadata.view();
    NodeId const* const leader = view.node_of(partition.position.leader.leader);
    if (!leader || partition.preferred == no_broker)
        return leader;
    BrokerId const preferred = partition.preferred;
    NodeId const* const node = view.node_of(preferred);
    bool const old = at.env.now > partition.preferred_until;
    if (!old && node)
        return node;
    at.out.note(ReadReplica{old ? ReadReplica::Kind::old : ReadReplica::Kind::gone,
                            at.named(partition.id), preferred});
    partition.preferred = no_broker;
    if (!old)
        at.metadata.request_update();
    return leader;
}

// -- Answers ------------------------------------------------------------------------------------
void FetchRequestManager::on_response(ReaderTurn const& at, NodeId node,
                                      FetchResponse const& response)
{
    FetchSessionHandler& session = session_of(node);
    if (!session.on_response(response)) {
        ++at.statistics.errors;
        at.out.note(words::FetchSessionOver{response.error});
        if (response.error == Error::fetch_session_topic_id_error)
            at.metadata.request_update();
        return;
    }
    BrokerId const from = at.metadata.view().broker_at(node);
    for (FetchPartitionResponse const& answer : response.partitions) {
        FetchPartition const* const asked = session.asked(answer.partition);
        if (asked == nullptr)
            continue;
        // KIP-951: who leads instead is known at once, and the position is validated with it.
        if (answer.current_leader &&
            (answer.error == Error::not_leader_or_follower ||
             answer.error == Error::fenced_leader_epoch) &&
            at.metadata.update_leader(answer.partition, *answer.current_leader))
            at.positions.meet_leader(at, answer.partition);
        Fetched fetched{answer.partition, asked->fetch_offset, answer.high_watermark, {}, from};
        fetched.error = answer.error;
        fetched.preferred = answer.preferred_read_replica;
        fetched.aborted = answer.aborted_transactions.value;
        std::sort(fetched.aborted.begin(), fetched.aborted.end(),
                  [](AbortedTransaction const& a, AbortedTransaction const& b) {
                      return a.first_offset < b.first_offset;
                  });
        for (BatchRef const& batch : answer.batches)
            if (batch->end_offset() > asked->fetch_offset)
                fetched.batches.push(batch);
        buffer_.push_back(std::move(fetched));
    }
}

// -- The end ------------------------------------------------------------------------------------
// Brokers are told behind what they are asked already; whoever is not reached keeps the session
// until it needs the room (AbstractFetch.prepareCloseFetchSessionRequests,
// Fetcher.maybeCloseFetchSessions, KAFKA-7109).
bool FetchRequestManager::end_sessions(ReaderTurn const& at)
{
    std::erase_if(sessions_, [&](auto const& known) {
        NodeId const node = known.first;
        if (at.metadata.view().broker_at(node) == no_broker)
            return true;
        if (!at.network.make_ready(at.env, node, at.out))
            return !at.network.connecting(node);
        FetchRequest last = request_of(at.config);
        known.second.end(last);
        at.send(node, std::move(last), asked::LastFetch{});
        return true;
    });
    return sessions_.empty() &&
           !at.requests.any<asked::LastFetch>([](asked::LastFetch const&) { return true; });
}

void FetchRequestManager::drop_lost(Positions const& positions)
{
    std::erase_if(buffer_, [&](Fetched const& fetched) {
        AssignedPartition const* const mine = positions.find(fetched.partition);
        return mine == nullptr || !mine->has_position();
    });
}

}  // namespace odradek::kafka
