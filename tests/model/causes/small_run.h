// A short scenario for the tests that rerun a seed.
#pragma once

#include <string>
#include <vector>

#include "model/causes/detection.h"
#include "tests/support/model_cluster.h"

namespace odradek::kafka::explain::small_run {

// A producer writes to "orders" for a second. Each change is "/json/pointer=value".
inline Scenario small_scenario(std::vector<std::string> changes = {})
{
    changes.insert(
        changes.begin(),
        {R"(/run={"duration": "4s", "settle": "2s"})",
         R"(/topics={"orders": {"replicationFactor": 3}})",
         R"(/workloads={"payments": {"type": "producer", "topic": "orders", "rate": "10/s",
                                    "start": "3s"}})"});
    return kafka::test::make_scenario(changes);
}

inline bool not_interrupted() { return false; }

}  // namespace odradek::kafka::explain::small_run
