// The share-group checks of a real run, which sees only consumers, the stored state and the log.
#include <cstddef>
#include <string>

#include <doctest/doctest.h>

#include "tests/model/check/share/share_fixture.h"

namespace odradek::tests::share_outside_view_test {

using namespace kafka;
using namespace kafka::share_fixture;
using namespace sim::literals;

TEST_CASE("a group that starts at the latest offset must receive records appended 2 s later")
{
    struct Row {
        bool fetched;
        sim::Duration delay;
        Counts fates;
    };
    for (Row const& row : {Row{true, 2001_ms, {{"before-start", 10}, {"skipped", 10}}},
                           {true, 2_s, {{"before-start", 20}}},
                           {false, 2001_ms, {{"before-start", 20}}}}) {
        ObservedGroup group(View::from_outside);
        group.store(row.fetched ? Stored::read : Stored::initialized, -1);
        group.now = group.now + row.delay;
        group.append_ten();
        group.store(Stored::read, 20);
        group.finish();
        CHECK(group.fates() == row.fates);
    }
}

TEST_CASE("share.auto.offset.reset=earliest includes existing records, until it is removed")
{
    for (bool const removed : {false, true}) {
        ObservedGroup group(View::from_outside, {{"share.auto.offset.reset", "earliest"}});
        if (removed)
            group.see(ConfigChanged{"group g", "share.auto.offset.reset", ""});
        group.store(Stored::read, -1);
        group.store(Stored::written, 10);
        group.finish();
        CHECK(group.violations() == (removed ? Counts{} : Counts{{"share-record-skipped", 10}}));
    }
}

TEST_CASE("the stored state decides the fate of records whose acknowledgement has no outcome")
{
    struct Row {
        Ack type;
        int delivery_count;
        int start;
        Ranges ranges;
        std::string fate;
    };
    for (Row const& row : {Row{Ack::accept, 1, 0, {}, "unfinished"},
                           {Ack::accept, 1, 4, {}, "accepted"},
                           {Ack::accept, 1, 0, first_four(RecordState::acknowledged), "accepted"},
                           {Ack::reject, 1, 0, first_four(RecordState::available), "unfinished"},
                           {Ack::reject, 1, 0, first_four(RecordState::archived), "rejected"},
                           {Ack::release, 4, 0, first_four(RecordState::archived, 5), "exhausted"},
                           {Ack::release, 5, 4, {}, "exhausted"},
                           {Ack::release, 1, 4, {}, "skipped"}}) {
        ObservedGroup group(View::from_outside);
        group.delivery_count = row.delivery_count;
        group.client(Client::delivered);
        group.client(Client::acknowledged, row.type);
        group.store(Stored::written, row.start, row.ranges);
        group.finish();
        Counts expected{{"unfinished", 6}};
        expected[row.fate] += 4;
        CHECK(group.fates() == expected);
        CHECK(group.checks().account.exhausted_without_fault() == 0);
    }
}

TEST_CASE("a consumer may receive an offset again after a release, or with another record")
{
    struct Row {
        Ack type;
        int epoch;
        int released;
        Counts violations;
    };
    for (Row const& row : {Row{Ack::accept, 0, 0, {{"share-acknowledged-final", 4}}},
                           {Ack::accept, 1, 0, {}},
                           {Ack::release, 0, 4, {}}}) {
        ObservedGroup group(View::from_outside);
        group.consume(row.type);
        group.batch_epoch = Epoch{row.epoch};
        group.client(Client::delivered);
        CHECK(group.violations() == row.violations);
        auto const released = static_cast<std::size_t>(share_check::Redelivery::released);
        CHECK(group.checks().account.redeliveries()[released] == row.released);
    }
}

TEST_CASE("the dead-letter topic must have a record for each rejected or exhausted one")
{
    std::string const key = "errors.deadletterqueue.topic.name";
    struct Row {
        Ack type;
        int written;
        int missing;
        std::string final_topic{"dlq.a"};
        sim::Duration idle{3_s};
    };
    for (Row const& row : {Row{Ack::reject, 4, 0},
                           {Ack::reject, 3, 1},
                           {Ack::release, 1, 3},
                           {Ack::accept, 0, 0},
                           {Ack::reject, 3, 0, "dlq.b"},
                           {Ack::reject, 3, 0, "dlq.a", 1_s}}) {
        ObservedGroup group(View::from_outside, {{key, "dlq.a"}});
        group.names.add_topic(TopicId{2}, "dlq.a");
        group.delivery_count = 5;
        group.consume(row.type);
        group.store(Stored::written, 4);
        group.see(
            HighWatermarkAdvanced{broker, {TopicId{2}, 0}, true, {}, {}, Offset{row.written}});
        group.see(ConfigChanged{"group g", key, row.final_topic});
        group.finish(row.idle);
        CHECK(group.violations() ==
              (row.missing == 0 ? Counts{} : Counts{{"share-dead-letter-written", row.missing}}));
    }
}

}  // namespace odradek::tests::share_outside_view_test
