// The invariants, for code that lists them or looks them up. law_table.h declares each one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "sim/property.h"

namespace odradek::kafka {

// An invariant.
struct Law {
    // Where a violation is visible.
    enum class Seen : std::uint8_t {
        inside,      // In the servers' internal state.
        by_clients,  // In the results that clients receive. The name is that of the anomaly.
    };
    // When the invariant is checked.
    enum class Judged : std::uint8_t {
        always,
        on_request,     // An application may need it, but Kafka does not guarantee it.
        in_histories,   // Only in client histories (model/analysis/history/), not during a run.
        with_programs,  // Only in runs with program workloads (model/serving/wire/).
        with_tiering,
        with_share_groups,
        with_replica_moves,
        with_security,  // Also if a client uses TLS or SASL although the cluster does not.
    };

    // Properties of a violation that matter in the search for its cause.
    enum Trait : std::uint16_t {
        missing_record = 1U << 0U,  // An acknowledged record cannot be read.
        backdated = 1U << 1U,    // It has the time of an acknowledgement or poll, before its cause.
        loses_work = 1U << 2U,   // Records do not reach their consumers.
        failed_work = 1U << 3U,  // It sums up the failed inputs of a workload.
        of_processing = 1U << 4U,     // It names an input, but the fault can be in the output.
        spans_partitions = 1U << 5U,  // It compares the partitions of a transaction.
        open_transaction = 1U << 6U,
        of_quorum_election = 1U << 7U,
        stalled_tiering = 1U << 8U,
        leaves_tiers_intact = 1U << 9U,  // No other violation follows from it.
    };

    std::string_view name;
    std::string_view sentence;        // The property that must hold, as users read it.
    std::string_view counts{"time"};  // The unit in which violations are counted.
    Seen seen{Seen::inside};
    sim::PropertyKind kind{sim::PropertyKind::always};
    Judged judged{Judged::always};
    // The description of a violation in a client history.
    std::string_view broken{};
    // The invariant that a violation puts at risk. An expectation about that one covers both.
    std::string_view precursor_of{};
    unsigned traits{0};

    constexpr bool needs_feature() const
    {
        return judged == Judged::with_tiering || judged == Judged::with_share_groups ||
               judged == Judged::with_replica_moves || judged == Judged::with_security;
    }
    constexpr bool is_judged_in_runs() const { return judged != Judged::in_histories; }
};

extern std::span<Law const> const laws;

// Whether an entry of `expect` that names `entry` applies to `invariant`.
bool covers_invariant(std::string_view entry, std::string_view invariant);

// False for a name that is not an invariant.
bool has_trait(std::string_view invariant, Law::Trait trait);

// An index into `laws`.
struct LawId {
    std::size_t value{0};
};

}  // namespace odradek::kafka
