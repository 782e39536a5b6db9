// Observes the guided fault searches that try to find a known bug (an exhibit) in a tournament, and
// determines why they missed it. Nothing flows back into a search.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/analysis/guided/search.h"
#include "model/base/switches/hits.h"

namespace odradek::cli {

enum class MissReason : std::uint8_t {
    not_reached,  // No run triggered the bug or differed from the same run with the fix.
    no_harm,      // The bug took effect, but the exhibit's checks did not distinguish it.
    masked,       // The same, because most runs failed those checks with the fix too.
};
std::string_view to_string(MissReason reason);

class SearchLog {
public:
    explicit SearchLog(kafka::Exhibit const& exhibit);

    void add(std::uint64_t seed, kafka::guided::Trial const& trial,
             std::vector<kafka::Hit> const& hits);
    // Counts a run that failed the exhibit's checks with the fix too.
    void add_failed_control() { ++failed_controls_; }

    std::uint64_t runs_with_hits() const { return runs_with_hits_; }
    // A hit records that a bug was triggered, but only bugs of supported Kafka versions record
    // hits. Without a hit, this repeats the searches on `fixed` until a run differs. Returns
    // nothing if it is interrupted.
    std::optional<MissReason> miss_reason(kafka::Scenario const& fixed,
                                          std::atomic<bool> const& interrupted) const;

private:
    bool differs_from(kafka::Scenario const& fixed, std::atomic<bool> const& interrupted) const;

    std::string bug_;
    std::map<std::uint64_t, std::vector<std::string>> digests_;  // Of each seed's runs.
    std::uint64_t runs_{0};
    std::uint64_t runs_with_hits_{0};
    std::uint64_t failed_controls_{0};
};

}  // namespace odradek::cli
