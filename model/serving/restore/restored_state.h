// Starts a new cluster from a SavedState. Every replica gets the whole log on its disk, and the
// brokers load it with their normal recovery.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "model/serving/restore/restored_log.h"
#include "model/serving/restore/saved_state.h"

namespace odradek::kafka::restore {

// Provides a SavedState and its batches. It does not change, and clusters on several threads may
// read it.
class StateSource {
public:
    virtual ~StateSource() = default;
    virtual SavedState const& state() const = 0;
    virtual std::string read(SavedBatch const& batch) const = 0;
    [[noreturn]] virtual void reject(std::string problem, std::string remedy) const = 0;
};

class RestoredState final : public InitialState {
public:
    // Rejects a state that the scenario's cluster cannot have.
    RestoredState(std::shared_ptr<StateSource const> source, Scenario const& scenario);

    std::string cluster_id() const override { return metadata().cluster_id; }
    std::string summary() const override;
    std::vector<MetadataRecord> metadata_records() const override;
    void install(ExternalGateway::World const& world, sim::Instant start_date,
                 Observe const& observe) const override;

private:
    SavedMetadata const& metadata() const { return source_->state().metadata(); }
    std::vector<RestoredLog> decode_logs(sim::Instant start_date, std::uint32_t client) const;

    std::shared_ptr<StateSource const> source_;
};

}  // namespace odradek::kafka::restore
