#include "tools/cli/runner/runs/lockstep.h"

#include <algorithm>

#include <fmt/format.h>

#include "sim/engine/agenda.h"
#include "sim/trace/digest.h"
#include "tools/cli/runner/runs/causes.h"

namespace odradek::cli {

namespace {

// Also of an event that is given to nobody: a segment that arrives, a timer that was moved away.
std::vector<sim::StoryEvent> words_of_last(kafka::Cluster const& cluster, Hearing const& hearing)
{
    std::vector<sim::StoryEvent> words = hearing.in_words();
    sim::Event const& event = cluster.last().event;
    if (words.empty())
        words.push_back({event.seq,
                         sim::cause_of(event),
                         event.time,
                         {},
                         fmt::format("internal simulator event ({})",
                                     to_string(static_cast<sim::EventKind>(event.kind))),
                         {}});
    return words;
}

}  // namespace

bool says_the_same(std::vector<sim::StoryEvent> const& left,
                   std::vector<sim::StoryEvent> const& right)
{
    return std::equal(left.begin(), left.end(), right.begin(), right.end(),
                      [](sim::StoryEvent const& a, sim::StoryEvent const& b) {
                          return a.node == b.node && a.what == b.what && a.notes == b.notes;
                      });
}

std::optional<Divergence> find_divergence(kafka::Cluster& left, kafka::Cluster& right,
                                          Compared compared, Between const& between)
{
    Hearing hears_left;
    Hearing hears_right;
    hears_left.attach(left, sim::Telling::decisions);
    hears_right.attach(right, sim::Telling::decisions);
    std::optional<Divergence> found;
    for (;;) {
        std::uint64_t const position = left.events_handled();
        bool const left_goes_on = hears_left.step();
        bool const is_last = !between(hears_left.told());
        bool const right_goes_on = hears_right.step();
        // A step of the timeline is the same event whatever it does: that shows in the words first.
        if (left.event_digest() != right.event_digest() || left_goes_on != right_goes_on ||
            !says_the_same(hears_left.told(), hears_right.told()) ||
            (compared == Compared::also_under_way &&
             left.events_pending() != right.events_pending())) {
            found = Divergence{position, {}, {}};
            if (left_goes_on)
                found->left = words_of_last(left, hears_left);
            if (right_goes_on)
                found->right = words_of_last(right, hears_right);
            break;
        }
        if (!left_goes_on || is_last)
            break;
    }
    left.listen({}, sim::Telling::nothing);
    right.listen({}, sim::Telling::nothing);
    return found;
}

}  // namespace odradek::cli
