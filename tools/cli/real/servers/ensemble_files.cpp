#include "tools/cli/real/servers/ensemble_files.h"

#include <filesystem>

#include <unistd.h>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/cli/host/whole_file.h"
#include "tools/cli/real/host/child.h"
#include "tools/cli/real/host/free_port.h"
#include "tools/cli/real/relay/relays.h"

namespace odradek::cli {

static void write_ensemble_files(kafka::ZooKeeperSpec::Config const& config,
                                 PlannedServer const& server,
                                 std::vector<EnsemblePorts> const& ports)
{
    std::string const& data = server.log_dirs.front();
    std::string text = fmt::format(
        "dataDir={}\nclientPort={}\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\n"
        "tickTime={}\ninitLimit={}\nsyncLimit={}\n",
        data, ports[static_cast<std::size_t>(server.node_id - 1)].clients, config.tick_time,
        config.init_limit, config.sync_limit);
    if (config.min_session_timeout)
        text += fmt::format("minSessionTimeout={}\n", *config.min_session_timeout);
    if (config.max_session_timeout)
        text += fmt::format("maxSessionTimeout={}\n", *config.max_session_timeout);
    // One alone is an ensemble, too, and says the same when it serves.
    text += "standaloneEnabled=false\n";
    for (std::size_t i = 0; i < ports.size(); ++i)
        text += fmt::format("server.{}=127.0.0.1:{}:{}\n", i + 1, ports[i].followers,
                            ports[i].elections);
    std::filesystem::create_directories(data);
    write_file(server.properties_file(), text);
    write_file(data + "/myid", std::to_string(server.node_id));
}

std::vector<EnsemblePorts> plan_ensemble(kafka::Scenario const& scenario,
                                         std::vector<PlannedServer> const& servers)
{
    std::vector<EnsemblePorts> ports;
    for (PlannedServer const& server : servers)
        if (server.is_zookeeper)
            ports.push_back({free_port(), free_port(), free_port()});
    for (PlannedServer const& server : servers)
        if (server.is_zookeeper)
            write_ensemble_files(scenario.cluster.zookeeper->config, server, ports);
    return ports;
}

std::string zookeeper_connect(PlannedServer const& server, std::vector<EnsemblePorts> const& ports,
                              Relays& relays)
{
    std::vector<std::string> list;
    for (std::size_t i = 0; i < ports.size() && !server.is_zookeeper; ++i)
        list.push_back(
            fmt::format("127.0.0.1:{}",
                        relays.open_for(server.name, fmt::format("zk-{}", i), ports[i].clients)));
    return fmt::format("{}", fmt::join(list, ","));
}

void delete_znodes(std::vector<std::string> const& paths, std::string const& connect,
                   KafkaHome const& kafka, std::vector<std::string> const& jvm,
                   std::string const& log)
{
    using namespace sim::literals;
    std::vector<std::string> command{kafka.java, "-Xmx64m"};
    command.insert(command.end(), jvm.begin(), jvm.end());
    command.insert(command.end(), {"-cp", kafka.class_path, "org.apache.zookeeper.ZooKeeperMain",
                                   "-server", connect});
    Child shell({.command = command, .log = log, .piped = true});
    std::string words;
    for (std::string const& path : paths)
        words += "delete " + path + "\n";
    if (::write(shell.in(), words.data(), words.size()) < 0)
        throw io_error(log, "cannot send commands to the ZooKeeper shell");
    shell.close_in();
    if (!shell.wait(30_s))
        throw io_error(log, "the ZooKeeper shell did not exit within 30 s");
}

}  // namespace odradek::cli
