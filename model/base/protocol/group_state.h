// Words of consumer groups: the states of one as its coordinator has it. Source:
// org.apache.kafka.coordinator.group.classic.ClassicGroupState,
// org.apache.kafka.coordinator.group.modern.consumer.ConsumerGroup.ConsumerGroupState.
//
// classic protocol     | joins                  | syncs    | heartbeats | goes on to
// Empty                | begins a rebalance     | refused  | refused    | PreparingRebalance
// PreparingRebalance   | wait                   | refused  | told of it | CompletingR., Empty
// CompletingRebalance  | again if it changed    | wait     | counted    | Stable, PreparingR.
// Stable               | again, or as it was    | answered | counted    | PreparingRebalance
// Dead                 | refused                | refused  | refused    |
//
// KIP-848: no state is entered, each is what epochs say.
// Empty                | there is no member
// Assigning            | the target assignment is older than the group
// Reconciling          | some member has not reached it yet
// Stable               | every member has what it is to have
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace odradek::kafka {

enum class GroupState : std::uint8_t {
    empty,
    preparing_rebalance,
    completing_rebalance,
    stable,
    dead,
    assigning,
    reconciling,
};

constexpr std::string_view name_of(GroupState state)  // Kafka's: "PreparingRebalance".
{
    constexpr std::array<std::string_view, 7> names{
        "Empty", "PreparingRebalance", "CompletingRebalance", "Stable",
        "Dead",  "Assigning",          "Reconciling"};
    return names[static_cast<std::size_t>(state)];
}
constexpr std::string_view to_string(GroupState state) { return name_of(state); }

// Nobody is on the way to anything.
constexpr bool is_settled(GroupState state)
{
    return state == GroupState::stable || state == GroupState::empty || state == GroupState::dead;
}

// What a member of a group of KIP-848 is by its own word. Source:
// org.apache.kafka.clients.consumer.internals.MemberState.
enum class MembershipState : std::uint8_t {
    unsubscribed,     // It is no member, and does not want to be one.
    joining,          // It asks to be one.
    reconciling,      // It is to have other partitions than it has.
    acknowledging,    // It has them, and will say so at once.
    stable,           // It has what it is to have.
    fenced,           // The group does not count on it any more; it will join again.
    prepare_leaving,  // It gives everything back, to leave.
    leaving,          // It will say at once that it leaves.
    fatal,            // It cannot be a member.
    stale,            // Its application has not polled for too long: it has left, until it does.
};

constexpr std::string_view name_of(MembershipState state)  // Kafka's: "PREPARE_LEAVING".
{
    constexpr std::array<std::string_view, 10> names{
        "UNSUBSCRIBED", "JOINING",         "RECONCILING", "ACKNOWLEDGING", "STABLE",
        "FENCED",       "PREPARE_LEAVING", "LEAVING",     "FATAL",         "STALE"};
    return names[static_cast<std::size_t>(state)];
}
constexpr std::string_view to_string(MembershipState state) { return name_of(state); }

// May a classic group go from one to the other (ClassicGroupState.validPreviousStates)?
constexpr bool may_follow(GroupState from, GroupState to)
{
    using S = GroupState;
    switch (to) {
    case S::empty:
    case S::completing_rebalance:
        return from == S::preparing_rebalance;
    case S::preparing_rebalance:
        return from == S::stable || from == S::completing_rebalance || from == S::empty;
    case S::stable:
        return from == S::completing_rebalance;
    case S::dead:
        return true;
    case S::assigning:
    case S::reconciling:
        return false;
    }
    return false;
}

}  // namespace odradek::kafka
