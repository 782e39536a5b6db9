// A cluster on its way from ZooKeeper to KRaft has its metadata twice: they are decided in the
// metadata log, and written to ZooKeeper after it (KIP-866).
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
    // What the log has said of a partition, and when.
    struct Committed {
        Moment at;
        BrokerId leader;
        Epoch leader_epoch;
        std::vector<BrokerId> isr;
        bool is(TopicPartitionStateZNode const& state) const;
    };
    void on_committed(Fact const& fact, PartitionChanged const& change);
    void on_state(Fact const& fact, TopicPartition partition, TopicPartitionStateZNode const& state,
                  Names const& names, Verdicts& verdicts);

    std::int64_t seen_{0};  // The last zxid: each server states all of them.
    bool is_taken_over_{false};
    Moment changed_{};  // When the log last said anything of a partition.
    std::map<std::string, TopicId, std::less<>> topics_;
    // What ZooKeeper has, and all that the log has said since.
    std::map<TopicPartition, std::deque<Committed>> committed_;
};

}  // namespace odradek::kafka::check
