// Checks one in-memory instance of a share partition, from its loading on: holders, delivery
// counts, locks, the start offset, the window and dead letters.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/check/share/account.h"

namespace odradek::kafka::share_check {

class LeaderChecker {
public:
    // Before 4.2, Kafka promises only that a fetch begins inside the window.
    enum class Window : std::uint8_t { limits_fetch, limits_first_offset };

    explicit LeaderChecker(Window window) : window_(window) {}

    void observe(Scope const& scope, SharePartitionChanged const& event);
    // Reports the locks that should have expired. `healed` is the time at which all faults ended.
    void finish(Scope const& scope, sim::Instant healed) const;
    void unload() { loaded_ = false; }

    bool is_loaded() const { return loaded_; }
    // The reason why it cannot deliver, if no acknowledgement or lock timeout can change that.
    std::optional<check::Proof> deadlock() const;

private:
    struct Lock {
        RecordState state{RecordState::available};
        std::int16_t count{0};
        bool writing{false};
        std::string member;
        Stamp changed;
        Stamp session_ended;
        sim::Instant deadline;

        bool operator==(Lock const&) const = default;
    };
    struct Transition {
        Scope const& scope;
        SharePartitionChanged const& event;
        ShareStateBatch range;
        Lock const& before;

        void violates(LawId invariant, std::string_view verb, std::string const& details) const;
    };

    void check_acquisition(Transition const& transition) const;
    static void check_release(Transition const& transition);
    static void check_dead_letter(Transition const& transition);
    void check_window(Scope const& scope, SharePartitionChanged const& event) const;
    void move_start(Scope const& scope, SharePartitionChanged const& event);
    void apply(Scope const& scope, SharePartitionChanged const& event, ShareStateBatch range);

    Window window_;
    RangeMap<Lock> locks_;
    Offset start_;
    Offset end_;
    bool loaded_{true};
    std::int32_t highest_limit_{0};
    std::optional<check::Proof> blocked_;  // Why the leader last failed to acquire records.
    bool read_fails_{false};               // `blocked_` is a failing read, and not a full window.
};

}  // namespace odradek::kafka::share_check
