#include "tools/cli/report/explanation/course.h"

#include <algorithm>
#include <cctype>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "model/analysis/explain/slowest_record.h"
#include "model/cluster/cluster.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/report/recorded_run.h"
#include "tools/cli/report/recording.h"

namespace odradek::cli {

namespace {

using report::RecordedOutage;
using report::RecordedRun;
using report::RecordedStep;

bool is_done_to_cluster(RecordedStep const& step) { return !step.process && step.input.empty(); }

// What is said without the names and numbers in it: by that is known what happens again.
std::string without_names(RecordedStep const& step)
{
    std::string gist;
    std::string_view rest = step.what;
    while (!rest.empty()) {
        std::size_t const end = std::min(rest.find(' '), rest.size());
        std::string_view const word = rest.substr(0, end);
        rest.remove_prefix(std::min(end + 1, rest.size()));
        std::string_view const bare = word.substr(0, word.find_last_not_of(",;:") + 1);
        bool const is_name =
            std::any_of(word.begin(), word.end(),
                        [](unsigned char c) { return std::isdigit(c) != 0; }) ||
            std::find(step.about.begin(), step.about.end(), bare) != step.about.end();
        gist += is_name ? std::string_view{"#"} : word;
        gist += ' ';
    }
    return gist;
}

// The longest time that a partition could not be written to; null: there was none.
RecordedOutage const* worst_outage(RecordedRun const& run)
{
    RecordedOutage const* worst = nullptr;
    for (RecordedOutage const& outage : run.outages)
        if (outage.kind == "unwritable" &&
            (worst == nullptr || worst->to - worst->from < outage.to - outage.from))
            worst = &outage;
    return worst;
}

bool has_to_do_with(RecordedStep const& step, RecordedOutage const& outage, RecordedRun const& run)
{
    if (is_done_to_cluster(step))
        return step.at == outage.from;
    return outage.from <= step.at && step.at <= outage.to &&
           std::find(step.about.begin(), step.about.end(), run.partitions[outage.partition].name) !=
               step.about.end();
}

// What was before anything was done has only led to a cluster that was well. Then what was done and
// what came of it, the first of each kind, and all around the worst outage.
std::vector<CourseStep> steps_that_matter(RecordedRun const& run)
{
    constexpr std::uint8_t least_weight = 2;
    auto begin = std::find_if(run.steps.begin(), run.steps.end(), is_done_to_cluster);
    if (begin == run.steps.end())
        begin = run.steps.begin();
    RecordedOutage const* const worst = worst_outage(run);
    std::vector<std::pair<int, CourseStep>> candidates;
    std::multiset<std::string> known;
    for (auto step = begin; step != run.steps.end(); ++step) {
        if (step->weight < least_weight)
            continue;
        std::string gist = without_names(*step);
        int const again = static_cast<int>(std::min<std::size_t>(known.count(gist), 9));
        known.insert(std::move(gist));
        int const merit = 10 * step->weight + (is_done_to_cluster(*step) ? 5 : 0) -
                          (again == 0 ? 0 : 12 + again) +
                          (worst != nullptr && has_to_do_with(*step, *worst, run) ? 40 : 0);
        candidates.emplace_back(
            merit, CourseStep{step->at, step->process ? run.processes[*step->process].name : "",
                              step->what});
    }
    std::vector<std::size_t> order(candidates.size());
    for (std::size_t i = 0; i < order.size(); ++i)
        order[i] = i;
    std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
        return candidates[a].first > candidates[b].first;
    });
    for (std::size_t rank = 0; rank < order.size(); ++rank) {
        auto& [merit, step] = candidates[order[rank]];
        // What only happened again is not for those who want it short.
        step.rank = merit < 10 ? std::max(rank, course_in_short) : rank;
    }
    std::vector<CourseStep> steps;
    for (auto& [merit, step] : candidates)
        steps.push_back(std::move(step));
    return steps;
}

// Parts of a time add up as they are printed, too.
sim::Instant in_us(sim::Instant time) { return {time.ns / 1000 * 1000}; }

// How long of a stretch nobody led a partition.
sim::Duration leaderless_in(RecordedRun const& run, std::string const& partition, sim::Instant from,
                            sim::Instant to)
{
    sim::Duration all{};
    for (RecordedOutage const& outage : run.outages)
        if (outage.kind == "leaderless" && run.partitions[outage.partition].name == partition &&
            outage.from < to && from < outage.to)
            all = all + (std::min(in_us(outage.to), to) - std::max(in_us(outage.from), from));
    return all;
}

