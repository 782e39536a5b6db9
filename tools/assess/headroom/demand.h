// The measurements that the rows of the headroom table share. Each run is made once, on first use.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/assess/headroom/headroom.h"
#include "tools/assess/headroom/usage.h"

namespace odradek::cli::assess {

using HeadroomResult = HeadroomRow::Result;
using BrokerIds = std::vector<std::int32_t>;

// Our choices; Kafka has no such limits. The rest of a space or time is a reserve for the error of
// the projection. A replica that returns needs the rest of a rate to catch up.
inline constexpr std::int64_t max_space_percent = 90;
inline constexpr std::int64_t max_rate_percent = 95;

// The highest use of a resource in any of the runs.
struct PeakUse {
    UsedPart used{-1};
    std::int32_t broker{0};
    BrokerIds stopped{};
};

class Demand {
public:
    using Use = std::function<UsedPart(std::int32_t id, BrokerUsage const&)>;

    Demand(kafka::Scenario const& scenario, HeadroomOptions options, Workers& workers);

    // If a bug has ended the run, the result has no brokers.
    Usage const& without(BrokerIds const& stopped);
    Usage const& now() { return without({}); }

    // Sets the row's broker and its three percentages. An outage in which writes stop measures too
    // little: the row lists it as untested, and shows it only if it exceeds `limit` anyway.
    PeakUse compare_outages(HeadroomRow& row, Use const& use, std::int64_t limit);

    // Null if a broker has no machine, or if the importer has assumed that field of it.
    kafka::MachineSpec const* stated_machine(std::int32_t broker, char const* field) const;
    bool states_machines(char const* field) const;
    kafka::BrokerConfig broker_config(std::int32_t broker) const;

    kafka::Scenario const& file;
    UsageRuns runs;
    // The reason why the scenario's traffic says nothing about the real one; empty if it does.
    std::string missing_traffic;
    bool states_default_disk_rate;  // In `storage.default`.

private:
    std::vector<BrokerIds> busiest_outages(std::vector<BrokerIds> outages);

    std::map<BrokerIds, Usage> usage_;
};

HeadroomRow unknown_row(Resource resource, std::string reason);
std::int64_t percent_of(std::int64_t part, std::int64_t whole);
std::string span_text(std::int64_t seconds);
std::string broker_title(std::int32_t id);

}  // namespace odradek::cli::assess
