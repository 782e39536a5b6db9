// Accumulates the runs of one search (one seed of `sweep --strategy guided`): counts, coverage, and
// the expectations that span runs.
#pragma once

#include <cstdint>

#include "model/analysis/guided/search.h"
#include "sim/trace/digest.h"
#include "tools/cli/runner/results/search_details.h"

namespace odradek::cli {

class SearchTotals {
public:
    SearchTotals(kafka::Scenario const& scenario, std::uint64_t seed);

    // `states` is the number of distinct kinds of event that the search has seen so far.
    void add(kafka::guided::Trial const& trial, std::size_t states);
    // Checks the conditions that apply only to a search that has made all of its runs.
    void finish();

    SearchCounts const& counts() const { return counts_; }
    RunRecord const& record() const { return record_; }  // Without the failures of single runs.

private:
    void add_coverage(kafka::RunResult const& result);
    void add_allowed(kafka::RunResult const& result);
    void add_required(kafka::guided::Trial const& trial);
    void add_notice(std::string const& name, std::string const& text);

    kafka::Scenario const& scenario_;
    RunRecord record_;
    SearchCounts counts_;
    sim::Digest digest_;
    bool tested_steps_{false};  // Some conclusive run had steps that the search added.
};

}  // namespace odradek::cli
