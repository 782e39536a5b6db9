// Topics appear in ZooKeeper, and get more partitions: the controller gives them leaders. Source:
// KafkaController's processTopicChange, processPartitionModifications, onNewPartitionCreation.
#pragma once

#include <string>
#include <vector>

#include "model/kafka/zk/zk_controller/controller_thread.h"

namespace odradek::kafka {

// As a new controller finds them, all online.
void load_topics(ControllerThread& thread, std::vector<std::string> const& names);

void on_topic_change(ControllerThread& thread);
void on_partition_modifications(ControllerThread& thread, std::string const& topic);

}  // namespace odradek::kafka
