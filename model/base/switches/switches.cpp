#include "model/base/switches/switches.h"

#include <algorithm>
#include <utility>

#include "model/base/switches/table.h"
#include "sim/ensure.h"

namespace odradek::kafka {

std::vector<Switch> const& all_switches()
{
    static std::vector<Switch> const switches = [] {
        std::vector<Switch> rows;
        add_replication_switches(rows);
        add_broker_switches(rows);
        add_storage_switches(rows);
        add_transaction_switches(rows);
        add_group_switches(rows);
        add_consumer_group_switches(rows);
        add_controller_switches(rows);
        add_zk_controller_switches(rows);
        add_kraft_switches(rows);
        add_zookeeper_broker_switches(rows);
        add_migration_switches(rows);
        add_changes(rows);
        add_open_switches(rows);
        add_replica_move_switches(rows);
        add_tiered_switches(rows);
        add_share_leader_switches(rows);
        add_share_coordinator_switches(rows);
        std::array<bool, first_switch_of(SwitchTable::count)> is_taken{};
        for (Switch const& each : rows)
            ENSURE(!each.id || !std::exchange(is_taken.at(*each.id), true),
                   "a table must not have more switches than switches_per_table");
        return rows;
    }();
    return switches;
}

Switch const* find_switch(std::string_view name)
{
    auto const& all = all_switches();
    auto const found =
        std::find_if(all.begin(), all.end(), [&](Switch const& s) { return s.name == name; });
    return found == all.end() ? nullptr : &*found;
}

Switch row(SwitchId id, Fix const& fix)
{
    return {.name = fix.name,
            .doc = fix.doc,
            .values = {{.name = "off",
                        .source = fix.since == no_release ? "Kafka" : "before the change",
                        .rule = fix.off},
                       {.name = "on", .source = fix.source, .rule = fix.on, .since = fix.since}},
            .read_in = fix.read_in,
            .judge = fix.judge,
            .id = id};
}

std::size_t Switch::get(ProtocolSwitches const& switches) const
{
    return id ? std::size_t{switches[*id]} : static_cast<std::size_t>(switches.truncation);
}

void Switch::set(ProtocolSwitches& switches, std::size_t value) const
{
    if (id)
        switches[*id] = value == 1;
    else
        switches.truncation = static_cast<Truncation>(value);
}

ProtocolSwitches::ProtocolSwitches(KafkaVersion version)
{
    for (Switch const& each : all_switches())
        for (std::size_t value = 0; value < each.values.size(); ++value)
            if (each.values[value].since <= version)
                each.set(*this, value);
}

ProtocolSwitches::ProtocolSwitches()
{
    static ProtocolSwitches const defaults(KafkaVersion{4, 1});
    *this = defaults;
}

ProtocolSwitches default_switches(KafkaVersion version) { return ProtocolSwitches(version); }

}  // namespace odradek::kafka
