// The breakdown of record latencies by reason, as JSON (tools/manual/reference/delays.md).
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "model/cluster/delays/delay_account.h"

namespace odradek::cli {

char const* role_key(kafka::WorkloadDelays::Role role);
char const* ending_key(kafka::RecordDelay::Ending ending);
nlohmann::ordered_json delay_json(kafka::RecordDelay const& delay);
nlohmann::ordered_json delays_json(kafka::DelayAccount const& account);
// The record count and the most frequent reason for each outcome of a producer or group.
nlohmann::ordered_json outcome_reasons_json(kafka::DelayAccount const& account);

}  // namespace odradek::cli
