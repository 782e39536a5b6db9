// Collects the events of a real run as observations: client reports, metadata changes, log contents
// and injected faults. They are later sorted and passed to the simulator's checkers.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "model/base/observations/observation.h"
#include "model/base/process/names.h"
#include "model/scenario/scenario.h"
#include "sim/time.h"
#include "tools/cli/real/logs/metadata_tail.h"
#include "tools/cli/real/logs/replica_tails.h"

namespace odradek::cli {

class Journal {
public:
    // `brokers`: whose logs are read while they are written, so that it is known who held a record,
    // and who cut it off.
    Journal(std::shared_ptr<kafka::Scenario const> scenario, std::vector<ServerFolder> brokers);
    Journal(Journal&&) noexcept;
    Journal& operator=(Journal&&) noexcept;
    ~Journal();

    // Is given each observation as it becomes known, with its moment.
    using Listener = std::function<void(sim::Instant, kafka::Observation const&)>;
    void listen(Listener listener);
    // Of clients as in the simulator; of topics as the metadata number them.
    kafka::Names const& names() const;

    // -- In this order, some fifty times a second: so that what clients speak of is known.
    void add(MetadataChange const& change);
    // All that was committed by then has been added.
    void metadata_until(sim::Instant moment);
    // What brokers have written since.
    void look(sim::Instant now);
    // As the clients' process says it: {"at":NS,"is":"RecordsSent","client":"shop[0]",...}. One
    // that is no such fact is a bug of ours, and throws.
    void add(nlohmann::json const& fact);

    // -- What was done to the cluster, in a line of the story: "broker-1 crashes".
    void happened(sim::Instant at, std::string line);
    void crashed(sim::Instant at, std::string const& process);  // A server's, or a client's.
    void gave_up(sim::Instant at, std::string const& server);   // It ended by itself.

    struct Line {
        sim::Instant at;
        std::string text;
    };
    // What was done, and what the metadata log says, in order of time.
    std::vector<Line> story() const;

    struct Facts;  // tools/cli/real/verdict/journal_facts.h
    Facts& facts() { return *facts_; }

private:
    std::unique_ptr<Facts> facts_;
};

}  // namespace odradek::cli
