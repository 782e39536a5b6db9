// What led to an event. Each knows the one whose handling scheduled it, so the way back is a plain
// chain; what it says has to be found by running once more.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster/cluster.h"

namespace odradek::cli {

// Of each event of a run, by number: when it was handled, and what caused it. Eight bytes each.
class EventJournal {
public:
    // `position`: how many events had been handled with it.
    void add(sim::Event const& event, std::uint64_t position);
    // Nothing: it has not been handled so far.
    std::optional<std::uint64_t> position_of(std::uint64_t number) const;
    // Its cause, the cause of that, and so on: numbers, the nearest first.
    std::vector<std::uint64_t> causes_of(std::uint64_t number, std::size_t links) const;
    // What was handled after that position is unknown again.
    void forget_after(std::uint64_t position);

private:
    struct Entry {
        std::uint32_t position{0};
        std::uint32_t cause_delta{0};
    };
    std::vector<Entry> entries_;
};

// Listens to one cluster at a time, and tells of its last step.
class Hearing {
public:
    Hearing() = default;
    Hearing(Hearing const&) = delete;
    Hearing& operator=(Hearing const&) = delete;

    void attach(kafka::Cluster& cluster, sim::Telling telling);
    // One step of the cluster that it is attached to; the same answer.
    bool step();
    void forget() { told_.clear(); }  // For a caller that steps the cluster itself.
    // What somebody had to say.
    std::vector<sim::StoryEvent> const& told() const { return told_; }
    // The same; when nobody had anything to say, what came to whom. Empty: to nobody.
    std::vector<sim::StoryEvent> in_words() const;

private:
    kafka::Cluster* cluster_{nullptr};
    std::vector<sim::StoryEvent> told_;
};

// Runs the cluster on until so many events are handled, and puts those of `numbers` into words, in
// the order in which they happen. `step` replaces Cluster::step().
std::vector<sim::StoryEvent> tell_events(kafka::Cluster& cluster,
                                         std::vector<std::uint64_t> numbers, std::uint64_t position,
                                         sim::Telling telling,
                                         std::function<bool()> const& step = {});

// What goes round and round with nothing to say, as a timer does, or somebody who tries again and
// again, is told once, where it ended.
void tell_rounds_once(std::vector<sim::StoryEvent>& events);

// "31415" or "#31415"; UserError (64) for anything else.
std::uint64_t read_event(std::string_view option, std::string_view text);

// As in the story, with its number behind the first line. Of more notes than that the first ones: a
// broker may have one for each of its thousand partitions.
constexpr std::size_t notes_at_most = 20;
std::string numbered_lines(sim::StoryEvent const& event, std::size_t notes = notes_at_most);
std::string numbered_lines(std::vector<sim::StoryEvent> const& events);

}  // namespace odradek::cli
