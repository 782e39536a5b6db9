// The armed `drop-request` and `drop-response` steps, and how often each one has fired.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/scenario/action.h"
#include "sim/id.h"

namespace odradek::kafka {

struct DisarmRequestFault {
    std::uint32_t number{0};
};

class RequestFaults {
public:
    struct Request {
        sim::NodeId client;
        sim::NodeId server;
        std::string_view api{};  // Empty for a request to a service or program, which has `text`.
        std::string_view client_id{};
        std::vector<std::string> topics{};
        std::string_view text{};
        std::string_view client_name{};  // "shop[0]", which `clientId` can name too.
        // A simulated client beside external ones. Only `target` or `clientId` can select it.
        bool must_be_named{false};
    };
    enum class Effect : std::uint8_t { none, disconnect, silence };

    DisarmRequestFault arm(std::uint32_t step, Action const& action,
                           std::vector<sim::NodeId> targets);
    void disarm(DisarmRequestFault fault) { revision_ += armed_.erase(fault.number); }
    bool any_armed() const { return !armed_.empty(); }
    bool is_armed(std::uint32_t step) const;
    // Changes whenever a fault is armed, used up or disarmed.
    std::uint64_t revision() const { return revision_; }
    // Whether a fault could match a Kafka request of this client, to any server.
    bool may_affect(Request const& request) const;
    // Fires the oldest matching fault of that action.
    Effect fire(Verb verb, Request const& request);
    // By step number, for every step that has been armed.
    std::map<std::uint32_t, std::int64_t> const& fired() const { return fired_; }
    // Faults are numbered from 0, in the order in which they were armed.
    bool has_fired(std::uint32_t number) const { return fired_numbers_.contains(number); }

private:
    struct Armed {
        std::uint32_t step{0};
        Verb verb{};
        DropDetails rule;  // `skip` and `count` count down.
        bool has_target{false};
        std::vector<sim::NodeId> targets;

        bool admits_client(Request const& request) const;
        bool matches(Request const& request) const;
    };

    std::map<std::uint32_t, Armed> armed_;
    std::uint32_t next_number_{0};
    std::uint64_t revision_{0};
    std::map<std::uint32_t, std::int64_t> fired_;
    std::set<std::uint32_t> fired_numbers_;
};

}  // namespace odradek::kafka
