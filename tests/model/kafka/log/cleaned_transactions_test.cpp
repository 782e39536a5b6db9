// Compaction of logs with transactions, and of what coordinators write.
#include <algorithm>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "model/kafka/coordinator/coordinator_record.h"
#include "tests/model/kafka/log/cleaned_log.h"

namespace odradek::tests::cleaned_transactions_test {

using namespace odradek::kafka;
using namespace odradek::kafka::test;
using namespace odradek::sim::literals;
namespace sim = odradek::sim;

namespace {

constexpr ProducerId clerk{7};

// "0: 1 2", "3: abort": each batch that is left, with its offset and the offsets of its records.
std::vector<std::string> listing(Log const& log, Offset until)
{
    std::vector<std::string> lines;
    log.for_each_batch([&](BatchRef const& batch) {
        if (batch->base_offset >= until)
            return;
        std::string line = std::to_string(batch->base_offset.value) + ":";
        if (EndTransactionMarker const* const marker = end_marker_of(*batch))
            line += marker->committed() ? " commit" : " abort";
        else
            for (std::int32_t place = 0; place < batch->record_count; ++place)
                line += " " + std::to_string(batch->offset(place).value);
        lines.push_back(line);
    });
    return lines;
}

using Lines = std::vector<std::string>;

std::size_t aborted_in_index(Log const& log)
{
    std::size_t count = 0;
    for (LogSegment const& segment : log.segments())
        count += segment.txn_index().entries().size();
    return count;
}

struct Clerk : Cleaned {
    using Cleaned::Cleaned;
    std::int32_t sequence{0};

