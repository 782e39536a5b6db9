// The parts of a scenario without which an event cannot occur, or a metric has no value. A need is
// never a fault or a step, because `assess`, the debugger and the libraries add those later.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace odradek::kafka {

struct Scenario;
struct Workload;

enum class Need : std::uint8_t {
    // -- Of the cluster.
    nothing,
    unsupported,
    kraft,
    tiered_storage,
    log_directories,
    // -- Of a workload.
    client,
    simulated_client,
    producer,
    transactions,
    consumer,
    simulated_consumer,
    group,
    simulated_group,
    membership,
    group_membership,
    simulated_membership,
    classic_protocol,
    consumer_protocol,
    simulated_consumer_protocol,
    share_group,
    simulated_share_group,
    transform,
    exactly_once_transform,
    external_client,
};

// "a consumer group". Empty for Need::nothing.
std::string_view need_text(Need need);
bool is_workload_need(Need need);

// An external workload meets every need that its requests can show.
bool meets(Workload const& workload, Need need);
bool meets(Scenario const& scenario, Need need);

// Includes the controllers that a migration from ZooKeeper starts.
std::int32_t kraft_controller_count(Scenario const& scenario);

// These are empty if the workload has none. The ID can contain "{member}".
std::string group_id_of(Workload const& workload);
std::string transactional_id_of(Workload const& workload);
// Replaces "{member}" with the client's number in its workload.
std::string with_member_number(std::string text, std::int32_t number);

}  // namespace odradek::kafka
