#include "model/serving/programs/start_order.h"

namespace odradek::kafka::serving {

std::string awaited_dependency(RecoveryRounds::Instances const& instances,
                               ProgramInstance const& instance)
{
    for (std::string const& name : instance.workload().dependencies) {
        bool is_any_ready = false;
        bool have_all_finished = true;
        for (auto const& [client, other] : instances)
            if (other.workload_name() == name) {
                is_any_ready |= other.is_ready() && !other.workload().runs_once;
                have_all_finished &= other.has_finished();
            }
        if (!is_any_ready && !have_all_finished)
            return name;
    }
    return {};
}

HttpCaller::Servers ready_servers(RecoveryRounds::Instances const& instances)
{
    HttpCaller::Servers servers;
    for (auto const& [client, instance] : instances)
        if (auto const port = instance.open_port();
            port && (instance.workload().ready_path.empty() || instance.is_ready()))
            servers[instance.workload_name()].push_back({client, *port});
    return servers;
}

ProgramInstance const* find_unready_instance(RecoveryRounds::Instances const& instances)
{
    std::map<std::string_view, std::int32_t> counts;
    for (auto const& [client, instance] : instances)
        if (!instance.is_service() && instance.awaits_readiness() &&
            ++counts[instance.workload_name()] > instance.workload().standbys)
            return &instance;
    return nullptr;
}

}  // namespace odradek::kafka::serving
