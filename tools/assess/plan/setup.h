// Turns the user's scenario into one that faults can be added to.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "model/scenario/scenario.h"

namespace odradek::cli::assess {

// Our choice: faults outlast no longer time, because a run cannot outlast a timeout of days.
inline constexpr sim::Duration max_outlasted_time{600'000'000'000};

struct Setup {
    kafka::Scenario scenario;            // Its clients never stop, and it has no faults.
    sim::Duration start;                 // Faults can begin here.
    sim::Duration session;               // Of a broker.
    sim::Duration failover;              // Every failover takes less.
    sim::Duration lag;                   // A follower that is cut off has left the ISR.
    sim::Duration timeout;               // The longest of any server or client, or of a failover.
    sim::Duration longest;               // A fault of this length outlasts every timeout.
    std::vector<std::string> changes{};  // The differences from the file.
    // The most records that one represents. Above 1, the CPU time and heap of brokers are too low.
    std::int64_t record_factor{1};
    // The real bytes on the links, relative to these: fewer requests have fewer headers.
    std::int64_t wire_percent{100};
};

// Each of the `targeted` topics gets a producer if it has none.
Setup make_setup(kafka::Scenario const& file, std::set<std::string> const& targeted);

// A fault that falls between two records tests nothing.
void raise_low_rates(Setup& setup);

// Reduces the rate, and rounds it to whole records per hour if a saved file could not state it.
kafka::Rate writable_rate(kafka::Rate rate);

// librdkafka commits during the processing, so a consumer that takes no time would look safe.
void assume_processing_times(Setup& setup);

// Removes the limits of the brokers' disks and network cards.
void lift_byte_rates(kafka::Scenario& scenario);

// Turns the step into a note, because other steps can wait for it.
void leave_out(kafka::Step& step);

// Keeps the file's own faults, clients and bounds.
Setup own_setup(kafka::Scenario const& file);

}  // namespace odradek::cli::assess
