// Checks the dual writes of a migration from ZooKeeper to KRaft: metadata is committed to the
// metadata log first, and then written to ZooKeeper (KIP-866).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>

#include "model/base/observations/controller.h"
#include "model/base/observations/zookeeper.h"
#include "model/check/verdicts.h"
#include "model/kafka/metadata/zk_data.h"

namespace odradek::kafka::check {

class MigrationLaws {
public:
    void see(Fact const& fact, Names const& names, Verdicts& verdicts);
    void finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts) const;

private:
    // A partition state that was committed to the metadata log.
    struct Committed {
        Moment at;
        BrokerId leader;
        Epoch leader_epoch;
        std::vector<BrokerId> isr;
        bool matches(TopicPartitionStateZNode const& state) const;
    };
    void on_committed(Fact const& fact, PartitionChanged const& change);
    void on_state(Fact const& fact, TopicPartition partition, TopicPartitionStateZNode const& state,
                  Names const& names, Verdicts& verdicts);

    std::int64_t last_zxid_{0};  // The last zxid. Every server reports each transaction.
    bool has_kraft_controller_{false};
    Moment last_change_{};  // The last partition change in the metadata log.
    std::map<std::string, TopicId, std::less<>> topics_;
    // The state in ZooKeeper, followed by the states that were committed after it.
    std::map<TopicPartition, std::deque<Committed>> committed_;
};

}  // namespace odradek::kafka::check
