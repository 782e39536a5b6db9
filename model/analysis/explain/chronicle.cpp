#include "model/analysis/explain/chronicle.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/analysis/explain/deed_words.h"
#include "model/base/observations/groups.h"
#include "model/base/observations/replicas.h"
#include "model/base/observations/tiered.h"

namespace odradek::kafka::explain {

namespace {

using Kind = Matter::Kind;

// So long no message is under way where the network is well.
constexpr sim::Duration late{200'000'000};

}  // namespace

bool is_program_event(sim::StoryEvent const& event)
{
    return event.what == "program" || event.what == "stdout" || event.what == "stderr" ||
           event.what == "http";
}

Chronicle::Chronicle(Cluster& cluster, Question question, Beside beside)
    : cluster_(cluster), question_(std::move(question)), beside_(std::move(beside))
{
    for (Question::Proof const& proof : question_.proof)
        awaited_.insert(proof.event);
    if (question_.watched != 0 && !awaited_.empty())
        awaited_.insert(question_.watched);
    run();
    conclude();
}

void Chronicle::run()
{
    bool const to_the_end = question_.to_the_end || awaited_.empty();
    cluster_.listen([this](sim::StoryEvent const& told) {
        // What the process says of its input comes first; then what came of several answers.
        bool const is_own = taken_ != told.number && !cluster_.notes().empty();
        if (told.node.empty())
            take_deed();
        else if (is_program_event(told))
            take_program_event(told);
        else if (told.what == "supervisor")
            take_supervisor_event(told);
        else if (is_own)
            take(told.what, cluster_.notes());
        else
            take(told.what, {told.notes.begin(), told.notes.end()});
    });
    bool goes_on = true;
    while (goes_on && (to_the_end || !awaited_.empty())) {
        std::uint64_t const before = cluster_.events_handled();
        goes_on = cluster_.step();
        if (cluster_.events_handled() == before)
            continue;  // The run is over.
        sim::Happening const& last = cluster_.last();
        // Facts of which there is nothing to tell.
        if (taken_ != last.event.seq && last.to_process &&
            (!cluster_.observations().empty() || last.event.seq == question_.watched))
            take(last.what, {});
        if (taken_ != last.event.seq && last.to_process)
            take_late();
        if (taken_ != last.event.seq)
            origins_.remember(last.event, origins_.of(last.event), last.to_process);
        awaited_.erase(last.event.seq);
        if (beside_ && !beside_(*this))
            goes_on = false;
    }
    cluster_.listen({});
}

sim::Instant Chronicle::last_was_sent() const { return origins_.begun(cluster_.last().event); }

bool Chronicle::is_one_of(std::vector<NodeId> const& nodes) const
{
    return std::find(nodes.begin(), nodes.end(), cluster_.last().node) != nodes.end();
}

void Chronicle::take(std::string const& what, std::vector<sim::Note> const& notes)
{
    sim::Happening const& last = cluster_.last();
    auto const proof =
        std::find_if(question_.proof.begin(), question_.proof.end(),
                     [&](Question::Proof const& one) { return one.event == last.event.seq; });
    bool const proves = proof != question_.proof.end();
    Step step;
    step.process = cluster_.name(last.node);
    step.what = what;
    step.by_client = is_one_of(cluster_.clients());
    step.proof = proves;
    Bearing bearing;
    for (Observation const& fact : cluster_.observations())
        bearings_.add(fact, step.process, cluster_, proves ? &question_.about : nullptr, bearing);
    // Several facts may be about one matter.
    std::sort(bearing.changes.begin(), bearing.changes.end());
    bearing.changes.erase(std::unique(bearing.changes.begin(), bearing.changes.end()),
                          bearing.changes.end());
    if (notes.empty() && bearing.changes.empty() && !proves && last.event.seq != question_.watched)
        return;
    std::vector<sim::Subject> about;
    for (sim::Note const& note : notes) {
        Saying saying = saying_of(note);
        about.insert(about.end(), saying.about.begin(), saying.about.end());
        if (!saying.words.empty())
            step.notes.push_back(std::move(saying));
    }
    bool const is_remark = bearing.changes.empty();
    if (is_remark)
        remark(about, step.process, bearing);
    step.weight = is_remark && !notes.empty() ? Weight::minor : bearing.weight;
    step.notes.insert(step.notes.end(), bearing.sayings.begin(), bearing.sayings.end());
    if (proves)
        say_what_proves_it(*proof, !bearing.changes.empty(), step);
    if (proves)
        ask_about(bearing);
    Number const number = add(std::move(step));
    std::string const& process = steps_[number].process;
    for (sim::Note const& note : notes)
        if (note.decides)
            provenance_.decide(process, *note.decides, number);
    for (Matter const& matter : bearing.changes)
        settle(number, matter);
    for (Matter const& matter : bearing.rests_on)
        rest_on(number, matter);
    // It matters which instance of a client has acted.
    if (proves && steps_[number].by_client)
        rest_on(number, {Kind::condition, process, {}});
    feel(number);
    for (Matter const& matter : bearing.changes)
        provenance_.change(matter, number);
    if (is_remark)
        for (Matter const& matter : bearing.rests_on)
            provenance_.notice(matter, number);
}

// Printed lines are not steps: a program can print millions of them.
void Chronicle::take_program_event(sim::StoryEvent const& event)
{
    if (event.what != "program")
        return;
    Step step;
    step.process = event.node;
    step.what = "program lifecycle";
    for (std::string const& note : event.notes)
        step.notes.push_back({note});
    step.weight = Weight::decision;
    step.by_client = true;
    step.proof = awaited_.contains(event.number);
    feel(add(std::move(step)));
}

void Chronicle::take_supervisor_event(sim::StoryEvent const& event)
{
    Step step;
    step.process = event.node;
    step.what = event.what;
    step.notes = {{event.notes.front()}};
    step.weight = Weight::deed;
    Number const number = add(std::move(step));
    feel(number);
    rest_on(number, {Kind::condition, event.node, {}});
    provenance_.change({Kind::condition, event.node, {}}, number);
    for (Felt& deed : felt_)  // A restart may have ended a crash.
        if (!deed.until)
            deed.until = cluster_.deeds()[deed.deed].undone;
}

// A judge says in which partition it is, if in any; whose fact it was is in the fact.
void Chronicle::ask_about(Bearing const& proof)
{
    bool const names_any = !question_.about.empty();
    for (Matter const& matter : proof.rests_on)
        if (matter.kind == Kind::group || matter.kind == Kind::transaction ||
            (matter.kind == Kind::quorum && !names_any))
            question_.about.insert(owner_of(matter));
}

void Chronicle::say_what_proves_it(Question::Proof const& proof, bool speaks_of_group,
                                   Step& step) const
{
    // A client has much to say that is not about the record; what it says of its group is.
    bool const is_about_it = !step.by_client || (proof.is_remark && speaks_of_group);
    // One round of a tiered storage task can handle many segments; the proof names the right one.
    auto const& facts = cluster_.observations();
    bool const is_tiering = std::any_of(facts.begin(), facts.end(), [](Observation const& fact) {
        return holds_alternative<TieredLogChanged>(fact) ||
               holds_alternative<RemoteSegmentChanged>(fact);
    });
    step.in_judges_words =
        (step.notes.empty() || !is_about_it || is_tiering) && !proof.words.empty();
    if (step.in_judges_words)
        step.notes = {{proof.words}};
    else if (!is_about_it)
        step.notes.clear();
}

void Chronicle::remark(std::vector<sim::Subject> const& about, std::string const& process,
                       Bearing& to) const
{
    if (is_one_of(cluster_.controllers()))
        to.rests_on.push_back({Kind::quorum, {}, {}});
    for (sim::Subject const& is : about) {
        auto const kind = static_cast<Kind>(is.kind);
        if (kind == Kind::group || kind == Kind::transaction) {
            to.rests_on.push_back({kind, is.name, {}});
        } else if (kind == Kind::partition && is_one_of(cluster_.brokers())) {
            to.rests_on.push_back({Kind::role, is.name, process});
            to.rests_on.push_back({Kind::log, is.name, process});
        }
    }
}

// A message that was long under way is worth a step even if nobody has anything to say about it.
void Chronicle::take_late()
{
    if (!cluster_.last().is_message ||
        origins_.begun(cluster_.last().event) + late >= cluster_.now())
        return;
    Step step;
    step.process = cluster_.name(cluster_.last().node);
    step.what = cluster_.last().what;
    step.by_client = is_one_of(cluster_.clients());
    Number const number = add(std::move(step));
    feel(number);
    for (Observation const& fact : cluster_.observations())
        if (auto const* const appended = get_if<RecordsAppended>(&fact))
            provenance_.notice({Kind::leader, cluster_.names().partition(appended->partition), {}},
                               number);
}

Chronicle::Number Chronicle::add(Step step)
{
    sim::Happening const& last = cluster_.last();
    sim::Event const& event = last.event;
    step.event = event.seq;
    step.time = cluster_.now();
    step.is_message = !step.process.empty() && last.is_message;
    if (step.is_message && origins_.begun(event) + late < step.time) {
        step.sent = origins_.begun(event);
        step.notes.insert(step.notes.begin(), {fmt::format("{} arrives, sent at {}", step.what,
                                                           to_string(*step.sent))});
        step.if_in_time = step.weight;
        step.weight = std::max(step.weight, Weight::decision);
    }
    Origins::Origin origin = origins_.of(event);
    // Several were called in one event: the first has led to the others.
    if (taken_ == event.seq && !steps_.empty())
        origin = {static_cast<Number>(steps_.size() - 1), 0};
    Number const number = graph_.add_step();
    if (origin.is_known()) {
        graph_.add_cause(number, origin.step);
        // What is decided by one and happens elsewhere weighs where it was decided.
        if (step.notes.empty())
            steps_[origin.step].weight = std::max(steps_[origin.step].weight, step.weight);
    }
    steps_.push_back(std::move(step));
    origins_.remember(event, {number, 0}, last.to_process);
    taken_ = event.seq;
    return number;
}

// What was decided is a fact now: it weighs where it was decided.
void Chronicle::settle(Number step, Matter const& matter)
{
    // Who loses the quorum, or begins anew, has decided in vain.
    if (matter.kind == Kind::quorum)
        provenance_.forget_decisions(steps_[step].process);
    std::optional<Number> const decision = provenance_.settle(steps_[step].process, matter);
    if (!decision || *decision == step)
        return;
    steps_[*decision].weight = std::max(steps_[*decision].weight, steps_[step].weight);
    graph_.add_cause(step, *decision);
}

void Chronicle::rest_on(Number step, Matter const& matter)
{
    for (Number const cause : provenance_.of(matter))
        if (cause != step)
            graph_.add_cause(step, cause);
}

// What is done to a process has to do with all that it does meanwhile, and with what was sent to it
// meanwhile.
void Chronicle::feel(Number step)
{
    Step const& is = steps_[step];
    for (Felt const& deed : felt_) {
        bool const in_time = !deed.until || (is.sent && *deed.until > *is.sent);
        if (in_time && std::find(deed.processes.begin(), deed.processes.end(), is.process) !=
                           deed.processes.end())
            graph_.add_cause(step, deed.step);
    }
}

void Chronicle::take_deed()
{
    end_deeds();
    std::vector<Deed> const& deeds = cluster_.deeds();
    // Whoever was started again by itself is up already.
    auto const is_done = [](Deed const& deed) { return !deed.undone; };
    auto const deed =
        std::find_if(deeds.begin() + static_cast<std::ptrdiff_t>(deeds_), deeds.end(), is_done);
    auto const index = static_cast<std::size_t>(deed - deeds.begin());
    deeds_ = deeds.size();
    if (deed == deeds.end())
        return;
    Step step;
    step.what = words_of(*deed, cluster_);
    step.weight = Weight::deed;
    if (!deed->chaos && deed->step < cluster_.scenario().timeline.size())
        step.timeline_step = deed->step;
    for (sim::Note const& note : cluster_.deed_notes())
        if (Saying saying = saying_of(note); !saying.words.empty())
            step.notes.push_back(std::move(saying));
    Number const number = add(std::move(step));
    Felt felt{number, index, processes_of(*deed, cluster_)};
    for (std::string const& process : felt.processes) {
        rest_on(number, {Kind::condition, process, {}});
        provenance_.change({Kind::condition, process, {}}, number);
    }
    felt_.push_back(std::move(felt));
}

// Of one deed, or of all with the scenario's duration.
void Chronicle::end_deeds()
{
    bool const is_all_over = cluster_.now() >= cluster_.heal_time();
    std::vector<Felt const*> ended;
    for (Felt& deed : felt_)
        if (!deed.until && (is_all_over || cluster_.deeds()[deed.deed].undone)) {
            deed.until = cluster_.now();
            ended.push_back(&deed);
        }
    if (ended.empty())
        return;
    Step step;
    step.what = ended.size() > 1 ? "all faults are healed"
                                 : end_of(cluster_.deeds()[ended.front()->deed], cluster_);
    if (ended.size() == 1)
        step.ended_step = steps_[ended.front()->step].timeline_step;
    step.weight = Weight::minor;
    Number const number = add(std::move(step));
    for (Felt const* const deed : ended) {
        graph_.add_cause(number, deed->step);
        for (std::string const& process : deed->processes) {
            // The end of a fault does not undo a kill or a restart by the supervisor.
            for (Number const earlier : provenance_.of({Kind::condition, process, {}}))
                if (steps_[earlier].what == "supervisor")
                    graph_.add_cause(number, earlier);
            provenance_.change({Kind::condition, process, {}}, number);
        }
    }
}

// The last that became of what it is about has led there.
void Chronicle::conclude()
{
    Number const effect = graph_.add_step();
    for (Number step = 0; step < steps_.size(); ++step) {
        if (!steps_[step].proof &&
            (question_.watched == 0 || steps_[step].event != question_.watched))
            continue;
        graph_.add_cause(effect, step);
        question_.about.insert(subject(Kind::condition, steps_[step].process));
    }
    for (auto const& [matter, steps] : provenance_.all())
        if (is_asked_about(matter))
            for (Number const step : steps)
                graph_.add_cause(effect, step);
    Step step;
    step.event = cluster_.last().event.seq;
    step.time = cluster_.now();
    step.what = question_.text;
    steps_.push_back(std::move(step));
}

bool Chronicle::is_asked_about(Matter const& matter) const
{
    auto const is_asked = [&](sim::Subject const& one) { return question_.about.contains(one); };
    // How its voters are says much of a quorum, and how a broker is little of a partition.
    if (matter.kind == Kind::condition)
        return is_asked(subject(Kind::quorum)) &&
               std::any_of(cluster_.controllers().begin(), cluster_.controllers().end(),
                           [&](NodeId node) { return cluster_.name(node) == matter.name; });
    if (!is_asked(owner_of(matter)))
        return false;
    bool const names_any =
        std::any_of(question_.about.begin(), question_.about.end(), [](sim::Subject const& one) {
            return one.kind == subject(Kind::condition).kind;
        });
    return matter.on.empty() || !names_any || is_asked(subject(Kind::condition, matter.on));
}

}  // namespace odradek::kafka::explain
