// One entry of a run's result. Every command filters the same list of these, RunResult::findings.
// tools/manual/reference/judging.md defines the kinds and the harmless reasons.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <ranges>
#include <string>
#include <string_view>
#include <vector>

#include "model/check/history.h"
#include "model/scenario/terms.h"
#include "sim/time.h"

namespace odradek::kafka {

namespace explain {
struct Attribution;
}

// The worst comes first.
enum class FindingKind : std::uint8_t {
    lost,
    duplicates,
    aborted_reads,
    reordered,
    stale_keys,
    unread,
    guarantee,  // Any other invariant or final state.
    property,   // An entry of `expect.never`, or a property that a test states in code.
    dropped_jobs,
    failed_sends,
    blocked_writes,
    backlog,
    repeated,
    bound,
    inconclusive,
    internal_error,
    // -- Nothing went wrong in this run.
    unreached,  // A step, `sometimes` or deadline without effect; see never_reached().
    met,        // An expectation.
    note,
};

// The only reasons for which a finding can stand under "ok".
enum class Harmless : std::uint8_t {
    newer_value,
    requested,
    before_start,
    stopped,
    at_least_once,
    dead_letter,
    ended,
};
inline constexpr std::array harmless_names{
    "newer-value", "requested", "before-start", "stopped", "at-least-once", "dead-letter", "ended"};

enum class Acceptance : std::uint8_t {
    none,
    allowed,    // By `expect.allow` or `expect.require`.
    unchecked,  // No selected invariant covers it.
    harmless,
};
inline constexpr std::array acceptance_names{"none", "allowed", "unchecked", "harmless"};

// When a command fails for a measured finding. A violation or an unmet expectation always fails it.
enum class Fails : std::uint8_t {
    always,
    with_one_fault_or_none,
    without_fault,
    on_request,
    never,
};

struct FindingKindRow {
    char const* name;
    Fails run;  // Also `sweep`, `test` and the libraries.
    Fails assess;
    Fails explore;
    unsigned excuses;  // One bit for each Harmless reason that the kind admits.
};
FindingKindRow const& row_of(FindingKind kind);
std::optional<FindingKind> finding_kind_named(std::string_view name);

// A place where the cluster is not in the expected state. Both empty: the whole cluster.
struct Shortfall {
    std::string partition;
    std::string group;  // Also a reader outside any group: "audit[0]".
};

struct Finding {
    enum class Source : std::uint8_t {
        violation,
        final_state,
        bound,        // An entry of `expect.metrics`.
        allowance,    // An entry of `expect.allow`, with its `max`.
        requirement,  // An entry of `expect.require`.
        sometimes,
        balance,  // Measured (balance.h), and not covered by a violation.
        notice,
        simulator,
    };

    FindingKind kind{};
    Source source{};
    std::string name{};  // Of the invariant, expectation, notice, error or line of the balance.
    std::string partition{};  // "orders-0", or empty.
    check::Subject subject{};
    std::uint64_t count{1};
    std::string unit{"time"};
    std::string what{};    // One sentence. Of an expectation, its result: "412 times".
    MessageParts parts{};  // Of `what`.
    std::vector<Shortfall> shortfalls{};
    Acceptance acceptance{Acceptance::none};
    Harmless harmless{};  // Only with Acceptance::harmless.

    // -- The cause. model/causes/findings.h sets the first two.
    std::string cause{};  // The name of the main one; empty if it is unknown.
    std::shared_ptr<explain::Attribution const> attribution{};
    std::string mechanism{};  // Of a measured finding: "the group rebalanced".
    std::string settings{};   // The keys that decided it, separated by spaces.

    // -- Only for a measured finding.
    std::string account{};     // The name of its Account, if it has one.
    sim::Duration duration{};  // Of a wait.

    // -- Only for an expectation.
    std::optional<Quantity> measured{};
    std::optional<std::size_t> bound{};  // An index into Expect::metrics.
    std::size_t limit{0};                // An index into that entry's `bounds`.
    std::string unreached_in{};          // The partition in which a final state is not reached.
    bool is_vacuous{false};              // It is met because there was nothing to check.

