#include "model/scenario/checks/check_unused_fields.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/scenario/decoder.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka {

namespace {

void warn_of_unused_field(Decoder& decoder, Workload const& workload, std::string_view path,
                          std::string_view reason)
{
    if (Node const* const field =
            value_at(decoder.root(), fmt::format("/workloads/{}/{}", workload.name, path)))
        decoder.warning(*field, fmt::format("this field has no effect, because {}", reason),
                        "remove it");
}

void check_client_machine(Decoder& decoder, Workload const& workload, MachineSpec const& machine)
{
    MachineSpec const defaults;
    auto const differs = [&](std::int64_t Sysctl::* key) {
        return machine.sysctl.*key != defaults.sysctl.*key;
    };
    // A heap of at least the default memory size requires a larger `memory`, so that is no mistake.
    for (auto const& [path, is_set] :
         {std::pair{"memory", machine.memory_bytes != defaults.memory_bytes &&
                                  machine.heap_bytes < defaults.memory_bytes},
          {"exitOnOutOfMemoryError", machine.exit_on_out_of_memory},
          {"nofile", machine.open_files != defaults.open_files},
          {"sysctl/vm.dirty_background_ratio", differs(&Sysctl::dirty_background_ratio)},
          {"sysctl/vm.dirty_ratio", differs(&Sysctl::dirty_ratio)},
          {"sysctl/vm.dirty_expire_centisecs", differs(&Sysctl::dirty_expire_centisecs)},
          {"sysctl/vm.max_map_count", differs(&Sysctl::max_map_count)}})
        if (is_set)
            warn_of_unused_field(decoder, workload, fmt::format("machine/{}", path),
                                 "it is simulated only for servers");
}

void check_unused_share_fields(Decoder& decoder, Workload const& workload, ShareSpec const& share)
{
    if (share.renew_interval != ShareSpec{}.renew_interval &&
        std::ranges::count(share.rules, ShareAction::renew, &ShareRule::action) == 0)
        warn_of_unused_field(decoder, workload, "renewInterval", R"(no rule has "do": "renew")");
    for (std::size_t i = 0; i < share.rules.size(); ++i)
        if (share.rules[i].per_delivery && share.rules[i].probability == ShareRule{}.probability)
            warn_of_unused_field(decoder, workload, fmt::format("rules/{}/perDelivery", i),
                                 R"(the rule's "probability" is 1)");
}

}  // namespace

void check_unused_fields(Decoder& decoder)
{
    for (Workload const& workload : decoder.scenario().workloads) {
        if (workload.machine)
            check_client_machine(decoder, workload, *workload.machine);
        if (ShareSpec const* const share = share_spec_of(workload))
            check_unused_share_fields(decoder, workload, *share);
    }
}

}  // namespace odradek::kafka
