// An explanation as one JSON object, schema "odradek/explain/1", and as a graph for Graphviz.
#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/trace/one_line.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/report/explanation/report.h"
#include "tools/cli/runner/results/delays/delay_json.h"
#include "tools/cli/runner/results/delays/delay_text.h"
#include "tools/cli/runner/results/record_numbers.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;
using kafka::explain::CausalGraph;
using kafka::explain::Step;
using kafka::explain::ToldStep;

// What led from one told step to another, maybe over others that nobody needs to be told of. By
// place in `steps`.
std::vector<std::pair<std::size_t, std::size_t>> arrows_of(ExplainReport const& report)
{
    CausalGraph const& graph = report.chronicle->graph();
    constexpr std::size_t untold = SIZE_MAX;
    std::vector<std::size_t> places(graph.size(), untold);
    for (std::size_t i = 0; i < report.steps.size(); ++i)
        places[report.steps[i].step] = i;
    // Whatever is not told hands on where it comes from.
    std::vector<std::vector<std::size_t>> origins(graph.size());
    for (CausalGraph::Edge const& edge : graph.edges()) {
        std::vector<std::size_t>& to = origins[edge.effect];
        if (places[edge.cause] != untold)
            to.push_back(places[edge.cause]);
        else
            to.insert(to.end(), origins[edge.cause].begin(), origins[edge.cause].end());
        std::sort(to.begin(), to.end());
        to.erase(std::unique(to.begin(), to.end()), to.end());
    }
    std::vector<std::pair<std::size_t, std::size_t>> arrows;
    for (std::size_t i = 0; i < report.steps.size(); ++i)
        for (std::size_t const from : origins[report.steps[i].step])
            arrows.emplace_back(from, i);
    for (std::size_t const from : origins[report.chronicle->effect()])
        arrows.emplace_back(from, report.steps.size());
    return arrows;
}

Json odds_json(kafka::explain::Odds const& odds)
{
    return {{"tried", odds.tried}, {"came", odds.came}};
}

Json complaint_json(kafka::Finding const& complaint)
{
    Json json{{"name", complaint.name}};
    if (!complaint.partition.empty())
        json["partition"] = complaint.partition;
    json["what"] = complaint.what;
    json["because"] = complaint.because;
    json["count"] = complaint.count;
    json["unit"] = complaint.unit;
    json["time"] = to_string(complaint.time);
    if (complaint.decisive)
        json["decisiveEvent"] = complaint.decisive->event;
    json["expected"] = complaint.is_allowed();
    return json;
}

std::vector<std::string> words_in(std::vector<kafka::explain::Saying> const& notes)
{
    std::vector<std::string> words;
    for (kafka::explain::Saying const& note : notes)
        words.push_back(note.words);
    return words;
}

Json steps_json(ExplainReport const& report)
{
    std::vector<std::pair<std::size_t, std::size_t>> const arrows = arrows_of(report);
    Json steps = Json::array();
    for (std::size_t i = 0; i < report.steps.size(); ++i) {
        ToldStep const& told = report.steps[i];
        Step const& step = report.chronicle->steps()[told.step];
        Json causes = Json::array();
        for (auto const& [from, to] : arrows)
            if (to == i)
                causes.push_back(from);
        Json json{{"time", to_string(step.time)},
                  {"event", step.event},
                  {"process", step.process.empty() ? "world" : step.process},
                  {"what", step.what},
                  {"notes", words_in(told.notes)},
                  {"proof", step.proof},
                  {"inevitable", told.inevitable},
                  {"turn", report.turn == i},
                  {"aside", told.aside},
                  {"rank", told.rank},
                  {"causes", std::move(causes)}};
        if (step.sent)
            json["sent"] = to_string(*step.sent);
        if (report.other && report.other->step == i)
            json["withFix"] = words_in(report.other->instead);
        steps.push_back(std::move(json));
    }
    return steps;
}

Json lives_json(ExplainReport const& report)
{
    Json lives = Json::array();
    for (kafka::explain::RecordLife const& life : report.lives) {
        Json events = Json::array();
        for (kafka::explain::LifeEvent const& event : life.events)
            events.push_back({{"time", to_string(event.time)},
                              {"event", event.event},
                              {"process", event.process},
                              {"what", event.what},
                              {"reasons", event.reasons}});
        lives.push_back({{"record", life.name}, {"events", std::move(events)}, {"end", life.end}});
    }
    return lives;
}

// In whole microseconds that add up, the longest part first.
Json slowest_write_json(kafka::RecordDelay delay)
{
    std::ranges::stable_sort(delay.parts, std::greater{}, &kafka::DelayPart::time);
    auto const whole = [](sim::Duration time) { return sim::Duration{time.us() * 1000}; };
    Json parts = Json::array();
    sim::Duration sum;
    for (kafka::DelayPart const& part : delay.parts) {
        parts.push_back({{"took", to_string(whole(sum + part.time) - whole(sum))},
                         {"where", reason_text(part.reason)}});
        sum += part.time;
    }
    return {
        {"record", delay.record}, {"latency", to_string(whole(sum))}, {"parts", std::move(parts)}};
}

