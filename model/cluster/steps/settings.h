// The workload settings that steps have overridden. The latest override wins.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/cluster/steps/orders.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

class Settings {
public:
    // Returns the override's ID. `details` must outlive the override.
    std::uint32_t set(std::uint32_t workload, SetWorkloadDetails const& details);
    // Returns the affected workload.
    std::uint32_t unset(std::uint32_t setting);

    // The effective values. Without an override, the scenario's apply: `declared` or `count`.
    std::optional<Rate> rate(std::uint32_t workload, ProducerWorkload const& declared) const;
    std::int32_t members(std::uint32_t workload, std::int32_t count) const;
    ConsumerCommand work(std::uint32_t workload, std::int32_t member,
                         Workload const& declared) const;

private:
    struct Setting {
        std::uint32_t number{0};
        std::uint32_t workload{0};
        SetWorkloadDetails const* details{nullptr};
    };
    std::vector<Setting> settings_;
    std::uint32_t last_{0};
};

}  // namespace odradek::kafka
