#include "tools/assess/runs/harm.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/catalog/laws.h"
#include "tools/assess/findings/worst_findings.h"

namespace odradek::cli::assess {

namespace {

using Kind = kafka::FindingKind;
using Source = kafka::Finding::Source;

// "{0}" stands for " of orders", if the violation has a subject.
std::string violation_text(Harm const& harm)
{
    static std::map<std::string_view, std::string_view> const texts{
        {"duplicate", "records{0} are written twice"},
        {"double-processing", "an exactly-once pipeline processes records{0} twice"},
        {"nonmonotonic-send", "records{0} are reordered"},
        {"key-order", "records{0} with the same key are reordered"},
        {"G1a", "aborted records{0} are read"},
        {"committed-offset-monotonic", "committed offsets{0} move backwards"},
        {"early-commit", "records{0} are committed before they are processed"},
        {"fenced-is-told", "a fenced producer{0} gets the wrong error"},
        {"hanging-transaction", "an open transaction blocks the consumers{0}"},
        {"group-rebalance-ends", "the rebalances{0} do not end"},
        {"group-owns-all", "partitions{0} have no consumer"},
        {"group-single-owner", "two members consume one partition{0}"},
        {"share-group-drains", "a share group stops working on records{0}"},
        {"work-mostly-fails", "most of the work{0} fails"},
        {"replicas-identical-after-settle", "replicas{0} stay different"},
        {"inconsistent-offsets", "consumers see different records{0} at one offset"},
    };
    std::string const of = harm.subject_name().empty() ? "" : " of " + harm.subject_name();
    if (harm.kind == Kind::lost)
        return fmt::format("records{} are lost", of);
    if (harm.kind == Kind::property)
        return fmt::format("the property \"{}\" is broken", harm.name);
    if (auto const text = texts.find(harm.name); text != texts.end())
        return fmt::format(fmt::runtime(text->second), of);
    if (!std::ranges::contains(kafka::laws, harm.name, &kafka::Law::name))
        return fmt::format("the run ends with {}", harm.name);
    return fmt::format("the invariant {}{} is violated", harm.name, of);
}

bool is_due_to_slow_poll(kafka::Finding const& finding)
{
    return finding.kind == Kind::repeated &&
           (kafka::lists_name(finding.settings, "max.poll.interval.ms") ||
            kafka::lists_name(finding.settings, "group.share.record.lock.duration.ms"));
}

std::string measured_text(Harm const& harm)
{
    std::string const subject = harm.subject_name();
    switch (harm.kind) {
    case Kind::lost:
        return subject.empty() ? "records are lost" : subject + " misses records";
    case Kind::duplicates:
        return "records are written twice";
    case Kind::aborted_reads:
        return subject + " processes aborted records";
    case Kind::stale_keys:
        return subject + " keeps deleted keys";
    case Kind::unread:
        return subject + " is stuck with unprocessed records";
    case Kind::dropped_jobs:
        return subject + " drops records at the delivery limit";
    case Kind::failed_sends:
        if (harm.name == "no-outcome" || harm.name == "records-aborted")
            return fmt::format("sends of {} {}", subject,
                               harm.name == "no-outcome" ? "never finish" : "are aborted");
        return fmt::format("sends of {} fail with {}", subject, kafka::send_error_text(harm.name));
    case Kind::blocked_writes:
        return fmt::format("writes to {} stay blocked", subject);
    case Kind::backlog:
        return subject + " cannot keep up" + harm.mechanism;
    default:
        return subject + " processes records twice" +
               (is_due_to_slow_poll(harm) ? ", because a poll outlasts its timeout" : "");
    }
}

}  // namespace

Harm harm_of(kafka::Finding const& finding)
{
    Harm harm(finding.kind, finding.source, finding.name, finding.what);
    harm.partition = finding.partition;
    if (finding.partition.empty())
        harm.subject = {finding.subject.group,
                        finding.subject.group.empty() ? finding.subject.workload : ""};
    harm.acceptance = finding.acceptance;
    harm.cause = finding.cause;
    harm.attribution = finding.attribution;
    harm.settings = finding.settings;
    harm.mechanism = finding.mechanism;
    if (finding.source == Source::violation) {
        harm.what = violation_text(harm);
    } else if (finding.source == Source::balance) {
        harm.what = measured_text(harm);
    } else if (finding.source == Source::final_state) {
        harm.what = "the cluster does not reach " + finding.name;
    } else if (finding.source == Source::bound && !finding.measured) {
        harm.kind = Kind::inconclusive;
        harm.what = finding.name + ": " + finding.what;
    } else if (finding.kind == Kind::bound) {
        harm.what = fmt::format("the bound {} is exceeded", finding.name);
    }
    harm.mechanism.clear();
    harm.name = key_of(harm, kafka::Across::reruns).name;
    return harm;
}

bool is_about_availability(kafka::Finding const& finding)
{
    return finding.is_measured() && row_of(finding.kind).assess != kafka::Fails::always;
}

bool is_own_limit(kafka::Finding const& finding)
{
    return finding.kind == Kind::bound || finding.kind == Kind::property;
}

bool counts_in_row(kafka::Finding const& finding, Demands const& demands)
{
    if (finding.kind == Kind::internal_error ||
        (finding.source == Source::notice && finding.is_allowed()))
        return false;
    if (!is_about_availability(finding))
        return !finding.is_harmless() ||
               (!demands.returning_group.empty() && is_due_to_slow_poll(finding) &&
                finding.subject.group == demands.returning_group);
    Severity const worst = row_of(finding.kind).assess == kafka::Fails::without_fault
                               ? Severity::own
                               : Severity::restart;
    // Any failover blocks writes for a while.
    return demands.severity <= worst &&
           (finding.kind == Kind::blocked_writes ? finding.duration > demands.timeout
                                                 : !finding.is_harmless());
}

bool occurs_without_faults(kafka::Finding const& finding, kafka::RunResult const& control,
                           Demands const& demands)
{
    return std::ranges::any_of(control.findings, [&](kafka::Finding const& other) {
        return counts_in_row(other, demands) && is_same(other, finding);
    });
}

void excuse_by_faults(kafka::Findings& findings, kafka::RunResult const& control,
                      Demands const& demands)
{
    std::erase_if(findings, [&](kafka::Finding const& finding) {
        return is_about_availability(finding) && !occurs_without_faults(finding, control, demands);
    });
}

kafka::Findings distinct_harms(kafka::Findings const& counted)
{
    kafka::Findings harms;
    for (kafka::Finding& finding : kafka::explain::split_by_cause(counted)) {
        if (is_own_limit(finding)) {  // It counts whatever exceeds it.
            finding.cause.clear();
            finding.attribution.reset();
        }
        harms.push_back(harm_of(finding));
    }
    return without_effects(std::move(harms));
}

std::string harm_name(Harm const& harm)
{
    if (harm.kind == Kind::property || (harm.kind == Kind::backlog && harm.name == "delay"))
        return harm.name;
    bool const is_guarantee =
        harm.source == Source::violation || harm.source == Source::final_state;
    return is_guarantee && !harm.name.empty() ? "guarantee" : harm.kind_name();
}

kafka::explain::Cause const* cause_of(Harm const& harm)
{
    return harm.attribution ? &harm.attribution->cause : nullptr;
}

bool is_unexplained(Harm const& harm)
{
    return harm.cause.empty() && !is_own_limit(harm) &&
           (harm.source != Source::balance || kafka::fails_run(harm));
}

bool is_named_by(Harm const& harm, std::string const& accepted)
{
    return std::ranges::any_of(
        std::array{harm_name(harm), harm.cause}, [&](std::string const& own) {
            return accepted == own || accepted == own + ":" + harm.subject_name();
        });
}

}  // namespace odradek::cli::assess
