// What an application does with the records that poll() gave it: how long it takes for them, here
// or in another thread, all at once or one by one. Whose they are is told when they are done.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "model/base/process/out.h"
#include "model/client/consumer/fetch_request_manager.h"
#include "model/scenario/scenario.h"
#include "sim/random/distribution.h"

namespace odradek::kafka {

class PolledWork {
public:
    PolledWork(std::uint32_t client, ReaderWorkload const& workload);

    // So long from here on, for each poll or for each record.
    void set_processing(std::optional<DurationSpec> const& processing, bool per_record);
    bool per_record() const { return per_record_; }
    Duration takes(Env const& env) const;

    // -- Here: what the last poll() gave, until it is done
    std::vector<GivenOut>& given() { return given_; }
    std::vector<GivenOut> const& given() const { return given_; }
    void begin() { place_ = taken_ = {}; }
    // The time is over that it takes, or one record of it. False: there are others.
    bool step(Out& out);
    // The ranges that step() has completed since the last call.
    std::vector<GivenOut> take_processed();

    // -- In another thread, which works on all of it in order
    void hand_over(Env const& env, Duration takes);
    bool handed_over() const { return !handed_.empty(); }
    Instant next_done() const { return handed_.empty() ? Instant::never() : handed_.front().done; }
    // The next that it is done with by now.
    std::optional<std::vector<GivenOut>> take_done(Env const& env, Out& out);
    // Of others somebody else works now.
    void keep_only(Positions const& positions);

    void tell_done(std::vector<GivenOut> const& given, Out& out) const;
    void forget();

private:
    static constexpr sim::Site processing_site{"reader.processing"};
    // What is worked on record by record: where it is.
    struct Place {
        std::size_t given{0};  // All before it are done.
        Offset next{no_offset};
    };
    struct Handed {
        std::vector<GivenOut> given;
        Instant done;  // Or the next record of it; never: not before those in front of it.
        Place place{};
    };
    bool record_done(std::vector<GivenOut> const& given, Place& place, Out& out) const;

    std::uint32_t client_;
    std::string group_;
    sim::Distribution processing_;
    bool per_record_{false};
    std::vector<GivenOut> given_;
    Place place_;                // In it.
    Place taken_;                // The end of the ranges that take_processed() has returned.
    std::deque<Handed> handed_;  // In the order in which it is done.
};

}  // namespace odradek::kafka
