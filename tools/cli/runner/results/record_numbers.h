// The counts of a run's sent records by their final state, as text and as JSON.
#pragma once

#include <string>

#include <nlohmann/json_fwd.hpp>

#include "model/check/records/record_account.h"

namespace odradek::cli {

// "460 sent: 60 in the log, 400 lost"
std::string account_text(kafka::check::RecordAccount const& account);
nlohmann::ordered_json account_json(kafka::check::RecordAccount const& account);
kafka::check::RecordAccount read_account(nlohmann::ordered_json const& json);

}  // namespace odradek::cli
