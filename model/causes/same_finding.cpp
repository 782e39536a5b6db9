#include "model/causes/same_finding.h"

#include <algorithm>

#include "model/base/catalog/laws.h"
#include "model/base/protocol/internal_topics.h"
#include "model/causes/cause.h"

namespace odradek::kafka {

namespace {

// Timing decides which invariant a missing or repeated record violates, and which line of the
// balance counts a record. The name of a failed send is its error.
bool has_stable_name(Finding const& finding)
{
    return finding.kind != FindingKind::lost && finding.name != "duplicate" &&
           (!finding.is_measured() || finding.kind == FindingKind::failed_sends);
}

// Most invariants and final states are one kind of harm to a user.
FindingKind broad_kind(Finding const& finding)
{
    bool const is_promise =
        finding.is_violation() || finding.source == Finding::Source::final_state;
    return is_promise && finding.kind != FindingKind::property && !finding.name.empty() &&
                   has_stable_name(finding)
               ? FindingKind::guarantee
               : finding.kind;
}

// A notice or an expectation has no records, so its places or its text tell occurrences apart.
std::string occurrence_of(Finding const& finding)
{
    if (finding.is_violation() || finding.is_measured())
        return finding.signature;
    std::string places;
    if (finding.is_notice())
        for (Shortfall const& place : finding.shortfalls)
            places += place.partition + "\n" + place.group + "\n";
    return places.empty() ? finding.what : places;
}

}  // namespace

FindingKey key_of(Finding const& finding, Across across)
{
    FindingKey key{.kind = finding.kind, .name = finding.name};
    if (across == Across::scenarios) {
        if (!finding.partition.empty())
            key.topic = is_system_partition(finding.partition) ? "internal" : "user";
        return key;
    }
    key.group = finding.subject.group;
    key.workload = finding.subject.workload;
    key.bound = finding.bound;
    if (across == Across::moments) {
        key.topic = finding.partition;
        key.signature = occurrence_of(finding);
        return key;
    }
    key.topic = finding.topic();
    key.signature = finding.signature;
    if (across != Across::reruns)
        key.cause = finding.cause;
    // One cause violates many invariants, so a name counts only while the cause is unknown.
    if (!key.cause.empty() || !has_stable_name(finding))
        key.name.clear();
    return key;
}

bool is_same(Finding const& one, Finding const& other, Across across)
{
    if (across == Across::moments)  // A test can allow a finding for one verdict.
        return key_of(one, across) == key_of(other, across) && one.records == other.records;
    if (one.is_allowed() != other.is_allowed())
        return false;
    if (across != Across::settings || one.cause.empty() || other.cause.empty())
        return key_of(one, across) == key_of(other, across);
    return one.subject_name() == other.subject_name() &&
           (one.cause == other.cause || (!is_due_to_setting(one) && !is_due_to_setting(other) &&
                                         broad_kind(one) == broad_kind(other)));
}

bool follows_from(Finding const& finding, Finding const& worse)
{
    bool const has_same_subject = worse.subject_name() == finding.subject_name();
    if (finding.is_measured() && finding.cause.empty())
        return has_same_subject && worse.kind == finding.kind &&
               (key_of(worse, Across::seeds) == key_of(finding, Across::seeds) ||
                finding.name == "records-aborted");
    return !finding.cause.empty() && worse.cause == finding.cause &&
           worse.is_allowed() == finding.is_allowed() &&
           (finding.subject_name().empty() || has_same_subject ||
            (worse.kind == FindingKind::lost && broad_kind(finding) == FindingKind::guarantee));
}

bool repeats(Finding const& finding, Finding const& earlier)
{
    return is_same(finding, earlier) ||
           (!finding.is_allowed() &&
            (loses_metadata(finding)
                 ? finding.cause == earlier.cause
                 : finding.kind == FindingKind::lost && follows_from(earlier, finding)));
}

bool follows_from_losses(Finding const& finding, Findings const& earlier,
                         check::RecordAccount const& before, check::RecordAccount const& now)
{
    auto const is_loss = [&](Finding const& known) {
        return known.partition == finding.partition && has_trait(known.name, Law::missing_record);
    };
    return now.lost <= before.lost && now.unreadable <= before.unreadable &&
           finding.count <= before.lost &&
           (is_loss(finding) || finding.name == "inconsistent-offsets") &&
           std::ranges::any_of(earlier, is_loss);
}

bool loses_metadata(Finding const& finding)
{
    return finding.cause == "metadata-quorum-data-lost" || finding.cause == "zookeeper-data-lost";
}

bool is_due_to_setting(Finding const& finding)
{
    return finding.attribution && (finding.attribution->cause.kind == CauseCategory::setting ||
                                   finding.attribution->cause.injected);
}

}  // namespace odradek::kafka
