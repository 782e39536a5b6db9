#include "model/analysis/history/dependencies.h"

#include <algorithm>
#include <utility>

#include <boost/graph/compressed_sparse_row_graph.hpp>
#include <boost/graph/strong_components.hpp>

namespace odradek::kafka::history {

Dependencies::Dependencies(History const& history, Evidence const& evidence, bool ww_deps)
    : history_(history), begins_(history.size() + 1)
{
    std::vector<Edge> found;  // By `to`.
    auto const add = [&](OperationId from, OperationId to, Relation why) {
        if (from == no_operation || from == to)
            return;
        if (!found.empty() && found.back().from == from && found.back().to == to)
            found.back().why = found.back().why | why;
        else
            found.push_back({from, to, why});
    };
    std::vector<OperationId> last(history.processes(), no_operation);
    for (OperationId id{0}; id.value < history.size(); id = id.next()) {
        for (Touch const& poll : history.polls(id))
            add(evidence.writer(poll.message), id, Relation::wr);
        if (ww_deps)
            for (Touch const& send : history.sends(id))
                if (std::int32_t const index = evidence.index(send.message);
                    index > 0 && evidence.writer(send.message) == id)
                    add(evidence.writer(evidence.at(history.key_of(send.message), index - 1)), id,
                        Relation::ww);
        if (takes_part(id) && history[id].outcome == Outcome::ok) {
            add(std::exchange(last[history[id].process], id), id, Relation::process);
            oks_.push_back(id);
        }
    }
    // Those of one operation together: counted first, then put there.
    for (Edge const& edge : found)
        ++begins_[edge.from.value + 1];
    for (std::size_t id = 1; id < begins_.size(); ++id)
        begins_[id] += begins_[id - 1];
    edges_.resize(found.size());
    std::vector<std::uint32_t> free = begins_;
    for (Edge const& edge : found)
        edges_[free[edge.from.value]++] = edge;
}

bool Dependencies::is_before(OperationId a, OperationId b) const
{
    return history_[a].outcome == Outcome::ok && history_[b].invoked &&
           history_[a].completed_at < history_[b].invoked_at;
}

bool Dependencies::empty() const
{
    if (!edges_.empty() || oks_.empty())
        return edges_.empty();
    for (OperationId id{0}; id.value < history_.size(); id = id.next())
        if (takes_part(id) && is_before(oks_.front(), id))
            return false;
    return true;
}

// Of what was over before something else began there are as many pairs as there are operations,
// squared. So there is a chain of moments, one after each operation that happened: it leads into
// its moment, and the latest moment before another began leads into that one.
std::vector<std::vector<OperationId>> Dependencies::circles(Relations relations) const
{
    using Graph =
        boost::compressed_sparse_row_graph<boost::directedS, boost::no_property, boost::no_property,
                                           boost::no_property, std::uint32_t, std::uint32_t>;
    std::uint32_t const operations = history_.size();
    std::vector<std::pair<std::uint32_t, std::uint32_t>> edges;
    for (Edge const& edge : edges_)
        if (edge.why.has(relations))
            edges.emplace_back(edge.from.value, edge.to.value);
    if (relations.has(Relation::realtime)) {
        for (std::uint32_t moment = 0; moment < oks_.size(); ++moment) {
            edges.emplace_back(oks_[moment].value, operations + moment);
            if (moment > 0)
                edges.emplace_back(operations + moment - 1, operations + moment);
        }
        for (OperationId id{0}; id.value < operations; id = id.next()) {
            if (!takes_part(id) || !history_[id].invoked)
                continue;
            auto const later = std::lower_bound(
                oks_.begin(), oks_.end(), history_[id].invoked_at,
                [&](OperationId ok, std::uint32_t at) { return history_[ok].completed_at < at; });
            if (later != oks_.begin())
                edges.emplace_back(
                    operations + static_cast<std::uint32_t>(later - oks_.begin()) - 1, id.value);
        }
    }
    Graph const graph(boost::edges_are_unsorted_multi_pass, edges.begin(), edges.end(),
                      operations + static_cast<std::uint32_t>(oks_.size()));
    std::vector<std::uint32_t> component(boost::num_vertices(graph));
    std::uint32_t const components = boost::strong_components(
        graph, boost::make_iterator_property_map(component.begin(),
                                                 boost::get(boost::vertex_index, graph)));

    std::vector<std::uint32_t> members(components);
    for (std::uint32_t id = 0; id < operations; ++id)
        ++members[component[id]];
    std::vector<std::vector<OperationId>> circles;
    std::vector<std::uint32_t> circle_of(components, components);
    for (OperationId id{0}; id.value < operations; id = id.next()) {
        std::uint32_t const its = component[id.value];
        if (members[its] < 2)
            continue;
        if (circle_of[its] == components) {
            circle_of[its] = static_cast<std::uint32_t>(circles.size());
            circles.emplace_back();
        }
        circles[circle_of[its]].push_back(id);
    }
    return circles;
}

}  // namespace odradek::kafka::history
