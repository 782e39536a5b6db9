#include <algorithm>
#include <utility>

#include "model/analysis/history/searches.h"

namespace odradek::kafka::history {

namespace {

// Where a process was in each key when its last operation that counts was over.
class Positions {
public:
    struct Position {
        std::uint32_t life{0};
        MessageId message;
        OperationId operation;
    };

    explicit Positions(std::uint32_t keys) : positions_(keys) {}

    void forget_all() { ++life_; }
    void keep_only(std::span<KeyId const> keys)
    {
        ++life_;
        for (KeyId const key : keys)
            if (Position& position = positions_[key.value]; position.life + 1 == life_)
                position.life = life_;
    }
    Position const* at(KeyId key) const
    {
        Position const& position = positions_[key.value];
        return position.life == life_ ? &position : nullptr;
    }
    void set(KeyId key, MessageId message, OperationId operation)
    {
        positions_[key.value] = {life_, message, operation};
    }

private:
    std::vector<Position> positions_;  // By key; what is of an earlier life does not count.
    std::uint32_t life_{1};
};

class JumpSearch {
public:
    JumpSearch(History const& history, Evidence const& evidence, Anomalies& anomalies)
        : history_(history), evidence_(evidence), anomalies_(anomalies)
    {
    }

    // Within one operation. Who loses or gets a key in a rebalance goes on somewhere else.
    void within(OperationId id)
    {
        std::span<KeyId const> const rebalanced =
            history_[id].subscribes() ? std::span<KeyId const>{} : history_.keys(id);
        look_along(id, history_.polls(id), rebalanced, Kind::int_poll_skip,
                   Kind::int_nonmonotonic_poll);
        look_along(id, history_.sends(id), {}, Kind::int_send_skip, Kind::int_nonmonotonic_send);
    }

    // From one operation of a process to the next. Who did not commit what it had polled has to
    // poll it again, so only what is ok moves a reader on.
    void between(OperationId id, Positions& read, Positions& sent)
    {
        Operation const& operation = history_[id];
        if (operation.subscribes()) {
            if (operation.outcome != Outcome::fail) {
                read.keep_only(history_.keys(id));
                sent.keep_only(history_.keys(id));
            }
            return;
        }
        look_back(id, history_.polls(id), read, operation.outcome == Outcome::ok,
                  Kind::nonmonotonic_poll, true);
        if (operation.outcome != Outcome::fail)
            look_back(id, history_.sends(id), sent, true, Kind::nonmonotonic_send, false);
    }

private:
    void add(Kind kind, Jump jump)
    {
        KeyId const key = history_.key_of(jump.to);
        std::int32_t const most = std::min(jump.delta - 1, Jump::most_skipped);
        for (std::int32_t index = evidence_.index(jump.from) + 1;
             static_cast<std::int32_t>(jump.skipped.size()) < most; ++index)
            if (MessageId const skipped = evidence_.at(key, index); !history_.is_dropped(skipped))
                jump.skipped.push_back(skipped);
        anomalies_.of(kind).push_back(std::move(jump));
    }

    void look_along(OperationId id, std::span<Touch const> touches,
                    std::span<KeyId const> rebalanced, Kind skip, Kind nonmonotonic)
    {
        for (std::size_t at = 1; at < touches.size(); ++at) {
            MessageId const from = touches[at - 1].message;
            MessageId const to = touches[at].message;
            if (history_.key_of(from) != history_.key_of(to))
                continue;
            std::int32_t const jump = evidence_.distance(history_.key_of(to), from, to);
            if (jump == 1 || std::find(rebalanced.begin(), rebalanced.end(), history_.key_of(to)) !=
                                 rebalanced.end())
                continue;
            add(jump > 1 ? skip : nonmonotonic, {from, to, jump, id, id});
        }
    }

    void look_back(OperationId id, std::span<Touch const> touches, Positions& positions,
                   bool moves_on, Kind nonmonotonic, bool may_not_skip)
    {
        for (std::size_t begin = 0, end = 0; begin < touches.size(); begin = end) {
            KeyId const key = history_.key_of(touches[begin].message);
            while (end < touches.size() && history_.key_of(touches[end].message) == key)
                ++end;
            if (Positions::Position const* const last = positions.at(key)) {
                MessageId const to = touches[begin].message;
                std::int32_t const jump = evidence_.distance(key, last->message, to);
                if (jump < 1 || (jump > 1 && may_not_skip))
                    add(jump < 1 ? nonmonotonic : Kind::poll_skip,
                        {last->message, to, jump, id, last->operation});
            }
            if (moves_on)
                positions.set(key, touches[end - 1].message, id);
        }
    }

    History const& history_;
    Evidence const& evidence_;
    Anomalies& anomalies_;
};

// Every operation, those of one process together.
std::vector<OperationId> by_process(History const& history)
{
    std::vector<std::uint32_t> free(history.processes() + 1);
    for (Operation const& operation : history.operations())
        ++free[operation.process + 1];
    for (std::size_t process = 1; process < free.size(); ++process)
        free[process] += free[process - 1];
    std::vector<OperationId> order(history.size());
    for (OperationId id{0}; id.value < history.size(); id = id.next())
        order[free[history[id].process]++] = id;
    return order;
}

}  // namespace

void find_jumps(History const& history, Evidence const& evidence, Anomalies& anomalies)
{
    JumpSearch search(history, evidence, anomalies);
    for (OperationId id{0}; id.value < history.size(); id = id.next())
        search.within(id);
    Positions read(history.keys());
    Positions sent(history.keys());
    std::uint32_t process = 0;
    for (OperationId const id : by_process(history)) {
        if (history[id].process != process) {
            process = history[id].process;
            read.forget_all();
            sent.forget_all();
        }
        search.between(id, read, sent);
    }
    for (Kind const kind : {Kind::nonmonotonic_poll, Kind::poll_skip, Kind::nonmonotonic_send})
        std::stable_sort(anomalies.of(kind).begin(), anomalies.of(kind).end(),
                         [](Jump const& a, Jump const& b) { return a.operation < b.operation; });
}

}  // namespace odradek::kafka::history
