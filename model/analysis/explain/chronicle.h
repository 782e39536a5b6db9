// A run written down for one question: its decisions, what was done to it, and what proves that
// something went wrong, each with the steps that led to it. Causes are messages and disks (whoever
// handled the event from which another came) and state (whoever changed last what a decision relied
// on).
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/analysis/explain/bearings.h"
#include "model/analysis/explain/causal_graph.h"
#include "model/analysis/explain/origins.h"
#include "model/analysis/explain/provenance.h"
#include "model/cluster/cluster.h"
#include "sim/trace/note.h"
#include "sim/trace/story.h"

namespace odradek::kafka::explain {

struct Step {
    std::uint64_t event{0};
    sim::Instant time;
    std::string process;        // Empty: something was done from outside.
    std::string what;           // The input, or the deed.
    std::vector<Saying> notes;  // Empty: nobody had anything to say, it only leads on.
    Weight weight{Weight::routine};
    bool by_client{false};
    bool is_message{false};  // The input.
    bool proof{false};
    bool in_judges_words{false};                   // What proves it was not said by who did it.
    std::optional<std::uint32_t> timeline_step{};  // Of a deed that is one.
    std::optional<std::uint32_t> ended_step{};     // Of the end of such a deed.
    std::optional<sim::Instant> sent{};            // Of a message that was long under way,
    Weight if_in_time{Weight::routine};            // and what it would weigh otherwise.
};

// What is to be explained.
struct Question {
    struct Proof {
        std::uint64_t event{0};
        std::string words;      // Of the judge, without the time; may be empty.
        bool is_remark{false};  // It only says that it noticed something there.
    };
    std::vector<Proof> proof;
    std::string text;  // What is wrong, in a sentence.
    // Partitions, groups, transactional ids, processes (Matter::Kind::condition), the metadata
    // quorum. Whoever proves it is one of them, and so are the groups and transactional ids there.
    std::set<sim::Subject> about;
    // An event that has led to it, and is a step though nobody may have had anything to say; 0:
    // none.
    std::uint64_t watched{0};
    // What was done after the last proof has led to it, too.
    bool to_the_end{false};
};

// A printed line or a lifecycle event of a program instance. No simulated process handles it.
bool is_program_event(sim::StoryEvent const& event);

class Chronicle {
public:
    // Who looks at the run beside it is called behind each event, and changes nothing. False: the
    // chronicle ends there.
    using Beside = std::function<bool(Chronicle const&)>;

    // Runs a cluster from its beginning until all that proves it has happened, or to the end. It is
    // not needed afterwards.
    Chronicle(Cluster& cluster, Question question, Beside beside = {});

    std::vector<Step> const& steps() const { return steps_; }
    CausalGraph const& graph() const { return graph_; }
    // What was asked about, as a last step to which everything else has led.
    CausalGraph::Step effect() const { return graph_.size() - 1; }
    Question const& question() const { return question_; }
    // When that was sent which the last event has brought.
    sim::Instant last_was_sent() const;

private:
    using Number = CausalGraph::Step;
    // Something that was done, and who felt it until when.
    struct Felt {
        Number step{0};
        std::size_t deed{0};
        std::vector<std::string> processes;
        std::optional<sim::Instant> until{};
    };

    void run();
    void take(std::string const& what, std::vector<sim::Note> const& notes);
    void take_program_event(sim::StoryEvent const& event);
    void take_supervisor_event(sim::StoryEvent const& event);
    void take_late();
    void take_deed();
    void end_deeds();
    Number add(Step step);
    void ask_about(Bearing const& proof);
    void say_what_proves_it(Question::Proof const& proof, bool speaks_of_group, Step& step) const;
    // Who only says something about a matter has not changed it, but may have refused to.
    void remark(std::vector<sim::Subject> const& about, std::string const& process,
                Bearing& to) const;
    void settle(Number step, Matter const& matter);
    void rest_on(Number step, Matter const& matter);
    void feel(Number step);
    void conclude();
    bool is_asked_about(Matter const& matter) const;
    // Whose event was handled last.
    bool is_one_of(std::vector<NodeId> const& nodes) const;

    Cluster& cluster_;
    Question question_;
    Beside beside_;
    std::set<std::uint64_t> awaited_;
    Bearings bearings_;
    CausalGraph graph_;
    std::vector<Step> steps_;
    Origins origins_;
    Provenance provenance_;
    std::vector<Felt> felt_;
    std::size_t deeds_{0};    // That are written down.
    std::uint64_t taken_{0};  // The last event of which something was.
};

}  // namespace odradek::kafka::explain
