#include "tools/cli/runner/runs/causes.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include <fmt/format.h>

#include "tools/cli/host/user_error.h"

namespace odradek::cli {

void EventJournal::add(sim::Event const& event, std::uint64_t position)
{
    if (event.seq >= entries_.size())
        entries_.resize(std::max<std::size_t>(event.seq + 1, entries_.size() * 2));
    entries_[event.seq] = {static_cast<std::uint32_t>(position), event.cause_delta};
}

std::optional<std::uint64_t> EventJournal::position_of(std::uint64_t number) const
{
    if (number >= entries_.size() || entries_[number].position == 0)
        return std::nullopt;
    return entries_[number].position;
}

std::vector<std::uint64_t> EventJournal::causes_of(std::uint64_t number, std::size_t links) const
{
    std::vector<std::uint64_t> chain;
    while (chain.size() < links && position_of(number)) {
        std::uint32_t const delta = entries_[number].cause_delta;
        if (delta == 0 || delta == sim::cause_delta_max)
            break;
        number -= delta;
        chain.push_back(number);
    }
    return chain;
}

void EventJournal::forget_after(std::uint64_t position)
{
    for (Entry& entry : entries_)
        if (entry.position > position)
            entry = {};
}

void Hearing::attach(kafka::Cluster& cluster, sim::Telling telling)
{
    cluster_ = &cluster;
    told_.clear();
    cluster.listen([this](sim::StoryEvent const& event) { told_.push_back(event); }, telling);
}

bool Hearing::step()
{
    told_.clear();
    return cluster_->step();
}

std::vector<sim::StoryEvent> Hearing::in_words() const
{
    sim::Happening const& last = cluster_->last();
    if (!told_.empty() || !last.to_process)
        return told_;
    return {{last.event.seq,
             sim::cause_of(last.event),
             last.event.time,
             cluster_->name(last.node),
             last.what,
             {}}};
}

std::vector<sim::StoryEvent> tell_events(kafka::Cluster& cluster,
                                         std::vector<std::uint64_t> numbers, std::uint64_t position,
                                         sim::Telling telling, std::function<bool()> const& step)
{
    std::sort(numbers.begin(), numbers.end());
    Hearing hearing;
    hearing.attach(cluster, telling);
    std::vector<sim::StoryEvent> events;
    for (; cluster.events_handled() < position && (step ? step() : cluster.step());
         hearing.forget())
        if (std::binary_search(numbers.begin(), numbers.end(), cluster.last().event.seq))
            for (sim::StoryEvent& event : hearing.in_words())
                events.push_back(std::move(event));
    cluster.listen({}, sim::Telling::nothing);
    return events;
}

void tell_rounds_once(std::vector<sim::StoryEvent>& events)
{
    constexpr std::size_t round_at_most = 4;
    auto const alike = [&](std::size_t a, std::size_t b) {
        return b < events.size() && events[a].notes.empty() && events[b].notes.empty() &&
               events[a].node == events[b].node && events[a].what == events[b].what;
    };
    std::vector<sim::StoryEvent> kept;
    for (std::size_t i = 0; i < events.size();) {
        std::size_t round = 1;
        std::size_t rounds = 1;
        for (std::size_t length = 1; length <= round_at_most && rounds == 1; ++length) {
            std::size_t again = 0;
            while (alike(i + again, i + again + length))
                ++again;
            round = length;
            rounds = 1 + again / length;
        }
        if (rounds == 1)
            round = 1;
        i += (rounds - 1) * round;
        for (std::size_t const end = i + round; i < end; ++i) {
            if (rounds > 1)
                events[i].what += fmt::format(", {} times", rounds);
            kept.push_back(std::move(events[i]));
        }
    }
    events = std::move(kept);
}

std::uint64_t read_event(std::string_view option, std::string_view text)
{
    std::string_view const digits = text.starts_with('#') ? text.substr(1) : text;
    std::uint64_t number = 0;
    auto const [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
    if (error != std::errc{} || end != digits.data() + digits.size())
        throw usage_error(
            fmt::format("{}: \"{}\" is not an event number", option, text),
            "use a number such as #31415, as shown by `odradek debug` and in JSON violations");
    return number;
}

std::string numbered_lines(sim::StoryEvent const& event, std::size_t notes)
{
    sim::StoryEvent shown = event;
    if (std::size_t const more = event.notes.size() - std::min(event.notes.size(), notes);
        more != 0) {
        shown.notes.resize(notes);
        shown.notes.push_back(fmt::format("and {} more", more));
    }
    if (event.notes.empty())
        shown.notes.emplace_back();  // The story leaves out whoever has nothing to say.
    std::string text = sim::story_lines(shown);
    std::size_t const end = text.find('\n');
    if (event.notes.empty())
        text.resize(end + 1);
    return text.insert(end, fmt::format("  #{}", event.number));
}

std::string numbered_lines(std::vector<sim::StoryEvent> const& events)
{
    std::string text;
    for (sim::StoryEvent const& event : events)
        text += numbered_lines(event);
    return text;
}

}  // namespace odradek::cli
