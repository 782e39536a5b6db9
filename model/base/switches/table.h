// How a row of the table of protocol switches is written; only the model/base/switches/*.cpp need
// it.
#pragma once

#include <string_view>
#include <vector>

#include "model/base/switches/switches.h"

namespace odradek::kafka {

// A draft, or a mend that is proposed: no version has it.
inline constexpr KafkaVersion no_release{1'000'000, 0};

// A fix that can be turned off. `source` is its KIP or ticket; `read_in` the class and method of
// Kafka in which the rule was read, in the last release of each version; `since` the first version
// that has it there ({0, 0}: all that are simulated), whatever the ticket says. `off` and `on` say
// what is done without it and with it; `judge` names who speaks without it.
struct Fix {
    std::string_view name;
    std::string_view doc;
    std::string_view source;
    std::string_view read_in{};
    KafkaVersion since{0, 0};
    std::string_view off;
    std::string_view on;
    std::string_view judge;
};

Switch row(SwitchId id, Fix const& fix);

// The tables, one a room.
void add_replication_switches(std::vector<Switch>& switches);
void add_broker_switches(std::vector<Switch>& switches);
void add_controller_switches(std::vector<Switch>& switches);
void add_zk_controller_switches(std::vector<Switch>& switches);
void add_kraft_switches(std::vector<Switch>& switches);
void add_storage_switches(std::vector<Switch>& switches);
void add_transaction_switches(std::vector<Switch>& switches);
void add_group_switches(std::vector<Switch>& switches);
void add_consumer_group_switches(std::vector<Switch>& switches);
void add_zookeeper_broker_switches(std::vector<Switch>& switches);
void add_migration_switches(std::vector<Switch>& switches);
void add_share_leader_switches(std::vector<Switch>& switches);
void add_tiered_switches(std::vector<Switch>& switches);
void add_share_coordinator_switches(std::vector<Switch>& switches);
void add_replica_move_switches(std::vector<Switch>& switches);
void add_changes(std::vector<Switch>& switches);
void add_open_switches(std::vector<Switch>& switches);

}  // namespace odradek::kafka
