#include "model/analysis/explain/saying.h"

#include <doctest/doctest.h>

namespace odradek::kafka::explain {

using Kind = Matter::Kind;

TEST_CASE("an explanation uses the beginner's text, or the trace line if there is none")
{
    sim::Note note = note_on(Kind::partition, "orders-0", "lead from epoch 3 on");
    CHECK(saying_of(note).words == "orders-0: lead from epoch 3 on");
    note.plain = "leads orders-0 from epoch 3 on";
    CHECK(saying_of(note).words == "leads orders-0 from epoch 3 on");
    note.plain = "";
    CHECK(saying_of(note).words.empty());
}

TEST_CASE("the heading of an explanation covers only a leading partition or group name")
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

TEST_CASE("an explanation lists its subjects, so that it can be filtered by them")
{
    sim::Note note = note_on(Kind::group, "billing", "epoch 3");
    note.decides = decided(Kind::registration, "broker-1");
    CHECK(saying_of(note).about ==
          std::vector{subject(Kind::group, "billing"), subject(Kind::condition, "broker-1")});
}

}  // namespace odradek::kafka::explain
