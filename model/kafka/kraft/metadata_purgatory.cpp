#include "model/kafka/kraft/metadata_purgatory.h"

#include <algorithm>

namespace odradek::kafka {

void MetadataPurgatory::add(ParkedFetch fetch)
{
    auto const at = std::upper_bound(
        fetches_.begin(), fetches_.end(), fetch.deadline,
        [](Instant deadline, ParkedFetch const& other) { return deadline < other.deadline; });
    fetches_.insert(at, std::move(fetch));
}

}  // namespace odradek::kafka
