// The invariants, for code that lists them or looks them up. law_table.h declares each one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "sim/property.h"

namespace odradek::kafka {

struct Law {
    enum class Seen : std::uint8_t {
        inside,      // In what servers do and know.
        by_clients,  // In what clients are told and given: an anomaly, and its name says which.
    };
    enum class Judged : std::uint8_t {
        always,
        on_request,     // An application may want it, and Kafka does not promise it.
        in_histories,   // Of clients only (model/analysis/history/), not while a cluster runs.
        with_programs,  // Only in runs with program workloads (model/serving/wire/).
        with_tiering,
        with_share_groups,
        with_replica_moves,
        with_security,  // Also if a client uses TLS or SASL although the cluster does not.
    };

    std::string_view name;
    std::string_view sentence;
    std::string_view counts{"time"};  // What there is one of, or many, when it is broken.
    Seen seen{Seen::inside};
    sim::PropertyKind kind{sim::PropertyKind::always};
    Judged judged{Judged::always};
    // What is said of it where a history of clients has broken it.
    std::string_view broken{};
    // A violation is the risk of this other one, and an expectation about that covers both.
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

// Its place in the table.
struct LawId {
    std::size_t value{0};
};

}  // namespace odradek::kafka
