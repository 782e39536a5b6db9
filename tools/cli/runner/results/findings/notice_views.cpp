#include "tools/cli/runner/results/findings/notice_views.h"

#include <algorithm>

namespace odradek::cli {

namespace {

// Null if no notice has ever reported such a finding.
char const* notice_name_of(kafka::Finding const& finding)
{
    bool const is_of_group = !finding.subject.group.empty();
    switch (finding.kind) {
    case kafka::FindingKind::lost:
        if (finding.name == "lost-processing" || finding.name == "share-record-skipped")
            return is_of_group ? "lost-work" : "not-received";
        return finding.account.empty() ? nullptr : "not-received";
    case kafka::FindingKind::unread:
    case kafka::FindingKind::stale_keys:
        return "not-received";
    case kafka::FindingKind::repeated:
        return is_of_group ? "repeated-work" : nullptr;
    case kafka::FindingKind::aborted_reads:
        return "aborted-processed";
    case kafka::FindingKind::dropped_jobs:
        return finding.name == "rejected" ? nullptr : "delivery-limit-reached";
    case kafka::FindingKind::failed_sends:
        for (char const* const name : {"records-aborted", "no-outcome", "sends-abandoned"})
            if (finding.name == name)
                return name;
        return "client-errors";
    case kafka::FindingKind::backlog:
        return finding.name == "consumer-behind" && !finding.is_harmless() ? "consumer-too-slow"
                                                                           : nullptr;
    default:
        return nullptr;
    }
}

}  // namespace

kafka::Findings notices_with_views(kafka::RunResult const& result)
{
    auto notices = std::ranges::to<kafka::Findings>(
        from_source(result.findings, kafka::Finding::Source::notice));
    auto const add = [&](std::string const& name, std::string const& about, std::string text) {
        auto const known = std::ranges::find_if(notices, [&](kafka::Finding const& notice) {
            return notice.name == name && notice.about() == about;
        });
        if (known == notices.end())
            notices.push_back(kafka::Finding::note(name, about, std::move(text)));
        else
            known->what += "; " + text;
    };
    for (kafka::Finding const& finding :
         from_source(result.findings, kafka::Finding::Source::balance))
        if (char const* const name = notice_name_of(finding))
            add(name, finding.account, finding.sentence());
    // The violations of these invariants are not in the balance.
    for (kafka::Finding const& violation :
         from_source(result.findings, kafka::Finding::Source::violation)) {
        std::string const& group = violation.subject.group;
        if (group.empty())
            continue;
        kafka::check::Account const& account = result.consumer(group);
        if (violation.name == "lost-processing")
            add("lost-work", group, violation.what);
        if (violation.name == "double-processing")
            add("repeated-work", group, violation.what);
        if (violation.name == "G1a" && account.aborted_processed != 0)
            add("aborted-processed", group, violation.what);
        if (violation.name == "lost-processing" && account.consumption.received != 0 &&
            account.consumption.received != account.inputs.total())
            add("not-received", group, violation.what);
    }
    return notices;
}

}  // namespace odradek::cli
