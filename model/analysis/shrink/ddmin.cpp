#include "model/analysis/shrink/ddmin.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace odradek::kafka::shrink {

namespace {

// `of`, in `parts` pieces of about the same size, the last one first.
std::vector<Subset> pieces(Subset const& of, std::size_t parts)
{
    std::vector<Subset> result;
    for (std::size_t i = parts; i-- > 0;) {
        auto const at = [&](std::size_t part) {
            return of.begin() + static_cast<std::ptrdiff_t>(of.size() * part / parts);
        };
        result.emplace_back(at(i), at(i + 1));
    }
    return result;
}

Subset without(Subset const& all, Subset const& piece)
{
    Subset rest;
    std::set_difference(all.begin(), all.end(), piece.begin(), piece.end(),
                        std::back_inserter(rest));
    return rest;
}

}  // namespace

Subset ddmin(std::size_t count, FirstFailing const& first_failing)
{
    Subset needed(count);
    std::iota(needed.begin(), needed.end(), std::size_t{0});
    if (count == 0 || first_failing({Subset{}}))
        return {};
    std::size_t parts = 2;
    while (needed.size() > 1) {
        std::vector<Subset> tries = pieces(needed, parts);
        std::size_t const alone = tries.size();
        if (parts > 2)  // Of two pieces, each is what is left without the other.
            for (std::size_t i = alone; i-- > 0;)
                tries.push_back(without(needed, tries[i]));
        std::optional<std::size_t> const hit = first_failing(tries);
        if (hit) {
            needed = std::move(tries[*hit]);
            parts = *hit < alone ? 2 : std::max<std::size_t>(parts - 1, 2);
        } else if (parts < needed.size())
            parts = std::min(parts * 2, needed.size());
        else
            break;
    }
    return needed;
}

}  // namespace odradek::kafka::shrink
