// Reconstructs transaction coordinator observations from __transaction_state and the results that
// producers report.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/base/observations/any.h"
#include "model/base/record_bytes/batch_reader.h"

namespace odradek::cli {

inline constexpr char const* transaction_log_name = "__transaction_state";

class TransactionFacts {
public:
    // A coordinator has written this batch to that partition of its topic.
    std::vector<kafka::Observation> written(kafka::BrokerId coordinator, std::int32_t partition,
                                            kafka::BatchInFile const& batch);
    // A client has said that. Who is told that its transaction cannot be ended was refused.
    std::optional<kafka::Observation> see(kafka::Observation const& fact);

private:
    std::map<std::string, kafka::TransactionStateChanged> ids_;  // The last, by transactional.id.
    std::map<std::uint32_t, std::string> of_client_;             // Its transactional.id.
    std::map<std::uint32_t, std::int16_t> epochs_;               // As its producer has it.
};

}  // namespace odradek::cli