std::optional<SlowestRecord> describe_slowest(std::optional<kafka::explain::SlowRecord> const& slow,
                                              RecordedRun const& recorded)
{
    if (!slow)
        return std::nullopt;
    kafka::explain::WriteStages const& life = slow->stages;
    sim::Instant const told = in_us(slow->acknowledged);
    std::string const client = slow->name.substr(0, slow->name.rfind('#'));
    SlowestRecord slowest{slow->name, {slow->latency.ns / 1000 * 1000}, {}};
    SlowestRecord::Part leaderless{{}, "there was no leader for " + slow->partition};
    if (slow->blocked * 2 > slow->latency)
        leaderless.where += ", while send() was blocked for metadata or buffer memory";
    struct Stage {
        std::optional<sim::Instant> until;
        std::string where;
        std::string if_long{};  // Instead, where it took longer than any network does.
    };
    constexpr sim::Duration longest_way{500'000'000};
    sim::Instant from = told - slowest.latency;
    for (Stage const& stage :
         {Stage{std::min(from + slow->blocked, life.sent.value_or(told)),
                "send() was blocked, waiting for metadata, buffer memory or earlier calls"},
          Stage{life.sent, "it waited in the accumulator of " + client},
          Stage{life.arrived, "it was in flight to " + slow->leader,
                "it was retried or delayed until it reached " + slow->leader +
                    " and could be written"},
          Stage{life.written, fmt::format("it was queued and processed on {}", slow->leader)},
          Stage{life.committed, "it waited for replication to the ISR"},
          Stage{told, fmt::format("the response from {} waited for the disk or was in flight",
                                  slow->leader)}}) {
        if (!stage.until || in_us(*stage.until) <= from)
            continue;
        sim::Instant const to = std::min(in_us(*stage.until), told);
        sim::Duration const without = leaderless_in(recorded, slow->partition, from, to);
        leaderless.took = leaderless.took + without;
        if (sim::Duration const rest = (to - from) - without; rest > sim::Duration{})
            slowest.parts.push_back(
                {rest, rest > longest_way && !stage.if_long.empty() ? stage.if_long : stage.where});
        from = to;
    }
    if (leaderless.took > sim::Duration{})
        slowest.parts.push_back(std::move(leaderless));
    std::stable_sort(slowest.parts.begin(), slowest.parts.end(),
                     [](auto const& a, auto const& b) { return a.took > b.took; });
    return slowest;
}

}  // namespace

bool asks_where_time_went(kafka::Scenario const& scenario, Complaint const& complaint)
{
    return complaint.bound &&
           scenario.expect.metrics[*complaint.bound].metric == "produce.ack.latency";
}

static Course course_of(RunThatWentWell const& run, RecordedRun const& recorded,
                        kafka::explain::SlowestRecordFinder const& finder)
{
    Course course{recorded.summary, steps_that_matter(recorded), {}, {}};
    // These look at a run to its end.
    if (run.until || interrupted_flag())
        return course;
    for (kafka::GroupResult const& group : run.record.result.groups)
        if (group.repeated != 0) {
            kafka::Cluster cluster(run.scenario, run.seed);
            course.repeated.push_back(
                {group.name, group.repeated, kafka::explain::first_repeated(cluster, group.name)});
        }
    course.slowest = describe_slowest(finder.slowest(), recorded);
    return course;
}

Course course_of(RunThatWentWell const& run)
{
    kafka::explain::SlowestRecordFinder finder;
    RecordedRun const recorded = report::record_run(
        {.scenario = run.scenario,
         .seed = run.seed,
         .until = run.until,
         .known = &run.record,
         .after_event = [&](kafka::Cluster& cluster) { finder.after_event(cluster); }},
        interrupted_flag());
    return course_of(run, recorded, finder);
}

std::optional<Course> run_with_course(RunThatWentWell& run)
{
    kafka::explain::SlowestRecordFinder finder;
    std::optional<RecordedRun> const recorded = report::record_steps_if_passed(
        {.scenario = run.scenario,
         .seed = run.seed,
         .after_event = [&](kafka::Cluster& cluster) { finder.after_event(cluster); }},
        run.record);
    return recorded ? std::optional{course_of(run, *recorded, finder)} : std::nullopt;
}

}  // namespace odradek::cli
