// The processes of a running real cluster, as steps of the timeline deal with them: servers, and
// clients that hear of it by orders.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/scenario/scenario.h"
#include "tools/cli/real/comparison/migration_history.h"
#include "tools/cli/real/host/kafka_home.h"
#include "tools/cli/real/host/real_clock.h"
#include "tools/cli/real/real_run.h"
#include "tools/cli/real/relay/relay_network.h"
#include "tools/cli/real/servers/power_loss.h"
#include "tools/cli/real/servers/servers.h"
#include "tools/cli/real/timeline/actors.h"
#include "tools/cli/real/verdict/journal.h"
#include "tools/cli/real/workloads/clients.h"

namespace odradek::cli {

class RealProcesses final : public Actors {
public:
    // `others`: what servers are upgraded to.
    using Releases = std::map<kafka::KafkaVersion, KafkaHome>;
    static Releases find_others(kafka::Scenario const& scenario);
    RealProcesses(Servers& servers, Releases const& others, Clients& clients, RelayNetwork& relays,
                  Journal& journal, RealClock const& clock);

    bool is_running(std::string const& server) override;
    bool is_ready(std::string const& server) override;
    void crash(std::string const& server) override;
    void shut_down(std::string const& server) override;
    void start(std::string const& server, std::optional<kafka::KafkaVersion> version) override;
    Voter voter(std::string const& controller) override;
    void migrate(std::string const& server, MetadataFrom from) override;
    void is_back(std::string const& server) override;
    bool is_in_dual_write() override;
    void delete_znodes(std::vector<std::string> const& paths) override;
    void stop_flushing(std::string const& server) override;
    void flush_again(std::string const& server) override;
    std::vector<std::string> lose_unflushed(std::string const& server, kafka::PowerLoss model,
                                            std::uint64_t seed) override;
    void set_store_faults(std::vector<StoreFault> const& faults) override
    {
        servers_.set_store_faults(faults);
    }
    std::string folder(std::string const& server) override { return servers_.folder(server); }
    void pause(std::string const& process) override;
    void resume(std::string const& process) override;
    void kill_client(std::string const& client, Answer then) override;
    void order(nlohmann::json order, Answer then) override;

    // What clients have said since, without the answers, which were given to who waits for them.
    std::vector<nlohmann::json> heard();
    // Takes note of servers that have come to serve since they were started.
    void look();
    bool all_serve(std::vector<std::string> const& removed);
    std::vector<RealRun::ServerStart> const& starts() const { return starts_; }
    // How the cluster went from ZooKeeper to KRaft, by now. `zero_ms`: MetadataTail::zero_ms()
    MigrationHistory migration(std::int64_t zero_ms) const;

private:
    bool is_server(std::string const& process) const;

    Servers& servers_;
    Releases const& others_;
    Clients& clients_;
    RelayNetwork& relays_;
    Journal& journal_;
    RealClock const& clock_;
    std::map<std::int64_t, Answer> awaited_;        // By the order's number.
    std::map<std::string, sim::Instant> starting_;  // Since when.
    std::vector<RealRun::ServerStart> starts_;
    // Of a migration: a server starts with other files, or is back in sync.
    struct Migrated {
        sim::Instant at;
        std::string server;
        std::optional<MetadataFrom> starts_with;
    };
    std::map<std::string, MetadataFrom> to_start_with_;
    std::vector<Migrated> migrated_;
    UnflushedFiles unflushed_;
};

}  // namespace odradek::cli
