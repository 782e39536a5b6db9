#include "tools/real/logs/replica_tails.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "tools/real/logs/file_state.h"

namespace odradek::cli {

ReplicaTails::ReplicaTails(std::vector<ServerFolder> servers)
{
    for (ServerFolder& folder : servers)
        servers_.emplace_back().folder = std::move(folder);
}

void ReplicaTails::list_replicas(Server& server, std::vector<Changes>& news)
{
    if (server.log_dirs.empty()) {
        server.log_dirs = log_dirs_below(server.folder.path);
        if (auto const id = node_id_of(server.folder.path))
            server.broker = kafka::BrokerId{*id};
    }
    for (std::string const& directory : server.log_dirs) {
        std::int64_t const changed = file_state(directory).changed;
        std::int64_t& known = server.changed.try_emplace(directory, -1).first->second;
        if (changed == known)
            continue;
        known = changed;
        std::set<std::string> there;
        std::error_code error;
        for (auto const& entry : std::filesystem::directory_iterator(directory, error)) {
            std::string const path = entry.path().string();
            auto const name = partition_name(entry.path().filename().string());
            if (!name || entry.path().filename() == metadata_log_folder)
                continue;
            there.insert(path);
            server.replicas.try_emplace(path, Replica{*name, GrowingLog(path)});
        }
        for (auto replica = server.replicas.begin(); replica != server.replicas.end();) {
            bool const gone =
                replica->first.starts_with(directory + "/") && !there.contains(replica->first);
            if (gone) {
                Changes& deleted = news.emplace_back();
                deleted.broker = server.broker;
                deleted.partition = replica->second.name;
                deleted.end_before = replica->second.log.end();
                deleted.deleted = true;
            }
            replica = gone ? server.replicas.erase(replica) : std::next(replica);
        }
    }
}

std::vector<ReplicaTails::Changes> ReplicaTails::look()
{
    // A cluster has a hundred partitions of internal topics, and hardly anything happens in them.
    constexpr std::uint64_t looks_between = 10;
    bool const thorough = looks_++ % looks_between == 0;
    std::vector<Changes> all;
    for (Server& server : servers_) {
        if (thorough)
            list_replicas(server, all);
        for (auto& [path, replica] : server.replicas) {
            if (!thorough && replica.name.topic.starts_with("__"))
                continue;
            Changes news;
            news.end_before = replica.log.end();
            GrowingLog::Changes read = replica.log.read_new(thorough);
            std::string const epochs = path + "/leader-epoch-checkpoint";
            if (std::int64_t const changed =
                    thorough ? file_state(epochs).changed : replica.epochs_changed;
                changed != replica.epochs_changed) {
                replica.epochs_changed = changed;
                for (auto const& [epoch, start] : read_checkpoint(epochs))
                    news.epochs.emplace(std::stoi(epoch), start);
            }
            news.start_before = std::exchange(replica.start, replica.log.start());
            news.start = replica.start;
            if (std::exchange(replica.told, true) && !read.truncated_to && read.batches.empty() &&
                news.epochs.empty() && news.start == news.start_before)
                continue;
            news.broker = server.broker;
            news.partition = replica.name;
            news.truncated_to = read.truncated_to;
            news.batches = std::move(read.batches);
            all.push_back(std::move(news));
        }
    }
    return all;
}

}  // namespace odradek::cli
