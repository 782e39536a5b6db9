// Hits: a role records that the faulty branch of a Kafka bug has changed its behaviour. A bug can
// be the cause of a violation only after a hit on a related subject (model/causes/hit_log.h).
//
// Hits are collected only while a failed run is replayed, and never influence a run. They bypass
// the observations, because many faulty branches are in functions that have no outbox.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"

namespace odradek::kafka {

// The entities that a hit affects. A hit in a client also affects that client. A hit without any
// subject affects the whole cluster.
struct HitSubject {
    std::optional<TopicPartition> partition{};
    std::string group{};
    std::string transactional_id{};
    ProducerId producer{no_producer};
    // The caller cannot know whether the branch did harm: a coordinator, for example, does not know
    // that it was replaced. A detector in model/causes/ decides, using `epoch` and `error`.
    bool is_provisional{false};
    Epoch epoch{no_epoch};
    Error error{Error::none};
};

struct Hit {
    std::string_view bug;  // A name in model/base/catalog/causes/cause_table.h.
    HitSubject subject;
};

void record_hit(std::string_view bug, HitSubject const& subject = {});
// Returns `has_fix`, and records a hit without it. Make it the last operand of a condition, so that
// it is evaluated only where the fix makes a difference.
bool fixed_or_hit(bool has_fix, std::string_view bug, HitSubject const& subject = {});

// Collects the hits of this thread while it exists.
class HitCollector {
public:
    HitCollector();
    HitCollector(HitCollector const&) = delete;
    HitCollector& operator=(HitCollector const&) = delete;
    ~HitCollector();

    std::vector<Hit> take();

private:
    std::vector<Hit> hits_;
    std::vector<Hit>* previous_;
};

}  // namespace odradek::kafka
