// AlterReplicaLogDirs (KIP-113). Source: KafkaApis.handleAlterReplicaLogDirsRequest.
#include <map>
#include <utility>

#include "model/base/messages/alter_replica_log_dirs.h"
#include "model/kafka/broker/broker.h"
#include "model/serving/wire/handlers/groups/group_call.h"

namespace odradek::kafka::serving {

void handle(Call& call, AlterReplicaLogDirsRequest const& request)
{
    // If a partition is repeated, its last directory counts.
    std::map<std::pair<std::string_view, std::int32_t>, std::string_view> paths;
    for (auto const& directory : request.dirs)
        for (auto const& topic : directory.topics) {
            if (groups::exceeds_limit(call, topic.name.size() + directory.path.size(), 4'096,
                                      "bytes in a path and a topic name"))
                return;
            for (std::int32_t const index : topic.partitions)
                paths[{topic.name, index}] = directory.path;
        }
    if (groups::exceeds_limit(call, paths.size(), 10'000, "partitions"))
        return;
    kafka::AlterReplicaLogDirsRequest moves;
    AlterReplicaLogDirsResponse response;
    for (auto const& [partition, path] : paths) {
        std::string const topic(partition.first);
        moves.replicas.push_back(
            {topic, partition.second, call.payload().reports.log_dir_at(call.broker(), path)});
        if (response.results.empty() || response.results.back().topic_name != topic)
            response.results.push_back({topic});
        response.results.back().partitions.push_back({partition.second});
    }
    call.ask(std::move(moves), [response](Call& resumed, auto const& result) mutable {
        auto error = result.errors.begin();
        for (auto& topic : response.results)
            for (auto& partition : topic.partitions)
                partition.error_code = *error++;
        resumed.respond(std::move(response));
    });
}

}  // namespace odradek::kafka::serving
