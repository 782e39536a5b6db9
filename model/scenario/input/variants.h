// The `sweep` of a scenario file: its axes, and the name and JSON tree of each variant.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "model/scenario/json.h"

namespace odradek::kafka {

class Variants {
public:
    // An invalid axis is reported and omitted. Without any axis, there is one variant with no name.
    Variants(Node const& root, Diagnostics& diagnostics);

    std::size_t size() const { return names_.size(); }
    std::string const& name(std::size_t variant) const { return names_[variant]; }  // Unique.
    Node tree(std::size_t variant, Node root, Diagnostics& diagnostics) const;

private:
    // A value of an array replaces the one at the pointer. A named value is a merge patch for it.
    struct Axis {
        std::string pointer;
        bool is_named{false};
        std::vector<Member> choices;
    };

    // One choice for each axis. The last axis changes fastest.
    std::vector<Member const*> choices_of(std::size_t variant) const;

    std::vector<Axis> axes_;
    std::vector<std::string> names_;
};

// Whether other variants can have a value at the pointer, where the tree of this one has none.
bool is_in_other_variants(Node const& variant, std::string const& pointer);

// merge_patch() for a file that extends another. An axis replaces the base's axis as a whole,
// because its nulls belong to its own patches.
Node extended_scenario(Node base, Node const& file);

}  // namespace odradek::kafka
