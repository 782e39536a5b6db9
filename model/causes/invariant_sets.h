// Sets of invariants that one kind of failure can break, as names separated by spaces.
#pragma once

#include <algorithm>
#include <string_view>

#include "model/base/catalog/laws.h"

namespace odradek::kafka::explain {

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

// Whether `text` contains `name` as a whole word.
constexpr bool lists_name(std::string_view text, std::string_view name)
{
    for (std::size_t begin = 0; begin < text.size();) {
        std::size_t const end = std::min(text.find_first_of(" ,:;", begin), text.size());
        if (text.substr(begin, end - begin) == name)
            return true;
        begin = end + 1;
    }
    return false;
}

// Such an invariant checks the user's programs, not Kafka.
inline bool is_application_invariant(std::string_view name)
{
    for (Law const& invariant : laws)
        if (invariant.name == name)
            return invariant.judged == Law::Judged::with_programs;
    return false;
}

}  // namespace odradek::kafka::explain
