// A ZooKeeper server process. A standalone server is its own leader. In an ensemble, a server takes
// part in leader elections and disconnects its clients during them. Source: QuorumPeer,
// ZooKeeperServer.
//
// Unlike ZooKeeper: there are no ACLs, observers, container znodes, persistent watches, local
// sessions or znode timestamps. Followers ping the leader instead of the reverse, but both sides
// detect a failure after the same number of ticks. A server detects a disconnected client only when
// its session expires or moves to another server.
#pragma once

#include <optional>
#include <vector>

#include "model/base/network/channel_event.h"
#include "model/base/process/out.h"
#include "model/kafka/zk/zookeeper/election.h"
#include "model/kafka/zk/zookeeper/ensemble_links.h"
#include "model/kafka/zk/zookeeper/follower.h"
#include "model/kafka/zk/zookeeper/leader.h"
#include "model/kafka/zk/zookeeper/replica.h"
#include "model/kafka/zk/zookeeper/server_config.h"

namespace odradek::zookeeper {

class Server {
public:
    using Config = ServerConfig;
    explicit Server(Config config);

    Config const& config() const { return config_; }
    DataTree const& tree() const { return replica_.tree; }
    TransactionLog const& log() const { return replica_.log; }
    bool leads() const { return leader_.has_value(); }
    // Whether it accepts clients.
    bool serves() const { return replica_.serves; }

    void on_start(Env const& env, Out& out);
    void on_request(Env const& env, kafka::RequestId request, kafka::Message const& message,
                    Out& out);
    void on_channel(Env const& env, kafka::ChannelEvent const& event, Out& out);
    void on_timer(Env const& env, kafka::Timer timer, Out& out);
    void on_flushed(Env const& env, sim::FileId file, Out& out);
    void on_disk_error(Env const& env, sim::FileId file, sim::DiskError error, Out& out);
    void on_shutdown(Env const& env, Out& out);

private:
    void on_client(Env const& env, kafka::RequestId request, kafka::Message const& message,
                   Out& out);
    void open_session(Env const& env, kafka::RequestId request, ConnectRequest const& connect,
                      Out& out);
    void submit(Env const& env, ForwardedRequest const& request, Out& out);
    void start_election(Env const& env, Out& out);
    // Applies pending role changes and writes pending transactions.
    void after_input(Env const& env, Out& out);

    Config config_;
    Replica replica_;
    Election election_;
    EnsembleLinks links_;
    std::optional<Leader> leader_;
    std::optional<Follower> follower_;
    SessionId last_session_{no_session};
};

}  // namespace odradek::zookeeper
