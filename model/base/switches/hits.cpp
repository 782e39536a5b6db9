#include "model/base/switches/hits.h"

#include <utility>

namespace odradek::kafka {

namespace {

thread_local std::vector<Hit>* collected_hits = nullptr;

}  // namespace

void record_hit(std::string_view bug, HitSubject const& subject)
{
    if (collected_hits != nullptr)
        collected_hits->push_back({bug, subject});
}

bool fixed_or_hit(bool has_fix, std::string_view bug, HitSubject const& subject)
{
    if (!has_fix)
        record_hit(bug, subject);
    return has_fix;
}

HitCollector::HitCollector() : previous_(std::exchange(collected_hits, &hits_)) {}
HitCollector::~HitCollector() { collected_hits = previous_; }

std::vector<Hit> HitCollector::take() { return std::exchange(hits_, {}); }

}  // namespace odradek::kafka
