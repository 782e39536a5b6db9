#include "model/check/share/state_checker.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"

namespace odradek::kafka::share_check {

namespace {

using StoredValue = std::pair<std::int16_t, RecordState>;

// The first offset that has a lower count in `after`, or the same count and an earlier state.
std::optional<Offset> first_regression(ShareState const& before, ShareState const& after)
{
    RangeMap<StoredValue> values;
    for (ShareStateBatch const& range : after.batches)
        values.update(range.first, range.last + 1, [&](Offset, Offset, StoredValue& value) {
            value = std::max(value, StoredValue{range.delivery_count, range.state});
        });
    std::optional<Offset> found;
    for (ShareStateBatch const& range : before.batches)
        values.for_each(std::max(range.first, after.start), range.last + 1,
                        [&](Offset begin, Offset, StoredValue const& value) {
                            if (!found && value < StoredValue{range.delivery_count, range.state})
                                found = begin;
                        });
    return found;
}

std::string stored_text(ShareState const& state)
{
    return fmt::format("start offset {}, leader epoch {}, state epoch {} and {} ranges",
                       state.start.value, state.leader_epoch.value, state.state_epoch,
                       state.batches.size());
}

}  // namespace

StateChecker::Result StateChecker::observe(Scope const& scope, ShareStateStored const& event)
{
    using Kind = ShareStateStored::Kind;
    if (last_ && event.coordinator_epoch < last_->coordinator_epoch)
        return Result::ignored;
    bool const is_new = !last_ || event.record_offset > last_->record_offset;
    if (event.kind != Kind::loaded && !is_new)
        return Result::ignored;
    if (event.kind == Kind::loaded && is_new) {
        uncommitted_ = event;
        return Result::ignored;
    }
    bool const initializes =
        event.kind == Kind::initialized || (last_ && event.initialized_at > last_->initialized_at);
    // A repeated initialization that changes nothing is not a new reset, so a leader that has
    // loaded the state is still up to date.
    bool const repeats = last_ && event.state == last_->state;
    // An initialization is a valid reset if an operator requested it, if it changes a reset state
    // before any write, or if a leader moves the start offset back to the end of a truncated log.
    bool const resets =
        event.kind == Kind::deleted ||
        (initializes && (reset_requested_ || (was_reset_ && !repeats) ||
                         (event.state.start != no_offset && !scope.log.truncation().what.empty())));
    if (last_ && !resets) {
        if (event.kind == Kind::loaded)
            check_replay(scope, event);
        else
            check_progress(scope, event);
        if (event.kind == Kind::written)
            check_epochs(scope, event);
    }
    was_reset_ = (resets || was_reset_) && event.kind != Kind::written;
    reset_requested_ &= !resets;
    stored_at_ = scope.now;
    last_ = event;
    uncommitted_.reset();
    if (event.kind == Kind::deleted)
        last_->state = {};
    return resets ? Result::reset : Result::stored;
}

check::Proof StateChecker::last_proof() const
{
    return {stored_at_,
            fmt::format("broker-{} stores {}", last_->broker.value, stored_text(last_->state))};
}

void StateChecker::check_replay(Scope const& scope, ShareStateStored const& event) const
{
    scope.verdicts.exercised(law("share-state-replay"));
    ShareState const& stored = last_->state;
    ShareState const& loaded = event.state;
    if (loaded.start != stored.start || loaded.leader_epoch != stored.leader_epoch ||
        loaded.state_epoch != stored.state_epoch || first_regression(stored, loaded) ||
        first_regression(loaded, stored))
        scope.contradicts(
            law("share-state-replay"), 1,
            fmt::format("broker-{} loads a state that differs from the committed one, with {}",
                        event.broker.value, stored_text(loaded)),
            last_proof());
}

void StateChecker::check_epochs(Scope const& scope, ShareStateStored const& event) const
{
    scope.verdicts.exercised(law("share-state-epoch"));
    if ((event.request_leader_epoch != no_epoch &&
         event.request_leader_epoch < last_->state.leader_epoch) ||
        (event.request_state_epoch >= 0 && event.request_state_epoch < last_->state.state_epoch))
        scope.contradicts(
            law("share-state-epoch"), 1,
            fmt::format(
                "broker-{} applies an outdated write with leader epoch {} and state epoch {}",
                event.broker.value, event.request_leader_epoch.value, event.request_state_epoch),
            last_proof());
    else if (unread_reset_)
        scope.contradicts(
            law("share-state-epoch"), 1,
            fmt::format(
                "broker-{} applies a write that is based on the state before an offset reset",
                event.broker.value),
            {unread_reset_, "the reset is stored"});
}

void StateChecker::check_progress(Scope const& scope, ShareStateStored const& event) const
{
    scope.verdicts.exercised(law("share-start-offset"));
    if (event.state.start < last_->state.start)
        scope.contradicts(law("share-start-offset"), 1,
                          fmt::format("broker-{} lowers the stored start offset from {} to {}",
                                      event.broker.value, last_->state.start.value,
                                      event.state.start.value),
                          last_proof());
    else if (std::optional<Offset> const offset = first_regression(last_->state, event.state))
        scope.contradicts(
            law("share-delivery-count"), 1,
            fmt::format("broker-{} reverts the stored delivery count or state of offset {}",
                        event.broker.value, offset->value),
            last_proof());
}

}  // namespace odradek::kafka::share_check
