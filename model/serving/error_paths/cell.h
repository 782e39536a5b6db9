// One cell of the table of error paths: a fault that is aimed at one operation of one program.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/time.h"

namespace odradek::kafka {

// In the order of testing. Kills come last, because a restart is expensive.
enum class OperationFault : std::uint8_t {
    fails,
    server_busy,
    server_error,
    hangs,
    response_lost,
    leader_lost,
    stopped,  // By SIGTERM, while the operation fails.
    killed_before,
    killed_after,
};
inline constexpr std::array operation_fault_names{"fails",   "server-busy",   "server-error",
                                                  "hangs",   "response-lost", "leader-lost",
                                                  "stopped", "killed-before", "killed-after"};

constexpr bool is_error_response(OperationFault fault)
{
    return fault == OperationFault::server_busy || fault == OperationFault::server_error;
}

constexpr bool is_kill(OperationFault fault)
{
    return fault == OperationFault::killed_before || fault == OperationFault::killed_after;
}

// The fault lasts until the program gives up.
constexpr bool is_persistent(OperationFault fault)
{
    return fault == OperationFault::fails || is_error_response(fault) ||
           fault == OperationFault::hangs;
}

// Ends a persistent fault before its time limit. Our choice: it bounds the cost of a program that
// retries without a backoff. One attempt every 120 ms reaches it at the default limit of 6 minutes.
inline constexpr std::uint64_t max_fault_attempts = 3000;

struct ErrorPathCell {
    // How far one run got with the cell.
    enum class Progress : std::uint8_t {
        waiting,
        not_reached,  // The operation did not occur again.
        met,          // By a random fault, which the client's retries may have hidden.
        injected,
        healed,
        recovered,  // All inputs have their outputs, and new ones succeed.
    };
    // To a persistent fault.
    enum class Reaction : std::uint8_t { none, gave_up, exited, retrying };

    // The check that would notice if the operation never happened.
    enum class Check : std::uint8_t {
        none,
        count,   // The operation has a constant number of successes for each input.
        flow,    // A flow or a caller depends on it.
        others,  // It has no effect of its own, or belongs to the handling of another's error.
    };

    std::string program;
    std::string operation;  // "produce orders", "db INSERT parcels"
    OperationFault fault{};
    // The name of the cell whose fault leads to this operation, as for a dead letter; or empty.
    std::string parent{};
    Progress progress{};
    Reaction reaction{};
    std::uint64_t attempts{0};
    sim::Instant begin{};
    sim::Instant end{};
    std::string error_line{};     // The last one that the program printed during the fault.
    std::uint64_t occurrence{1};  // Among the requests or records for one input.
    std::string server{};
    std::string form{};  // Set if it is a part of the operation's name.
    // If it gave up on the first input and went on with others, the attempts for that input.
    std::uint64_t input_attempts{0};
    Check check{};
    std::string doubt{};  // Why the recovery does not prove that no work was dropped.
    std::vector<std::string> dropped{};  // The rows that fell short, as "PROGRAM:OPERATION".

    std::string row() const;       // "cache set #2"
    std::string row_name() const;  // "worker:cache-set-#2"
    char const* fault_name() const
    {
        return operation_fault_names.at(static_cast<std::size_t>(fault));
    }
    std::string name() const;         // "worker:db-INSERT-parcels:fails"
    std::string description() const;  // "`db INSERT parcels` fails"
    // A pattern has the first parts of the name, or * for any of them.
    bool matches(std::string_view pattern) const;
    bool matches_any(std::vector<std::string> const& patterns) const;
};
inline constexpr std::array cell_progress_names{"waiting",  "not-reached", "met",
                                                "injected", "healed",      "recovered"};
inline constexpr std::array cell_reaction_names{"none", "gave-up", "exited", "retrying"};
inline constexpr std::array cell_check_names{"none", "count", "flow", "others"};

struct ErrorPathResult {
    std::vector<ErrorPathCell> cells;
};

}  // namespace odradek::kafka
