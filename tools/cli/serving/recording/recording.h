// The recorded inputs of a served run. With them, a run folder replays the cluster's side.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "model/base/external/setup.h"

namespace odradek::cli {

// Streams the inputs to a file in a run folder. Failures are UserErrors (74).
class RecordingWriter {
public:
    RecordingWriter(std::string const& folder, kafka::ExternalSetup const& setup);
    ~RecordingWriter();

    void append(kafka::ExternalInput const& input);
    void flush();  // Afterwards, with_recording() sees every appended input.
    std::uint64_t bytes_written() const;
    // Records nothing further, because of a size limit. A replay then says where it ends.
    void abandon(sim::Instant now);

private:
    struct File;
    std::unique_ptr<File> file_;
};

// The scenario, set up to replay the inputs that the folder contains at the time of this call. If
// they do not include a `settle` input, the replay settles at `settle_at` or after the last input.
// In the latter case the recording counts as incomplete. `scenario` excludes the steps added live.
std::shared_ptr<kafka::Scenario const> with_recording(kafka::Scenario const& scenario,
                                                      std::string const& folder,
                                                      sim::Instant settle_at = {});

}  // namespace odradek::cli
