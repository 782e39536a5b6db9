#include "model/base/catalog/laws.h"

#include "model/base/catalog/law_table.h"

namespace odradek::kafka {

constinit std::span<Law const> const laws{law_table};

bool has_trait(std::string_view invariant, Law::Trait trait)
{
    for (Law const& candidate : laws)
        if ((candidate.traits & trait) != 0 && candidate.name == invariant)
            return true;
    return false;
}

bool covers_invariant(std::string_view entry, std::string_view invariant)
{
    for (Law const& candidate : laws)
        if (!candidate.precursor_of.empty() && candidate.precursor_of == entry &&
            candidate.name == invariant)
            return true;
    return entry == invariant;
}

}  // namespace odradek::kafka
