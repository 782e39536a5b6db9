#include "tools/cli/commands/museum/text.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/versions/version.h"
#include "sim/time.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/output/table.h"
#include "tools/cli/output/values.h"

namespace odradek::cli {

namespace {

using kafka::Exhibit;

std::string ordinal(std::uint64_t number)
{
    bool const teen = number % 100 >= 11 && number % 100 <= 13;
    char const* const ending = teen               ? "th"
                               : number % 10 == 1 ? "st"
                               : number % 10 == 2 ? "nd"
                               : number % 10 == 3 ? "rd"
                                                  : "th";
    return fmt::format("{}{}", number, ending);
}

// "1..20", "7", "1..3, 9".
std::string ranges(std::vector<std::uint64_t> const& seeds)
{
    std::string text;
    for (std::size_t i = 0; i < seeds.size();) {
        std::size_t last = i;
        while (last + 1 < seeds.size() && seeds[last + 1] == seeds[last] + 1)
            ++last;
        text += text.empty() ? "" : ", ";
        text +=
            last == i ? fmt::format("{}", seeds[i]) : fmt::format("{}..{}", seeds[i], seeds[last]);
        i = last + 1;
    }
    return text;
}

// "leader-has-committed 20, lost-write 18": who spoke of the flaw, and in how many seeds.
std::string speakers(std::vector<Attempt> const& attempts, bool judges)
{
    std::vector<std::string> names;
    std::map<std::string, std::uint64_t> counts;
    auto const count = [&](std::string const& name) {
        if (counts[name]++ == 0)
            names.push_back(name);
    };
    for (Attempt const& attempt : attempts) {
        if (judges)
            for (Verdict const& verdict : attempt.verdicts)
                count(verdict.judge);
        else
            for (std::string const& other : attempt.others)
                count(other);
    }
    std::string text;
    for (std::string const& name : names)
        text += fmt::format("{}{} {}", text.empty() ? "" : ", ", name, counts[name]);
    return text;
}

std::string remarks(Attempt const& attempt)
{
    std::string text;
    for (Verdict const& verdict : attempt.verdicts)
        text += fmt::format("{}{}", text.empty() ? "" : ", ", verdict.judge);
    if (!attempt.others.empty())
        text += fmt::format("{}also {}", text.empty() ? "" : "; ", fmt::join(attempt.others, ", "));
    if (!attempt.error.empty())
        text += fmt::format("{}{}", text.empty() ? "" : "; ",
                            attempt.error.substr(0, attempt.error.find('\n')));
    return text;
}

std::string every_seed(Visit const& visit)
{
    std::string text;
    for (Attempt const& attempt : visit.flawed)
        text += paragraph(fmt::format("    bug, seed {}  {}", attempt.seed,
                                      attempt.caught() ? "caught" : "missed"),
                          6, remarks(attempt));
    for (Attempt const& attempt : visit.fixed)
        text += paragraph(
            fmt::format("    fix, seed {}  {}", attempt.seed, attempt.holds() ? "passes" : "FAILS"),
            6, remarks(attempt));
    return text;
}

std::string failure_of_fix(Visit const& visit, Paint const& paint)
{
    Attempt const* const failure = visit.first_failure();
    if (failure == nullptr)
        return {};
    std::string text = fmt::format("  {} with seed {}: {}\n", paint.bad("the fix fails"),
                                   failure->seed, to_string(failure->outcome));
    for (Verdict const& verdict : failure->verdicts)
        text += verdict_text(verdict);
    if (!failure->others.empty())
        text += paragraph("    ", 4, fmt::format("{}", fmt::join(failure->others, ", ")));
    if (!failure->error.empty())
        text += fmt::format("    {}\n", failure->error);
    return text + fmt::format("  repeat: {} --seed {}\n", visit.found.command(true), failure->seed);
}

std::string failure_of_flaw(Visit const& visit, Paint const& paint)
{
    std::string text;
    if (visit.first_catch() == nullptr) {
        std::vector<std::uint64_t> seeds;
        for (Attempt const& attempt : visit.flawed)
            seeds.push_back(attempt.seed);
        text =
            paragraph(fmt::format("  {}", paint.bad("not caught")), 4,
                      fmt::format("in {} ({}): no violation of {}", counted(seeds.size(), "seed"),
                                  ranges(seeds), judges_text(visit.found.exhibit)));
        std::string const others = speakers(visit.flawed, false);
        if (!others.empty())
            text += paragraph("    other violations:", 6, others);
    }
    for (Attempt const& attempt : visit.flawed)
        if (attempt.outcome == Outcome::broken)
            return text + fmt::format("  {} with seed {}: {}\n  repeat: {} --seed {}\n",
                                      paint.bad("internal error"), attempt.seed, attempt.error,
                                      visit.found.command(), attempt.seed);
    return text;
}

std::string seeds_cell(Visit const& visit)
{
    Attempt const* const first = visit.first_catch();
    if (!visit.plan.until_caught)
        return fmt::format("{} of {}", visit.catches(), visit.flawed.size());
    return first == nullptr ? fmt::format("> {}", visit.flawed.size())
                            : fmt::format("{}", first - visit.flawed.data() + 1);
}

std::string judge_cell(Visit const& visit)
{
    Attempt const* const first = visit.first_catch();
    return first == nullptr ? visit.found.exhibit.judges.front() : first->verdicts.front().judge;
}

std::string painted_status(Visit const& visit, Paint const& paint)
{
    std::string_view const status = status_of(visit);
    return visit.good() ? paint.good(status) : paint.bad(status);
}

}  // namespace

std::string verdict_text(Verdict const& verdict)
{
    std::string text = fmt::format("  {}{}{}{}\n", verdict.judge,
                                   verdict.partition.empty() ? "" : ", " + verdict.partition,
                                   extent_text(verdict.count, verdict.unit),
                                   verdict.time ? ", at " + sim::to_string(*verdict.time) : "");
    text += paragraph("    ", 4, verdict.what);
    for (std::string const& fact : verdict.because) {
        std::size_t const moment = fact.find("  ");  // Ends there.
        text += paragraph("      " + fact.substr(0, moment), 6 + moment + 2,
                          std::string_view{fact}.substr(moment + 2));
    }
    return text;
}

std::string seconds_text(std::int64_t us)
{
    std::int64_t const hundredths = (us + 5000) / 10'000;
    return fmt::format("{}.{:02}", hundredths / 100, hundredths % 100);
}

std::string judges_text(Exhibit const& exhibit)
{
    return fmt::format("{}", fmt::join(exhibit.judges, ", "));
}

std::string_view status_of(Visit const& visit)
{
    if (visit.broken() != nullptr)
        return "error";
    if (visit.interrupted)
        return "interrupted";
    if (visit.first_catch() == nullptr)
        return "not caught";
    return visit.first_failure() != nullptr ? "fix fails" : "caught";
}

std::string exhibits_text(std::vector<FoundExhibit> const& exhibits)
{
    TextRows rows{{"exhibit", "ticket", "violates"}};
    for (FoundExhibit const& found : exhibits)
        rows.push_back({found.exhibit.name, found.exhibit.ticket});
    std::vector<std::string> const lines = aligned_lines(rows, "l", 0);
    std::string text = lines.front();
    std::size_t const margin = text.find("violates");
    for (std::size_t i = 1; i < lines.size(); ++i)
        text += paragraph(lines[i].substr(0, lines[i].size() - 1), margin,
                          judges_text(exhibits[i - 1].exhibit));
    return text;
}

std::string exhibits_tsv(std::vector<FoundExhibit> const& exhibits)
{
    std::string text = "exhibit\tticket\tjudges\tflaw\tvalue\tseeds\tfile\tmended in\n";
    for (FoundExhibit const& found : exhibits)
        text += fmt::format("{}\t{}\t{}\t{}\t{}\t{}\t{}\t{}\n", found.exhibit.name,
                            found.exhibit.ticket, judges_text(found.exhibit),
                            found.exhibit.pointer(), found.exhibit.value, found.exhibit.seeds,
                            found.file, mended_in(found.exhibit));
    return text;
}

std::string exhibit_text(FoundExhibit const& found)
{
    Exhibit const& exhibit = found.exhibit;
    std::string text = fmt::format("{}  {}  kafka {}\n", exhibit.name, exhibit.ticket,
                                   kafka::to_string(found.kafka));
    if (!exhibit.note.empty())
        text += paragraph("  ", 2, exhibit.note);
    constexpr std::size_t margin = 13;
    auto const line = [&](std::string_view lead, std::string_view words) {
        if (!words.empty())
            text += paragraph(fmt::format("  {:<10}", lead), margin, words);
    };
    text += "\n";
    line("bug", flaw_text(found));
    line("with bug", flawed_rule(exhibit));
    line("with fix", fixed_rule(found));
    line("fixed in", mended_in(exhibit));
    line("violates", judges_text(exhibit));
    line("caught",
         fmt::format("within {}, starting at seed {}",
                     counted(static_cast<std::uint64_t>(exhibit.seeds), "seed"), found.first_seed));
    line("scenario", found.file);
    if (!found.description.empty())
        text += "\n" + paragraph("  ", 2, found.description);
    return text + fmt::format("\n  {} --seed {} --story\n  odradek museum run {}\n",
                              found.command(), found.first_seed,
                              found.in_gallery ? exhibit.name : shell_word(found.file));
}

std::string visit_text(Visit const& visit, bool verbose, Paint const& paint)
{
    FoundExhibit const& found = visit.found;
    std::string text = fmt::format("{}  {}  {}\n", paint.strong(found.exhibit.name),
                                   found.exhibit.ticket, found.file);
    text += paragraph("  bug:", 12, flaw_text(found));
    if (!flawed_rule(found.exhibit).empty())
        text += paragraph("        ", 12, flawed_rule(found.exhibit));
    text += paragraph("  violates:", 12, judges_text(found.exhibit)) + "\n";
    std::vector<std::uint64_t> caught;
    for (Attempt const& attempt : visit.flawed)
        if (attempt.caught())
            caught.push_back(attempt.seed);
    text += paragraph("  with the bug  ", 17,
                      fmt::format("{} of {} caught{}; {} s CPU", caught.size(),
                                  counted(visit.flawed.size(), "seed"),
                                  caught.empty() ? "" : fmt::format(" ({})", ranges(caught)),
                                  seconds_text(visit.cpu_us_with_flaw())));
    if (!caught.empty()) {
        text += paragraph("    by", 7, speakers(visit.flawed, true));
        std::string const others = speakers(visit.flawed, false);
        if (!others.empty())
            text += paragraph("    also", 6, others);
    }
    auto const held = std::count_if(visit.fixed.begin(), visit.fixed.end(),
                                    [](Attempt const& attempt) { return attempt.holds(); });
    if (!visit.fixed.empty())
        text +=
            fmt::format("  with the fix   {} of {} pass{}\n", held,
                        counted(visit.fixed.size(), "seed"), visit.fixed.size() == 1 ? "es" : "");
    if (verbose)
        text += "\n" + every_seed(visit);
    if (Attempt const* first = visit.first_catch()) {
        text += fmt::format("\n  seed {}, the {} tried:\n", first->seed,
                            ordinal(static_cast<std::uint64_t>(first - visit.flawed.data()) + 1));
        text += verdict_text(first->verdicts.front());
        text += fmt::format("  repeat: {} --seed {}\n", found.command(), first->seed);
    }
    std::string const failures = failure_of_flaw(visit, paint) + failure_of_fix(visit, paint);
    return text + (failures.empty() ? "" : "\n" + failures);
}

std::string table_text(std::vector<Visit> const& visits, Paint const& paint)
{
    TextRows rows{{"exhibit", "ticket", "violates", "seeds", "CPU s"}};
    for (Visit const& visit : visits)
        rows.push_back({visit.found.exhibit.name, visit.found.exhibit.ticket, judge_cell(visit),
                        seeds_cell(visit), seconds_text(visit.cpu_us()),
                        painted_status(visit, paint)});
    return aligned_text(rows, "lllrrl", 0);
}

std::string table_tsv(std::vector<Visit> const& visits)
{
    std::string text = "exhibit\tticket\tjudge\tseeds\tcaught\tfixSeeds\tfixHeld\tcpuSeconds\t"
                       "status\n";
    for (Visit const& visit : visits) {
        auto const held = std::count_if(visit.fixed.begin(), visit.fixed.end(),
                                        [](Attempt const& attempt) { return attempt.holds(); });
        text += fmt::format("{}\t{}\t{}\t{}\t{}\t{}\t{}\t{}\t{}\n", visit.found.exhibit.name,
                            visit.found.exhibit.ticket, judge_cell(visit), visit.flawed.size(),
                            visit.catches(), visit.fixed.size(), held, seconds_text(visit.cpu_us()),
                            status_of(visit));
    }
    return text;
}

std::string failures_text(std::vector<Visit> const& visits, Paint const& paint)
{
    std::string text;
    for (Visit const& visit : visits) {
        std::string const failures = failure_of_flaw(visit, paint) + failure_of_fix(visit, paint);
        if (!failures.empty())
            text += fmt::format("\n{}\n{}", visit.found.exhibit.name, failures);
    }
    return text;
}

}  // namespace odradek::cli
