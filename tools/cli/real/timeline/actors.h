// What the timeline of a scenario can do to the processes of a real cluster. A test has some that
// are not there.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "model/base/versions/version.h"
#include "model/scenario/terms.h"
#include "tools/cli/real/servers/server_files.h"
#include "tools/cli/real/servers/store_folder.h"
#include "tools/cli/real/workloads/client_commands.h"

namespace odradek::cli {

class Actors {
public:
    Actors() = default;
    Actors(Actors const&) = delete;
    Actors& operator=(Actors const&) = delete;
    virtual ~Actors() = default;

    // -- Servers: "broker-2", "controller-0"
    virtual bool is_running(std::string const& server) = 0;
    virtual bool is_ready(std::string const& server) = 0;  // It serves.
    virtual void crash(std::string const& server) = 0;
    virtual void shut_down(std::string const& server) = 0;  // It ends by and by.
    // On the files that it has left; `version`: of that Kafka from now on.
    virtual void start(std::string const& server, std::optional<kafka::KafkaVersion> version) = 0;
    // As the quorum knows it, or may come to.
    virtual Voter voter(std::string const& controller) = 0;

    // -- On the way from ZooKeeper to KRaft (KIP-866)
    // One that is down has its metadata from there when it starts again.
    virtual void migrate(std::string const& /*server*/, MetadataFrom /*from*/) {}
    virtual void is_back(std::string const& /*server*/) {}  // After a restart, and in sync.
    // A KRaft controller decides, and writes all of it to ZooKeeper, too.
    virtual bool is_in_dual_write() { return false; }
    // As an operator with ZooKeeper's shell.
    virtual void delete_znodes(std::vector<std::string> const& /*paths*/) {}

    // -- Of a server that is dead, what its disk had not flushed
    // (tools/cli/real/servers/power_loss.h)
    virtual void stop_flushing(std::string const& /*server*/) {}
    virtual void flush_again(std::string const& /*server*/) {}
    // Says what is lost, a line for each file.
    virtual std::vector<std::string> lose_unflushed(std::string const& /*server*/,
                                                    kafka::PowerLoss /*model*/,
                                                    std::uint64_t /*seed*/)
    {
        return {};
    }

    virtual void set_store_faults(std::vector<StoreFault> const& /*faults*/) {}
    // The folder that contains all files of a server.
    virtual std::string folder(std::string const& server) { return server; }

    // A server or a client.
    virtual void pause(std::string const& process) = 0;
    virtual void resume(std::string const& process) = 0;

    // -- Clients and the admin: orders of tools/cli/real/workloads/client_commands.h
    using Answer = std::function<void(nlohmann::json const& answer)>;
    // The connections of a client that is killed end first.
    virtual void kill_client(std::string const& client, Answer then) = 0;
    virtual void order(nlohmann::json order, Answer then) = 0;
};

}  // namespace odradek::cli
