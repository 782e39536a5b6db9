// Searches one class of equivalent partitions (space/classes.h), breadth-first by the number of
// faults. It runs a reduced scenario: one partition with little traffic.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/assess/explore/search/trial.h"

namespace odradek::cli::explore {

// A power loss after a segment roll has a random effect, so it is tried at this many rolls.
// Our choice: an effect with even odds is then missed in 1 of 256 searches.
inline constexpr unsigned roll_samples = 8;

struct Coverage {
    unsigned faults{0};  // All combinations of up to this many were run or pruned.
    std::uint64_t runs{0};
    std::uint64_t events{0};
    std::uint64_t pruned{0};  // Combinations skipped as equivalent to an earlier one.
    std::set<Category> seen;
    // Some symptom makes `explore` fail. Symptoms of internal topics do not count, as all classes
    // share them.
    bool has_failure{false};
    AcceptedFailures accepted;
    std::string gap;  // The first reason why a part of the search proves nothing.
    std::optional<std::size_t> covered_by;  // Another class whose results also apply to this one.
};

class ClassSearch {
public:
    // Called in an order that does not depend on the number of jobs. False ends the search.
    using Visitor = std::function<bool(Faults const&, kafka::Findings const&)>;

    ClassSearch(Subject const& reduced, Context const& context, Coverage& coverage);

    // Runs the combinations with one more fault than the previous call. False: the visitor ended
    // the search, which cannot continue.
    bool deepen(Visitor const& visit);
    unsigned depth() const { return depth_; }  // The number of completed calls.

private:
    struct BranchPoint {
        Faults earlier;
        State state;
    };
    struct Branch {
        Faults faults;
        kafka::Findings symptoms{};
        std::vector<State> moments{};  // The states in which a further fault could begin.
        std::string gap{};
        AcceptedFailures accepted{};
        std::uint64_t events{0};
    };

    std::vector<Branch> plan(BranchPoint const& point);
    void run(std::vector<Branch>& branches, std::function<bool()> const& must_stop) const;
    void record(BranchPoint const& point, Branch const& branch);

    Subject const& subject_;
    Context const& context_;
    Coverage& coverage_;
    bool idempotent_;
    unsigned depth_{0};
    std::vector<BranchPoint> frontier_;
    std::set<std::string> visited_;
};

}  // namespace odradek::cli::explore
