// The steps that change passwords and ACLs, on their way to the gateway, which has that state.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "model/scenario/action.h"

namespace odradek::kafka {

struct UndoSecurityStep {
    std::uint32_t number{0};
};

class SecuritySteps {
public:
    struct Change {
        std::uint32_t number{0};
        std::optional<Action> action;  // If empty, undoes the change with this number.
    };

    UndoSecurityStep apply(Action const& action)
    {
        pending_.push_back({next_number_, action});
        return {next_number_++};
    }
    void undo(UndoSecurityStep step) { pending_.push_back({step.number, std::nullopt}); }
    bool has_pending() const { return !pending_.empty(); }
    std::vector<Change> take_pending() { return std::exchange(pending_, {}); }

private:
    std::vector<Change> pending_;
    std::uint32_t next_number_{0};
};

}  // namespace odradek::kafka
