// Hosts, racks, links, and connections as TCP gives them: in order, nothing duplicated, nothing
// lost until the connection breaks. A cut link is a black hole: what was under way is retransmitted
// with exponential backoff until the cut heals, somebody gives up, or TCP does. A reset is seen at
// once.
//
// Requests and responses: the client may have several requests under way on one connection; the
// server reads the next one only when the previous was answered, so that it answers in order.
//
// Who closes a connection leaves the rest to the kernel, which still delivers what was sent. The
// first message that reaches a closed end is answered by a reset, and what that kernel still had to
// send is forgotten. A server that serves a request does not look at its connection meanwhile: it
// notices a reset when it writes the answer, and never reads the requests that wait behind. So of
// what a client had asked before it gave up, the one in work is served and what is begun within a
// round trip of its answer, as by Kafka's SocketServer.
//
// When what counts: a link's quality and faults when a message is sent, blocks and holds when it
// arrives. A change undoes nothing that is already under way.
//
// Composition of conditions on a link: latencies add, losses combine as 1-(1-a)(1-b), bandwidth
// takes the minimum, a partition wins over everything. Partitions are counted per directed pair of
// hosts, so that healing one never heals another; holds likewise.
//
// Parked requests: a server that would answer a request emptily after a while, only to be sent the
// same again, for ever, may park it instead. The client is told, and both do as if those rounds
// were made, until one of them has something new to say or the world is disturbed. The rounds are
// reckoned when somebody wants to know, or sends something over the same link: every message that
// is not sent leaves, draws its latency and arrives exactly as if it were, and when the request is
// unparked the one that would be under way is. So connections that idle cost no event.
//
// The network never looks into a message: it carries handles (an index the engine understands).
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/containers/numbered.h"
#include "sim/engine/agenda.h"
#include "sim/id.h"
#include "sim/network/card.h"
#include "sim/network/connection.h"
#include "sim/network/link.h"
#include "sim/network/segment.h"
#include "sim/network/topology.h"
#include "sim/network/transit.h"
#include "sim/random/chance.h"
#include "sim/time.h"

namespace odradek::sim {

// The two ends of a connection. Both may be at the same process, or each process may be the client
// of the other, so a Peer alone does not say which connection is meant.
enum class End : std::uint8_t { client, server };

// What the engine must tell a process after a network event. `none`: nothing reached anybody.
struct NetworkInput {
    enum class Kind : std::uint8_t {
        none,
        connected,
        disconnected,
        request,
        response,
        parked,    // To the client: the server has parked a request.
        unparked,  // To either end: the rounds of a parked request are made in real again.
    } kind{};
    NodeId to;
    End end{};          // which end of the connection `to` is
    Peer peer;          // the other end, as `to` names it
    RequestId request;  // request: what to answer; parked, unparked: which
    std::int32_t correlation{0};
    std::uint32_t handle{0};  // request, response: the message
    Instant begun;            // request: since then the server has been reading it
    DisconnectReason reason{};
};

// Of the connections that a process is the server of, as a Kafka broker keeps to them.
struct AcceptRules {
    static constexpr std::uint32_t any = UINT32_MAX;

    std::uint32_t open{any};     // At once. Who comes then is connected, and heard when one closes;
    std::uint32_t backlog{any};  // but when so many wait already, nobody answers.
    std::uint32_t of_host{any};  // At once, from one host. Who comes then is closed.

    bool operator==(AcceptRules const&) const = default;
};

// A load balancer or NAT in front of a client. It forgets idle connections without telling anyone.
struct LoadBalancer {
    Duration idle_timeout;
    bool resets{false};  // It then responds to the client with a reset, instead of silence.
};

// New connections from one host to another fail. Open ones keep working.
struct AddressFault {
    HostId from;
    HostId to;
    bool fails_at_once{false};  // Otherwise nothing responds.

