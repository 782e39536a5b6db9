// Collects the parts of a running cluster that were not read. Each cause becomes one warning that
// the scenario may differ from the cluster.
#pragma once

#include <map>
#include <set>
#include <string>

#include "tools/cli/importer/facts.h"

namespace odradek::importer {

class CoverageGaps {
public:
    void add(std::string const& message) { names_[message]; }
    // The note lists the first few names after the message.
    void add(std::string const& message, std::string name)
    {
        names_[message].insert(std::move(name));
    }
    void write_notes(Origin const& origin, Facts& facts) const;

private:
    std::map<std::string, std::set<std::string>> names_;
};

}  // namespace odradek::importer
