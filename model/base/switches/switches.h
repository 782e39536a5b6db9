// Protocol rules as switches: what a KIP or a fix introduced can be turned back, and a judge must
// then speak.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "model/base/versions/version.h"

namespace odradek::kafka {

// How a follower brings its log in line with a new leader's.
enum class Truncation : std::uint8_t {
    high_watermark,      // Before KIP-101: to its own high watermark, on becoming a follower.
    kip_101,             // Asks (OffsetsForLeaderEpoch) where its latest epoch ended; once.
    kip_279,             // Asks for epoch and end, again with an older epoch until both know it.
    kip_320_first_try,   // A draft: lazily, when a fetch tells that the logs part; unfenced.
    kip_320_truncating,  // As kip_279, and every request is fenced by the current leader epoch.
    kip_320,             // Lazily and fenced: by the diverging epoch in the fetch response.
};
// Requests name the leader epoch the follower believes in, and leaders refuse any other (KIP-320).
constexpr bool is_fenced(Truncation truncation)
{
    return truncation == Truncation::kip_320_truncating || truncation == Truncation::kip_320;
}
// A new leader epoch begins with OffsetsForLeaderEpoch, before the first fetch in it.
constexpr bool asks_for_epochs(Truncation truncation)
{
    return truncation == Truncation::kip_101 || truncation == Truncation::kip_279 ||
           truncation == Truncation::kip_320_truncating;
}
// A fetch names the epoch of the follower's last record, and the answer may say that logs part.
constexpr bool truncates_on_fetch(Truncation truncation)
{
    return truncation == Truncation::kip_320_first_try || truncation == Truncation::kip_320;
}

// Each table, model/base/switches/NAME.cpp, has its IDs in rules/NAME.h. So a new switch recompiles
// only the files that read a switch of the same table.
enum class SwitchTable : std::uint8_t {
    broker,
    changes,
    consumer_groups,
    controller,
    groups,
    kraft,
    migration,
    open,
    replica_moves,
    replication,
    share_coordinator,
    share_leader,
    storage,
    tiered,
    transactions,
    zk_controller,
    zookeeper_brokers,
    count,
};
using SwitchId = std::uint16_t;
inline constexpr SwitchId switches_per_table = 48;

constexpr SwitchId first_switch_of(SwitchTable table)
{
    return static_cast<SwitchId>(static_cast<SwitchId>(table) * switches_per_table);
}

// The switches as a run reads them, such as `switches[rule::pre_vote]`. A fix that is on is true.
class ProtocolSwitches {
public:
    ProtocolSwitches();  // Those of Kafka 4.1.

    bool operator[](SwitchId id) const { return is_on_[id]; }
    bool& operator[](SwitchId id) { return is_on_[id]; }
    bool operator==(ProtocolSwitches const&) const = default;

    Truncation truncation{Truncation::kip_320};

private:
    friend ProtocolSwitches default_switches(KafkaVersion version);
    explicit ProtocolSwitches(KafkaVersion version);

    std::array<bool, first_switch_of(SwitchTable::count)> is_on_{};
};

// What a user sees and writes. `values` in the order in which Kafka had them; a fix has "off" and
// "on".
struct SwitchValue {
    std::string_view name;
    std::string_view source;  // KIP or ticket that brought it.
    std::string_view rule;    // What is done under it.
    std::string_view also{};  // Another name for it that is understood.
    bool simulated{true};
    KafkaVersion since{0, 0};  // The first version that does so.
};

struct Switch {
    std::string_view name;
    std::string_view doc;
    std::vector<SwitchValue> values;
    std::string_view read_in;  // Class and method of Kafka: "Partition.makeLeader".
    std::string_view judge;    // What a judge says when the rule is turned back.
    std::optional<SwitchId> id{};  // None for `truncation`, which has more than two values.

    // The value is an index into `values`.
    std::size_t get(ProtocolSwitches const& switches) const;
    void set(ProtocolSwitches& switches, std::size_t value) const;
};

// By room, then in the order of the tables.
std::vector<Switch> const& all_switches();
Switch const* find_switch(std::string_view name);

// The rules of a version, before any override.
ProtocolSwitches default_switches(KafkaVersion version);

std::string_view to_string(Truncation truncation);

}  // namespace odradek::kafka
