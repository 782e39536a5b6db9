#include "model/kafka/kraft/election_file.h"

#include <fmt/format.h>

namespace odradek::kafka {

std::string ElectionFile::text() const
{
    BrokerId const voted_id = voted ? voted->id : no_broker;
    if (version == 0) {
        std::string list;
        for (BrokerId const voter : voters)
            list += fmt::format(R"({}{{"voterId":{}}})", list.empty() ? "" : ",", voter.value);
        return fmt::format(R"({{"clusterId":"","leaderId":{},"leaderEpoch":{},"votedId":{},)"
                           R"("appliedOffset":0,"currentVoters":[{}],"data_version":0}})",
                           leader.value, epoch.value, voted_id.value, list);
    }
    return fmt::format(R"({{"leaderId":{},"leaderEpoch":{},"votedId":{},)"
                       R"("votedDirectoryId":"{}","data_version":1}})",
                       leader.value, epoch.value, voted_id.value,
                       to_string(voted ? voted->directory : migrating_directory));
}

}  // namespace odradek::kafka