    // -- Only for a step, chaos or a `sometimes`.
    std::optional<std::uint32_t> step{};
    std::string place{};  // In the scenario file.

    // -- The evidence of a violation; see check::Violation.
    sim::Instant time{};
    std::vector<std::string> because{};
    std::vector<std::string> facts{};
    std::vector<std::uint64_t> events{};
    std::vector<check::Moment> evidence{};
    std::optional<check::Moment> decisive{};
    std::vector<RecordId> records{};
    std::string signature{};
    std::string item_id{};
    std::vector<check::Violation::MissingRecord> missing{};

    static Finding of_violation(check::Violation const& violation, Names const& names);
    static Finding expectation(Source source, std::string name, bool is_met, std::string detail);
    // Notices. `about` is a topic, workload or group, or empty. A doubt makes the run inconclusive,
    // unless the scenario allows its name (see known_notices()). A note decides nothing.
    static Finding doubt(std::string name, std::string about, std::string what,
                         MessageParts parts = {});
    static Finding note(std::string name, std::string about, std::string what,
                        MessageParts parts = {});
    static Finding notice(std::string name, std::string about, std::string what, bool is_doubt);

    char const* kind_name() const { return row_of(kind).name; }
    bool is_violation() const { return source == Source::violation; }
    bool is_measured() const { return source == Source::balance; }
    bool is_notice() const { return source == Source::notice; }
    bool is_expectation() const { return source == Source::final_state || source == Source::bound; }
    bool is_count_limit() const
    {
        return source == Source::allowance || source == Source::requirement;
    }
    bool is_expect_entry() const
    {
        return is_expectation() || is_count_limit() || source == Source::sometimes;
    }
    bool is_met() const { return kind == FindingKind::met; }
    bool is_unmet() const { return (is_expectation() || is_count_limit()) && !is_met(); }
    bool is_doubt() const { return kind == FindingKind::inconclusive; }
    bool is_problem() const;  // False for the last three kinds.
    bool is_allowed() const { return acceptance == Acceptance::allowed; }
    bool is_harmless() const { return acceptance == Acceptance::harmless; }
    bool has_event_per_fact() const
    {
        return !facts.empty() &&
               std::ranges::equal(events, evidence, {}, {}, &check::Moment::event);
    }
    sim::Instant decisive_time() const { return decisive ? decisive->time : time; }
    std::string const& about() const { return subject.workload; }  // Of a notice.
    std::string topic() const;
    std::string subject_name() const;  // The topic, or else the group or workload.
    std::string sentence() const;      // With the mechanism.

    // Neither decides the verdict anew. An allowed expectation is met.
    void allow();
    void excuse(Harmless reason);

    // Out of line, because they are slow to compile.
    Finding();
    Finding(FindingKind of_kind, Source from, std::string named, std::string text);
    Finding(Finding const& other);
    Finding(Finding&& other) noexcept;
    Finding& operator=(Finding const& other);
    Finding& operator=(Finding&& other) noexcept;
    ~Finding();
};
inline constexpr std::array finding_source_names{"violation",  "finalState", "bound",
                                                 "countLimit", "countLimit", "sometimes",
                                                 "balance",    "notice",     "simulator"};

using Findings = std::vector<Finding>;

template <class List>
auto from_source(List& findings, Finding::Source source)
{
    return std::views::filter(
        findings, [source](Finding const& finding) { return finding.source == source; });
}
std::size_t count_from(Findings const& findings, Finding::Source source);
bool has_violation(Findings const& findings);
// The first one with that source and name, or null.
Finding const* find_named(Findings const& findings, Finding::Source source, std::string_view name);

// A consumer never processes records that the log has kept, or had when it was due to read them.
bool is_consumer_loss(Finding const& finding);
// Sends whose callback reported an error. The finding has the error's name.
bool is_send_error(Finding const& finding);
// Clients report their own timeouts with the name of a broker's error.
std::string send_error_text(std::string const& name);

// The kind of finding that a violated invariant or an unmet final state is.
FindingKind kind_of_failure(std::string_view name);

}  // namespace odradek::kafka
