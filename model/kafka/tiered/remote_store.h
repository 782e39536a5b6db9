// The object store behind all brokers' RemoteStorageManager. It is strongly consistent, never loses
// an object, and serves any number of operations at once. An operation takes effect when it ends.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "model/base/process/extension_process.h"
#include "model/kafka/tiered/segment_objects.h"
#include "model/scenario/action.h"
#include "sim/random/distribution.h"

namespace odradek::kafka::tiered {

class RemoteStore final : public ExtensionProcess {
public:
    explicit RemoteStore(RemoteStoreSettings settings) : settings_(std::move(settings)) {}
    std::unique_ptr<ExtensionProcess> clone() const override
    {
        return std::make_unique<RemoteStore>(*this);
    }

    void on_start(Env const& /*env*/, Out& /*out*/) override { pending_.clear(); }
    void on_request(Env const& env, RequestId request, Message const& message, Out& out) override;
    void on_timer(Env const& env, Timer which, Out& out) override;

    // Adds a fault that affects the calls of `brokers`. `step` is the number of the scenario step
    // that injects it. Returns the fault's number.
    std::uint32_t add_fault(RemoteStoreDetails const& details, std::vector<NodeId> brokers,
                            std::uint32_t step);
    void end_fault(std::uint32_t number) { faults_.erase(number); }
    // Ends the faults of a step, or of all steps, for some brokers, or for all if none is given.
    bool heal(std::vector<NodeId> const& brokers, std::optional<std::uint32_t> step);

    // Operations that succeeded, and those that failed.
    struct Counters {
        std::uint64_t uploads{0};
        std::uint64_t reads{0};
        std::uint64_t deletions{0};
        std::uint64_t failures{0};
        std::uint64_t bytes_uploaded{0};
        std::uint64_t bytes_read{0};
    };
    Counters const& counters() const { return counters_; }

private:
    struct Fault {
        RemoteStoreDetails details;
        std::vector<NodeId> brokers;
        std::uint32_t step{0};
    };
    struct Call {
        RequestId id;
        RemoteStoreRequest request;
    };

    // The settings with the faults that apply to the call. Later faults take precedence.
    RemoteStoreDetails conditions_of(Call const& call) const;
    std::uint64_t transfer_bytes(RemoteStoreRequest const& request) const;
    void abort_upload(RemoteSegmentId id, Out& out);
    void complete(Env const& env, Call const& call, Out& out);
    RemoteStoreResponse execute(RemoteStoreRequest const& request, Out& out);
    void arm(Env const& env, Out& out) const;

    RemoteStoreSettings settings_;
    std::map<std::uint32_t, Fault> faults_;
    std::uint32_t last_fault_{0};
    std::multimap<Instant, Call> pending_;  // By completion time.
    std::map<RemoteSegmentId, SegmentObjectsRef> objects_;
    Counters counters_;
};

}  // namespace odradek::kafka::tiered
