#include "tools/cli/runner/results/notice_text.h"

#include <algorithm>

#include <fmt/format.h>

#include "sim/trace/one_line.h"
namespace odradek::cli {

std::vector<NoticeKind> notice_kinds(std::vector<RunRecord const*> const& runs)
{
    std::vector<NoticeKind> kinds;
    for (RunRecord const* run : runs) {
        std::vector<kafka::Notice const*> run_notices;
        for (kafka::Notice const& notice : run->result.notices) {
            // Steps have no names. A single run lists each step's notice; several runs merge them.
            auto const known =
                std::find_if(kinds.begin(), kinds.end(), [&](NoticeKind const& kind) {
                    return kind.first.name == notice.name && kind.first.about == notice.about &&
                           (runs.size() > 1 || kind.first.what == notice.what);
                });
            if (known == kinds.end())
                kinds.push_back({notice, run->seed, 1});
            else if (std::none_of(
                         run_notices.begin(), run_notices.end(), [&](kafka::Notice const* entry) {
                             return entry->name == notice.name && entry->about == notice.about;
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
                            kind.first.expected ? " (expected)" : "", occurrence);
    }
    return text.empty() ? text : text + "\n";
}

std::string deciding_notices(kafka::RunResult const& result)
{
    std::string names;
    for (kafka::Notice const& notice : result.notices)
        if (notice.untried && !notice.expected && names.find(notice.name) == std::string::npos)
            names += (names.empty() ? "" : ", ") + notice.name;
    return names;
}

}  // namespace odradek::cli
