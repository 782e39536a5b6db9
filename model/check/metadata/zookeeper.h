// Checks that a cluster in ZooKeeper mode has one effective controller at a time, and that its
// decisions persist. The input is the ensemble's committed transactions.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "model/base/observations/zookeeper.h"
#include "model/check/verdicts.h"
#include "model/kafka/metadata/zk_data.h"

namespace odradek::kafka::check {

class ZooKeeperLaws {
public:
    void see(Fact const& fact, Names const& names, Verdicts& verdicts);
    void finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts) const;

private:
    void check_topic_deletions(ClusterEnd const& end, Names const& names, Verdicts& verdicts) const;
    void on_elected(Fact const& fact, BrokerId broker, Verdicts& verdicts);
    void on_state(Fact const& fact, std::string const& path, TopicPartitionStateZNode const& state,
                  Names const& names, Verdicts& verdicts);

    std::int64_t last_zxid_{0};                   // The last zxid. Every server reports each one.
    Epoch epoch_{0};                              // The controller epoch.
    Epoch states_epoch_{0};                       // The controller epoch expected in state znodes.
    std::map<Epoch, BrokerId> controllers_;       // By epoch.
    std::map<std::string, Epoch> leader_epochs_;  // By the path of a partition's state.
    std::set<TopicId> deleted_;                   // Includes topics marked for deletion.
    Moment last_election_{};
};

}  // namespace odradek::kafka::check
