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

// An index into `laws`.
struct LawId {
    std::size_t value{0};
};

}  // namespace odradek::kafka
