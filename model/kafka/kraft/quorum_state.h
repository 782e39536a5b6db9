// What a node of the metadata quorum is in its epoch, and what follows from that alone: who leads,
// for whom it has voted and may vote. Source: QuorumState.
#pragma once

#include <optional>
#include <utility>
#include <variant>

#include "model/base/messages/quorum/vote.h"
#include "model/base/process/out.h"
#include "model/kafka/kraft/epoch_state.h"

namespace odradek::kafka {

class QuorumState {
public:
    explicit QuorumState(ReplicaKey self) : self_(self) {}
    void listens_at(NodeId node) { node_ = node; }
    // The one that it keeps its log in; known once that was read.
    void set_directory(DirectoryId directory) { self_.directory = directory; }

    ReplicaKey const& self() const { return self_; }
    NodeId node() const { return node_; }
    Epoch epoch() const { return epoch_; }
    EpochState const& state() const { return state_; }
    template <class State>
    bool is() const
    {
        return std::holds_alternative<State>(state_);
    }
    // Null: it is something else.
    template <class State>
    State const* as() const
    {
        return std::get_if<State>(&state_);
    }
    template <class State>
    State* as()
    {
        return std::get_if<State>(&state_);
    }
    // For who knows that it is one.
    template <class State>
    State& get()
    {
        return std::get<State>(state_);
    }
    template <class State>
    State const& get() const
    {
        return std::get<State>(state_);
    }

    BrokerId leader() const;  // Of this epoch, -1 unknown; also itself.
    std::optional<NodeId> leader_node() const;
    std::optional<ReplicaKey> voted() const;  // In this epoch.
    // Does it vote, or would it, with a log that ends there? `by_followers`: it would also while it
    // hears from its leader.
    bool may_vote(VoteRequest const& request, EpochAndOffset log_end, bool by_followers) const;

    void enter(EpochState next, Epoch epoch)
    {
        state_ = std::move(next);
        epoch_ = epoch;
    }

private:
    ReplicaKey self_;
    NodeId node_;  // Where it listens.
    Epoch epoch_{0};
    EpochState state_{Unattached{}};
};

}  // namespace odradek::kafka
