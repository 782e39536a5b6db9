// The only rules by which findings are compared.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/check/records/record_account.h"
#include "model/cluster/findings/finding.h"

namespace odradek::kafka {

// The difference between the runs that two findings come from.
enum class Across : std::uint8_t {
    moments,    // Only the time of the verdict: it is one run.
    seeds,      // Timing, which moves a finding to another partition or invariant.
    reruns,     // The same, and the causes are unknown, as in a real run.
    settings,   // The same, and one flaw of Kafka can take the place of another.
    scenarios,  // Topics and clients too, as in shrinking.
};

// The parts of a finding on which those runs agree.
struct FindingKey {
    FindingKind kind{};
    std::string name{};
    std::string cause{};
    std::string topic{};
    std::string group{};
    std::string workload{};
    std::optional<std::size_t> bound{};
    std::string signature{};

    auto operator<=>(FindingKey const&) const = default;
};
FindingKey key_of(Finding const& finding, Across across);

bool is_same(Finding const& one, Finding const& other, Across across = Across::seeds);

// Whether `finding` is only a further effect of `worse`. A loss, for example, breaks several other
// invariants and final states.
bool follows_from(Finding const& finding, Finding const& worse);

// Whether a search learns nothing from `finding` after it has found `earlier`. A loss hides the
// other violations of its cause, and lost metadata can have any effect.
bool repeats(Finding const& finding, Finding const& earlier);

// Whether `finding` only shows the losses among the `earlier` findings of the same run. A loss
// appears under further names when clients reuse and read the offsets of its records. `before` is
// the account at the time of those findings.
bool follows_from_losses(Finding const& finding, Findings const& earlier,
                         check::RecordAccount const& before, check::RecordAccount const& now);

bool loses_metadata(Finding const& finding);

// A setting or an injected bug, as opposed to a flaw of Kafka.
bool is_due_to_setting(Finding const& finding);

}  // namespace odradek::kafka
