#include "model/analysis/explain/saying.h"

#include <doctest/doctest.h>

namespace odradek::kafka::explain {

using Kind = Matter::Kind;

TEST_CASE("a learner is told the plain sentence, or the line where there is no other")
{
    sim::Note note = note_on(Kind::partition, "orders-0", "lead from epoch 3 on");
    CHECK(saying_of(note).words == "orders-0: lead from epoch 3 on");
    note.plain = "leads orders-0 from epoch 3 on";
    CHECK(saying_of(note).words == "leads orders-0 from epoch 3 on");
    note.plain = "";
    CHECK(saying_of(note).words.empty());
}

TEST_CASE("where the headline names a partition, a saying goes on behind its name")
{
    Saying const line = saying_of(note_on(Kind::partition, "orders-0", "high watermark 3 -> 5"));
    CHECK(line.words.substr(line.heading) == "high watermark 3 -> 5");
    Saying const plain = saying_of(note_on(Kind::group, "billing", "Stable -> Empty", "is empty"));
    CHECK(plain.words == "billing: is empty");
    CHECK(plain.words.substr(plain.heading) == "is empty");
    // A sentence that names its subject in the middle has no heading.
    sim::Note whole = note_on(Kind::partition, "orders-0", "high watermark 3 -> 5");
    whole.plain = "more of orders-0 is committed";
    CHECK(saying_of(whole).heading == 0);
}

TEST_CASE("what a decision is about is asked for by its partition, group, id or process")
{
    sim::Note note = note_on(Kind::group, "billing", "epoch 3");
    note.decides = decided(Kind::registration, "broker-1");
    CHECK(saying_of(note).about ==
          std::vector{subject(Kind::group, "billing"), subject(Kind::condition, "broker-1")});
}

}  // namespace odradek::kafka::explain