    auto operator<=>(AddressFault const&) const = default;
};

struct FailedConnections {
    std::int64_t count{0};
    Instant first;
};

struct LinkTraffic {
    HostId from;
    HostId to;
    std::uint64_t bytes{0};
};

class Network {
public:
    static constexpr std::uint32_t no_handle = Segment::no_handle;
    // Between two processes of one host: never blocked, held, lossy or slow.
    static constexpr Duration loopback_latency{20'000};

    explicit Network(TcpRules rules = {});

    // -- Topology ------------------------------------------------------------------------------
    HostId add_host(std::string name, std::string rack);
    void add_node(NodeId node, HostId host);  // Nodes are added in order 0, 1, 2...
    HostId host_of(NodeId node) const;
    std::size_t host_count() const;
    std::string const& name_of(HostId host) const;
    std::string const& rack_of(HostId host) const;
    void set_default_quality(LinkQuality quality);
    // A later call for the same pair replaces an earlier one. Directed: from -> to.
    void set_quality(HostId from, HostId to, LinkQuality quality);
    // Beside the links' own bandwidth, for connections that are made from now on.
    void set_card(HostId host, CardSpeed speed) { topology_.set_card(host, speed); }
    // Of the sockets of a process where it is the client, or the server, of a connection that is
    // made from now on; of one channel, or of those of which nothing else is said.
    void set_buffers(NodeId node, End end, SocketBuffers buffers,
                     std::optional<std::uint8_t> channel = {});

    // For connections that are made from now on, and those that wait.
    void set_accept_rules(NodeId server, AcceptRules rules);
    // A process listens from its start. Otherwise new connections are refused; open ones stay.
    // `other_port` has a bit for each channel that connects to a second port, which remains open.
    void set_listening(NodeId server, bool is_listening, std::uint32_t other_port = 0);
    void close_connections(Agenda&, Chance&, NodeId server);  // Those of its closed port.
    // What the server has open beyond its rules; first what has said nothing for longest.
    std::vector<RequestId> excess(NodeId server) const;
    // Whom a server has closed, or lets wait, since somebody asked last.
    struct Unheard {
        NodeId server;
        NodeId client;
        bool waits{false};
        std::uint32_t open{0};  // So many it has.
    };
    std::vector<Unheard>& unheard() { return unheard_; }

    // -- Idle connections and addresses (middlebox.cpp) ------------------------------------------
    void set_load_balancer(NodeId client, LoadBalancer balancer);
    // The connections that were used after the client's load balancer had forgotten them.
    FailedConnections dropped_connections(NodeId client) const
    {
        return nodes_[client.value].dropped_connections;
    }
    void set_idle_timeout(NodeId server, Duration timeout);
    struct IdleConnections {
        std::vector<std::pair<NodeId, RequestId>> expired;  // For their servers to close.
        Instant next{Instant::never()};                     // No other one expires earlier.
    };
    IdleConnections idle_connections(Instant now) const;
    void add_address_fault(AddressFault fault);
    void remove_address_fault(AddressFault fault);
    // Whether the client has no connection to the server, and cannot open one.
    bool lacks_address(NodeId client, NodeId server) const;
    FailedConnections missed_connections(NodeId server) const
    {
        return nodes_[server.value].missed_connections;
    }

    // -- What processes ask for. `earliest` is when the request may leave (after disk writes). ---
    // Starts a connection; the answer is an input connected or disconnected. Connecting again over
    // an open or opening connection of the same peer closes the old one first.
    void connect(Agenda&, Chance&, NodeId client, Peer server, Instant earliest);
    // Closes in order: what was sent before still arrives; the other end learns it is closed. Of
    // two connections with the same peer a process closes the one it is the client of.
    void close(Agenda&, Chance&, NodeId closer, Peer peer, Instant earliest);
    // Sends a request. Over a connection that is not open nothing is sent: returns false, the
    // handle was not taken.
    [[gnu::always_inline]] inline bool send(Agenda&, Chance&, NodeId client, Peer server,
                                            std::int32_t correlation, std::uint32_t handle,
                                            std::uint64_t bytes, Instant earliest);
    // Answers a request; with `no_handle` nothing is sent, the server just goes on to the next one.
    // False when the connection is gone: the handle was not taken.
    [[gnu::always_inline]] inline bool reply(Agenda&, Chance&, NodeId server,
                                             RequestId const& request, std::uint32_t handle,
                                             std::uint64_t bytes, Instant earliest);
    // Sends something over the connection of a request out of turn: it was finished before, or
    // nobody asked. False when the connection is gone: the handle was not taken.
    bool tell(Agenda&, Chance&, NodeId server, RequestId request, std::uint32_t handle,
              std::uint64_t bytes, Instant earliest);
    // The server reads nothing from the connection of a request before then.
    void mute(NodeId server, RequestId request, Instant until);
    bool is_open(NodeId server, RequestId request) const;
    // The server closes the connection a request came over.
    void hang_up(Agenda&, Chance&, NodeId server, RequestId request, Instant earliest);

    // -- Parked requests ---------------------------------------------------------------------
    struct ParkedRequest {
        NodeId server;
        RequestId request;
        Peer server_peer;  // The server, as the client names it.
    };
    // Is nothing wrong with the request's connection, so that rounds that are not made would be
    // like those that were: both ends and hosts there, no fault, no loss on the way?
    bool may_park(RequestId request) const;
    // For a client that cannot handle on_parked(), or whose messages must all be sent.
    void refuse_parking(NodeId client, bool refuses = true)
    {
        nodes_[client.value].refuses_parking = refuses;
    }
    void park(Agenda&, Chance&, NodeId server, RequestId request, Parking const& parking);
    // How far a parked request is now; also one that was unparked at this instant. Nothing for any
    // other.
    std::optional<ParkedRound> round(Instant now, Chance&, RequestId request);
    std::optional<ParkedRound> round(Instant now, Chance&, NodeId client, Peer server);
    // One end has something new to say. Both are told.
    void unpark(Agenda&, Chance&, NodeId client, Peer server);
    void unpark(Agenda&, Chance&, NodeId server, RequestId request);
    // All that is parked; the caller tells both ends.
    std::vector<ParkedRequest> unpark_all(Instant now, Chance&);
    // What was under way when its request was unparked. False when there is no such thing: the
    // handle was not taken.
    bool answer_under_way(Agenda&, NodeId server, RequestId request, std::uint32_t handle);
    bool request_under_way(Agenda&, NodeId client, Peer server, std::int32_t correlation,
                           std::uint32_t handle);
    std::size_t parked_count() const { return parked_; }
    // For tests that compare: without it nothing is ever parked.
    void allow_parking(bool allowed) { parking_allowed_ = allowed; }

    // -- Events --------------------------------------------------------------------------------
    // Handles an event of kind `network`; at most one input for a process comes out of each.
    NetworkInput on_event(Agenda&, Chance&, Event const&);
    // Would that do nothing but hand over a message? Then read_at_once() does the same.
    [[gnu::always_inline]] inline bool is_read_at_once(Instant now, Event const&) const;
    [[gnu::always_inline]] inline NetworkInput read_at_once(Event const&);
    // Handles of messages that will never arrive, since the last call; the engine frees them.
    std::vector<std::uint32_t>& dropped() { return segments_.dropped(); }

    // -- Life and death of processes and hosts ---------------------------------------------------
    void process_started(NodeId node);
    // Its work takes time: no round of a request is reckoned in which it has a part.
    void process_computes(NodeId node) { nodes_[node.value].computes = true; }
    // One that is paused asks nothing again.
    void process_paused(NodeId node, bool is_paused) { nodes_[node.value].is_paused = is_paused; }
    // The kernel closes the dead process's sockets: peers learn after the link's latency. What the
    // process would have sent after `now` (it waited for its disk) is not sent.
    void process_died(Agenda&, Chance&, NodeId node);
    // The process has ended, but its sockets stay open until process_died().
    void process_halted(Agenda&, Chance&, NodeId node);
    // Nobody is told anything; peers find out by silence, or by a reset when the host is back.
    void host_lost_power(Agenda&, HostId host);
    void host_has_power(HostId host);

    // -- Faults ----------------------------------------------------------------------------------
    void block(HostId from, HostId to);    // One more reason why nothing passes from -> to.
    void unblock(HostId from, HostId to);  // One reason less.
    bool is_blocked(HostId from, HostId to) const;
    void hold(HostId from, HostId to);  // Keeps everything sent from -> to, loses nothing.
    // When the last hold ends all of it arrives at once, in order.
    void release(Agenda&, HostId from, HostId to);
    // Returns a number to take the fault away with.
    std::uint32_t add_fault(HostId from, HostId to, LinkFault fault);
    void remove_fault(std::uint32_t fault);
    // Resets every connection between the two hosts; both ends see it at once.
    void reset_connections(Agenda&, HostId a, HostId b);
    void set_tcp_rules(TcpRules rules);

    // -- For tests and reports ----------------------------------------------------------------

    // Connections that at least one end believes in.
    std::size_t connection_count() const;
    std::uint64_t messages_sent() const;  // Requests and responses that were taken.
    // Appends the handles of all messages that the network holds, dropped ones included. For
    // checks.
    void list_handles(std::vector<std::uint32_t>& handles) const;
    struct InFlight {
        NodeId from;
        NodeId to;
        std::uint32_t handle{0};
        Instant sent;
        Instant arrival;            // If nothing blocks or holds it.
        bool is_unread{false};      // It has arrived, and waits behind an earlier request.
        bool is_obstructed{false};  // It waits for a retransmission, or will never arrive.
    };
    std::vector<InFlight> in_flight() const;  // Without the rounds of parked requests.
    std::uint64_t bytes_sent() const;
    // Considers every connection from the client to the server.
    Transit transit(Instant now, NodeId client, NodeId server) const;
    // Counts messages from this call on, like bytes_sent().
    void count_link_traffic() { counts_links_ = true; }
    std::vector<LinkTraffic> const& link_traffic() const { return link_traffic_; }

private:
    static constexpr std::uint32_t nil = SegmentList::nil;

    // What an event of kind `network` is about; its `aux`.
    enum class Step : std::uint8_t {
        arrival_at_server,  // The first message under way to the server may be there.
        arrival_at_client,
        retransmission_by_client,
        retransmission_by_server,
        connect_retry,   // The client sends its SYN again.
        next_request,    // The server reads on after a reply.
        client_is_told,  // The connection is broken.
        server_is_told,
        parked,           // The client learns that its request is parked.
        client_unparked,  // ... and that it is not any more.
        server_unparked,
    };

    enum class EndState : std::uint8_t {
        none,     // Server: no SYN has arrived.
        opening,  // Client: waits for the answer to its SYN.
        open,
        broken,  // As open to its process, which is told by an event at this instant.
        closed,  // The process is through with it; the kernel still delivers what was sent.
        gone,    // Not even the kernel knows it any more: what arrives is answered by a reset.
    };

    // One direction of a connection. Every arrival is an event that only says "look": it takes the
    // first segment under way if its time has come. So a segment may be cut out, or wait for a
    // retransmission with all behind it, without a word to the agenda.
    struct Lane {
        SegmentList under_way;  // Arrivals never decrease.
        Instant last_departure;
        Instant last_arrival;
        LinkId link;
        bool parked{false};          // Nothing gets through until a retransmission does.
        bool unacknowledged{false};  // The other end has it, but its acknowledgement is lost.
        bool retrying{false};        // A retransmission is due.
        bool is_limited{false};      // A card or a buffer may hold back what is sent.
    };
    // What few messages look at of a lane.
    struct LaneDetails {
        Instant retry_at;
        int retransmissions{0};
        // The last one was sent while it was not made: nobody has said yet what it is.
        bool unnamed{false};
        // These two are of the client's lane: its load balancer no longer knows the connection.
        bool is_forgotten{false};
        bool has_lost_message{false};
        Instant unnamed_left;
        Window window;
        Duration latency;  // Of the last message.
    };

    // Each message looks at another one: what all of them need is in two cache lines.
    struct alignas(64) Connection {
        Lane lanes[2];    // By sender: lanes[client] leads to the server.
        NodeId nodes[2];  // By End, as the following.
        EndState ends[2]{EndState::none, EndState::none};
        std::uint16_t channel{0};
        std::uint32_t generation{0};
        // The server reads one request at a time.
        bool is_serving{false};
        bool reads_on{false};    // An event next_request is on its way.
        bool was_reset{false};   // The next answer cannot be written.
        bool is_waiting{false};  // Nobody has accepted it yet.
        std::int32_t serving{0};
        std::uint32_t rounds{nil};  // Of the last request that was parked, in rounds_.
        Instant reads_on_at;        // Not before the last reply has left.
        SegmentList unread;         // Arrived at the server's host; its process has not read them.
        DisconnectReason reasons[2]{};  // Of an end that is broken.
        bool in_use{false};
        // The handshake.
        int connect_retries{0};
        Instant first_syn;
    };
    static_assert(sizeof(Connection) == 128);

    // The rounds of a parked request, as they would be made; kept for its connection.
    struct Rounds {
        Parking parking;
        std::uint32_t connection{nil};
        std::int32_t correlation{0};
        bool is_on{false};
        ParkedRound::At at{};
        Instant due;  // It goes on from there.
        // The last time; never(): not yet.
        Instant answered;
        Instant sent;
        Instant arrived;
        Instant left;  // What is under way.
        // Others parked on the same two links.
        std::uint32_t next{nil};
        std::uint32_t previous{nil};
    };

    // A connection that a process is the client of.
    struct Dialed {
        std::uint32_t server;  // key_of() it.
        std::uint32_t connection;
        LinkId link;  // To the server.
    };
    struct BufferRule {
        End end;
        std::optional<std::uint8_t> channel;
        SocketBuffers buffers;
    };
    struct Waiting {
        std::uint32_t connection;
        std::uint32_t generation;
    };
    struct alignas(64) Node {
        std::vector<Dialed> dialed;  // Sorted by peer.
        // By a hash of the peer: where in there it was found last. Only a hint.
        mutable std::array<std::uint8_t, 32> found_at{};
        bool is_running{false};
        bool is_paused{false};
        bool computes{false};
        bool is_listening{false};
        bool refuses_parking{false};
        std::uint32_t other_port{0};
        std::vector<BufferRule> buffers;
        AcceptRules accepts;
        std::vector<Waiting> waiting;  // Whom nobody has accepted yet, in order.
        std::optional<LoadBalancer> balancer;
        std::optional<Duration> idle_timeout;
        FailedConnections dropped_connections;
        FailedConnections missed_connections;
    };

    static constexpr End other(End end) { return end == End::client ? End::server : End::client; }
    static constexpr std::size_t at(End end) { return static_cast<std::size_t>(end); }
    static constexpr std::uint32_t key_of(Peer peer)
    {
        return std::uint32_t{peer.node.value} << 16 | peer.channel;
    }
    // Of an arrival.
    static End sender_of(Event const& event)
    {
        return static_cast<Step>(event.aux) == Step::arrival_at_server ? End::client : End::server;
    }
    static bool is_alive(EndState state);
    // Its server reads nothing from it now.
    static bool is_muted(Instant now, Connection const& connection)
    {
        return connection.is_serving || !connection.unread.empty() ||
               now < connection.reads_on_at || connection.is_waiting;
    }
    static NetworkInput disconnected(Connection const& connection, End end,
                                     DisconnectReason reason);

    // Whether a packet gets from the sender's host to the other end's now.
    bool passes(Connection const& connection, End sender) const;
    HostId host_at(Connection const& connection, End end) const;

    [[gnu::always_inline]] inline Dialed const* dialed_to(NodeId client, Peer server) const;
    std::uint32_t find_dialed(NodeId client, Peer server) const
    {
        Dialed const* const dialed = dialed_to(client, server);
        return dialed != nullptr ? dialed->connection : nil;
    }
    void forget_dialed(std::uint32_t index);
    std::uint32_t add_connection(NodeId client, Peer server);
    void free_connection(std::uint32_t index);
    void free_if_dead(std::uint32_t index);
    // The connection of a request that can still be answered, or nil.
    inline std::uint32_t find_request(NodeId server, RequestId const& request) const;

    std::uint64_t schedule(Agenda&, Instant time, Step step, std::uint32_t index, End node);
    void schedule_arrivals_of_due(Agenda&, std::uint32_t index, End sender);
    void schedule_retransmission(Agenda&, std::uint32_t index, End sender);
    void schedule_connect_retry(Agenda&, std::uint32_t index);
    void schedule_next_request(Agenda&, std::uint32_t index);
    void put_under_way(Agenda&, std::uint32_t index, End sender, std::uint32_t place);
    void put_under_way(Agenda&, Connection& connection, std::uint32_t index, End sender,
                       Segment& segment, std::uint32_t place);
    void send_packet(Agenda&, Chance&, std::uint32_t index, End sender, Segment::Kind kind,
                     Instant departure);
    [[gnu::always_inline]] inline void send_message(Agenda&, Chance&, std::uint32_t index,
                                                    End sender, std::uint32_t handle,
                                                    std::int32_t correlation, std::uint64_t bytes,
                                                    Instant earliest);
    void send_fin(Agenda&, Chance&, std::uint32_t index, End sender, Instant earliest);
    void send_segment(Agenda&, Chance&, std::uint32_t index, End sender, std::uint32_t place,
                      std::uint64_t bytes);
    void cross_with_care(Instant now, Chance&, std::uint32_t index, End sender, Segment& segment,
                         std::uint64_t bytes);

    // limits.cpp
    SocketBuffers buffers_of(NodeId node, End end, std::uint16_t channel) const;
    void find_limits(std::uint32_t index);
    void hold_back(Instant now, std::uint32_t index, End sender, Segment& segment,
                   std::uint64_t bytes);

    // middlebox.cpp
    static Instant last_traffic(Connection const& connection);
    bool drops_at_load_balancer(std::uint32_t index, End sender, Segment& segment);
    std::optional<AddressFault> address_fault(HostId from, HostId to) const;
    bool misses_address(Agenda&, Chance&, std::uint32_t index);

    void add_link_traffic(Connection const& connection, End sender, std::uint64_t bytes);

    // admission.cpp
    bool is_port_open(Connection const& connection) const;
    bool is_heard(std::uint32_t index) const;
    bool has_place(NodeId server) const;
    void admit(Agenda&, Chance&, std::uint32_t index);
    void take_in(Agenda&, Chance&, std::uint32_t index);
    void admit_waiting(Agenda&, Chance&, NodeId server);
    void forget_waiting(NodeId server);

    bool is_clear(Connection const& connection, End sender) const;
    NetworkInput on_step(Agenda&, Chance&, Step step, std::uint32_t index);
    NetworkInput on_arrival(Agenda&, Chance&, std::uint32_t index, End sender);
    NetworkInput on_lost(Agenda&, std::uint32_t index, End sender);
    NetworkInput deliver(Agenda&, Chance&, std::uint32_t index, End sender);
    NetworkInput deliver_content(Agenda&, Chance&, std::uint32_t index, End sender);
    void on_syn(Agenda&, Chance&, std::uint32_t index);
    NetworkInput on_reset(Instant now, std::uint32_t index, End receiver);
    NetworkInput on_retransmission(Agenda&, Chance&, std::uint32_t index, End sender);
    NetworkInput on_connect_retry(Agenda&, Chance&, std::uint32_t index);
    NetworkInput on_next_request(Agenda&, std::uint32_t index);
    NetworkInput on_told(std::uint32_t index, End end);
    NetworkInput give_up(std::uint32_t index, End sender);
    NetworkInput read(std::uint32_t index, End reader, std::uint32_t segment);
    [[gnu::always_inline]] inline NetworkInput read_message(std::uint32_t index, End reader,
                                                            std::uint32_t segment);
    NetworkInput read_end(std::uint32_t index, End reader, std::uint32_t segment);
    // parked.cpp
    bool is_parked(std::uint32_t index) const { return is_parked(connections_[index]); }
    bool is_parked(Connection const& connection) const
    {
        return connection.rounds != nil && rounds_[connection.rounds].is_on;
    }
    LinkId pair_of(Connection const& connection) const;
    void catch_up(Instant now, Chance&, std::uint32_t index);
    void go_on(Chance&, Rounds& rounds);
    void cross(Chance&, Rounds& rounds, End sender, std::uint64_t bytes);
    ParkedRound round_of(Rounds const& rounds, Instant now) const;
    void stop_rounds(std::uint32_t index);
    void unpark_at(Instant now, Chance&, std::uint32_t index);
    void end_parking(Agenda&, Chance&, std::uint32_t index);
    bool name_unnamed(Agenda&, std::uint32_t index, End sender, std::int32_t correlation,
                      std::uint32_t handle);
    NetworkInput on_parked(std::uint32_t index, bool begins, End end);

    void break_both(Agenda&, std::uint32_t index, DisconnectReason reason);
    void close_end(Agenda&, Chance&, std::uint32_t index, End end, Instant earliest);
    bool cut_unsent(Agenda&, Chance&, std::uint32_t index, End end);
    void end_died(Agenda&, Chance&, std::uint32_t index, End end);
    void end_lost_power(Agenda&, std::uint32_t index, End end);
    void forget_end(Instant now, std::uint32_t index, End end);

    TcpRules rules_;
    Topology topology_;
    Numbered<Node> nodes_;
    Numbered<Connection> connections_;
    Numbered<std::array<LaneDetails, 2>> details_;  // Of their lanes.
    std::vector<std::uint32_t> free_connections_;
    Segments segments_;
    std::uint64_t messages_sent_{0};
    std::uint64_t bytes_sent_{0};
    Numbered<Rounds> rounds_;
    std::vector<std::uint32_t> free_rounds_;
    std::vector<std::uint32_t> parked_on_;  // By the first of two links: the first that is parked.
    std::size_t parked_{0};
    bool parking_allowed_{true};
    std::size_t waiting_{0};  // At all servers.
    std::vector<Unheard> unheard_;
    bool has_load_balancers_{false};
    bool counts_links_{false};
    std::multiset<AddressFault> address_faults_;
    std::vector<LinkTraffic> link_traffic_;  // By link.
};

}  // namespace odradek::sim

#include "sim/network/network_messages.h"