    void write(std::vector<std::uint32_t> const& keys, ProducerId producer = clerk)
    {
        append({.keys = keys, .producer = producer, .sequence = sequence, .transactional = true});
        sequence += static_cast<std::int32_t>(keys.size());
    }
    // So that what is known of the producer is not in what is cleaned.
    Offset leave()
    {
        Offset const end = shelf.log.end();
        close_segment();
        write({900});
        return end;
    }
};

}  // namespace

TEST_CASE("what was aborted goes at once, then what the index says of it, then its marker")
{
    Clerk log;
    log.shelf.env.wall = Instant{} + 1000_s;
    log.write({1, 2});
    log.end(clerk, false);
    log.append({.keys = {3}});
    Offset const end = log.leave();
    log.clean();
    CHECK(listing(log.shelf.log, end) == Lines{"2: abort", "3: 3"});
    CHECK(aborted_in_index(log.shelf.log) == 1);
    CHECK(log.disagreement().empty());
    // Nothing is left of it now: the marker has as long as a tombstone has.
    log.close_segment();
    log.clean();
    CHECK(listing(log.shelf.log, end) == Lines{"2: abort", "3: 3"});
    CHECK(aborted_in_index(log.shelf.log) == 0);
    log.shelf.env.wall = Instant{} + 1099_s;
    log.close_segment();
    log.clean();
    CHECK(listing(log.shelf.log, end) == Lines{"2: abort", "3: 3"});
    log.shelf.env.wall = Instant{} + 1100_s;
    log.close_segment();
    log.clean();
    CHECK(listing(log.shelf.log, end) == Lines{"3: 3"});
    CHECK(log.disagreement().empty());
}

TEST_CASE("a marker stays as long as a record that it has committed")
{
    Clerk log;
    log.write({1, 2});
    log.end(clerk, true);
    Offset const end = log.leave();
    for (int i = 0; i < 3; ++i) {
        log.clean();
        CHECK(listing(log.shelf.log, end) == Lines{"0: 0 1", "2: commit"});
        log.shelf.env.wall = log.shelf.env.wall + 1000_s;
        log.close_segment();
    }
    log.end(clerk, true);  // What is behind an open transaction is not looked at.
    log.append({.keys = {1, 2}});
    for (int i = 0; i < 3; ++i) {
        log.close_segment();
        log.clean();
        log.shelf.env.wall = log.shelf.env.wall + 1000_s;
    }
    CHECK(listing(log.shelf.log, end).empty());
}

TEST_CASE("a later record that was aborted takes nobody's place")
{
    Clerk log;
    log.append({.keys = {1}});
    log.write({1});
    log.end(clerk, false);
    Offset const end = log.leave();
    log.clean();
    CHECK(listing(log.shelf.log, end) == Lines{"0: 0", "2: abort"});
}

TEST_CASE("a transaction that spans segments which stay two keeps its marker (KAFKA-8351)")
{
    for (bool const fix : {true, false}) {
        CAPTURE(fix);
        Clerk log;
        for (std::uint32_t key = 0; key < 8; ++key)
            log.write({key});
        log.end(clerk, true);
        Offset const marker = log.shelf.log.end() - 1;
        REQUIRE(log.shelf.log.segments().size() > 1);
        log.leave();
        CleaningRules rules;
        rules.transactions_across_groups = fix;
        for (int i = 0; i < 3; ++i) {
            log.clean(24'000, rules);
            log.shelf.env.wall = log.shelf.env.wall + 1000_s;
            log.close_segment();
        }
        std::vector<std::string> const left = listing(log.shelf.log, marker + 1);
        CHECK(std::count(left.begin(), left.end(), std::to_string(marker.value) + ": commit") ==
              (fix ? 1 : 0));
    }
}

TEST_CASE("what was aborted behind the last key that found room stays so (KAFKA-13727)")
{
    for (bool const fix : {true, false}) {
        CAPTURE(fix);
        Clerk log(compacted(4000));
        log.append({.keys = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10}});
        log.write({11});
        log.end(clerk, false);
        log.leave();
        CleaningRules rules;
        rules.aborted_to_segment_end = fix;
        Cleaning const cleaning = log.clean(240, rules);  // Nine keys.
        CHECK(cleaning.map_full());
        CHECK(aborted_in_index(log.shelf.log) == (fix ? 1 : 0));
        CHECK(log.disagreement().empty() == fix);
    }
}

TEST_CASE("a marker does not go for a record whose key is made of the same bytes (KAFKA-14055)")
{
    for (bool const fix : {true, false}) {
        CAPTURE(fix);
        Clerk log;
        log.write({5});
        log.end(clerk, true);
        log.append({.keys = {1}, .format = RecordShape::KeyFormat::int32});
        Offset const end = log.leave();
        CleaningRules rules;
        rules.markers_have_no_key = fix;
        log.clean(24'000, rules);
        CHECK(listing(log.shelf.log, end) ==
              (fix ? Lines{"0: 0", "1: commit", "2: 2"} : Lines{"0: 0", "2: 2"}));
    }
}

TEST_CASE("batches of earlier epochs do not stay for having a sequence again (KAFKA-8335)")
{
    for (bool const fix : {true, false}) {
        CAPTURE(fix);
        Cleaned log;
        for (std::int16_t epoch = 0; epoch < 6; ++epoch)
            log.append({.keys = {1}, .producer = clerk, .epoch = epoch});
        log.close_segment();
        CleaningRules rules;
        rules.last_of_producer_by_offset = fix;
        log.clean(24'000, rules);
        std::vector<std::string> const left = listing(log.shelf.log, Offset{6});
        CHECK(left == (fix ? Lines{"5: 5"} : Lines{"0:", "1:", "2:", "3:", "4:", "5: 5"}));
    }
}

TEST_CASE("with a marker stays the epoch that is known by it alone")
{
    Cleaned log;
    log.append({.keys = {1}, .producer = clerk, .transactional = true});
    log.end(clerk, false, 3);  // Fenced: its epoch is newer than that of the records.
    Offset const end = log.shelf.log.end();
    for (int i = 0; i < 4; ++i) {
        log.close_segment();
        log.clean();
        log.shelf.env.wall = log.shelf.env.wall + 1000_s;
    }
    CHECK(listing(log.shelf.log, end) == Lines{"1:"});
    REQUIRE(log.shelf.log.producers().find(clerk) != nullptr);
    CHECK(log.shelf.log.producers().find(clerk)->epoch == 3);
}

// -- What coordinators write --------------------------------------------------------------------
namespace {

class Number final : public CoordinatorValue {
public:
    explicit Number(int value) : is(value) {}
    int is;
    std::string bytes() const override { return std::to_string(is); }
};

// A record for each name; 0 is a tombstone.
void write(Cleaned& log, std::vector<std::pair<std::string, int>> const& values)
{
    std::vector<CoordinatorRecord> records;
    for (auto const& [name, value] : values)
        records.push_back({name, name,
                           value == 0 ? sim::Ref<CoordinatorValue>{}
                                      : sim::Ref<CoordinatorValue>(new Number(value))});
    auto const done = log.shelf.log.append_as_leader(
        log.shelf.env, *make_coordinator_batch(std::move(records), log.shelf.env.wall), Epoch{0},
        log.topic, seconds(86'400), log.shelf.out);
    REQUIRE(done.error == Error::none);
    log.shelf.settle();
    log.shelf.log.set_high_watermark(log.shelf.log.end());
}

std::string fold(Log const& log)
{
    std::map<std::string, int> known;
    log.for_each_batch([&](BatchRef const& batch) {
        for_each_coordinator_record(*batch, [&](CoordinatorRecord const& record) {
            if (record.value)
                known[record.name] = dynamic_cast<Number const&>(*record.value).is;
            else
                known.erase(record.name);
        });
    });
    std::string text;
    for (auto const& [name, value] : known)
        text += name + "=" + std::to_string(value) + " ";
    return text;
}

}  // namespace

TEST_CASE("who reads a compacted log of a coordinator knows what the coordinator knew")
{
    Cleaned log;
    log.shelf.env.wall = Instant{} + 1000_s;
    write(log, {{"a", 1}, {"b", 1}, {"c", 1}});
    write(log, {{"a", 2}, {"d", 1}});
    write(log, {{"b", 0}, {"a", 3}});
    write(log, {{"d", 2}});
    log.close_segment();
    std::size_t const before = log.shelf.log.size_bytes();
    for (int i = 0; i < 3; ++i) {
        log.clean();
        CHECK(fold(log.shelf.log) == "a=3 c=1 d=2 ");
        log.shelf.env.wall = log.shelf.env.wall + 100_s;
        log.close_segment();
    }
    CHECK(listing(log.shelf.log, Offset{8}) == Lines{"0: 2", "5: 6", "7: 7"});
    CHECK(log.shelf.log.size_bytes() < before * 2);
    // What is left is written as so many bytes as it says.
    log.shelf.log.for_each_batch([](BatchRef const& batch) {
        std::string bytes;
        batch->write_to(bytes);
        CHECK(bytes.size() == batch->size_bytes);
    });
}

}  // namespace odradek::tests::cleaned_transactions_test
