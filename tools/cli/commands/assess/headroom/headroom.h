// The second table of an assessment: how close the cluster is to the limits of its resources.
// tools/manual/reference/headroom.md has the rules.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/commands/assess/runs/trials.h"

namespace odradek::cli::assess {

inline constexpr std::string_view headroom_name = "headroom";  // For --only and --accept.

struct Resource {
    std::string_view name;
    std::string_view title;
};
inline constexpr Resource disk_space{"disk-space", "disk space"};
inline constexpr Resource disk_writes{"disk-writes", "disk writes"};
inline constexpr Resource network_rate{"network", "network"};
inline constexpr Resource broker_cpu{"cpu", "CPU"};
inline constexpr Resource broker_heap{"heap", "heap"};
inline constexpr Resource group_processing{"processing", "processing"};
inline constexpr Resource poll_time{"poll-time", "poll time"};
inline constexpr Resource state_expiry{"expiry", "expiry"};
inline constexpr Resource replica_rebuild{"rebuild", "rebuild"};
inline constexpr Resource broker_restart{"restart", "restart"};
inline constexpr Resource log_recovery{"recovery", "recovery"};
inline constexpr std::array all_resources{
    disk_space, disk_writes,  network_rate,    broker_cpu,     broker_heap, group_processing,
    poll_time,  state_expiry, replica_rebuild, broker_restart, log_recovery};

struct HeadroomRow {
    // `risk`: the limit holds now, but an ordinary event would exceed it.
    enum class Result : std::uint8_t { ok, risk, failed, accepted, unknown };

    Resource resource;
    Result result{Result::unknown};
    std::string text{};    // The limit, the reason for the failure, or the missing input.
    std::string broker{};  // The one that is closest to the limit.
    // In percent of the limit; nothing if it was not measured.
    std::optional<std::int64_t> now{};
    std::optional<std::int64_t> without_broker{};
    std::optional<std::int64_t> without_zone{};
    std::vector<std::string> untested{};  // The parts that a known result does not cover.
};

// Omits the resources that the scenario does not use.
// Throws Stopped. A run that a bug ends is reported to the workers' runner.
std::vector<HeadroomRow> measure_headroom(kafka::Scenario const& file, std::uint64_t seed,
                                          Workers& workers);

}  // namespace odradek::cli::assess