Json course_json(Course const& course)
{
    Json json{{"summary", course.summary}, {"steps", Json::array()}};
    for (CourseStep const& step : course.steps)
        json["steps"].push_back({{"time", to_string(step.time)},
                                 {"process", step.process.empty() ? "world" : step.process},
                                 {"what", step.what},
                                 {"rank", step.rank}});
    json["repeated"] = Json::array();
    for (RepeatedInGroup const& group : course.repeated) {
        Json facts = Json::array();
        for (kafka::explain::RepeatedWork::Fact const& fact : group.first.facts)
            facts.push_back({{"time", to_string(fact.time)}, {"what", fact.words}});
        json["repeated"].push_back(
            {{"group", group.group}, {"records", group.records}, {"first", std::move(facts)}});
    }
    if (course.slowest)
        json["slowest"] = slowest_write_json(*course.slowest);
    if (course.longest)
        json["longestDelay"] = delay_json(*course.longest);
    return json;
}

std::string in_quotes(std::string_view text)
{
    std::string escaped = "\"";
    for (char const c : text) {
        if (c == '"' || c == '\\')
            escaped += '\\';
        escaped += c == '\n' ? std::string{"\\l"} : std::string{c};
    }
    return escaped + "\"";
}

Json program_trace_json(ProgramTrace const& trace)
{
    auto const events = [](std::vector<ProgramTrace::Entry> const& entries) {
        Json list = Json::array();
        for (ProgramTrace::Entry const& entry : entries)
            list.push_back({{"kind", entry.kind},
                            {"time", to_string(entry.time)},
                            {"process", entry.process.empty() ? "world" : entry.process},
                            {"what", entry.text}});
        return list;
    };
    Json json{{"events", events(trace.entries)}, {"omitted", trace.omitted}};
    if (ProgramTrace::Trail const& trail = trace.trail; trail.last_seen)
        json["trail"] = {{"id", trail.id},
                         {"events", events(trail.entries)},
                         {"omitted", trail.omitted},
                         {"lastSeen", events({*trail.last_seen}).front()}};
    return json;
}

}  // namespace

std::string explain_json(ExplainReport const& report)
{
    Json json{{"schema", "odradek/explain/1"}, {"run", report.title}, {"repeat", report.repeat}};
    if (report.served)
        json["served"] = true;
    if (report.flaw)
        json["flaw"] =
            report.flaw->name + (report.flaw->flawed.empty() ? "" : ": ") + report.flaw->flawed;
    if (!report.lives.empty()) {
        json["records"] = lives_json(report);
        return dump(json);
    }
    if (report.account)
        json["account"] = account_json(*report.account);
    json["notices"] = Json::array();
    for (kafka::Finding const& one : report.notices)
        json["notices"].push_back({{"name", one.name}, {"about", one.about()}, {"what", one.what}});
    json["complaints"] = Json::array();
    for (kafka::Finding const& complaint : report.complaints) {
        json["complaints"].push_back(complaint_json(complaint));
        if (auto const* const found = complaint.attribution.get())
            json["complaints"].back()["cause"] = cause_json(*found);
    }
    if (report.course)
        json["course"] = course_json(*report.course);
    if (!report.chronicle)
        return dump(json);
    json["explained"] = report.chosen;
    json["steps"] = steps_json(report);
    if (report.program_trace)
        json["programTrace"] = program_trace_json(*report.program_trace);
    json["undecided"] = report.undecided;
    json["waits"] = Json::array();
    for (kafka::explain::Wait const& wait : report.waits)
        json["waits"].push_back({{"who", wait.who}, {"for", wait.whom}, {"why", wait.why}});
    if (!report.moments.empty()) {
        json["likelihood"] = Json::array();
        for (ProbableMoment const& moment : report.moments)
            json["likelihood"].push_back(
                {{"time", to_string(moment.at)}, {"odds", odds_json(moment.odds)}});
    }
    return dump(json);
}

std::string explain_dot(ExplainReport const& report)
{
    std::string text = "digraph explanation {\n  rankdir=TB;\n  node [shape=box];\n";
    if (!report.chronicle)
        return text + "}\n";
    for (std::size_t i = 0; i < report.steps.size(); ++i) {
        ToldStep const& told = report.steps[i];
        Step const& step = report.chronicle->steps()[told.step];
        std::string label = fmt::format("{}  {}", to_string(step.time),
                                        step.process.empty() ? "world" : step.process);
        for (std::string const& note :
             told.notes.empty() ? std::vector{step.what} : words_in(told.notes))
            label += "\n" + sim::one_line(note);
        text += fmt::format("  s{} [label={}{}];\n", i, in_quotes(label),
                            told.inevitable ? ", penwidth=3" : "");
    }
    kafka::Finding const& complaint = report.complaints[report.chosen];
    text += fmt::format("  s{} [label={}, shape=octagon];\n", report.steps.size(),
                        in_quotes(complaint.name + "\n" + sim::one_line(complaint.what)));
    for (auto const& [from, to] : arrows_of(report))
        text += fmt::format("  s{} -> s{};\n", from, to);
    return text + "}\n";
}

}  // namespace odradek::cli
