// The remedies of an assessment, as a patch to the imported files.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/cli/commands/assess/verdict/assessment.h"
#include "tools/cli/importer/edit/sources.h"

namespace odradek::cli::assess {

struct PlacedChange {
    SafeSetting setting;
    importer::Placement placement;
};

struct Patch {
    std::vector<PlacedChange> changes;   // Those with an obstacle are not in the diff.
    importer::FileContents contents{};   // All inputs, after the patch.
    std::string diff{};                  // Empty if no change can be made.
    std::string folder{};                // Its paths begin here; empty for the current folder.
    std::string file{};                  // The path at which it is saved.
    std::optional<Assessment> result{};  // Of the patched files.
    std::string error{};                 // The reason why they cannot be imported.
};

importer::Placement place_change(importer::Sources const& sources, SafeSetting const& change);

Patch make_patch(Assessment const& result, importer::Sources const& sources);

// Sets the options that follow from the differences between the real cluster and its scenario.
void add_blindspots(AssessOptions& options, importer::Sources const& sources);

}  // namespace odradek::cli::assess
