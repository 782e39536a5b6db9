#include <algorithm>
#include <array>
#include <optional>

#include "model/analysis/history/dependencies.h"
#include "model/analysis/history/searches.h"

namespace odradek::kafka::history {

namespace {

// How many steps may be spent in all on finding a shorter cycle where there is one.
constexpr std::uint64_t step_budget = 20'000'000;

constexpr std::uint8_t bit(Kind kind)
{
    return static_cast<std::uint8_t>(1 << (static_cast<int>(kind) - static_cast<int>(Kind::g1c)));
}

// A kind of cycle is made of these relations. It is not looked for where there is one that says
// more already: then it would be there anyway. So it has at least one edge of the last relation
// named.
struct Search {
    Kind kind;
    Relations relations;
    std::uint8_t said_by;
};
constexpr Relations ww{Relation::ww};
constexpr Relations wr{Relation::wr};
constexpr std::array<Search, 6> searches{{
    {Kind::g0, ww, 0},
    {Kind::g1c, ww | wr, bit(Kind::g0)},
    // Jepsen's checker has no process forms: what they say, the realtime forms say too.
    {Kind::g0_process, ww | Relation::process, bit(Kind::g0)},
    {Kind::g1c_process, ww | wr | Relation::process,
     bit(Kind::g0) | bit(Kind::g1c) | bit(Kind::g0_process)},
    {Kind::g0_realtime, ww | Relation::realtime, bit(Kind::g0)},
    {Kind::g1c_realtime, ww | wr | Relation::realtime,
     bit(Kind::g0) | bit(Kind::g1c) | bit(Kind::g0_realtime)},
}};

// Breadth first from one member of a circle until it is reached again. What began after something
// was over are the last of all members by their beginning, so those that are reached in real time
// are counted down from the end, each once.
class CircleSearch {
public:
    CircleSearch(History const& history, Dependencies const& dependencies)
        : history_(history),
          dependencies_(dependencies),
          circle_of_(history.size()),
          seen_(history.size()),
          before_(history.size()),
          distance_(history.size())
    {
    }

    std::vector<OperationId> shortest(std::vector<OperationId> const& circle, Relations relations)
    {
        ++circle_;
        for (OperationId const id : circle)
            circle_of_[id.value] = circle_;
        relations_ = relations;
        begun_.clear();
        if (relations.has(Relation::realtime)) {
            std::copy_if(circle.begin(), circle.end(), std::back_inserter(begun_),
                         [&](OperationId id) { return history_[id].invoked; });
            std::sort(begun_.begin(), begun_.end(), [&](OperationId a, OperationId b) {
                return history_[a].invoked_at < history_[b].invoked_at;
            });
        }
        std::vector<OperationId> best;
        for (OperationId const id : circle) {
            std::vector<OperationId> found = search_from(id, best.size());
            if (!found.empty())
                best = std::move(found);
            if (best.size() == 2 || steps_ > step_budget)
                break;
        }
        return best;
    }

private:
    // Shorter than `limit`, if that is not 0. Empty: there is none.
    std::vector<OperationId> search_from(OperationId start, std::size_t limit)
    {
        ++search_;
        start_ = start;
        queue_.assign(1, start);
        distance_[start.value] = 0;
        auto unreached = begun_.end();
        for (std::size_t at = 0; at < queue_.size(); ++at) {
            OperationId const id = queue_[at];
            if (limit != 0 && distance_[id.value] + 1 >= limit)
                return {};
            for (Dependencies::Edge const& edge : dependencies_.out_of(id))
                if (edge.why.has(relations_) && reach(id, edge.to))
                    return path_to(id);
            if (!relations_.has(Relation::realtime) || history_[id].outcome != Outcome::ok)
                continue;
            while (unreached != begun_.begin() && dependencies_.is_before(id, *(unreached - 1)))
                if (reach(id, *--unreached))
                    return path_to(id);
        }
        return {};
    }

    // True: that closes the circle.
    bool reach(OperationId from, OperationId to)
    {
        ++steps_;
        if (to == start_)
            return true;
        if (circle_of_[to.value] != circle_ || seen_[to.value] == search_)
            return false;
        seen_[to.value] = search_;
        before_[to.value] = from;
        distance_[to.value] = distance_[from.value] + 1;
        queue_.push_back(to);
        return false;
    }

