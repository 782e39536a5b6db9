#include "model/cluster/findings/finding.h"

#include <concepts>
#include <utility>

#include "model/base/catalog/causes/invariant_sets.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

constexpr unsigned excuse_bits(std::same_as<Harmless> auto... reasons)
{
    return (0U | ... | (1U << std::to_underlying(reasons)));
}

// In the order of FindingKind. tools/manual/reference/judging.md has the same table.
constexpr auto finding_kind_rows = [] {
    using enum Fails;
    using enum Harmless;
    return std::to_array<FindingKindRow>({
        {"lost", always, always, always,
         excuse_bits(newer_value, requested, before_start, stopped)},
        {"duplicates", always, always, always, 0},
        {"aborted-reads", never, always, never, 0},
        {"reordered", always, always, always, 0},
        {"stale-keys", never, always, never, 0},
        {"unread", never, always, never, excuse_bits(stopped)},
        {"guarantee", always, always, always, 0},
        {"property", always, always, always, 0},
        {"dropped-jobs", never, with_one_fault_or_none, on_request,
         excuse_bits(requested, dead_letter)},
        {"failed-sends", never, with_one_fault_or_none, on_request,
         excuse_bits(requested, stopped, at_least_once)},
        {"blocked-writes", never, with_one_fault_or_none, on_request, excuse_bits(ended)},
        {"backlog", never, without_fault, never, excuse_bits(stopped, at_least_once, ended)},
        {"repeated", never, always, never, excuse_bits(requested, at_least_once)},
        {"bound", always, always, always, 0},
        {"inconclusive", never, never, never, 0},
        {"internal-error", always, never, never, 0},
        {"unreached", never, never, never, 0},
        {"met", never, never, never, 0},
        {"note", never, never, never, 0},
    });
}();
static_assert(finding_kind_rows.size() == std::to_underlying(FindingKind::note) + 1);

}  // namespace

FindingKindRow const& row_of(FindingKind kind)
{
    return finding_kind_rows.at(std::to_underlying(kind));
}

std::optional<FindingKind> finding_kind_named(std::string_view name)
{
    auto const row = std::ranges::find(finding_kind_rows, name, &FindingKindRow::name);
    if (row == finding_kind_rows.end())
        return std::nullopt;
    return static_cast<FindingKind>(row - finding_kind_rows.begin());
}

Finding::Finding() = default;
Finding::Finding(FindingKind of_kind, Source from, std::string named, std::string text)
    : kind(of_kind), source(from), name(std::move(named)), what(std::move(text))
{
}
Finding::Finding(Finding const& other) = default;
Finding::Finding(Finding&& other) noexcept = default;
Finding& Finding::operator=(Finding const& other) = default;
Finding& Finding::operator=(Finding&& other) noexcept = default;
Finding::~Finding() = default;

std::string Finding::topic() const { return topic_of_partition(partition); }

std::string Finding::subject_name() const
{
    if (!partition.empty())
        return topic();
    return subject.group.empty() ? subject.workload : subject.group;
}

std::string Finding::sentence() const { return mechanism.empty() ? what : what + mechanism; }

Finding Finding::of_violation(check::Violation const& violation, Names const& names)
{
    Finding finding(violation.is_property ? FindingKind::property : kind_of_failure(violation.name),
                    Source::violation, violation.name, violation.what);
    if (violation.partition.topic != metadata_topic)
        finding.partition = names.partition(violation.partition);
    finding.subject = violation.subject;
    finding.count = violation.count;
    finding.unit = violation.unit;
    finding.parts = violation.parts;
    finding.time = violation.time;
    finding.because = violation.because;
    finding.facts = violation.facts;
    finding.events = violation.events;
    finding.evidence = violation.evidence;
    finding.decisive = violation.decisive();
    finding.records = violation.records;
    finding.signature = violation.signature;
    finding.item_id = violation.item_id;
    finding.missing = violation.missing;
    return finding;
}

Finding Finding::expectation(Source source, std::string name, bool is_met, std::string detail)
{
    FindingKind const kind = is_met                          ? FindingKind::met
                             : source == Source::sometimes   ? FindingKind::unreached
                             : source == Source::final_state ? kind_of_failure(name)
                                                             : FindingKind::bound;
    return {kind, source, std::move(name), std::move(detail)};
}

Finding Finding::note(std::string name, std::string about, std::string what, MessageParts parts)
{
    Finding finding(FindingKind::note, Source::notice, std::move(name), std::move(what));
    finding.subject.workload = std::move(about);
    finding.parts = std::move(parts);
    return finding;
}

Finding Finding::doubt(std::string name, std::string about, std::string what, MessageParts parts)
{
    Finding finding = note(std::move(name), std::move(about), std::move(what), std::move(parts));
    finding.kind = FindingKind::inconclusive;
    return finding;
}

Finding Finding::notice(std::string name, std::string about, std::string what, bool is_doubt)
{
    return (is_doubt ? doubt : note)(std::move(name), std::move(about), std::move(what), {});
}

bool Finding::is_problem() const
{
    return kind != FindingKind::unreached && kind != FindingKind::met && kind != FindingKind::note;
}

void Finding::allow()
{
    if (is_unmet())
        kind = FindingKind::met;
    else if (source != Source::simulator && !is_harmless() && !is_met())
        acceptance = Acceptance::allowed;
}

void Finding::excuse(Harmless reason)
{
    ENSURE((row_of(kind).excuses & excuse_bits(reason)) != 0, "a finding's kind admits its excuse");
    acceptance = Acceptance::harmless;
    harmless = reason;
}

std::size_t count_from(Findings const& findings, Finding::Source source)
{
    return static_cast<std::size_t>(std::ranges::count(findings, source, &Finding::source));
}

bool has_violation(Findings const& findings)
{
    return std::ranges::any_of(findings, &Finding::is_violation);
}

Finding const* find_named(Findings const& findings, Finding::Source source, std::string_view name)
{
    for (Finding const& finding : findings)
        if (finding.source == source && finding.name == name)
            return &finding;
    return nullptr;
}

bool is_consumer_loss(Finding const& finding)
{
    return finding.kind == FindingKind::lost && !finding.is_harmless() &&
           !(finding.subject.group.empty() && finding.account.empty());
}

bool is_send_error(Finding const& finding)
{
    return finding.kind == FindingKind::failed_sends && finding.unit == "send";
}

std::string send_error_text(std::string const& name)
{
    return name == "REQUEST_TIMED_OUT" ? "a timeout" : name;
}

FindingKind kind_of_failure(std::string_view name)
{
    using enum FindingKind;
    static constexpr std::array<std::pair<FindingKind, std::string_view>, 6> names{{
        {lost, "lost-write unseen lost-processing share-record-skipped output-missing "
               "commit-past-unfetched"},
        {duplicates, "duplicate double-processing output-duplicated"},
        {aborted_reads, "G1a precommitted-read share-isolation"},
        {reordered, "nonmonotonic-send key-order output-reordered"},
        {unread, "group-owns-all group-rebalance-ends group-stuck share-group-drains "
                 "hanging-transaction groups-stable lag-zero no-hanging-transactions"},
        {failed_sends, "work-mostly-fails"},
    }};
    for (auto const& [kind, list] : names)
        if (lists_name(list, name))
            return kind;
    return guarantee;
}

}  // namespace odradek::kafka
