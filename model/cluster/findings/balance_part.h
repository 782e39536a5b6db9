// The common base of the parts of a balance (balance.h).
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include "model/cluster/delays/delay_account.h"
#include "model/cluster/findings/balance.h"

namespace odradek::kafka {

class BalancePart {
public:
    BalancePart(BalanceInputs const& run, RunResult const& result, Findings& findings)
        : run_(run), result_(result), findings_(findings)
    {
    }

protected:
    static std::string counted_records(std::uint64_t count);
    // Asserts that the balance balances: `part` is a part of `all`.
    static std::uint64_t excess(std::uint64_t all, std::uint64_t part);
    static std::optional<Harmless> harmless_if(bool condition, Harmless reason);

    BalanceInputs const& run() const { return run_; }
    RunResult const& result() const { return result_; }
    // Sets the subject of the findings that are added from now on.
    void set_owner(std::string account, check::Subject subject);
    // The reference is valid until the next call. A finding with a count of 0 is removed later.
    Finding& add(FindingKind kind, std::string name, std::uint64_t count, std::string text,
                 std::optional<Harmless> harmless = {});

    // The records that violations of these invariants count for the group, or without one, for the
    // log. The names are separated by spaces.
    std::uint64_t reported(std::string_view invariants, std::string const& group) const;
    Acceptance acceptance_of(std::string_view invariant) const;
    // Whether the records that a workload has left can all stem from traffic that reaches it, and
    // that the end of the run has cut off.
    bool is_cut_off(Workload const& workload, std::uint64_t records) const;
    bool has_backlog(std::string const& account) const;

    // These two need tracked delays. The first sets the mechanism to the most frequent reason for
    // the outcomes. The second returns the largest wait of the workload's slowest record, or null.
    void explain(Finding& finding, WorkloadDelays::Role role,
                 std::initializer_list<check::InputOutcome> outcomes) const;
    delays::Reason const* main_wait(FindingKind kind, std::string const& workload,
                                    WorkloadDelays::Role role) const;

private:
    BalanceInputs const& run_;
    RunResult const& result_;
    Findings& findings_;
    std::string account_;
    check::Subject subject_;
};

void add_producer_findings(BalanceInputs const& run, RunResult const& result, Findings& findings);
void add_consumer_findings(BalanceInputs const& run, RunResult const& result, Findings& findings);

}  // namespace odradek::kafka