    std::vector<OperationId> path_to(OperationId last) const
    {
        std::vector<OperationId> path;
        for (; last != start_; last = before_[last.value])
            path.push_back(last);
        path.push_back(start_);
        std::reverse(path.begin(), path.end());
        return path;
    }

    History const& history_;
    Dependencies const& dependencies_;
    Relations relations_;
    std::vector<std::uint32_t> circle_of_;  // By operation; others than circle_ are of the past.
    std::uint32_t circle_{0};
    std::vector<std::uint32_t> seen_;  // By operation: in which search.
    std::uint32_t search_{0};
    std::vector<OperationId> before_;
    std::vector<std::uint32_t> distance_;
    std::vector<OperationId> begun_;  // Members by their invocation.
    std::vector<OperationId> queue_;
    OperationId start_;
    std::uint64_t steps_{0};
};

std::uint32_t step_of(std::span<Touch const> touches, MessageId message)
{
    auto const at = std::find_if(touches.begin(), touches.end(),
                                 [&](Touch const& touch) { return touch.message == message; });
    return at != touches.end() ? at->step : 0;
}

Step explain(History const& history, Evidence const& evidence, OperationId from, OperationId to,
             Relations relations)
{
    if (relations.has(Relation::ww))
        for (Touch const& send : history.sends(to)) {
            std::int32_t const index = evidence.index(send.message);
            if (index < 1 || evidence.writer(send.message) != to)
                continue;
            MessageId const value = evidence.at(history.key_of(send.message), index - 1);
            if (evidence.writer(value) == from)
                return {from,
                        Relation::ww,
                        value,
                        send.message,
                        step_of(history.sends(from), value),
                        send.step};
        }
    if (relations.has(Relation::wr))
        for (Touch const& poll : history.polls(to))
            if (evidence.writer(poll.message) == from)
                return {from,
                        Relation::wr,
                        poll.message,
                        no_message,
                        step_of(history.sends(from), poll.message),
                        poll.step};
    Step step;
    step.from = from;
    step.relation = relations.has(Relation::process) ? Relation::process : Relation::realtime;
    return step;
}

// It begins with something that was read, if there is that, and then with what completed last.
void begin_well(std::vector<Step>& steps)
{
    auto const first =
        std::max_element(steps.begin(), steps.end(), [](Step const& a, Step const& b) {
            bool const a_reads = a.relation == Relation::wr;
            bool const b_reads = b.relation == Relation::wr;
            return a_reads != b_reads ? b_reads : a.from < b.from;
        });
    std::rotate(steps.begin(), first, steps.end());
}

}  // namespace

void find_cycles(History const& history, Evidence const& evidence, bool ww_deps,
                 Anomalies& anomalies)
{
    Dependencies const dependencies(history, evidence, ww_deps);
    anomalies.empty_transaction_graph = dependencies.empty();
    auto const all = dependencies.circles(ww | wr | Relation::process | Relation::realtime);
    if (all.empty())
        return;
    std::vector<std::uint32_t> whole(history.size());  // By operation: which of `all` it is in.
    for (std::uint32_t number = 0; number < all.size(); ++number)
        for (OperationId const id : all[number])
            whole[id.value] = number;
    std::vector<std::uint8_t> said(all.size());  // Of each: the kinds that were found in it.
    CircleSearch search(history, dependencies);
    for (Search const& one : searches) {
        if (!ww_deps && !one.relations.has(wr))
            continue;
        for (std::vector<OperationId> const& circle : dependencies.circles(one.relations)) {
            std::uint8_t& its = said[whole[circle.front().value]];
            if ((its & one.said_by) != 0)
                continue;
            its |= bit(one.kind);
            std::vector<OperationId> const path = search.shortest(circle, one.relations);
            Cycle cycle{one.kind, {}};
            for (std::size_t at = 0; at < path.size(); ++at)
                cycle.steps.push_back(explain(history, evidence, path[at],
                                              path[(at + 1) % path.size()], one.relations));
            begin_well(cycle.steps);
            anomalies.cycles.push_back(std::move(cycle));
        }
    }
    std::stable_sort(
        anomalies.cycles.begin(), anomalies.cycles.end(),
        [](Cycle const& a, Cycle const& b) { return a.steps.size() < b.steps.size(); });
}

}  // namespace odradek::kafka::history
