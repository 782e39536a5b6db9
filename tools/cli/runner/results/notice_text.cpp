#include "tools/cli/runner/results/notice_text.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "sim/trace/one_line.h"
#include "tools/cli/runner/results/findings/run_findings.h"

namespace odradek::cli {

static Relevance relevance_of_finding(kafka::Finding const& finding, kafka::RunResult const& result)
{
    using enum kafka::FindingKind;
    // The verdict names the kind, and the delays explain the wait.
    if (result.faults != 0 && (finding.kind == backlog || finding.kind == blocked_writes))
        return Relevance::detail;
    constexpr std::array noticeable{lost, unread, repeated, dropped_jobs};
    return !finding.is_harmless() || std::ranges::count(noticeable, finding.kind) != 0
               ? Relevance::harm
               : Relevance::detail;
}

std::vector<Remark> remarks_of(kafka::RunResult const& result)
{
    auto findings = std::ranges::to<kafka::Findings>(
        from_source(result.findings, kafka::Finding::Source::balance));
    std::ranges::stable_sort(findings, {}, [](kafka::Finding const& finding) {
        return std::pair{finding.is_harmless(), finding.kind};
    });
    auto const is_in_headline = [&](kafka::Finding const& outage) {
        return outage.kind == kafka::FindingKind::blocked_writes &&
               !has_violation(result.findings) &&
               result.verdict == kafka::RunResult::Verdict::held &&
               std::ranges::none_of(findings, [&](kafka::Finding const& other) {
                   return kafka::is_consumer_loss(other) ||
                          (other.kind == outage.kind && other.duration > outage.duration);
               });
    };
    std::vector<Remark> remarks;
    for (kafka::Finding const& finding : findings)
        if (finding.kind != kafka::FindingKind::blocked_writes || !finding.is_harmless())
            remarks.push_back(
                {kafka::Finding::note(finding.is_harmless() ? finding.name : finding.kind_name(),
                                      finding.account.empty() ? finding.topic() : finding.account,
                                      finding_text(finding)),
                 relevance_of_finding(finding, result), is_in_headline(finding)});
    for (kafka::Finding const& notice :
         from_source(result.findings, kafka::Finding::Source::notice))
        remarks.push_back({notice});
    return remarks;
}

std::vector<NoticeKind> notice_kinds(std::vector<RunRecord const*> const& runs)
{
    std::vector<NoticeKind> kinds;
    for (RunRecord const* run : runs) {
        std::vector<kafka::Finding const*> run_notices;
        std::vector<Remark> const remarks = remarks_of(run->result);
        for (Remark const& notice : remarks) {
            // Steps have no names. A single run lists each step's notice; several runs merge them.
            auto const known =
                std::find_if(kinds.begin(), kinds.end(), [&](NoticeKind const& kind) {
                    return kind.first.name == notice.name && kind.first.about() == notice.about() &&
                           (runs.size() > 1 || kind.first.what == notice.what);
                });
            if (known == kinds.end())
                kinds.push_back({notice, run->seed, 1});
            else if (std::none_of(
                         run_notices.begin(), run_notices.end(), [&](kafka::Finding const* entry) {
                             return entry->name == notice.name && entry->about() == notice.about();
                         }))
                ++known->runs;
            run_notices.push_back(&notice);
        }
    }
    std::stable_sort(kinds.begin(), kinds.end(), [](NoticeKind const& a, NoticeKind const& b) {
        return a.decides() && !b.decides();
    });
    return kinds;
}

std::string notices_text(std::vector<RunRecord const*> const& runs, std::string const& prefix,
                         Paint const& paint, bool deciding)
{
    std::string text;
    for (NoticeKind const& kind : notice_kinds(runs)) {
        if (deciding && !kind.decides() && kind.first.name != "protocol-differs")
            continue;
        std::string const line = sim::one_line(kind.first.what);
        std::string const painted = kind.decides() ? paint.warning(line) : line;
        std::string const occurrence =
            runs.size() == 1
                ? ""
                : fmt::format(" (seed {}; in {} of {} runs)", kind.seed, kind.runs, runs.size());
        text += fmt::format("  {}{}{}{}\n", prefix, painted,
                            kind.first.is_allowed() ? " (expected)" : "", occurrence);
    }
    return text.empty() ? text : text + "\n";
}

std::string deciding_notices(kafka::RunResult const& result)
{
    std::string names;
    for (kafka::Finding const& notice :
         from_source(result.findings, kafka::Finding::Source::notice))
        if (kafka::is_inconclusive(notice) && names.find(notice.name) == std::string::npos)
            names += (names.empty() ? "" : ", ") + notice.name;
    return names;
}

}  // namespace odradek::cli
