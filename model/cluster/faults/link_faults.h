// Tracks the active network faults: partitions, held messages, and slow or lossy links.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "model/base/protocol/types.h"
#include "model/cluster/engine.h"
#include "model/scenario/action.h"

namespace odradek::kafka {

class LinkFaults {
public:
    // A fault in one direction of one link.
    struct Fault {
        enum class Kind : std::uint8_t { cut, hold, bad, silent_address, failing_address } kind{};
        std::uint32_t step{0};
        HostId from;
        HostId to;
        std::uint32_t number{0};  // For Kind::bad: the ID that the network assigned.
        bool silent{false};       // The link is not cut, but delivers nothing.

        bool operator==(Fault const&) const = default;
    };

    // `action`: partition, isolate, hold, link or unreachable-address.
    Fault add(Engine& engine, Action const& action, std::uint32_t step, HostId from, HostId to);
    // Ends the fault, unless it has already been healed.
    void end(Engine& engine, Fault const& fault);
    // Heals the faults that involve the hosts `hosts` (empty: all), optionally only those of one
    // step.
    // Returns false if there was no such fault.
    bool heal(Engine& engine, std::vector<HostId> const& hosts, std::optional<std::uint32_t> step);
    bool any() const { return !faults_.empty(); }
    // Whether messages pass in both directions.
    bool connects(Engine const& engine, NodeId a, NodeId b) const;
    // Whether a `link` fault slows down either direction.
    bool degrades(HostId a, HostId b) const;

private:
    void revert_link_fault(Engine& engine, Fault const& fault);

    std::vector<Fault> faults_;  // In the order in which they began.
    // The links that are not cut and yet deliver nothing: they hold, lose or reset everything.
    std::multiset<std::pair<HostId, HostId>> silent_;
};

// Calls visit(from, to) for each link between the sides or, without sides, between the targets and
// the rest of `all`. A one-way fault affects only the links that leave the first side.
template <class Nodes, class Visit>
void for_each_link(Nodes const& targets, std::vector<Nodes> sides, Nodes all, bool symmetric,
                   Visit visit)
{
    if (sides.empty()) {
        for (auto const& target : targets)
            std::erase(all, target);
        sides = {targets, all};
    }
    for (std::size_t i = 0; i < (symmetric ? sides.size() : 1); ++i)
        for (std::size_t j = i + 1; j < sides.size(); ++j)
            for (auto const& a : sides[i])
                for (auto const& b : sides[j]) {
                    visit(a, b);
                    if (symmetric)
                        visit(b, a);
                }
}

// The distinct pairs of hosts that a network action affects.
std::vector<std::pair<HostId, HostId>> links_of(Action const& action,
                                                std::vector<NodeId> const& targets,
                                                std::vector<std::vector<NodeId>> const& sides,
                                                Engine const& engine);

}  // namespace odradek::kafka
