// Checks the states that the share coordinators store for one share partition: fencing, replay, and
// that neither the start offset nor a delivery count decreases.
#pragma once

#include <cstdint>
#include <optional>

#include "model/base/observations/share_coordinator.h"
#include "model/check/share/account.h"

namespace odradek::kafka::share_check {

class StateChecker {
public:
    // `ignored`: the state is outdated or not committed. `reset`: it was deleted or validly
    // reinitialized, so it need not follow from the previous state.
    enum class Result : std::uint8_t { ignored, stored, reset };

    Result observe(Scope const& scope, ShareStateStored const& event);
    void on_operator_request() { reset_requested_ = true; }
    void on_leader_loaded() { unread_reset_ = {}; }
    // No leader has loaded the state since this reset, so any write predates the reset.
    void expect_load(Stamp reset) { unread_reset_ = reset; }

    ShareState const* state() const
    {
        return uncommitted_ ? &uncommitted_->state : last_ ? &last_->state : nullptr;
    }

private:
    void check_replay(Scope const& scope, ShareStateStored const& event) const;
    void check_epochs(Scope const& scope, ShareStateStored const& event) const;
    void check_progress(Scope const& scope, ShareStateStored const& event) const;
    check::Proof last_proof() const;

    std::optional<ShareStateStored> last_;
    std::optional<ShareStateStored> uncommitted_;  // Loaded, but never reported as committed.
    Stamp stored_at_;
    Stamp unread_reset_;
    bool reset_requested_{false};
    bool was_reset_{false};  // And not written since.
};

}  // namespace odradek::kafka::share_check
