// Runs a scenario's servers as real processes on the loopback interface. Each server advertises the
// port of its relay, so that its traffic is subject to network faults.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "model/scenario/scenario.h"
#include "tools/cli/real/host/kafka_home.h"
#include "tools/cli/real/servers/formatted_storage.h"
#include "tools/cli/real/servers/server_files.h"
#include "tools/cli/real/servers/store_folder.h"

namespace odradek::cli {

class ClusterHost;

class Servers {
public:
    // Plans them and writes their files below `folder`, which is there; starts nothing.
    Servers(kafka::Scenario const& scenario, KafkaHome const& kafka, std::string const& folder,
            ClusterHost& host);
    ~Servers();  // Kills those that run.
    Servers(Servers const&) = delete;
    Servers& operator=(Servers const&) = delete;

    // All but those that wait for a migration; returns when every one is ready. UserError with its
    // last words if one cannot start.
    void start();
    std::string bootstrap() const;  // "127.0.0.1:9092,127.0.0.1:9093": brokers, by their relays.
    std::vector<std::string> const& names() const { return names_; }  // As in the simulated run.
    std::int32_t node_id(std::string const& server) const;
    bool is_broker(std::string const& server) const;
    bool is_zookeeper(std::string const& server) const;
    std::vector<std::string> ensemble_data() const;  // The dataDir of each; none: no ZooKeeper.
    std::string ensemble_leader();  // By its own last word: "zk-1"; empty: there is none.
    // Of a controller, by which its quorum knows it.
    std::string metadata_directory(std::string const& server) const;
    std::uint16_t controller_port(std::string const& server) const;

    bool was_started(std::string const& server) const;
    bool is_running(std::string const& server);
    // It runs, and its log says that it serves since it was started last: a broker is registered
    // and unfenced then.
    bool is_ready(std::string const& server);
    bool is_serving(std::string const& server);  // Ready, and not paused.

    void crash(std::string const& server);      // SIGKILL; returns when it is gone.
    void shut_down(std::string const& server);  // SIGTERM; returns at once.
    // One that is down, on the files that it has left; `other`: from now on as that release.
    // Returns at once.
    void start(std::string const& server, KafkaHome const* other = nullptr);
    // One that is down has its metadata from there when it starts again: a step from ZooKeeper to
    // KRaft, or back. UserError if its files cannot be written.
    void migrate(std::string const& server, MetadataFrom from);
    // By ZooKeeper's own shell, which takes a second or two.
    void delete_znodes(std::vector<std::string> const& paths);
    // Gives a stopped server a new, formatted disk.
    void wipe(std::string const& server);
    void set_store_faults(std::vector<StoreFault> const& faults) const;
    void pause(std::string const& server);
    void resume(std::string const& server);
    // All at once, by SIGKILL: what they have written stays, and the metadata log ends with the
    // run, not with leaders that take their leave.
    void stop();

    std::string folder(std::string const& server) const;  // Everything of it is below.
    std::vector<std::string> log_dirs(std::string const& server) const;
    std::string metadata_log_dir(std::string const& server) const;
    std::string log_file(std::string const& server) const;  // What it says.
    std::string
    log_excerpt(std::string const& server) const;  // Its last error; else its last line.

private:
    struct Server;
    Server& find(std::string const& server) const;
    void start_and_await(std::vector<std::string> const& servers);

    std::vector<std::unique_ptr<Server>> servers_;
    std::vector<std::string> names_;
    std::vector<std::string> jvm_;
    std::string quorum_;  // Where it is found.
    bool voters_can_change_{false};
    NewCluster cluster_;
    ClusterHost& host_;
    std::string folder_;
    kafka::RemoteStoreSettings healthy_store_;
};

}  // namespace odradek::cli
