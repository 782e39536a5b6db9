// The hits of a bug that can have led to a violation.
#include <vector>

#include <doctest/doctest.h>

#include "tests/model/causes/replay.h"

namespace odradek::tests::hit_log_test {

using namespace kafka;
using namespace kafka::explain;
using namespace kafka::explain::replay;

TEST_CASE("a hit counts only on a subject that is related to the violation")
{
    struct Row {
        HitSubject subject;
        bool is_related;
    };
    int index = 0;
    for (Row const& row : std::vector<Row>{
             {{}, true},
             {{orders}, true},
             {{refunds}, true},  // The pipeline's output.
             {{offsets_log}, true},
             {{TopicPartition{orders.topic, 1}}, false},
             {{.group = "billing"}, true},
             {{orders, "audit"}, false},
             {{.transactional_id = "tx"}, true},
             {{.transactional_id = "idle"}, false},
             {{.producer = producer}, true},
             {{.producer = ProducerId{8}}, false},
         }) {
        CAPTURE(index);
        Replay run;
        run.see(TopicCreated{offsets_log.topic, "__consumer_offsets"});
        run.see(TransactionalProducerReady{0, "tx", producer});
        run.see(TransactionalProducerReady{1, "idle", ProducerId{8}});
        run.see(RecordsConsumed{0, orders});
        run.see(RecordsSent{0, refunds});
        run.evidence.hits.add({{"bug", row.subject}});
        check::Violation const violation{
            .name = "double-processing", .partition = orders, .subject = billing};
        CHECK((run.evidence.hits.find("bug", violation) != nullptr) == row.is_related);
        ++index;
    }
}

TEST_CASE("a hit must precede the violation, unless that has the time of an acknowledgement")
{
    HitLog hits;
    hits.add({{"bug"}, sim::Instant{2}});
    CHECK(hits.find("bug", {.name = "duplicate", .time = sim::Instant{2}}) != nullptr);
    CHECK(hits.find("bug", {.name = "duplicate", .time = sim::Instant{1}}) == nullptr);
    CHECK(hits.find("bug", {.name = "lost-write", .time = sim::Instant{1}}) != nullptr);
    CHECK(hits.find("other", {.name = "lost-write", .time = sim::Instant{2}}) == nullptr);
}

}  // namespace odradek::tests::hit_log_test
