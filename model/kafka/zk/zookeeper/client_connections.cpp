#include "model/kafka/zk/zookeeper/client_connections.h"

#include <algorithm>
#include <utility>

#include "model/base/messages/requests.h"

namespace odradek::zookeeper {

using kafka::Message;
using kafka::NodeId;
using kafka::Out;
using kafka::RequestId;

namespace {

bool is_same_connection(RequestId const& a, RequestId const& b)
{
    return a.connection == b.connection && a.generation == b.generation;
}

bool has_write(ClientRequest const& request)
{
    return request.operations.size() != 1 || request.operations.front().verb <= OpCode::check;
}

// Whether the response must wait for a transaction.
bool is_write(Message const& message)
{
    auto const* const request = get_if<ClientRequest>(&message);
    return holds_alternative<CloseSessionRequest>(message) ||
           (request != nullptr && has_write(*request));
}

RequestId without_correlation(RequestId handle)
{
    handle.correlation = -1;
    return handle;
}

}  // namespace

void ClientConnections::open(RequestId request, SessionId session)
{
    remove_client(request.client);
    // Drop the session's previous connection if its client has reconnected.
    if (auto const previous = clients_.find(session); previous != clients_.end())
        remove_client(previous->second);
    connections_[request.client] = {request, session, false, {}};
    clients_[session] = request.client;
}

ClientConnections::Connection* ClientConnections::find(SessionId session)
{
    auto const at = clients_.find(session);
    return at == clients_.end() ? nullptr : &connections_.at(at->second);
}

SessionId ClientConnections::session_of(RequestId request) const
{
    auto const at = connections_.find(request.client);
    return at != connections_.end() && is_same_connection(at->second.handle, request)
               ? at->second.session
               : no_session;
}

void ClientConnections::grant(SessionId session, bool is_valid, sim::Duration timeout, Out& out)
{
    Connection* const connection = find(session);
    if (connection == nullptr || connection->is_granted)
        return;
    out.tell(connection->handle, ConnectResponse{is_valid ? session : no_session, timeout});
    connection->is_granted = true;
    if (!is_valid)
        remove_client(connection->handle.client);
}

std::optional<ForwardedRequest> ClientConnections::submit(RequestId request, Message const& message,
                                                          DataTree const& tree, Out& out)
{
    auto const at = connections_.find(request.client);
    if (at == connections_.end() || !is_same_connection(at->second.handle, request)) {
        out.hang_up(request);
        return std::nullopt;
    }
    out.finish(request);
    Connection& connection = at->second;
    connection.waiting.push_back({request, message});
    if (!is_write(message)) {
        process_pending(request.client, connection, tree, out);
        return std::nullopt;
    }
    ForwardedRequest forwarded{Transaction::Kind::close_session, connection.session, {}, {}};
    if (auto const* const client_request = get_if<ClientRequest>(&message)) {
        forwarded.kind = Transaction::Kind::changes;
        forwarded.request = *client_request;
    }
    return forwarded;
}

void ClientConnections::process_pending(NodeId client, Connection& connection, DataTree const& tree,
                                        Out& out)
{
    while (!connection.waiting.empty() && !is_write(connection.waiting.front().message)) {
        PendingRequest const pending = std::move(connection.waiting.front());
        connection.waiting.pop_front();
        if (holds_alternative<PingRequest>(pending.message))
            out.tell(pending.request, PingResponse{tree.last()});
        else if (auto const* const set_watches = get_if<SetWatchesRequest>(&pending.message)) {
            restore_watches(connection, *set_watches, tree, out);
            out.tell(pending.request, SetWatchesResponse{});
        } else
            read(client, pending, tree, out);
    }
}

void ClientConnections::read(NodeId client, PendingRequest const& pending, DataTree const& tree,
                             Out& out)
{
    ClientRequest const& request = get<ClientRequest>(pending.message);
    ClientResponse response{request.xid, tree.last(), Code::ok, {}};
    response.results.push_back(read(client, request.operations.front(), tree));
    response.code = response.results.front().code;
    out.tell(pending.request, std::move(response));
}

Result ClientConnections::read(NodeId client, Operation const& operation, DataTree const& tree)
{
    Znode const* const node = tree.find(operation.path);
    if (operation.watch && (node != nullptr || operation.verb == OpCode::exists))
        watch(operation.verb == OpCode::get_children ? child_watches_ : data_watches_,
              operation.path, client);
    if (node == nullptr)
        return {Code::no_node};
    Result result;
    result.stat = node->client_stat();
    if (operation.verb == OpCode::get_data)
        result.data = node->data;
    else if (operation.verb == OpCode::get_children) {
        result.children.reserve(node->children.size());
        for (auto const& [name, child] : node->children)
            result.children.push_back(name);
    }
    return result;
}

bool ClientConnections::waits_for(Transaction const& transaction) const
{
    auto const at = clients_.find(transaction->session);
    if (at == clients_.end())
        return false;
    std::deque<PendingRequest> const& waiting = connections_.at(at->second).waiting;
    if (waiting.empty())
        return false;
    auto const* const request = get_if<ClientRequest>(&waiting.front().message);
    return request != nullptr && request->xid == transaction->xid;
}

void ClientConnections::respond(Transaction const& transaction, std::vector<Result> results,
                                DataTree const& tree, Out& out)
{
    Connection* const connection = find(transaction->session);
    if (connection == nullptr)
        return;
    NodeId const client = connection->handle.client;
    if (transaction->kind == Transaction::Kind::close_session) {
        std::deque<PendingRequest> const& waiting = connection->waiting;
        if (!waiting.empty() && holds_alternative<CloseSessionRequest>(waiting.front().message))
            out.tell(waiting.front().request, CloseSessionResponse{});
        else
            out.hang_up(connection->handle);
        return remove_client(client);
    }
    if (!waits_for(transaction))
        return;
    PendingRequest const pending = std::move(connection->waiting.front());
    connection->waiting.pop_front();
    results.resize(get<ClientRequest>(pending.message).operations.size(),
                   Result{Code::runtime_inconsistency});
    out.tell(pending.request, ClientResponse{transaction->xid, transaction->zxid, transaction->code,
                                             std::move(results)});
    process_pending(client, *connection, tree, out);
}

void ClientConnections::remove_client(NodeId client)
{
    auto const at = connections_.find(client);
    if (at == connections_.end())
        return;
    clients_.erase(at->second.session);
    connections_.erase(at);
    forget_watches(client);
}

void ClientConnections::close_all(Out& out)
{
    for (auto const& [client, connection] : connections_)
        out.hang_up(connection.handle);
    connections_.clear();
    clients_.clear();
    data_watches_.clear();
    child_watches_.clear();
}

// -- Watches --------------------------------------------------------------------------------------

void ClientConnections::watch(Watches& watches, std::string const& path, NodeId client)
{
    std::vector<NodeId>& watchers = watches[path];
    auto const at = std::lower_bound(watchers.begin(), watchers.end(), client);
    if (at == watchers.end() || *at != client)
        watchers.insert(at, client);
}

void ClientConnections::forget_watches(NodeId client)
{
    for (Watches* const watches : {&data_watches_, &child_watches_})
        for (auto at = watches->begin(); at != watches->end();) {
            std::erase(at->second, client);
            at = at->second.empty() ? watches->erase(at) : std::next(at);
        }
}

void ClientConnections::fire_watches(std::vector<WatcherEvent> const& events, Out& out)
{
    std::vector<NodeId> watchers;
    auto const take = [&](Watches& watches, std::string const& path) {
        auto const at = watches.find(path);
        if (at == watches.end())
            return;
        std::vector<NodeId> merged;
        std::set_union(watchers.begin(), watchers.end(), at->second.begin(), at->second.end(),
                       std::back_inserter(merged));
        watchers = std::move(merged);
        watches.erase(at);
    };
    for (WatcherEvent const& event : events) {
        watchers.clear();
        if (event.change != Change::children_changed)
            take(data_watches_, event.path);
        if (event.change == Change::children_changed || event.change == Change::deleted)
            take(child_watches_, event.path);
        for (NodeId const client : watchers)
            out.tell(without_correlation(connections_.at(client).handle), event);
    }
}

void ClientConnections::restore_watches(Connection const& connection,
                                        SetWatchesRequest const& set_watches, DataTree const& tree,
                                        Out& out)
{
    NodeId const client = connection.handle.client;
    auto const missed = [&](Change change, std::string const& path) {
        out.tell(without_correlation(connection.handle), WatcherEvent{change, path});
    };
    for (std::string const& path : set_watches.data) {
        Znode const* const node = tree.find(path);
        if (node == nullptr)
            missed(Change::deleted, path);
        else if (node->stat.mzxid > set_watches.since)
            missed(Change::data_changed, path);
        else
            watch(data_watches_, path, client);
    }
    for (std::string const& path : set_watches.existence)
        if (tree.find(path) != nullptr)
            missed(Change::created, path);
        else
            watch(data_watches_, path, client);
    for (std::string const& path : set_watches.children) {
        Znode const* const node = tree.find(path);
        if (node == nullptr)
            missed(Change::deleted, path);
        else if (node->children_zxid > set_watches.since)
            missed(Change::children_changed, path);
        else
            watch(child_watches_, path, client);
    }
}

}  // namespace odradek::zookeeper
