// What is wrong with a run, as far as another run must have it too to fail in the same way.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/analysis/shrink/simpler.h"
#include "tools/cli/runner/results/complaint.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

struct Breach : Complaint {
    enum class Kind {
        law,      // Of a judge who spoke while the run went on, which ended with that.
        verdict,  // Of a judge, a bound or an end state, when it was over.
        bug,      // A law of our own code, in words.
    };
    // Two are of one kind of place when both are, or none.
    enum class Place { topic, internal_topic, elsewhere };

    Kind kind{Kind::law};
    Place place{Place::elsewhere};

    // The same is broken, as badly: a bound that is missed by a hair, or because nothing was there
    // to be measured, has another reason.
    bool is_like(Breach const& other) const;
};

// What went wrong in a run, in the order in which it did. In one that was ended by a catch
// (RunRequest::enough) the time is that of the catch.
std::vector<Breach> breaches(RunRecord const& record);

// As choose_complaint() does; what the scenario expects only when it is `wanted` or one of `names`.
std::optional<Breach> choose_breach(std::vector<Breach> all, std::string const& wanted,
                                    std::vector<std::string> const& names);

// Where it is, and who has a replica there; nothing when it is about no partition.
std::optional<kafka::shrink::Spot> spot_of(Breach const& breach, RunRecord const& record);

}  // namespace odradek::cli
