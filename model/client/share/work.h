// The application's work on the records of one poll, as the workload's rules describe it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "model/client/share/context.h"
#include "sim/random/distribution.h"

namespace odradek::kafka::share_client {

class ShareWork {
public:
    enum class Outcome : std::uint8_t { finished, waiting, crash, close };

    void set_processing(std::optional<DurationSpec> const& processing, bool per_record);
    void begin(Context const& context, RecordRanges const& records);
    // Acknowledges or renews the records that are due.
    Outcome advance(Context const& context, RecordRanges& acknowledged);
    // In implicit mode, a commit or the next poll() accepts all records. close() does not.
    void accept_implicitly(Context const& context, RecordRanges& acknowledged);
    // Stops the work on records whose lock could not be renewed.
    void abandon(RecordRanges const& records);

    Instant next_step() const;
    // False once the processing time has passed, even if records are still held or renewed.
    bool is_processing() const { return processing_; }
    // Whether a rule with the action `hold` keeps some records unacknowledged.
    bool is_holding() const;

private:
    struct Task {
        RecordRange range;
        std::size_t rule{0};  // The index of the matching rule, or rules.size().
        ShareAction action{ShareAction::accept};
        Instant due{};
    };

    static bool matches(Context const& context, std::size_t index, RecordRange const& record);
    std::int64_t plan(Context const& context, RecordRanges const& records);

    sim::Distribution processing_time_;
    bool per_record_{false};
    bool processing_{false};
    std::vector<Task> tasks_;
    RecordRanges processed_;  // In implicit mode, until all records of the poll are finished.
    Instant processed_at_;
    Instant renew_at_;
};

}  // namespace odradek::kafka::share_client
