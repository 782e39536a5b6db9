#include "model/analysis/history/progress.h"

#include <algorithm>
#include <span>
#include <utility>

namespace odradek::kafka::history {

namespace {

// Since when it is known that a log goes on to an offset at least: a staircase, by offset and time.
class KnownEnds {
public:
    explicit KnownEnds(History const& history) : steps_(history.keys())
    {
        for (OperationId id{0}; id.value < history.size(); id = id.next())
            if (history[id].completed && history[id].outcome != Outcome::fail) {
                know(history, history.sends(id), history[id].time);
                know(history, history.polls(id), history[id].time);
            }
    }

    // Nothing: nobody was ever told of it.
    std::optional<std::int64_t> since(KeyId key, Offset offset) const
    {
        std::vector<Step> const& steps = steps_[key.value];
        auto const at =
            std::lower_bound(steps.begin(), steps.end(), offset,
                             [](Step const& step, Offset o) { return step.offset < o; });
        return at != steps.end() ? std::optional{at->time} : std::nullopt;
    }

private:
    struct Step {
        Offset offset;
        std::int64_t time{0};
    };

    void know(History const& history, std::span<Touch const> touches, std::int64_t time)
    {
        for (Touch const& touch : touches) {
            std::vector<Step>& steps = steps_[history.key_of(touch.message).value];
            if (touch.offset == no_offset ||
                (!steps.empty() && touch.offset <= steps.back().offset))
                continue;
            if (!steps.empty() && steps.back().time == time)
                steps.back().offset = touch.offset;
            else
                steps.push_back({touch.offset, time});
        }
    }

    std::vector<std::vector<Step>> steps_;  // By key.
};

// While a process sees nothing new of a key its lag there grows with the time: what counts is the
// last poll before it does, and not every poll between.
class LagSearch {
public:
    explicit LagSearch(History const& history) : history_(history), ends_(history) {}

    void see(OperationId id)
    {
        Operation const& operation = history_[id];
        if (operation.outcome != Outcome::ok)
            return;
        Reader& reader = readers_[operation.process];
        if (operation.subscribes()) {
            std::map<KeyId, Position> positions;
            if (operation.function == Function::assign)
                for (KeyId const key : history_.keys(id)) {
                    auto const known = reader.positions.find(key);
                    positions[key] = known != reader.positions.end() ? known->second : no_offset;
                }
            settle(operation.process, reader);
            reader.positions = std::move(positions);
            reader.last_poll.reset();
            return;
        }
        if (operation.function == Function::send || !operation.invoked)
            return;
        see_offsets(operation.process, reader, history_.polls(id), operation.invoked_time);
        see_offsets(operation.process, reader, history_.sends(id), operation.invoked_time);
        reader.last_poll = operation.invoked_time;
    }

    std::optional<Lag> worst()
    {
        for (auto const& [process, reader] : readers_)
            settle(process, reader);
        return worst_;
    }

private:
    // The last message of a key that a process has seen, in an operation that began then.
    struct Position {
        Position(Offset seen = no_offset, std::int64_t when = 0) : offset(seen), time(when) {}
        Offset offset;
        std::int64_t time;
    };
    struct Reader {
        std::map<KeyId, Position> positions;
        std::optional<std::int64_t> last_poll;  // When it began, since the last subscription.
    };

    void see_offsets(std::uint32_t process, Reader& reader, std::span<Touch const> touches,
                     std::int64_t time)
    {
        for (std::size_t at = 0; at < touches.size();) {
            KeyId const key = history_.key_of(touches[at].message);
            Offset last = no_offset;
            for (; at < touches.size() && history_.key_of(touches[at].message) == key; ++at)
                last = std::max(last, touches[at].offset);
            if (last == no_offset)
                continue;
            auto const [position, is_new] = reader.positions.try_emplace(key, last, time);
            if (is_new || last <= position->second.offset)
                continue;
            look(process, reader, key, position->second);
            position->second = {last, time};
        }
    }

    void settle(std::uint32_t process, Reader const& reader)
    {
        for (auto const& [key, position] : reader.positions)
            look(process, reader, key, position);
    }

    void look(std::uint32_t process, Reader const& reader, KeyId key, Position const& position)
    {
        if (!reader.last_poll || *reader.last_poll < position.time)
            return;
        std::optional<std::int64_t> const since = ends_.since(key, position.offset + 1);
        if (!since)
            return;
        std::int64_t const lag = *reader.last_poll - *since;
        if (lag > (worst_ ? worst_->lag : 0))
            worst_ = Lag{*reader.last_poll, process, key, lag};
    }

    History const& history_;
    KnownEnds const ends_;
    std::map<std::uint32_t, Reader> readers_;  // By process.
    std::optional<Lag> worst_;
};

}  // namespace

std::optional<Lag> worst_realtime_lag(History const& history)
{
    LagSearch search(history);
    for (OperationId id{0}; id.value < history.size(); id = id.next())
        search.see(id);
    return search.worst();
}

ConsumeCounts count_consumed(History const& history)
{
    std::vector<bool> subscribed(history.processes());
    std::vector<std::pair<std::uint32_t, MessageId>> given;
    for (OperationId id{0}; id.value < history.size(); id = id.next()) {
        Operation const& operation = history[id];
        if (operation.outcome != Outcome::ok)
            continue;
        if (operation.subscribes())
            subscribed[operation.process] = operation.function == Function::subscribe;
        else if (subscribed[operation.process])
            for (Touch const& poll : history.polls(id))
                given.emplace_back(operation.process, poll.message);
    }
    std::sort(given.begin(), given.end());
    ConsumeCounts counts;
    for (std::size_t begin = 0, end = 0; begin < given.size(); begin = end) {
        while (end < given.size() && given[end] == given[begin])
            ++end;
        auto const count = static_cast<std::uint32_t>(end - begin);
        ++counts.distribution[count];
        if (count > 1)
            counts.again.push_back({given[begin].first, given[begin].second, count});
    }
    return counts;
}

}  // namespace odradek::kafka::history
