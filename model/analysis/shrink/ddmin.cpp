#include "model/analysis/shrink/ddmin.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <utility>

namespace odradek::kafka::shrink {

namespace {

// Tries to remove each run of `size` elements once. Returns whether any was removed.
bool remove_pieces(Subset& needed, std::size_t size, std::set<Subset>& rejected,
                   FirstFailing const& first_failing)
{
    std::size_t const before = needed.size();
    for (std::size_t from = 0;;) {
        std::vector<Subset> tries;
        std::vector<std::size_t> starts;
        for (std::size_t start = from; start < needed.size(); start += size) {
            Subset rest = needed;
            auto const piece = rest.begin() + static_cast<std::ptrdiff_t>(start);
            rest.erase(piece,
                       piece + static_cast<std::ptrdiff_t>(std::min(size, needed.size() - start)));
            if (!rejected.contains(rest)) {
                tries.push_back(std::move(rest));
                starts.push_back(start);
            }
        }
        std::optional<std::size_t> const hit = tries.empty() ? std::nullopt : first_failing(tries);
        rejected.insert(tries.begin(),
                        tries.begin() + static_cast<std::ptrdiff_t>(hit.value_or(tries.size())));
        if (!hit)
            return needed.size() < before;
        needed = std::move(tries[*hit]);
        from = starts[*hit];
    }
}

}  // namespace

Subset ddmin(std::size_t count, FirstFailing const& first_failing)
{
    if (count == 0 || first_failing({Subset{}}))
        return {};
    Subset needed(count);
    std::iota(needed.begin(), needed.end(), std::size_t{0});
    std::set<Subset> rejected{Subset{}};
    for (std::size_t size = count;;) {
        size = (std::min(size, needed.size()) + 1) / 2;
        if (!remove_pieces(needed, size, rejected, first_failing) && size == 1)
            return needed;
    }
}

}  // namespace odradek::kafka::shrink
