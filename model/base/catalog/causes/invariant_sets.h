// Sets of invariants that one kind of failure can break, as names separated by spaces.
#pragma once

#include <algorithm>
#include <string_view>

#include "model/base/catalog/laws.h"

namespace odradek::kafka {

// A partition has lost committed records.
inline constexpr std::string_view broken_by_log_loss =
    " lost-write unseen inconsistent-offsets leader-has-committed isr-has-committed "
    "elr-holds-committed committed-prefix-agree uncommitted-read hw-regress duplicate "
    "nonmonotonic-send sequences-contiguous poll-skip int-poll-skip nonmonotonic-poll "
    "reset-skips-nothing replicas-identical-after-settle deleted-stays-deleted txn-atomic G1a "
    "precommitted-read hanging-transaction one-open-transaction committed-offset-monotonic "
    "lost-processing double-processing ";

// A replica's view of the remote tier is wrong.
inline constexpr std::string_view broken_in_tiers =
    " tiered-durability tiered-log-start remote-read-correct tiered-offset-lookup "
    "remote-offset-covered tiered-replica-state tiering-progress remote-garbage ";

// Records or producer state are missing from the start or the middle of a tiered log.
inline constexpr std::string_view broken_by_tiered_loss =
    " lost-write unseen sequences-contiguous replicas-identical-after-settle log-start-asked "
    "reset-skips-nothing poll-skip duplicate txn-atomic G1a precommitted-read hanging-transaction "
    "one-open-transaction lost-processing double-processing committed-offset-monotonic "
    "share-group-drains ";

// A transaction has no marker, or the marker of another transaction.
inline constexpr std::string_view broken_by_wrong_marker =
    " txn-atomic G1a precommitted-read hanging-transaction one-open-transaction lost-write unseen "
    "lost-processing double-processing ";

// A group resumes from an outdated offset.
inline constexpr std::string_view broken_by_stale_offset =
    " committed-offset-monotonic double-processing ";

// A member of a group has failed permanently.
inline constexpr std::string_view broken_by_dead_member = " group-owns-all groups-stable lag-zero ";

// Brokers receive no metadata from the controller.
inline constexpr std::string_view broken_by_stale_metadata =
    " metadata-cache-agrees zookeeper-agrees-with-log led-when-possible deleted-topic-gone "
    "replicas-identical-after-settle unseen hanging-transaction txn-atomic group-rebalance-ends "
    "group-owns-all ";

// A violation of one of `invariants` keeps its partition or group from reaching the final `states`
// (expect.final).
struct BlockedStates {
    std::string_view invariants;
    std::string_view states;
};

inline constexpr BlockedStates blocked_states[] = {
    {"led-when-possible metadata-cache-agrees metadata-followed zookeeper-agrees-with-log",
     "all-partitions-online isr-full preferred-leaders reassignments-complete replicas-identical "
     "lag-zero no-hanging-transactions"},
    {"replicas-identical-after-settle tiering-progress",
     "isr-full preferred-leaders reassignments-complete replicas-identical"},
    {"offsets-contiguous committed-prefix-agree offset-epoch-unique", "replicas-identical"},
    {"hanging-transaction", "no-hanging-transactions lag-zero"},
    {"group-owns-all group-rebalance-ends group-single-owner share-group-drains",
     "groups-stable lag-zero"},
    {"remote-read-correct tiered-durability", "lag-zero"},
    {"quorum-led-after-settle", "controller-present"},
};

// Whether `text` contains `name` as a whole word.
constexpr bool lists_name(std::string_view text, std::string_view name)
{
    for (std::size_t begin = 0; begin < text.size();) {
        std::size_t const end = std::min(text.find(' ', begin), text.size());
        if (text.substr(begin, end - begin) == name)
            return true;
        begin = end + 1;
    }
    return false;
}

// Whether a violation of `invariant` can explain that the final state `state` was not reached.
// `state` can also name a notice or an invariant about work that was not done.
inline bool can_block(std::string_view invariant, std::string_view state)
{
    return std::ranges::any_of(blocked_states, [&](BlockedStates const& row) {
        return lists_name(row.invariants, invariant) &&
               (lists_name("not-recovered step-unfinished nothing-received nothing-acknowledged",
                           state) ||
                has_trait(state, Law::failed_work) || lists_name(row.states, state));
    });
}

// Such an invariant checks the user's programs, not Kafka.
inline bool is_application_invariant(std::string_view name)
{
    for (Law const& invariant : laws)
        if (invariant.name == name)
            return invariant.judged == Law::Judged::with_programs;
    return false;
}

}  // namespace odradek::kafka
